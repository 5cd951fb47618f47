package computers

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

const noon = queue.Moment(1_800_000_000_000)

// manager is a window with an office of one or more machines behind it.
type manager struct {
	t      testing.TB
	m      Model
	sent   []any
	window section.Env
}

func open(t testing.TB, list ...machines.Machine) *manager {
	t.Helper()
	w := &manager{t: t, m: New(Config{CanRescue: true})}
	w.window = section.Env{NavItem: section.Computers, Lang: "en", Zone: time.UTC, Self: "a", Forbids: func(interface{ Kind() string }) *queue.Refusal { return nil }}
	w.tell(feed.Tick{Now: noon}, feed.Contact{Current: true})
	w.hear(machines.State{Machines: list})
	return w
}

func keeper(id machines.ID, name string) machines.Machine {
	return machines.Machine{ID: id, Name: name, Role: machines.Admin, Keeps: true, StaysOn: true}
}

func (w *manager) tell(msgs ...any) {
	for _, msg := range msgs {
		m, intents := Update(w.m, msg, w.window)
		w.m, w.sent = m, append(w.sent, intents...)
	}
}

func (w *manager) hear(s machines.State) { w.tell(news(s)) }

// news returns an update from an office with these machines.
func news(s machines.State) feed.Update {
	o := office.New()
	o.Queue.Plan = plan.Plan{Revision: 1, Name: plan.Names{PL: "Urząd", EN: "Town Hall"}}
	o.Machines = s
	return feed.Update{State: o, Now: noon}
}

func (w *manager) press(id string)       { w.tell(page.Pressed{ID: id}) }
func (w *manager) write(id, text string) { w.tell(page.Typed{ID: id, Text: text}) }

func (w *manager) page() page.Page { return w.m.Page(w.window) }

func (w *manager) on(name pageID) {
	w.t.Helper()
	if got := w.page().Name; got != string(name) {
		w.t.Fatalf("got the page %q, want %q; its line: %v", got, name, w.page().Line)
	}
}

// last returns the window's latest intent.
func (w *manager) last() any {
	w.t.Helper()
	if len(w.sent) == 0 {
		w.t.Fatal("the window has asked for nothing")
	}
	return w.sent[len(w.sent)-1]
}

func (w *manager) faultOf(id string) string {
	b, _ := w.page().Block(id)
	return b.Error.Key
}

func (w *manager) textOf(id string) string {
	b, _ := w.page().Block(id)
	return i18n.Localize("en", b.Text)
}

func TestProtectionIsSaidInWords(t *testing.T) {
	const fragile = "One computer’s failure could stop the office now."
	for _, c := range []struct {
		keepers, failures int
		line, concern     string
	}{
		{1, 0, fragile, "One failure would stop the office. Add 2 more computers that stay on."},
		{2, 0, fragile, "One failure would stop the office. Add one more computer that stays on."},
		{3, 0, fragile, "The computers are catching up. Until they finish, the failure of one would stop the office. Switch none off."},
		{3, 1, "If one computer fails, the others keep working.", ""},
		{5, 2, "If 2 computers fail at once, the others keep working.", ""},
	} {
		var list []machines.Machine
		for i := range c.keepers {
			list = append(list, keeper(machines.ID(rune('a'+i)), "x"))
		}
		w := open(t, list...)
		if got := w.textOf("protection"); got != "Checking how well the office is protected." {
			t.Errorf("before any health: got %q, want that it is still checking", got)
		}
		w.tell(Health{Known: true, TolerableFailures: c.failures})
		if line, concern := w.textOf("protection"), w.told("protection"); line != c.line || concern != c.concern {
			t.Errorf("%d members, %d may fail: got %q and %q, want %q and %q", c.keepers, c.failures, line, concern, c.line, c.concern)
		}
	}
}

