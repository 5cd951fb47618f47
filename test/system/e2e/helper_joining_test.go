package e2e

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"okienko/cluster/joining"
	"okienko/internal/ui/keycopy"
	"okienko/office/machines"
	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

// foundsAnOffice creates an office, and Management starts with its manager signed in. The given keys
// go from the office's name to its initial contents, and choose them.
func (n *newcomer) foundsAnOffice(choose ...string) {
	n.t.Helper()
	n.describesAnOffice(choose...)
	n.copiesTheKey()
	if !n.seesGone(n.ctx, label.End(3, "welcome.check_why")) {
		n.t.Fatalf("the first start does not end; it shows %q", n.LastText())
	}
}

// describesAnOffice fills in the first page of a new office; see foundsAnOffice.
func (n *newcomer) describesAnOffice(choose ...string) {
	n.t.Helper()
	n.sees(label.Of("welcome.way_new"))
	n.presses("Down", "Return")
	n.sees(label.Of("welcome.field_office"))
	n.types("Urzad Gminy")
	if len(choose) == 0 {
		choose = []string{"Tab", "Tab"}
	}
	n.presses(append(choose, "Tab")...)
	n.namesTheManager()
}

// founder is the manager whom namesTheManager names.
const founder = "Zofia Maj"

// namesTheManager fills in the fields for the manager of a new office, and goes on.
func (n *newcomer) namesTheManager() {
	n.t.Helper()
	n.sees(label.Of("welcome.manager_lead"))
	n.types(founder)
	n.presses("Tab")
	n.types(managersPIN)
	n.presses("Tab")
	n.types(managersPIN)
	n.presses("Return")
}

// signsInAsFounder signs in again after Management's restart. It waits for the office first, because a
// window holds a PIN for only a few seconds, and a busy machine may need longer.
func (n *newcomer) signsInAsFounder() {
	n.t.Helper()
	n.sees(founder)
	n.sees(label.Of("bykey.do_forgot")) // offered only while the office answers
	n.typesPIN(managersPIN)
}

// copiesTheKey saves the recovery key's sheet in the home folder, and types back the requested
// groups. It returns the sheet's path.
func (n *newcomer) copiesTheKey() (sheet string) {
	n.t.Helper()
	n.sees(label.Start(3, "welcome.key_lead"))
	n.savePicture("first-key")
	n.points(label.Of("welcome.do_save_key"))
	sheet = filepath.Join(n.home, "key.pdf")
	n.choosesFile(sheet)
	n.clicks-- // printing takes one click less, but the test needs the file
	n.sees(label.Of("welcome.do_delete_sheet"))

	n.points(label.Of("welcome.do_written"))
	n.sees(label.End(3, "welcome.check_why"))
	first, second := n.groups(sheet)
	n.types(first)
	n.presses("Tab")
	n.types(second)
	n.presses("Return")
	return sheet
}

// asked matches the label of a group. OCR may misread its comma.
var asked = regexp.MustCompile(strings.NewReplacer(" ", `\s+`, ",", ".").Replace(label.Of("welcome.field_group", "Line", `(\d)`, "Place", `(\d)`)))

