package backups

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
)

var (
	noon  = queue.At(time.Date(2027, 1, 15, 12, 0, 0, 0, time.UTC))
	night = noon.Add(-15 * time.Hour)
	files = []File{{Name: "new", Made: night}, {Name: "old", Made: night.Add(-24 * time.Hour)}}
)

type window struct {
	section.Env
	t       *testing.T
	m       Model
	refusal *queue.Refusal
}

// open shows the section on the second of two members.
func open(t *testing.T) *window {
	w, s := &window{t: t, m: New()}, office.New()
	w.Env = section.Env{Lang: "en", Zone: time.UTC, Now: noon, Self: "pc", Forbids: func(interface{ Kind() string }) *queue.Refusal { return w.refusal }}
	s.Machines = machines.State{Recovery: "age1", Machines: []machines.Machine{{ID: "kiosk", Name: "Kiosk", Keeps: true}, {ID: "pc", Name: "PC", Keeps: true}}}
	w.tell(feed.Update{State: s, Now: noon})
	w.tell(Status{"kiosk": {Reachable: true, Newest: night}, "pc": {Reachable: true, Newest: night, Folder: "/data"}})
	w.NavItem = section.Backups
	w.tell(section.Open{}, List{"pc", noon})
	w.tell(Listed{List: List{"pc", noon}, Files: files})
	return w
}

func (w *window) tell(msg any, want ...Intent) {
	w.t.Helper()
	var got []Intent
	w.m, got = Update(w.m, msg, w.Env)
	if !slices.Equal(got, want) {
		w.t.Fatalf("after %+v it asks for %+v, want %+v", msg, got, want)
	}
}

func (w *window) block(id string) page.Block {
	b, _ := w.m.Page(w.Env).Block(id)
	return b
}

func (w *window) shows(want string) {
	w.t.Helper()
	p := w.m.Page(w.Env)
	all := i18n.Localize("en", p.Line.Text)
	for _, b := range p.Blocks() {
		all += "\n" + i18n.Localize("en", b.Text) + i18n.Localize("en", b.Empty)
	}
	if !strings.Contains(all, want) {
		w.t.Errorf("%q is not in:\n%s", want, all)
	}
}

func TestBackingUpNow(t *testing.T) {
	w, now := open(t), Make{Machine: "pc"}
	for want, result := range map[string]Made{
		"made and checked": {Make: now, WasConnected: true},
		"may lack":         {Make: now},
		"disk on fire":     {Make: now, Problem: "disk on fire"},
		"not answering":    {Make: now, Reason: ReasonKey("refusal.not_running")},
	} {
		w.tell(page.Pressed{ID: makeID}, now)
		w.tell(page.Pressed{ID: makeID})
		w.tell(result, List{"pc", noon})
		w.shows(want)
	}
}

func TestEachComputerHasItsOwnFolder(t *testing.T) {
	w := open(t)
	w.tell(page.Pressed{ID: "move"})
	w.tell(page.Typed{ID: folderID, Text: `"/mnt/nas"`})
	w.shows("do not go to this folder yet")
	w.tell(page.Picked{ID: computersID, Row: "kiosk"}, List{"kiosk", noon})
	if b := w.block(folderID); b.Browse != nil || b.Value != "" {
		t.Errorf("another computer's field: got %+v, want it empty and without a dialog", b)
	}
	w.tell(section.Open{Item: "pc"}, List{"pc", noon})
	move := Make{"pc", true, "/mnt/nas"}
	for _, why := range []string{"refusal.backup_folder_missing", ""} {
		w.tell(page.Pressed{ID: "move"}, move)
		w.tell(Made{Make: move, Reason: why}, List{"pc", noon})
	}
	if b := w.block(folderID); b.Browse == nil || b.Value != move.Folder {
		t.Errorf("this computer's field: got %+v, want %q and a dialog", b, move.Folder)
	}
}

