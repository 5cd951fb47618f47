package e2e

import (
	"context"
	"errors"
	"image"
	"image/png"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"golang.org/x/image/draw"

	"okienko/cluster/joining"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/keypaper"
	"okienko/office/machines"
	"okienko/test/kit/lab"
	"okienko/test/kit/loopback"
)

// newcomer is a first-time user at one computer. Input is counted: a key or a touch is a stroke,
// and typed letters are counted separately.
type newcomer struct {
	*lab.Display
	t       *testing.T
	ctx     context.Context
	lab     *lab.Lab
	name    string // of the program
	file    string // the machine file
	home    string // the user's home folder
	address string // of its member
	keyless bool   // there is no keyboard
	window  *lab.Process
	begins  func() (*lab.Process, error) // if nil, the program is started with file
	strokes int
	letters int
}

const kioskSettings = "kiosk:\n  printer: folder:tickets\n"

// sitAt creates a fresh computer with a user and starts the program on it.
func sitAt(t *testing.T, ctx context.Context, l *lab.Lab, program, settings string) *newcomer {
	t.Helper()
	n := &newcomer{t: t, ctx: ctx, lab: l, name: program, home: filepath.Join(l.Dir, "home"), address: loopback.Address()}
	n.file = filepath.Join(l.Dir, program, "machine.yaml")
	must(t, os.MkdirAll(filepath.Dir(n.file), 0o700))
	must(t, os.WriteFile(n.file, []byte("listen: "+n.address+"\n"+settings), 0o600))
	var err error
	n.Display, err = l.Display(program, 1100, 720)
	must(t, err)
	n.start()
	return n
}

