package flow

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"okienko/internal/ui/contrast"
	"okienko/internal/ui/keycopy"
	"okienko/internal/ui/page"
)

// person goes through the first start.
type person struct {
	t    *testing.T
	m    Model
	sent []Intent
}

func begin(t *testing.T, cfg Config) *person {
	t.Helper()
	cfg.Languages = []string{"en", "pl", "uk"}
	cfg.CheckPIN = func(digits string) string { return map[string]string{"": "pin.short", "111111": "pin.easy"}[digits] }
	return &person{t: t, m: New(cfg)}
}

func (p *person) tell(msgs ...Msg) {
	for _, msg := range msgs {
		m, intents := Update(p.m, msg)
		p.m, p.sent = m, append(p.sent, intents...)
	}
}

func (p *person) pick(row string)       { p.tell(page.Picked{Row: row}) }
func (p *person) press(id string)       { p.tell(page.Pressed{ID: id}) }
func (p *person) write(id, text string) { p.tell(page.Typed{ID: id, Text: text}) }

func (p *person) on(name step) {
	p.t.Helper()
	if got := p.m.step; got != name {
		p.t.Fatalf("the page is %q, want %q; its line: %v", got, name, p.m.Page().Line)
	}
}

// asked returns and clears the latest intent.
func (p *person) asked() Intent {
	p.t.Helper()
	if len(p.sent) != 1 {
		p.t.Fatalf("the window wanted %v", p.sent)
	}
	i := p.sent[0]
	p.sent = nil
	return i
}

var here = Discovered{Offices: []Office{
	{ID: "1", Name: "Town Hall", Addresses: []string{"10.0.0.1:7411", "10.0.0.2:7411"}},
	{ID: "2", Name: "Library", Addresses: []string{"10.0.0.9:7411"}},
}}

func TestACodeAndEnterAreEnough(t *testing.T) {
	p := begin(t, Config{Role: "kiosk"})
	p.tell(here)
	p.write(codeID, " 7kf 2mq x4d ")
	p.press(nextID)
	p.on(stepJoining)
	j := p.asked().(Join)
	if j.Code != "7kf 2mq x4d" || !slices.Equal(j.Addresses, here.Offices[0].Addresses) || j.Quarantine {
		t.Errorf("it asked for %+v, want the code at the office's addresses", j)
	}
	p.tell(CompareDigits{Digits: "482913"})
	p.on(stepCompareDigits)
	if b, _ := p.m.Page().Block("digits"); b.Value != "482 913" {
		t.Errorf("the digits are %q, want %q", b.Value, "482 913")
	}
	p.tell(Joined{Name: "Kiosk", Role: "kiosk"})
	if p.asked() != (Start{Unattended: true}) {
		t.Error("the program does not begin its work")
	}
}

func TestTheChosenLookIsHandedOver(t *testing.T) {
	for _, end := range [][]Msg{
		{MembershipChecked{Belongs: true}},
		{here, page.Typed{ID: codeID, Text: "7kf2mqx4d"}, page.Pressed{ID: nextID}, Joined{Role: "desk"}, page.Pressed{ID: nextID}},
	} {
		p := begin(t, Config{Role: "desk"})
		p.press(page.LanguageID)
		p.press(page.ContrastID)
		p.tell(end...)
		if !slices.ContainsFunc(p.sent, func(i Intent) bool { return i == Start{Lang: "pl", Contrast: contrast.Choice{On: true}} }) {
			t.Errorf("the window wanted %+v", p.sent)
		}
	}
}

func TestTheSystemsContrastIsShownButNotHandedOver(t *testing.T) {
	for button, want := range map[string]contrast.Choice{page.LanguageID: {}, page.ContrastID: {Off: true}} {
		m, _ := Update(New(Config{Role: "desk"}), contrast.System{High: true})
		m, _ = Update(m, page.Pressed{ID: button})
		_, intents := Update(m, MembershipChecked{Belongs: true})
		if got := intents[0].(Start).Contrast; got != want || m.Page().Contrast == want.Off {
			t.Errorf("after %s the contrast is %t with the choice %+v, want %t with %+v", button, m.Page().Contrast, got, !want.Off, want)
		}
	}
}

