package e2e

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

func TestAnUprightScreenIsSetUpAndLookedAfter(t *testing.T) {
	t.Parallel()
	manager, foyer := managerAndScreen(t, "", 720, 1280)
	foyer.points(label.End(2, "viewer.no_hall"))
	foyer.points(label.Of("settings.do_finish"))
	manager.publishesPoster(foyer)
	manager.looksAfter(foyer)
	manager.provesPlaysOfDeleted("Koncert")
	manager.missesInADrill(foyer)
}

// looksAfter fetches a screen's picture, dims it, darkens it and restarts it.
func (n *newcomer) looksAfter(screen *newcomer) {
	n.t.Helper()
	n.sees(label.Of("screens.page.sources"), "ctrl+e")
	n.sees("Koncert")
	n.points(label.Of("attention.do_computer"))
	n.sees(label.Of("computers.fact_seen"))
	n.points(label.Of("admin.order.picture"))
	n.sees(label.Of("admin.picture_at"))
	n.seesPoster()
	n.presses("Escape")

	n.choosesForComputer("screens.do_settings")
	n.points("50%")
	n.presses("Return")
	n.sees(label.Of("screens.line_saved"))
	screen.seesLight(100, 140)

	n.presses("Return")
	n.points(label.Of("facts.lit.own"))
	n.points("0:00-24:00")
	n.presses("ctrl+a")
	hour := (time.Now().UTC().Hour() + 12) % 24 // far from now in the office's zone too
	n.types(strconv.Itoa(hour) + "-" + strconv.Itoa(hour+1))
	for range 6 {
		n.presses("Tab", "ctrl+a", "BackSpace")
	}
	n.presses("Return")
	screen.seesLight(0, 0)
	n.sees(label.Start(3, "screens.shows.dark"))

	n.points(label.Of("attention.do_computer"))
	n.choosesForComputer("admin.order.restart")
	n.sees(label.Start(3, "admin.line_restart_sure"))
	n.points(label.Of("computers.do_confirm")) // the status line below may have that word too
	n.sees(label.Of("admin.line_restarted"))
}

// seesLight waits until the brightest green of any pixel is within a range.
func (n *newcomer) seesLight(least, most uint8) {
	n.t.Helper()
	must(n.t, lab.Until(n.ctx, n.name+" to change its brightness", func() bool {
		picture, err := n.Screenshot(n.ctx, n.name)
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
	n.sees(label.Of("editor.do.new"), "ctrl+t")
	n.sees(label.Of("editor.fact.changed"))
	n.presses("shift+F10")
	n.sees(label.Of("editor.do.delete"))
	n.presses("End", "Return") // by keys, which need not aim while news of the restart change the page
	n.sees(label.Of("editor.done.delete"))

	n.sees(label.Of("screens.page.sources"), "ctrl+e")
	n.presses("F7")
	n.sees(label.Of("plays.head_cut"))
	n.sees(title)

	n.presses("F2")
	n.choosesFile("")
	n.sees(label.Of("saving.open"))

	files, err := filepath.Glob(filepath.Join(n.lab.Dir, "home", "okienko-"+label.Of("plays.file_name")+"-*.csv"))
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
		n.points(label.Of("alert.name." + name))
		n.points(label.Of("alert.do_drill"))
		n.points(label.Of("screens.do_next"))
		n.sees(label.Of("alert.sure_drill"))
		n.presses("F7")
	}
	drill("shelter")
	screen.sees(label.Of("slide.drill"))
	n.sees(label.Of("alert.all_lit"))
	screen.window.Kill()
	drill("storm")
	n.sees(label.Start(4, "alert.unlit"))
	n.sees("Foyer")
}
