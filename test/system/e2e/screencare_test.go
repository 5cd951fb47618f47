package e2e

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"okienko/test/kit/lab"
)

func TestAnUprightScreenIsSetUpAndLookedAfter(t *testing.T) {
	t.Parallel()
	manager, foyer := managerAndScreen(t, "", 720, 1280)
	foyer.points("ekran informacyjny")
	foyer.points(words("settings.do_finish"))
	manager.publishesPoster(foyer)
	manager.looksAfter(foyer)
	manager.provesPlaysOfDeleted("Koncert")
	manager.missesInADrill(foyer)
}

// looksAfter fetches a screen's picture, dims it, darkens it and restarts it.
func (n *newcomer) looksAfter(screen *newcomer) {
	n.t.Helper()
	n.sees(words("screens.page.plays"), "ctrl+e")
	n.sees("Koncert")
	n.points(words("attention.do_computer"))
	n.points(words("admin.order.picture"))
	n.sees("Ekran o ")
	n.seesPoster()
	n.presses("Escape")

	n.points(words("screens.do_settings"))
	n.points("50%")
	n.presses("Return")
	n.sees(words("screens.line_saved"))
	screen.seesLight(100, 140)

	n.presses("Return")
	n.points("0:00-24:00")
	n.presses("ctrl+a")
	hour := (time.Now().UTC().Hour() + 12) % 24 // far from now in the office's zone too
	n.types(strconv.Itoa(hour) + "-" + strconv.Itoa(hour+1))
	for range 6 {
		n.presses("Tab", "ctrl+a", "BackSpace")
	}
	n.presses("Return")
	screen.seesLight(0, 0)
	n.sees("ciemny, poza godzinami")

	n.points(words("attention.do_computer"))
	n.pointsBelow("admin.order.restart")
	n.sees("Uruchomić program ponownie")
	n.points(words("computers.do_confirm")) // the status line below may have that word too
	n.sees(words("admin.line_restarted"))
}

// seesLight waits until the brightest green of any pixel is within a range.
func (n *newcomer) seesLight(least, most uint8) {
	n.t.Helper()
	must(n.t, lab.Until(n.ctx, n.name+" to change its brightness", func() bool {
		picture, err := n.Picture(n.ctx, n.name)
		if err != nil {
			return false
		}
		brightest := uint8(0)
		for p := picture.Pix; len(p) > 0; p = p[4:] {
			brightest = max(brightest, p[1])
		}
		return least <= brightest && brightest <= most
	}))
}

// provesPlaysOfDeleted deletes an item, and finds it in the proof of play and in its file. A
// restarted screen reports its plays at once.
func (n *newcomer) provesPlaysOfDeleted(title string) {
	n.t.Helper()
	n.sees(words("editor.do.new"), "ctrl+t")
	n.sees(words("editor.fact.changed"))
	n.presses("shift+F10")
	n.sees(words("editor.do.delete"))
	n.presses("End", "Return") // by keys, which need not aim while news of the restart change the page
	n.sees("Usunięto")
	n.sees(words("screens.page.plays"), "ctrl+e")
	n.presses("F7")
	n.sees(words("plays.head_cut"))
	n.sees(title)
	n.presses("F2")
	n.choosesFile("")
	n.sees(words("saving.open"))
	files, err := filepath.Glob(filepath.Join(n.lab.Dir, "home", "okienko-emisje-*.csv"))
	if err != nil || len(files) != 1 {
		n.t.Fatalf("the files are %v, %v, want one", files, err)
	}
	csv, err := os.ReadFile(files[0])
	if err != nil || !strings.Contains(string(csv), ";"+title+";Foyer;") {
		n.t.Errorf("the file has %q, %v, want a row for %s in Foyer", csv, err, title)
	}
	n.presses("Escape", "Escape")
}

// missesInADrill lights up a dark screen with a drill. In the next one the screen is dead, and is named.
func (n *newcomer) missesInADrill(screen *newcomer) {
	n.t.Helper()
	drill := func(name string) {
		n.presses("F1")
		n.points(words("alert.name." + name))
		n.points(words("alert.do_drill"))
		n.points(words("screens.do_next"))
		n.sees(words("alert.sure_drill"))
		n.presses("F7")
	}
	drill("shelter")
	screen.sees("ĆWICZENIE")
	n.sees(words("alert.all_lit"))
	screen.window.Kill()
	drill("storm")
	n.sees("NIE pokazały")
	n.sees("Foyer")
}