// start starts the computer's program.
func (n *newcomer) start() {
	n.t.Helper()
	begins := n.begins
	if begins == nil {
		begins = func() (*lab.Process, error) {
			return n.lab.Start(n.name, n.Env(), filepath.Join(programs(n.t), "okienko-"+n.name), n.file)
		}
	}
	var err error
	n.window, err = begins()
	must(n.t, err)
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (n *newcomer) presses(keys ...string) {
	n.t.Helper()
	n.strokes += len(keys)
	must(n.t, n.Key(n.ctx, keys...))
}

func (n *newcomer) types(text string) {
	n.t.Helper()
	n.letters += len(text)
	must(n.t, n.Type(n.ctx, text))
}

// sees waits for a text on the screen. If it does not appear, the given keys are pressed again.
func (n *newcomer) sees(text string, keys ...string) {
	n.t.Helper()
	ctx, cancel := context.WithTimeout(n.ctx, 2*patience)
	defer cancel()
	err := lab.Until(ctx, n.name+" to show "+text, func() bool {
		found, err := n.Reads(ctx, n.name, text)
		if err == nil && !found && len(keys) > 0 {
			n.presses(keys...)
		}
		return found
	})
	if err != nil {
		n.t.Fatalf("%v; it shows %q", err, n.LastText())
	}
}

// seesGone waits for a text to disappear from the screen and reports whether it did.
func (n *newcomer) seesGone(ctx context.Context, text string) bool {
	n.t.Helper()
	return lab.Until(ctx, n.name+" to lose "+text, func() bool {
		found, err := n.Reads(ctx, n.name, text)
		return err == nil && !found
	}) == nil
}

// copies reads the largest row of count characters off the screen until the result is valid twice
// in a row. The first read may catch a half-drawn screen.
func (n *newcomer) copies(count int, signs string, sense func(string) bool) string {
	n.t.Helper()
	text, before := "", ""
	err := lab.Until(n.ctx, "something to copy at "+n.name, func() bool {
		before = text
		var err error
		text, err = n.Row(n.ctx, n.name, count, signs)
		return err == nil && sense(text) && text == before
	})
	if err != nil {
		n.t.Fatalf("%v; it reads %q", err, text)
	}
	return text
}

// foundsAnOffice creates an office. The given keys choose its initial contents.
func (n *newcomer) foundsAnOffice(choose ...string) {
	n.t.Helper()
	n.sees("Uruchom nowy urząd")
	n.savePicture("first-start")
	n.presses("Down", "Return")
	n.sees("Nazwa urzędu")
	n.types("Urzad Gminy")
	n.presses(append(choose, "Return")...)
	n.copiesTheKey()
	n.sees("Urząd działa")
	must(n.t, lab.Until(n.ctx, "the office to be opened", func() bool {
		n.presses("Return") // retried after a long wait if it came too early
		ctx, cancel := context.WithTimeout(n.ctx, 15*time.Second)
		defer cancel()
		return n.seesGone(ctx, "Urząd działa")
	}))
}

// copiesTheKey saves the recovery key sheet, as if to print it, and types back the requested
// groups. It returns the sheet's path.
func (n *newcomer) copiesTheKey() (sheet string) {
	n.t.Helper()
	n.sees("Przepisz ten klucz")
	n.savePicture("first-key")
	n.points(words("welcome.do_save_key"))
	n.sees(words("welcome.line_saved"))
	sheets, err := filepath.Glob(filepath.Join(n.home, "Klucz*.pdf"))
	if err != nil || len(sheets) != 1 {
		n.t.Fatalf("the sheets are %v, %v", sheets, err)
	}
	n.points(words("welcome.do_written"))
	n.sees("dwie grupy")
	first, second := n.groups(sheets[0])
	n.types(first)
	n.presses("Tab")
	n.types(second)
	n.presses("Return")
	return sheets[0]
}

var asked = regexp.MustCompile(`Wiersz\s+(\d).\s+grupa\s+(\d)`)

// groups returns the two groups of the key sheet that the screen asks for.
func (n *newcomer) groups(sheet string) (first, second string) {
	n.t.Helper()
	text, err := os.ReadFile(sheet)
	must(n.t, err)
	secret, _, err := joining.ParseRecoveryKey(string(text))
	must(n.t, err)
	_, lines := keypaper.Lines(joining.PrintedRecoveryKey(secret))
	var groups []string
	must(n.t, lab.Until(n.ctx, "two groups to be asked for", func() bool {
		found, err := n.Finds(n.ctx, n.name, func(text string) bool {
			groups = nil
			for _, m := range asked.FindAllStringSubmatch(text, -1) {
				line, _ := strconv.Atoi(m[1])
				place, _ := strconv.Atoi(m[2])
				if line > 0 && line <= len(lines) && place > 0 && place <= len(strings.Fields(lines[line-1])) {
					groups = append(groups, strings.Fields(lines[line-1])[place-1])
				}
			}
			return len(groups) == 2
		})
		return err == nil && found
	}))
	return groups[0], groups[1]
}

// letsIn adds the other computer. The manager confirms only after both users have compared the
// digits.
func (n *newcomer) letsIn(other *newcomer, address string) {
	n.t.Helper()
	name := "Kiosk"
	if other.name == "hall" { // no two computers may have one name
		name = "Ekran"
	}
	code := n.asksForCode(name, machines.Kiosk)
	other.sees("Dodaj ten komputer")
	other.presses("Return")
	other.typesCode(code, address)
	n.compares(other)
}

// asksForCode adds a computer, and reads the code for it. answers fill in the form after the role.
func (n *newcomer) asksForCode(name string, role machines.Role, answers ...func()) string {
	n.t.Helper()
	n.sees("Ratuj urząd", "F6") // below the list of computers
	n.presses("F2")
	n.sees("Jak go nazwiesz")
	n.types(name)
	n.presses("Tab")
	for range slices.Index(machines.Roles(), role) + 1 {
		n.presses("Right")
	}
	for _, answer := range answers {
		answer()
	}
	n.presses("Return")
	n.sees("wpisz ten kod")
	return n.copies(9, codeAlphabet, isCode)
}

// saysItStaysOn overrules a desk's default, once the form shows that.
func (n *newcomer) saysItStaysOn() {
	n.t.Helper()
	n.sees("korzystał z danych")
	n.presses("Tab", "Left")
	n.sees("przechowywał dane")
}

// codeAlphabet is the alphabet of codes.
const codeAlphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"

func isCode(s string) bool {
	_, err := joining.ParseShortCode(s)
	return err == nil
}

func (n *newcomer) typesCode(code, address string) {
	n.t.Helper()
	n.sees("Wpisz kod z drugiego")
	n.types(code)
	n.presses("Tab")
	n.types(address)
	n.presses("Return")
}

func six(s string) bool { return len(s) == 6 }

// compares checks that both screens show the same digits, and confirms.
func (n *newcomer) compares(other *newcomer) {
	n.t.Helper()
	there := other.copies(6, "0123456789", six)
	n.sees("te same cyfry")
	here := n.copies(6, "0123456789", six)
	if here != there {
		n.t.Fatalf("the screens show %s and %s", here, there)
	}
	n.savePicture("admin-compare")
	n.points(words("admin.do_same"))
	n.sees("należy teraz do urzędu")
}

// points touches the screen where the text is.
func (n *newcomer) points(text string) {
	n.t.Helper()
	n.strokes++
	ctx, cancel := context.WithTimeout(n.ctx, 2*patience)
	defer cancel()
	must(n.t, n.TouchText(ctx, n.name, text))
}

// savePicture saves a screenshot for the handbook, if a picture folder is configured.
func (n *newcomer) savePicture(picture string) {
	n.t.Helper()
	dir := os.Getenv("OKIENKO_PICTURES")
	if dir == "" {
		return
	}
	screen, err := n.Picture(n.ctx, n.name)
	must(n.t, err)
	small := image.NewRGBA(image.Rect(0, 0, n.Width*3/5, n.Height*3/5))
	draw.CatmullRom.Scale(small, small.Bounds(), screen, screen.Bounds(), draw.Src, nil)
	f, err := os.Create(filepath.Join(dir, picture+".png"))
	must(n.t, err)
	must(n.t, errors.Join(png.Encode(f, small), f.Close()))
}

// words returns the Polish text for a key, up to its first placeholder.
func words(key string) string {
	text, _, _ := strings.Cut(i18n.Translate("pl", key, 0, nil), "…")
	return text
}

// current waits until a machine's member has caught up.
func current(t *testing.T, ctx context.Context, program, file string) {
	t.Helper()
	must(t, lab.Until(ctx, file+" to follow the office", func() bool { return isCurrent(ctx, program, file) }))
}

func isCurrent(ctx context.Context, program, file string) bool {
	out, err := exec.CommandContext(ctx, program, "status", file).Output()
	return err == nil && strings.Contains(string(out), "current: true")
}
