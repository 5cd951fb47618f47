package computers

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/office/feature"
	"okienko/office/machines"
)

func threeComputers() machines.State {
	kiosk := keeper("b", "Front door")
	kiosk.Role = machines.Kiosk
	return machines.State{Level: feature.ReplacingComputers, Machines: []machines.Machine{
		keeper("a", "Back office"), kiosk, keeper("c", "Cellar"), {ID: "d", Name: "Cash desk", Role: machines.Desk},
	}}
}

func (w *manager) stateOf(id machines.ID) string {
	for _, row := range w.m.rows() {
		if row.ID == string(id) {
			return i18n.Localize("en", row.Cells[0].Text)
		}
	}
	return ""
}

func TestAComputerIsReplaced(t *testing.T) {
	w, s := open(t), threeComputers()
	w.hear(s)
	w.tell(page.Picked{ID: listID, Row: "b"})
	w.press(replaceID)
	w.press(nextID)
	if i, _ := w.last().(Invite); i.Replaces != "b" {
		t.Fatalf("got %+v, want an Invite that replaces b", w.last())
	}
	w.tell(Invited{Invitation: "i", Expires: noon.Add(time.Minute)})
	s.Machines = append(s.Machines, keeper("e", "Front door"))
	s.Invitations, s.Replacements = []machines.Invitation{{ID: "i", Machine: "e"}}, []machines.Replacement{{Old: "b", New: "e"}}
	w.hear(s)
	w.on(machineReplaced)
	if got := w.stateOf("b"); got != "being replaced: leave it on" || w.m.canReplace(s.Machines[1]) {
		t.Errorf("got the old one's state %q, want that it is being replaced, and no second replacement", got)
	}
	advice := func() string { left := w.page().Left; return left[len(left)-1].Text.Key }
	if got := advice(); got != "computers.replace_leave_on" {
		t.Errorf("while the old one belongs: got %s last, want computers.replace_leave_on", got)
	}

	w.tell(feed.Contact{Since: noon, Awaits: "Front door", AwaitsOld: true})
	if got := i18n.Localize("en", w.m.noContactText()); !strings.Contains(got, w.m.list[1].Name) || w.m.list[1].Name == "Front door" {
		t.Errorf("got the old one's name %q and the advice %q, want a name that marks it as old in both", w.m.list[1].Name, got)
	}
	if old, next := w.stateOf("b"), w.stateOf("e"); old != "not responding" || next == old {
		t.Errorf("got %q for the old one and %q for the new, want only the old one not responding", old, next)
	}

	s.Machines[1].Revoked, s.Replacements = noon, nil
	w.hear(s)
	if b, _ := w.page().Block("unplug"); b.Text.Key != "computers.replace_done" {
		t.Errorf("after the removal: got %q, want computers.replace_done", b.Text.Key)
	}
}

func TestAnOlderOfficeIsOfferedNoReplacement(t *testing.T) {
	w, s := open(t), threeComputers()
	s.Level--
	w.hear(s)
	if w.m.canReplace(s.Machines[1]) {
		t.Error("got the offer to replace a computer, want none")
	}
}

func TestANameThatIsTakenIsNotSent(t *testing.T) {
	for field, button := range map[string]string{nameID: addID, nameFieldPrefix + "a": ""} {
		w := open(t)
		w.hear(threeComputers())
		w.press(button)
		w.write(field, "front  door")
		w.tell(page.Chose{ID: roleID})
		w.sent = nil
		w.press(nextID)
		if w.faultOf(field) != "refusal.name_taken" || len(w.sent) > 0 {
			t.Errorf("%q: got the line %v and the intents %v, want only the fault refusal.name_taken", button, w.page().Line, w.sent)
		}
	}
}

func TestAComputerThatIsOffSaysSinceWhen(t *testing.T) {
	w := open(t)
	w.hear(threeComputers())
	own := remote.Status{Machine: "a", Program: "admin"}
	for ago, want := range map[time.Duration]string{
		time.Minute: "offline " + w.m.clock(noon.Add(-time.Minute)), 48 * time.Hour: "offline " + w.m.dateTime(noon.Add(-48*time.Hour)),
	} {
		w.tell(Programs{Running: []remote.Status{own}, Gone: map[machines.ID]time.Duration{"d": ago}})
		if got := w.stateOf("d") + " " + w.m.rows()[3].Cells[1].Text.Literal; got != want {
			t.Errorf("off for %v: got %q, want %q", ago, got, want)
		}
	}
	w.tell(Programs{Running: []remote.Status{own, {Machine: "d", Program: "desk", Address: "10.0.0.4"}}})
	if got := w.stateOf("d"); got != "online" || w.m.rows()[3].Cells[2].Text.Literal != "10.0.0.4" {
		t.Errorf("got the state %q, want online at 10.0.0.4", got)
	}
}