func TestALateAnswerIsNotTakenForAnother(t *testing.T) {
	w, first, second := open(t), Try{"pc", files[0]}, Try{"pc", files[1]}
	w.tell(page.Pressed{ID: tryID}, first)
	w.tell(page.Pressed{ID: builder.BackID})
	w.tell(page.Picked{ID: filesID, Row: "old"})
	w.tell(page.Opened{ID: filesID, Row: "old"}, second)
	w.tell(Tried{Try: first})
	w.shows("Reading the backup")
	w.tell(Tried{Try: second, Contents: Contents{MediaLack: 1, OldKey: true}})
	w.shows("part of it is missing")
	w.shows("earlier recovery key")
	w.tell(section.Open{Item: "kiosk"}, List{"kiosk", noon})
	w.tell(Listed{List: List{"pc", noon}, Files: files})
	if w.block(filesID).Rows != nil {
		t.Errorf("got another computer's backups %+v, want none", w.block(filesID).Rows)
	}
}

func TestWithoutTheRightNothingIsAsked(t *testing.T) {
	w := open(t)
	w.refusal = &queue.Refusal{Code: office.NotSignedIn}
	for _, msg := range []any{section.Open{}, page.Pressed{ID: makeID}, page.Pressed{ID: tryID}} {
		w.tell(msg)
	}
	w.shows("Nobody is signed in")
}

func TestConcerns(t *testing.T) {
	for _, c := range []struct {
		founded queue.Moment
		maker   MemberStatus
		want    string
	}{
		{1, MemberStatus{Newest: night}, ""},
		{1, MemberStatus{Newest: noon.Add(-37 * time.Hour)}, "13.01.2027, 23:00"},
		{noon.Add(-37 * time.Hour), MemberStatus{}, "no backup yet"},
		{noon.Add(-35 * time.Hour), MemberStatus{}, ""},
		{1, MemberStatus{Reachable: true, LastFailed: true}, "PC: the last backup failed"},
		{noon, MemberStatus{Reachable: true, LastFailed: true, NoSpace: true}, "PC: no room"},
		{noon, MemberStatus{Reachable: true, Folder: "/data", IsLocal: true}, "only on the office’s own computers"},
		{noon, MemberStatus{Reachable: true, Folder: "/mnt/nas"}, ""},
	} {
		w := open(t)
		w.IsConnected = true
		w.m.founded, w.m.status = c.founded, Status{"pc": c.maker}
		all := w.m.Warnings(w.Env)
		if len(all) != min(1, len(c.want)) || all != nil && !strings.Contains(i18n.Localize("en", all[0].Text), c.want) {
			t.Errorf("%+v: got %+v, want only %q", c, all, c.want)
		}
	}
}

func TestAnOfficeWithoutARecoveryKeyIsToldSo(t *testing.T) {
	w, s := open(t), office.New()
	s.Machines.Authorities = []machines.Authority{{}}
	w.tell(feed.Update{State: s, Now: noon})
	if all := w.m.Warnings(w.Env); len(all) != 1 || all[0].Remedies[0].Open.Item != "new_key" {
		t.Errorf("got %+v, want one concern that leads to a new key", all)
	}
}

func TestAFolderAwayFromItsComputerBecomesTheOffices(t *testing.T) {
	w, move := open(t), Make{"pc", true, "/mnt/nas"}
	w.tell(Made{Make: move, IsOffDisk: true}, List{"pc", noon}) // the office is not upgraded
	w.m.level = office.Level
	w.tell(Made{Make: move, Reason: "backups.no_key"}, List{"pc", noon})
	w.tell(Made{Make: move}, feed.Send{Command: machines.RecordBackupMove{Machine: "pc"}}, List{"pc", noon})
	w.tell(Made{Make: move, IsOffDisk: true}, feed.Send{Command: machines.SetBackupFolder{Folder: move.Folder}}, List{"pc", noon})
}

func TestAnOfficesFolderThatNobodyWritesToIsNamed(t *testing.T) {
	w := open(t)
	w.IsConnected, w.m.officeFolder = true, "/mnt/nas"
	w.tell(Status{"pc": {Reachable: true, Newest: night, Folder: "/data", IsLocal: true}}, List{"pc", noon})
	const want = "No computer writes to the office’s folder, /mnt/nas."
	w.shows(want)
	if all := w.m.Warnings(w.Env); len(all) != 1 || !strings.Contains(i18n.Localize("en", all[0].Detail), want) {
		t.Errorf("got %+v, want one concern that names the folder", all)
	}
}

func TestATrialSaysThatNoBackupHasContacts(t *testing.T) {
	w, try := open(t), Try{"pc", files[0]}
	w.tell(page.Pressed{ID: tryID}, try)
	w.tell(Tried{Try: try})
	w.shows("No backup brings back residents’ surnames")
}
