package computers

import (
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/backups"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/plan"
)

var localBackups = backups.Status{"a": {Reachable: true, Folder: "/var/lib/okienko/backups", IsLocal: true}}

// afterAdmitting returns a window whose office has just admitted a kiosk.
func afterAdmitting(t *testing.T, accepted ...machines.Notice) *manager {
	t.Helper()
	w := atJoinCode(t)
	w.hear(machines.State{
		Level:        feature.NightComputer,
		Machines:     []machines.Machine{keeper("a", "Back office"), keeper("n", "Kiosk")},
		Invitations:  []machines.Invitation{{ID: "i", Machine: "n"}},
		Acknowledged: accepted,
	})
	if !slices.Contains(w.sent, any(backups.FindFolder{})) {
		t.Errorf("got the intents %v, want a search for a folder", w.sent)
	}
	return w
}

func TestEveryDefaultEndsWithBackupsElsewhere(t *testing.T) {
	w := afterAdmitting(t)
	w.tell(localBackups, backups.FolderFound{Folder: "/mnt/share"})
	w.press(nextID)
	w.on(finishing)
	night, _ := w.page().Block("night")
	if night.Text.Key != "nights.not_on" || !strings.Contains(i18n.Localize("en", night.Hint), "Back office, Kiosk") {
		t.Errorf("got %+v, want that booking is off, and the computers that must stay on", night)
	}

	w.sent = nil
	w.press(nextID)
	w.press(nextID)
	want := backups.Make{Machine: "a", ChangesFolder: true, Folder: "/mnt/share"}
	if len(w.sent) != 1 || w.sent[0] != want {
		t.Fatalf("got %+v, want %+v once", w.sent, want)
	}
	w.tell(backups.Made{Make: want, IsOffDisk: true})
	w.on(overview)
}

func TestAFolderThatFailsLeadsToAnother(t *testing.T) {
	w := afterAdmitting(t)
	w.tell(localBackups, backups.FolderFound{Folder: "/mnt/share"})
	w.press(backID)
	w.press(nextID)
	w.tell(backups.Made{Make: w.last().(backups.Make), Reason: "refusal.backup_folder_closed"})
	if got := w.page().Line.Text.Key; got != "refusal.backup_folder_closed" {
		t.Errorf("got the line %q, want the reason", got)
	}
	w.press(nextID)
	if want := (section.Open{NavItem: section.Backups, Item: "folder"}); w.last() != want {
		t.Errorf("got %+v, want %+v", w.last(), want)
	}
}

func TestAnOfficeThatHasDealtWithItsBackupsSkipsTheLastPage(t *testing.T) {
	w := afterAdmitting(t, machines.Notice{Kind: machines.LocalBackups})
	w.tell(localBackups)
	w.press(nextID)
	w.on(overview)

	w = afterAdmitting(t)
	w.tell(backups.Status{"a": {Reachable: true, Folder: "/mnt/share"}, "n": localBackups["a"]})
	w.press(nextID)
	w.on(overview)
}

func TestTheLastPageListsWhatIsStillOpen(t *testing.T) {
	w := afterAdmitting(t)
	w.hear(machines.State{Machines: []machines.Machine{keeper("a", "Back office"), {ID: "n", Role: machines.Kiosk}}})
	w.tell(localBackups)
	w.press(nextID)

	var got []string
	for _, block := range w.m.StillToDo(w.window, func() []section.Warning {
		return []section.Warning{
			{Cause: "one_manager", Severity: section.Risk},
			{Cause: "local_backups", Severity: section.Risk, NavItem: section.Backups},
			{Cause: "no_sound", Severity: section.Notice},
		}
	}) {
		if block.ID != "" {
			got = append(got, block.ID)
		}
	}
	if want := []string{"one_manager", "size/n"}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestTheFormLeadsToTheAnswerFileAndKeepsTheRole(t *testing.T) {
	for role, want := range map[machines.Role]machines.Role{machines.Desk: machines.Desk, machines.Admin: ""} {
		w := openOn(t, oneHolder())
		w.adds(role)
		w.press(string(rollingOut))
		w.on(rollingOut)
		if got := w.m.invite.role; got != want {
			t.Errorf("%s: got the role %q, want %q", role, got, want)
		}
	}
}

func TestASavedAnswerFileComesWithItsCommands(t *testing.T) {
	w := openOn(t, oneHolder())
	w.m.cfg.Build.Number = "0.3.540"
	w.adds(machines.Desk)
	w.press(string(rollingOut))
	w.write("places", "12")
	w.press(nextID)
	w.tell(FileSaved{Path: "/home/anna/okienko-answers-desk-2.yaml"})

	for button, want := range map[string]string{
		"copy_windows": `msiexec /i okienko-desk-0.3.540-x64.msi /qn ANSWERS=C:\Setup\okienko-answers-desk-2.yaml`,
		"copy_linux":   "sudo install -D -m 600 okienko-answers-desk-2.yaml /etc/okienko/answers.yaml",
	} {
		w.press(button)
		if w.last() != (CopyToClipboard{Text: want}) {
			t.Errorf("got %+v, want %q on the clipboard", w.last(), want)
		}
	}
}

func TestTheNightNoteFollowsTheComputers(t *testing.T) {
	off := machines.Machine{ID: "a", Role: machines.Admin, Keeps: true}
	for want, s := range map[string]machines.State{
		"nights.stops":    {Machines: []machines.Machine{off}},
		"nights.works_if": {Machines: []machines.Machine{keeper("a", "Office")}},
		"nights.works":    {Machines: []machines.Machine{keeper("a", "Office")}, Night: machines.Night{Machine: "a"}},
	} {
		s.Level = feature.NightComputer
		w := open(t)
		check := func(want string) {
			t.Helper()
			update := news(s)
			update.State.Queue.Plan.StatusAddress = "https://kolejka.gmina.pl/t/"
			update.State.Queue.Plan.Appointments = []plan.Offer{{}}
			w.tell(update)
			if got := w.m.NightNote(w.window).Text.Key; got != want {
				t.Errorf("got %s, want %s", got, want)
			}
		}

		check("nights.not_on") // no computer serves the web pages
		s.Machines = append(s.Machines, machines.Machine{ID: "w", Role: machines.Web})
		check(want)
	}
}

func TestTheLastPageGivesTheReasonOfAFaultAndLeadsToIt(t *testing.T) {
	w := afterAdmitting(t)
	w.hear(machines.State{Machines: []machines.Machine{keeper("a", "Back office"), {ID: "n", Role: machines.Kiosk}}})
	w.tell(localBackups)
	w.press(nextID)

	fault := section.NewWarning("start", section.Risk, phrase.Literal("Fault"), remedy("attention.do_check", checkItem("a")))
	fault.Detail = phrase.Literal("Reason")
	note := w.m.StillToDo(w.window, func() []section.Warning { return []section.Warning{fault} })[1]
	if note.Hint.Literal != "Reason" || len(note.Items) != 1 {
		t.Fatalf("got the note %+v, want the reason and a button", note)
	}
	w.press(note.Items[0].ID)
	w.on(checking)
}