func TestRemovalNamesWhatMustBeSwitchedOnFirst(t *testing.T) {
	for id, warns := range map[string]bool{"b": true, "c": false, "d": false} {
		w := open(t)
		w.hear(threeComputers())
		w.tell(Health{Known: true, Machines: []MachineStatus{{ID: "a", IsVoter: true, Reachable: true}, {ID: "b", IsVoter: true, Reachable: true}, {ID: "c", IsVoter: true}}})
		w.tell(page.Picked{ID: listID, Row: id})
		w.press(removeID)
		if _, asks := w.page().Block(nameID); asks == warns {
			t.Errorf("%s: got the field for the name: %t, want %t", id, asks, !warns)
		}
		if _, said := w.page().Block("needed"); said != warns || said && !strings.Contains(w.textOf("needed"), "Cellar") {
			t.Errorf("%s: got the note %q, want one about Cellar: %t", id, w.textOf("needed"), warns)
		}
	}
}

func TestTheComputerThatTheMorningNeedsIsNamed(t *testing.T) {
	w := open(t)
	w.hear(threeComputers())
	w.tell(feed.Contact{Awaits: "Cellar"})
	if got := i18n.Localize("en", w.m.noContactText()); !strings.Contains(got, "Switch on “Cellar”") || strings.Contains(got, "Front door") {
		t.Errorf("got %q, want advice to switch on only Cellar", got)
	}
}

func TestReplacingTheWebComputerTellsOfItsSettingsBeforeAndAfter(t *testing.T) {
	w, s := open(t), threeComputers()
	s.Machines[3].Role = machines.Web
	w.hear(s)
	w.tell(page.Picked{ID: listID, Row: "d"})
	w.press(replaceID)
	w.says("A new one will not get them")
	w.press(nextID)
	w.tell(Invited{Invitation: "i", Expires: noon.Add(time.Minute)})
	w.press("web_file")
	w.on(showingCode)
	s.Invitations = []machines.Invitation{{ID: "i", Machine: "e"}}
	w.hear(s)
	w.says("no certificate or accessibility statement")
	w.press(nextID)
	if w.last() != (section.Open{NavItem: section.Online, Item: "certificate"}) {
		t.Errorf("got %+v, want the page of the certificate", w.last())
	}
}

func TestOnlyAComputerWithTheDataMustStayOnWhileItIsReplaced(t *testing.T) {
	s := threeComputers()
	for _, old := range s.Machines {
		w := open(t)
		w.hear(s)
		w.m.beginReplacing(old)
		if _, warns := w.page().Block("leave_on"); warns != old.Keeps {
			t.Errorf("%s must stay on: %t, want %t", old.Name, warns, old.Keeps)
		}
	}
}

func TestReplacingWarnsOfAStopOnlyIfItCanCauseOne(t *testing.T) {
	for what, c := range map[string]struct {
		condition MachineStatus
		spare     int
		warns     bool
	}{
		"a voter that is needed":       {MachineStatus{IsVoter: true, Reachable: true}, 0, true},
		"a voter with one to spare":    {MachineStatus{IsVoter: true, Reachable: true}, 1, false},
		"a voter that is dead already": {MachineStatus{IsVoter: true}, 0, false},
		"a second copy without a vote": {MachineStatus{Reachable: true}, 0, false},
	} {
		w, s := open(t), threeComputers()
		old := s.Machines[1]
		c.condition.ID = old.ID
		w.hear(s)
		w.tell(Health{Known: true, TolerableFailures: c.spare, Machines: []MachineStatus{c.condition}})
		w.m.beginReplacing(old)

		note, _ := w.page().Block("leave_on")
		if warns := note.Text.Key == "computers.replace_leave_on"; warns != c.warns {
			t.Errorf("%s: got %s, want a warning: %t", what, note.Text.Key, c.warns)
		}
	}
}