func TestAnAddressIsTypedAsPeopleTypeIt(t *testing.T) {
	for typed, want := range map[string]string{
		"10.0.0.7": "10.0.0.7:7411", " 10.0.0.7:7500 ": "10.0.0.7:7500", "front-office": "front-office:7411", "[::1]": "[::1]:7411",
	} {
		p := begin(t, Config{Role: "desk"})
		p.tell(here)
		p.write(codeID, "x")
		p.write(addressID, typed)
		p.press(nextID)
		if got := p.asked().(Join).Addresses; !slices.Equal(got, []string{want}) {
			t.Errorf("%q is taken for %v, want %v", typed, got, []string{want})
		}
	}
}

// The selection survives changes to the list.
func TestTheChosenOfficeStays(t *testing.T) {
	p := begin(t, Config{Role: "desk"})
	p.tell(here)
	p.pick("2")
	p.tell(Discovered{Offices: []Office{here.Offices[1], here.Offices[0]}})
	p.write(codeID, "x")
	p.press(nextID)
	if got := p.asked().(Join).Addresses; !slices.Equal(got, here.Offices[1].Addresses) {
		t.Errorf("called is %v, want %v", got, here.Offices[1].Addresses)
	}
}

func TestOtherDataIsSetAsideOnlyWhenThePersonSaysSo(t *testing.T) {
	p := begin(t, Config{Role: "kiosk", Belongs: true})
	p.write(codeID, "x")
	p.press(nextID)
	p.on(stepFailed)
	if len(p.sent) != 0 {
		t.Fatalf("it asked for %v, want none", p.sent)
	}
	p.press(nextID) // Enter must not set data aside
	if len(p.sent) != 0 {
		t.Fatalf("it asked for %v, want none", p.sent)
	}
	p.press(nextID)
	p.press(setAsideID)
	if j := p.asked().(Join); !j.Quarantine {
		t.Errorf("it asked for %+v, want SetAside", j)
	}
}

// A removed machine asks for a code at once, and its old data is set aside without confirmation.
func TestARemovedMachineRejoins(t *testing.T) {
	p := begin(t, Config{Role: "desk", Belongs: true, Removed: true})
	p.on(stepEnterCode)
	if b := p.m.Page().Blocks()[0]; b.Text.Key != "trouble.removed" || b.Severity != page.Alarm {
		t.Errorf("the page begins with %+v, want the alarm trouble.removed", b)
	}
	p.write(codeID, "7KF2MQX4D")
	p.press(nextID)
	if j := p.asked().(Join); !j.Quarantine {
		t.Errorf("it asked for %+v, want SetAside", j)
	}
}

func TestARemovedKioskSpeaksToResidentsFirst(t *testing.T) {
	p := begin(t, Config{Role: "kiosk", Belongs: true, Removed: true})
	p.on(stepClosed)
	p.press(nextID)
	p.on(stepEnterCode)
	p.press(backID)
	p.on(stepClosed)
	p.press(nextID)
	for range 2 {
		p.press(keyIDPrefix + "7")
		for range closeAfterTicks - 1 {
			p.tell(MembershipChecked{})
		}
		p.on(stepEnterCode)
	}
	p.tell(MembershipChecked{})
	p.on(stepClosed)
}

// If two windows on one machine ask for a code, the second must not set aside the data from the
// first one's join.
func TestAnotherWindowHasJoined(t *testing.T) {
	p := begin(t, Config{Role: "desk", Belongs: true, Removed: true})
	p.tell(MembershipChecked{})
	if len(p.sent) != 0 {
		t.Fatalf("it asked for %v, want none", p.sent)
	}
	p.tell(MembershipChecked{Belongs: true})
	if _, ok := p.asked().(Start); !ok {
		t.Error("it does not begin its work")
	}
}

// A computer that was invited for another program says so, and does not start by itself.
func TestTheJoiningWindowShowsTheResultFirst(t *testing.T) {
	p := begin(t, Config{Role: "desk"})
	p.write(codeID, "x")
	p.press(nextID)
	p.asked()
	for _, msg := range []Msg{MembershipChecked{Belongs: true}, Joined{Name: "Desk", Role: "hall"}, MembershipChecked{Belongs: true}} {
		p.tell(msg)
		if len(p.sent) != 0 {
			t.Fatalf("after %#v it asked for %v, want none", msg, p.sent)
		}
	}
	p.on(stepDone)
}