// groups returns the two groups of the key sheet that the screen asks for.
func (n *newcomer) groups(sheet string) (first, second string) {
	n.t.Helper()
	text, err := os.ReadFile(sheet)
	must(n.t, err)
	secret, _, err := joining.ParseRecoveryKey(string(text))
	must(n.t, err)
	_, lines := keycopy.Lines(joining.PrintedRecoveryKey(secret))

	var groups []string
	must(n.t, lab.Until(n.ctx, "two groups to be asked for", func() bool {
		found, err := n.MatchesText(n.ctx, n.name, func(text string) bool {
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
func (n *newcomer) letsIn(other *newcomer, address string, meanwhile ...func()) {
	n.t.Helper()
	name, role := "Kiosk", machines.Kiosk
	var answers []func()
	if other.name == "hall" {
		name, role = "Ekran", machines.Hall
		answers = append(answers, n.saysItShowsTheQueue)
	}
	code := n.asksForCode(name, role, answers...)
	other.typesCode(code, address)
	n.compares(other, meanwhile...)
}

// asksForCode adds a computer, and reads the code for it. answers fill in the form after the role.
func (n *newcomer) asksForCode(name string, role machines.Role, answers ...func()) string {
	n.t.Helper()
	n.fillsInComputer(name, role, answers...)
	n.presses("Return") // this also agrees to a second copy of contacts, if one is proposed
	return n.copiesCode()
}

// fillsInComputer fills in the form for a new computer, which may have opened by itself.
func (n *newcomer) fillsInComputer(name string, role machines.Role, answers ...func()) {
	n.t.Helper()
	if !n.reads(label.Start(3, "admin.field_power")) {
		n.seesComputers()
		n.presses("F2")
		n.sees(label.Start(3, "admin.field_power"))
	}
	n.types(name)
	n.presses("Tab")
	for range slices.Index(machines.Roles(), role) + 1 {
		n.presses("Right")
	}
	for _, answer := range answers {
		answer()
	}
}

func (n *newcomer) copiesCode() string {
	n.t.Helper()
	n.sees(label.End(3, "admin.code_lead"))
	return n.copies(9, codeAlphabet, isCode)
}

// saysItShowsTheQueue answers the question that follows a display's role.
func (n *newcomer) saysItShowsTheQueue() {
	n.t.Helper()
	n.sees(label.Of("screens.field_purpose"))
	n.presses("Tab", "Right")
}

func (n *newcomer) saysItOnlyInforms() {
	n.t.Helper()
	n.sees(label.Of("screens.field_purpose"))
	n.presses("Tab", "Right", "Right")
}

// saysItStaysOn overrules the first desk's default, once the form shows that.
func (n *newcomer) saysItStaysOn() {
	n.t.Helper()
	n.sees(label.Start(4, "holders.needs"))
	n.presses("Tab", "Left")
	n.sees(label.Start(3, "holders.invite_keeper"))
}

// codeAlphabet is the alphabet of codes.
const codeAlphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"

func isCode(s string) bool {
	_, err := joining.ParseShortCode(s)
	return err == nil
}

func (n *newcomer) typesCode(code, address string) {
	n.t.Helper()
	n.sees(label.Start(4, "welcome.code_lead"))
	n.types(code)
	n.presses("Tab")
	n.types(address)
	n.presses("Return")
}

func six(s string) bool { return len(s) == 6 }

// compares checks that both screens show the same digits, and confirms. meanwhile is done at the
// other computer before it shows them. Otherwise a kiosk's questions are skipped.
func (n *newcomer) compares(other *newcomer, meanwhile ...func()) {
	n.t.Helper()
	for _, do := range meanwhile {
		do()
	}
	must(n.t, lab.Until(n.ctx, other.name+" to show its digits", func() bool {
		shown, _ := other.HasText(n.ctx, other.name, label.Of("welcome.compare_lead"))
		switch {
		case shown:
		case other.reads(label.Start(3, "settings.which_printer")):
			other.points(label.Of("settings.no_printer"))
			other.sees(label.Start(2, "settings.pin_choose"))
		case other.reads(label.Start(2, "settings.pin_choose")):
			other.points(label.Of("desk.do.later"))
			other.sees(label.Of("welcome.compare_lead"))
		}
		return shown
	}))

	there := other.copies(6, "0123456789", six)
	n.sees(label.End(3, "admin.compare_lead"))
	here := n.copies(6, "0123456789", six)
	if here != there {
		n.t.Fatalf("the screens show %s and %s, want the same digits", here, there)
	}

	n.points(label.Of("admin.do_same"))
	if !n.seesGone(n.ctx, label.End(3, "admin.compare_lead")) {
		n.t.Fatal("the computer does not join")
	}
}

// seesComputers turns to the list of computers.
func (n *newcomer) seesComputers() {
	n.t.Helper()
	n.sees(label.Of("computers.fact_seen"), "F6")
}

// selects shows a computer's details.
func (n *newcomer) selects(name string) {
	n.t.Helper()
	n.seesComputers()
	n.presses("ctrl+f", "ctrl+a")
	n.types(name)
	n.presses("Return")
	n.seesComputers()
}

// pointsBelow presses a button whose words a note above it may have too.
func (n *newcomer) pointsBelow(key string) {
	n.t.Helper()
	n.strokes++
	ctx, cancel := context.WithTimeout(n.ctx, 2*timeout)
	defer cancel()
	must(n.t, n.TouchLastText(ctx, n.name, label.Of(key)))
}