// The window does not advise adding a computer while an existing one is merely off.
func TestSwitchingOnIsAdvisedBeforeAdding(t *testing.T) {
	all := []machines.Machine{keeper("a", "Back office"), keeper("b", "Front door"), keeper("c", "Cellar"), keeper("d", "Attic"), keeper("e", "Cash desk")}
	off := func(tolerated int, ids ...machines.ID) Health {
		h := Health{Known: true, TolerableFailures: tolerated}
		for _, one := range all {
			h.Machines = append(h.Machines, MachineStatus{ID: one.ID, Reachable: !slices.Contains(ids, one.ID)})
		}
		return h
	}
	w := open(t, all[:3]...)
	w.tell(off(0, "b"))
	if says := w.told("fault/b"); !strings.HasPrefix(says, "Front door: does not answer. Switch it on") || !strings.Contains(says, "The next failure") || w.told("protection") != "" {
		t.Errorf("one of three is off: got %q and %q, want only advice to check Front door", says, w.told("protection"))
	}
	w = open(t, all...)
	w.tell(off(1, "c"))
	if says := w.told("fault/c"); !strings.HasPrefix(says, "Cellar: ") || strings.Contains(says, "The next failure") {
		t.Errorf("one of five is off: got %q, want its name, and no fear of the next failure", says)
	}
	w.tell(feed.Contact{Since: noon})
	if says := w.told("outage"); !strings.Contains(says, "these are on: Front door, Cellar, Attic, Cash desk.") {
		t.Errorf("without contact: got %q, want the names of the other four", says)
	}
}

func TestAComputerThatTheKeyHasReplacedIsToBeRemoved(t *testing.T) {
	hourAgo := noon.Add(-time.Hour)
	for name, c := range map[string]struct {
		use      machines.KeyUse
		wasHeard bool
		want     bool
	}{
		"after a rescue":            {use: machines.KeyUse{At: hourAgo, Machine: "a"}, want: true},
		"it has answered since":     {use: machines.KeyUse{At: hourAgo, Machine: "a"}, wasHeard: true},
		"the key admitted this one": {use: machines.KeyUse{At: hourAgo, Machine: "b"}},
		"the key gave a PIN":        {use: machines.KeyUse{At: hourAgo, Machine: "a", Person: "zofia"}},
		"long ago":                  {use: machines.KeyUse{At: noon.Add(-machines.KeyUseShownFor), Machine: "a"}},
	} {
		w := open(t)
		w.hear(machines.State{Machines: []machines.Machine{keeper("a", "Spare"), keeper("b", "Cellar")}, KeyUses: []machines.KeyUse{c.use}})
		silent := MachineStatus{ID: "b", SilentFor: 10 * time.Minute, WasHeard: c.wasHeard}
		w.tell(Health{Known: true, Machines: []MachineStatus{{ID: "a", Reachable: true}, silent}})
		says := w.told("fault/b")
		if strings.Contains(says, "remove it") != c.want || strings.Contains(says, "replace it") == c.want {
			t.Errorf("%s: got %q, want removal advised instead of a replacement: %t", name, says, c.want)
		}
	}
}

// The error about a failed request for a code disappears when contact returns.
func TestReconnectingClearsTheNoContactError(t *testing.T) {
	w := open(t, keeper("a", "Back office"))
	w.tell(InviteFailed{Failure: NoAnswer()})
	if w.page().Line.Text.Empty() {
		t.Fatal("nobody is told why there is no code")
	}
	w.tell(feed.Contact{Since: noon}, feed.Contact{Current: true})
	if !w.page().Line.Text.Empty() {
		t.Errorf("with contact: got the line %+v, want none", w.page().Line)
	}
}

func TestAMachineIsRemovedOnlyByItsName(t *testing.T) {
	w := open(t, keeper("a", "Back office"), keeper("b", "Front door"))
	w.tell(page.Picked{ID: listID, Row: "b"})
	w.press(removeID)
	w.on(removing)
	for _, typed := range []string{"", "Front", "Back office"} {
		w.write(nameID, typed)
		w.press(nextID)
		w.on(removing)
	}
	if len(w.sent) != 0 {
		t.Fatalf("after wrong names: got the intents %v, want none", w.sent)
	}
	w.write(nameID, " front  DOOR ")
	w.press(nextID)
	send := w.last().(feed.Send)
	if send.Command != (machines.RevokeMachine{Machine: "b"}) {
		t.Errorf("got %+v, want RevokeMachine for b", send.Command)
	}
	w.press(nextID) // again, while the command is in flight
	if len(w.sent) != 1 {
		t.Errorf("after a second press: got the intents %v, want one", w.sent)
	}
	w.tell(feed.Answered{Tag: send.Tag})
	w.on(overview)
}