func TestAFailureLeadsBack(t *testing.T) {
	p := begin(t, Config{Role: "kiosk"})
	p.write(codeID, "wrong")
	p.press(nextID)
	p.asked()
	p.tell(Failed{Reason: "joining.wrong_code"})
	p.on(stepFailed)
	p.press(nextID)
	p.on(stepEnterCode)
	if b, _ := p.m.Page().Block(codeID); b.Value != "wrong" {
		t.Errorf("what was typed is gone: %q, want %q", b.Value, "wrong")
	}
	p.tell(Failed{Reason: "joining.said_no"}) // late result of the cancelled attempt
	p.on(stepEnterCode)
}

func TestCancelStopsThePendingRequest(t *testing.T) {
	p := begin(t, Config{Role: "kiosk"})
	p.write(codeID, "x")
	p.press(nextID)
	p.asked()
	p.press(backID)
	if p.asked() != (Cancel{}) {
		t.Error("going back did not send Cancel")
	}
	p.tell(CompareDigits{Digits: "1"})
	p.on(stepEnterCode)
}

func TestAKioskHasKeysOnItsScreen(t *testing.T) {
	p := begin(t, Config{Role: "kiosk"})
	for _, k := range []string{"7", "K", "Q", eraseKey, "F"} {
		p.press(keyIDPrefix + k)
	}
	if got := p.m.fields[codeID]; got != "7KF" {
		t.Errorf("typed is %q, want %q", got, "7KF")
	}
	p = begin(t, Config{Role: "desk"})
	if _, found := p.m.Page().Block("keys"); found {
		t.Error("a desk has a keyboard")
	}
}

func TestOnlyManagementAsksHowToBegin(t *testing.T) {
	for _, role := range []string{"kiosk", "desk", "hall"} {
		p := begin(t, Config{Role: role})
		p.press(backID)
		p.pick(newRowID)
		p.pick(restoreRowID)
		p.on(stepEnterCode)
		if _, has := p.m.Page().Item(backID); has {
			t.Errorf("%s offers Back on its first page", role)
		}
	}
}

func TestAnInterruptedJoinAsksForANewCode(t *testing.T) {
	for _, role := range []string{"kiosk", "admin"} {
		p := begin(t, Config{Role: role, WasJoining: true})
		p.on(stepEnterCode)
		if _, says := p.m.Page().Block("interrupted"); !says {
			t.Errorf("%s does not say that it was interrupted", role)
		}
	}
}

const printed = "AGE-SECRET-KEY-1 7K2F MQ4D 9XWB 3TRA P5NC 8GZH 1VEJ 6YSM 0Q4R 7T2W 9B5K 3DXF 8N1A 2C4E 5F"

// atRecoveryKey goes through creating an office, up to the recovery key.
func atRecoveryKey(t *testing.T, chance int) *person {
	p := begin(t, Config{Role: "admin", Machine: "office-1", Random: chance})
	p.pick(newRowID)
	p.press(nextID)
	p.on(stepNameOffice)
	p.write(officeID, "Town Hall")
	p.namesManager()
	p.press(nextID)
	if f := p.asked(); f != (CreateOffice{Office: "Town Hall", Machine: "office-1", Empty: true}) {
		t.Fatalf("it asked for %+v, want an empty Town Hall on office-1", f)
	}
	p.tell(OfficeCreated{Key: printed})
	p.on(stepShowKey)
	return p
}

var zofia = Manager{Name: "Zofia Maj", PIN: "735281"}

func (p *person) namesManager() {
	p.write(managerID, zofia.Name)
	p.write(pinID, zofia.PIN)
	p.write(pinAgainID, zofia.PIN)
}

// typeBack types back the requested groups of the key.
func (p *person) typeBack(key string) {
	p.t.Helper()
	_, lines := keycopy.Lines(key)
	for _, b := range p.m.Page().Blocks() {
		if b.Kind == page.Field {
			line, _ := strconv.Atoi(b.Text.With["Line"])
			place, _ := strconv.Atoi(b.Text.With["Place"])
			p.write(b.ID, strings.Fields(lines[line-1])[place-1])
		}
	}
}

// The user cannot continue, and no office is created, until the key has been typed back.
func TestTheKeyIsTypedBack(t *testing.T) {
	p := atRecoveryKey(t, 7)
	p.press(nextID)
	p.press(nextID)
	p.on(stepConfirmKey)
	p.typeBack(printed)
	p.press(nextID)
	p.on(stepFinishing)
	if p.asked() != (Finish{}) {
		t.Errorf("it asked for %v, want none", p.asked())
	}
	p.tell(Failed{Reason: "welcome.cannot_store"})
	p.on(stepFailed)
	p.press(nextID)
	p.press(nextID)
	p.asked()
	p.tell(Finished{})
	if got := p.asked(); got != (Start{Manager: zofia}) {
		t.Errorf("it asked for %+v, want to start with the manager", got)
	}
}

func TestAWrongGroupIsNotTaken(t *testing.T) {
	p := atRecoveryKey(t, 3)
	p.press(keycopy.PrintID)
	p.asked()
	p.tell(keycopy.PrintersListed{Names: []string{"Corridor", "Office"}})
	p.press(keycopy.PrinterID + "Office")
	want := keycopy.Print{Sheet: keycopy.Sheet{Key: printed, Office: "Town Hall", Lang: "en"}, Printer: "Office"}
	if got := p.asked(); got != want {
		t.Errorf("it asked for %+v, want %+v", got, want)
	}
	p.press(nextID)
	p.write("group_a", "7K2F")
	p.write("group_b", "XXXX")
	p.press(nextID)
	p.on(stepConfirmKey)
	p.press(backID)
	p.on(stepShowKey)
}

// The key survives going back, even to the first page, until the office is started in another way.
func TestTheKeySurvivesGoingBack(t *testing.T) {
	shown := func(p *person) bool {
		b, _ := p.m.Page().Block("key")
		return strings.Contains(b.Value, "7K2F")
	}
	p := atRecoveryKey(t, 3)
	asked := len(p.sent)
	p.press(backID)
	p.on(stepNameOffice)
	p.press(backID)
	p.on(stepStart)
	p.pick(finishRowID)
	p.on(stepShowKey)
	if !shown(p) {
		t.Error("the first page does not lead back to the key")
	}
	p.press(backID)
	p.press(nextID)
	p.on(stepShowKey)
	if !shown(p) || len(p.sent) != asked {
		t.Errorf("the form does not lead back to the key; it asked for %v", p.sent[asked:])
	}
	p.press(backID)
	p.write(officeID, "City Hall")
	p.press(nextID)
	p.tell(OfficeCreated{Key: strings.ReplaceAll(printed, "7K2F", "0000")})
	p.on(stepShowKey)
	if shown(p) || len(p.m.Page().Top) != 1 {
		t.Error("the page does not say that the first key is invalid")
	}
}

// The window was closed while showing the first key. The user can still join an office instead.
func TestAnUnfinishedOfficeGetsAnotherKey(t *testing.T) {
	p := begin(t, Config{Role: "admin", Machine: "office-1", Office: "Town Hall", Key: printed})
	p.on(stepShowKey)
	if shown := p.m.Page(); shown.Subtitle.Literal != "Town Hall" || len(shown.Top) != 1 {
		t.Errorf("it does not say which office, and why: %+v", shown)
	}
	p.press(nextID)
	p.typeBack(printed)
	p.press(nextID)
	p.tell(Finished{})
	p.tell(MembershipChecked{Belongs: true}, page.Pressed{ID: backID}, page.Pressed{ID: nextID})
	p.on(stepManager)
	p.asked()
	p.namesManager()
	p.press(nextID)
	if got := p.asked(); got != (Start{Manager: zofia}) {
		t.Errorf("it asked for %+v, want to start with the manager", got)
	}

	p = begin(t, Config{Role: "admin", Machine: "office-1", Office: "Town Hall", Key: printed})
	p.press(backID)
	p.on(stepStart)
	p.pick(finishRowID)
	p.on(stepShowKey)
}

func TestAnOfficeFileHasToBeNamed(t *testing.T) {
	p := begin(t, Config{Role: "admin", Machine: "office-1"})
	p.pick(newRowID)
	p.write(officeID, "Town Hall")
	p.namesManager()
	p.tell(page.Chose{ID: planID, Option: planFromFile})
	p.press(nextID)
	p.on(stepNameOffice)
	fault := func() string { return p.m.Page().Left[3].Error.Key }
	if line := p.m.Page().Line; fault() != "welcome.line_no_file" || !line.Text.Empty() {
		t.Errorf("got %q under the field and the line %+v, want the warning under the field alone", fault(), line)
	}
	p.write(fileID, "/media/stick/office.yaml")
	if fault() != "" {
		t.Errorf("after typing: got %q under the field, want nothing", fault())
	}
	p.press(nextID)
	if f := p.asked().(CreateOffice); f.File != "/media/stick/office.yaml" {
		t.Errorf("it asked for %+v, want the chosen file", f)
	}
	p.tell(Failed{Reason: "welcome.bad_file"})
	p.press(nextID)
	p.on(stepNameOffice)
}