func TestARemovedMachineSaysSo(t *testing.T) {
	w := open(t, keeper("a", "Back office"), keeper("b", "Front door"))
	w.tell(feed.Contact{Trouble: feed.Removed})
	if c := w.concern("trouble"); c.Text.Key != "trouble.removed" || c.Severity != section.Broken || w.told("outage") != "" {
		t.Errorf("got the concerns %+v, want only that it was removed", w.m.Warnings(w.window))
	}
}

// If two computers use the same key, the window says what to do.
func TestACopiedMachineIsAnAlarm(t *testing.T) {
	copied := keeper("b", "Front door")
	copied.Copied = noon
	w := open(t, keeper("a", "Back office"), copied)
	alarm, state := w.concern("fault/b").Text.Key == "admin.alarm_copied", false
	for _, b := range w.page().Blocks() {
		for _, r := range b.Rows {
			state = state || b.ID == listID && r.Cells[0].Text.Key == "admin.state_copied" && r.Cells[0].Tone == page.Bad
		}
	}
	if !alarm || !state {
		t.Errorf("got an alarm: %t, and a bad state in the table: %t, want both", alarm, state)
	}
}

// This computer's problems, including its clock, are shown according to their severity.
func TestLocalTroublesAreShown(t *testing.T) {
	for _, c := range []struct {
		contact feed.Contact
		key     string
		weight  page.Severity
	}{
		{feed.Contact{Current: true, Trouble: feed.DiskScarce}, "trouble.disk_scarce", page.Warning},
		{feed.Contact{Current: true, Trouble: feed.DiskFull}, "trouble.disk_full", page.Warning},
		{feed.Contact{Trouble: feed.DiskFull}, "trouble.disk_full", page.Alarm},
		{feed.Contact{Current: true, ClockOff: -9 * time.Minute}, "desk.clock_off", page.Warning},
	} {
		w := open(t, keeper("a", "Back office"), keeper("b", "Front door"))
		w.tell(c.contact)
		said := false
		for _, one := range w.m.Warnings(w.window) {
			said = said || one.Text.Key == c.key && one.Severity.Weight() == c.weight
		}
		if !said {
			t.Errorf("%+v: got no such note, want %s", c.contact, c.key)
		}
	}
}

// If the machine disappears while its name is being typed, no other machine takes its place.
func TestNobodyElseIsRemoved(t *testing.T) {
	w := open(t, keeper("a", "Front door"), keeper("b", "Front door"))
	w.tell(page.Picked{ID: listID, Row: "b"})
	w.press(removeID)
	w.write(nameID, "Front door")
	w.hear(machines.State{Machines: []machines.Machine{keeper("a", "Front door")}})
	w.press(nextID)
	if len(w.sent) != 0 {
		t.Errorf("got the intents %v, want none", w.sent)
	}
}

func TestARefusalIsSaidInWords(t *testing.T) {
	w := open(t, keeper("a", "Back office"))
	w.press(staysOnID)
	w.press(nextID)
	send := w.last().(feed.Send)
	if send.Command != (machines.MarkStaysOn{Machine: "a", StaysOn: false}) {
		t.Errorf("got %+v, want MarkStaysOn false for a", send.Command)
	}
	w.tell(feed.Answered{Tag: send.Tag, Answer: office.Answer{Refusal: &queue.Refusal{Code: machines.LastMachine}}})
	if line := w.page().Line; line.Text.Key != "refusal.last_machine" || line.Severity != page.Warning {
		t.Errorf("got the line %+v, want the warning refusal.last_machine", line)
	}
}

var door = JoinRequested{Machine: "n", Digits: "482913", Address: "10.0.0.9"}

// atJoinCode returns a window that has reached the join code.
func atJoinCode(t *testing.T) *manager {
	w := open(t, keeper("a", "Back office"), keeper("b", "Cellar"))
	w.press(addID)
	w.write(nameID, "Kiosk")
	w.press(nextID) // without a role there is no code
	w.tell(page.Chose{ID: roleID, Option: 1})
	w.press(nextID)
	w.press(nextID) // a second press requests no second code
	if len(w.sent) != 1 || w.sent[0] != (Invite{Name: "Kiosk", Role: machines.Desk}) {
		t.Fatalf("got the intents %+v, want one Invite for a desk named Kiosk", w.sent)
	}
	w.tell(Invited{Invitation: "i", Code: "7KF-2MQ-X4D", Expires: noon.Add(10 * time.Minute)})
	w.on(showingCode)
	return w
}

func TestAMachineJoinsOnlyAfterConfirmation(t *testing.T) {
	w := atJoinCode(t)
	w.tell(door)
	w.on(comparingDigits)
	if b, _ := w.page().Block("digits"); b.Value != "482 913" {
		t.Errorf("got the digits %q, want 482 913", b.Value)
	}
	for _, it := range w.page().Buttons {
		if it.Primary || it.Value != "" {
			t.Errorf("got %+v, want a button that is not primary and has no key", it)
		}
	}
	w.press(nextID)
	if w.last() != (DecideJoin{Invitation: "i", Machine: "n", Accept: true}) {
		t.Errorf("got %+v, want a Decide that admits n", w.last())
	}
	w.press("refuse") // too late
	if len(w.sent) != 2 {
		t.Errorf("got the intents %v, want no second Decide", w.sent)
	}
	w.hear(machines.State{
		Machines:    []machines.Machine{keeper("a", "Back office"), keeper("n", "Kiosk")},
		Invitations: []machines.Invitation{{ID: "i", Machine: "n"}},
	})
	w.on(inviting) // for the next computer
	if w.page().Line.Text.Key != "admin.welcome_lead" {
		t.Errorf("got the line %v, want admin.welcome_lead", w.page().Line)
	}
	w.press(w.page().Line.Action.ID)
	w.on(checking)
	if w.m.chosen != "n" {
		t.Errorf("the set-up ends with the check of %q, want the new computer's", w.m.chosen)
	}
}

func TestAStrangerIsRefused(t *testing.T) {
	w := atJoinCode(t)
	w.tell(door)
	w.press("refuse")
	if w.last() != (DecideJoin{Invitation: "i", Machine: "n", Accept: false}) {
		t.Errorf("got %+v, want a Decide that refuses n", w.last())
	}
	w.on(overview)
}

// A machine that joined by the long text shows no digits.
func TestJoiningByTextNeedsNoDigits(t *testing.T) {
	w := atJoinCode(t)
	w.hear(machines.State{
		Machines:    []machines.Machine{keeper("a", "Back office"), keeper("n", "Kiosk")},
		Invitations: []machines.Invitation{{ID: "i", Machine: "n"}},
	})
	w.on(inviting) // for the next computer
	if w.page().Line.Text.Key != "admin.welcome_lead" {
		t.Errorf("got the line %v, want admin.welcome_lead", w.page().Line)
	}
}

func TestACodeExpires(t *testing.T) {
	w := atJoinCode(t)
	w.tell(feed.Tick{Now: noon.Add(10 * time.Minute)})
	w.on(showingCode)
	w.tell(feed.Tick{Now: noon.Add(11 * time.Minute)})
	w.on(inviting)
	w.press(nextID)
	if len(w.sent) != 2 {
		t.Errorf("got the intents %v, want a second Invite", w.sent)
	}
}

func TestACodeIsRevoked(t *testing.T) {
	w := atJoinCode(t)
	w.press(backID)
	w.on(overview)
	if w.last() != (CancelInvite{Invitation: "i"}) {
		t.Errorf("got %+v, want CancelInvite for i", w.last())
	}
}