var saved = Backup{Path: "/media/stick/okienko-m-1-20261129T200507Z.backup", CreatedAt: time.Date(2026, 11, 29, 21, 5, 7, 0, time.UTC)}

// atBackupSummary goes through restoring, up to the backup's summary.
func atBackupSummary(t *testing.T) *person {
	p := begin(t, Config{Role: "admin", Machine: "office-1"})
	p.pick(restoreRowID)
	p.on(stepChooseBackup)
	if p.asked() != (FindBackups{}) {
		t.Error("nothing was looked for")
	}
	p.tell(BackupsFound{Files: []Backup{saved}})
	p.pick(saved.Path)
	p.on(stepEnterBackupKey)
	p.write(secretID, "age-secret-key-1 7k2f")
	p.press(nextID)
	p.on(stepEnterBackupKey) // a line was left out
	p.write(secretID, strings.ToLower(printed))
	p.press(nextID)
	p.on(stepReadingBackup)
	if o := p.asked().(OpenBackup); o != (OpenBackup{Path: saved.Path, Key: strings.ToLower(printed)}) {
		t.Fatalf("it asked for %+v, want the chosen backup with the typed key", o)
	}
	return p
}

// Nothing is written before the person has read what is in the backup and said yes.
func TestAnOfficeIsRestored(t *testing.T) {
	p := atBackupSummary(t)
	p.tell(Progress{Percent: 40})
	if got := p.m.Page().Left[0].Text.With["Percent"]; got != "40" {
		t.Errorf("it has read %q percent, want 40", got)
	}
	p.tell(BackupSummary{Office: map[string]string{"pl": "Urząd", "en": "Town Hall"}, CreatedAt: saved.CreatedAt, Tickets: 214})
	p.on(stepConfirmRestore)
	facts, _ := p.m.Page().Block(aboutID)
	if facts.Rows[0].End.Literal != "Town Hall" || facts.Rows[1].End.Literal != "2026-11-29, 21:05" || facts.Rows[3].End.Literal != "214" {
		t.Errorf("the facts are %+v, want the backup's office, time and tickets", facts.Rows)
	}
	if len(p.sent) != 0 {
		t.Fatalf("it asked for %v, want none", p.sent)
	}
	p.press(nextID)
	p.on(stepRestoring)
	if r := p.asked().(Restore); r.Path != saved.Path || r.Machine != "office-1" || r.Key == "" {
		t.Errorf("it asked for %+v, want the chosen backup on office-1", r)
	}
	p.tell(MembershipChecked{Belongs: true}) // caused by this restore
	p.press(backID)
	p.on(stepRestoring)
	p.tell(Restored{}, MembershipChecked{Belongs: true})
	p.on(stepDone)
	if len(p.sent) != 0 || p.m.fields[secretID] != "" {
		t.Errorf("it asked for %v, and the key is still here: %q", p.sent, p.m.fields[secretID])
	}
	p.press(nextID)
	if p.asked() != (Start{}) {
		t.Error("the program does not begin its work")
	}
}

func TestAWrongBackupOrKeyLeadsBack(t *testing.T) {
	for why, to := range map[string]step{"rescue.why_typo": stepEnterBackupKey, "welcome.backup_key": stepEnterBackupKey, "welcome.backup_damaged": stepChooseBackup} {
		p := atBackupSummary(t)
		p.tell(Failed{Reason: why})
		p.on(stepFailed)
		if b := p.m.Page().Blocks(); b[0].Text.Key != "welcome.not_restored" || b[1].Text.Key != why {
			t.Errorf("%s is reported as %+v", why, b)
		}
		p.press(nextID)
		p.on(to)
	}
	p := atBackupSummary(t)
	p.tell(BackupSummary{})
	p.press(nextID)
	p.asked()
	p.tell(Failed{Reason: "trouble.wrong_office"})
	p.press(setAsideID) // no data are set aside for a backup
	p.press(nextID)
	p.on(stepConfirmRestore)
	if len(p.sent) != 0 {
		t.Errorf("it asked for %v, want none", p.sent)
	}
}

func TestReadingABackupCanBeCancelled(t *testing.T) {
	p := atBackupSummary(t)
	p.press(backID)
	if p.asked() != (Cancel{}) {
		t.Error("going back did not send Cancel")
	}
	p.tell(BackupSummary{}, Failed{Reason: "welcome.backup_key"})
	p.on(stepEnterBackupKey)
}