func TestTheOfficeIsRescuedStepByStep(t *testing.T) {
	w := open(t, keeper("a", "Back office"), keeper("b", "Kiosk"))
	w.press(string(rescueIntro))
	w.press(nextID)
	if w.last() != (Survey{}) {
		t.Fatalf("got %v, want Survey", w.last())
	}
	w.press(nextID) // before anybody has answered
	w.on(rescueSurvey)
	w.tell(Surveyed{Best: "a", Expected: 2, Machines: []Survivor{{ID: "a", Responds: true, Newest: noon}, {ID: "b"}}})
	if focus := w.page().Focus; focus != nextID {
		t.Errorf("got the focus on %q, want %q", focus, nextID)
	}
	w.press(nextID)
	w.write(keyID, "too short")
	w.press(nextID)
	w.on(rescueKey)
	key := "0123 4567 89AB CDEF 0123 4567 89AB CDEF 0123 4567 89ab cdef 0123 4567"
	w.write(keyID, key)
	w.press(nextID)
	w.press(nextID)
	w.on(rescueConfirm)
	w.write(nameID, "town hall")
	w.press(nextID)
	want := Rescue{From: "a", Key: key}
	if w.last() != want {
		t.Errorf("got %+v, want %+v", w.last(), want)
	}
	w.on(rescueRunning)
	w.tell(Rescued{Reason: "rescue.why_key"})
	w.on(rescueResult)
	w.press(backID)
	w.on(rescueKey)
}

// Recovery is refused if a quorum answers, or if no machine with data does.
func TestNeedlessOrImpossibleRescueIsRefused(t *testing.T) {
	for what, survey := range map[string]Surveyed{
		"it lives":         {Best: "a", HasLeader: true, Machines: []Survivor{{ID: "a", Responds: true, Newest: noon}, {ID: "b", Responds: true, Newest: noon}}},
		"nobody has a bit": {Machines: []Survivor{{ID: "a"}, {ID: "b"}}},
	} {
		w := open(t, keeper("a", "Back office"), keeper("b", "Kiosk"))
		w.press(string(rescueIntro))
		w.press(nextID)
		w.tell(survey)
		if n := len(w.page().Buttons); n != 1 {
			t.Errorf("%s: got %d buttons, want only Back", what, n)
		}
		w.press(nextID)
		w.on(rescueSurvey)
	}
}

func TestSwitchingOffShowsTheConsequences(t *testing.T) {
	w := open(t, keeper("a", "Back office"), keeper("b", "Front door"))
	w.tell(Health{Known: true, TolerableFailures: 0, Machines: []MachineStatus{{ID: "a", Reachable: true, IsVoter: true}}})
	w.tell(page.Pressed{ID: string(switchingOff)})
	w.on(switchingOff)
	if got := i18n.Localize("en", w.page().Left[1].Text); got != "The whole office will stop. There will be no tickets and no calls." {
		t.Errorf("got %q, want that the office will stop", got)
	}
	w.tell(Health{Known: true, TolerableFailures: 1})
	if got := i18n.Localize("en", w.page().Left[1].Text); got != "The office goes on with its other computers." {
		t.Errorf("got %q, want that the office goes on", got)
	}
	w.press(nextID)
	if w.last() != (SwitchOff{}) {
		t.Errorf("got %v, want SwitchOff", w.last())
	}
	w.tell(RunsAsService{})
	w.on(switchingOff)
	if w.page().Line.Text.Key != "admin.line_service" {
		t.Errorf("got the line %v, want admin.line_service", w.page().Line)
	}
}

// The sentence follows the code and its time, so "it" would mean the code.
func TestThePageWithACodeSaysWhatShowsTheDigits(t *testing.T) {
	blocks := atJoinCode(t).page().Left
	i := slices.IndexFunc(blocks, func(b page.Block) bool { return strings.Contains(i18n.Localize("en", b.Text), "six digits") })
	if i < 0 || !strings.HasPrefix(i18n.Localize("en", blocks[i].Text), "The new computer") {
		t.Errorf("got the blocks %+v, want that the new computer shows six digits", blocks)
	}
}