func TestABackupIsWrittenDown(t *testing.T) {
	p := begin(t, Config{Role: "admin"})
	p.pick(restoreRowID)
	p.asked()
	p.press(nextID)
	p.on(stepChooseBackup)
	p.write(pathID, " /media/stick ")
	p.press(nextID)
	if f := p.asked(); f != (FindBackups{In: "/media/stick"}) {
		t.Errorf("it asked for %+v, want %+v", f, (FindBackups{In: "/media/stick"}))
	}
	p.tell(BackupsFound{In: "/media/stick"})
	if p.m.Page().Line.Text.Key != "welcome.line_no_backup_there" {
		t.Errorf("the line says %+v, want welcome.line_no_backup_there", p.m.Page().Line)
	}
	p.tell(BackupsFound{In: "/media/stick", File: true, Files: []Backup{{Path: "/media/stick"}}})
	p.on(stepEnterBackupKey)
}

// Restoring requires a manager's machine.
func TestARestoreSetsOldDataAsideAfterSayingSo(t *testing.T) {
	for _, removed := range []bool{false, true} {
		p := begin(t, Config{Role: "admin", Machine: "office-1", Belongs: true, Removed: removed})
		if removed {
			p.press(backID)
		}
		p.pick(restoreRowID)
		p.on(stepChooseBackup)
		p.tell(BackupsFound{Files: []Backup{saved}})
		p.pick(saved.Path)
		p.write(secretID, printed)
		p.press(nextID)
		p.tell(BackupSummary{})
		if left := p.m.Page().Left; left[len(left)-1].Text.Key != "computers.restore_sets_aside" {
			t.Errorf("the question does not mention the old data: %+v", left)
		}
		p.sent = nil
		p.press(nextID)
		if r := p.asked().(Restore); !r.Quarantine {
			t.Errorf("it asked for %+v, want SetAside", r)
		}
	}
}

func TestABackupIsChosenInADialog(t *testing.T) {
	p := begin(t, Config{Role: "admin"})
	p.pick(restoreRowID)
	p.sent = nil
	field, _ := p.m.Page().Block(pathID)
	p.tell(*field.Browse)
	if p.asked().(page.ChooseFile).Endings[0] != ".backup" {
		t.Errorf("got the dialog %+v, want one for backups", field.Browse)
	}
	p.tell(page.Typed{ID: pathID, Text: "/stick/a.backup"}, page.FocusLost{ID: pathID})
	p.tell(BackupsFound{In: p.asked().(FindBackups).In, File: true, Files: []Backup{{Path: "/stick/a.backup"}}})
	p.on(stepEnterBackupKey)
}

func TestNextTakesTheNewestBackupOfTheList(t *testing.T) {
	p := begin(t, Config{Role: "admin"})
	p.pick(restoreRowID)
	p.tell(BackupsFound{Files: []Backup{saved, {Path: "/older.backup"}}})
	p.press(nextID)
	p.on(stepEnterBackupKey)
	if p.m.restore.path != saved.Path {
		t.Errorf("got the backup %q, want %q", p.m.restore.path, saved.Path)
	}
	p.press(backID)
	p.write(pathID, "/share")
	p.press(nextID)
	p.on(stepChooseBackup) // the typed folder comes first
	p.tell(BackupsFound{In: "/share", Files: []Backup{{Path: "/share/a.backup"}}})
	p.press(nextID)
	p.on(stepEnterBackupKey)
	if p.m.restore.path != "/share/a.backup" {
		t.Errorf("got the backup %q, want the one in the typed folder", p.m.restore.path)
	}
}

func TestTheSavedSheetIsMentionedUntilItIsDeleted(t *testing.T) {
	const path = "/home/anna/key.pdf"
	p := atRecoveryKey(t, 3)
	p.tell(keycopy.Saved{Path: path})
	p.press(nextID)
	for _, failed := range []bool{true, false} {
		p.press(keycopy.DeleteID)
		p.press(keycopy.DeleteNowID)
		if p.asked() != (keycopy.Delete{Path: path}) {
			t.Fatalf("got another intent, want to delete %s", path)
		}
		p.tell(keycopy.Deleted{Failed: failed})
		if _, shown := p.m.Page().Item(keycopy.DeleteID); shown != failed {
			t.Errorf("got the reminder: %v, want %v", shown, failed)
		}
	}
}
