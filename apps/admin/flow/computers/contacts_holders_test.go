package computers

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/status/keyholders"
	"okienko/internal/status/remote"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// oneHolder is an office of the previous release that takes appointments, with a kiosk and a clerk's computer.
func oneHolder() *office.State {
	s := news(machines.State{Level: feature.CalendarEntries, Machines: []machines.Machine{
		keeper("a", "Back office"),
		{ID: "m-desk", Name: "Room 2", Role: machines.Desk},
		{ID: "m-kiosk", Name: "Kiosk", Role: machines.Kiosk, Keeps: true, StaysOn: true},
	}}).State
	s.Queue.Plan.Appointments = make([]plan.Offer, 1)
	s.Queue.Day.Open = true
	return s
}

// openOn returns a window on an office whose computers are all on.
func openOn(t *testing.T, s *office.State) *manager {
	var running []remote.Status
	for _, one := range s.Machines.Machines {
		running = append(running, remote.Status{Machine: one.ID, Program: string(one.Role)})
	}
	w := open(t)
	w.tell(feed.Update{State: s, Now: noon}, Health{Known: true}, Programs{Running: running})
	return w
}

func (w *manager) adds(role machines.Role) {
	w.tell(section.Open{Item: addID + ":" + string(role)})
}

func (w *manager) isOfferedACopy() bool {
	_, isOffered := w.page().Item(noCopyID)
	return isOffered
}

func TestTheDefaultButtonMakesASecondHolderWithoutAVote(t *testing.T) {
	for button, keeps := range map[string]bool{nextID: true, noCopyID: false} {
		w := openOn(t, oneHolder())
		w.adds(machines.Desk)
		byEnter, _ := w.page().ButtonForKey(page.ForwardKey)
		if len(w.sent) > 0 || byEnter.Label.Key != "holders.do_agree" || !strings.Contains(w.textOf("holds"), "surnames") {
			t.Errorf("before the answer: got the intents %v, the default %v and %q", w.sent, byEnter.Label, w.textOf("holds"))
		}
		w.press(button)
		if got := w.last().(Invite); got.StoresData != keeps || got.StaysOn {
			t.Errorf("%s: got %+v, want Keeps %t and no vote", button, got, keeps)
		}
	}
}

func TestASecondCopyIsProposedOnlyWhereItIsMissing(t *testing.T) {
	same := func(*machines.State) {}
	accept := func(s *machines.State) {
		s.Acknowledged = []machines.Notice{keyholders.SoleHolderRisk(s.Machines, "a")}
	}
	for name, c := range map[string]struct {
		role     machines.Role
		change   func(*machines.State)
		proposes bool
	}{
		"a kiosk":                           {machines.Kiosk, same, false},
		"an editor's computer":              {machines.Editor, same, false},
		"Management, which holds anyway":    {machines.Admin, same, false},
		"there are two":                     {machines.Desk, func(s *machines.State) { s.Machines[1].Keeps = true }, false},
		"the risk is accepted":              {machines.Desk, accept, false},
		"it was accepted with one computer": {machines.Desk, func(s *machines.State) { s.Machines = s.Machines[:1]; accept(s) }, true},
	} {
		s := oneHolder()
		c.change(&s.Machines)
		w := openOn(t, s)
		w.adds(c.role)
		if got := w.isOfferedACopy(); got != c.proposes {
			t.Errorf("%s: got a proposal: %t, want %t", name, got, c.proposes)
		}
	}
}

func TestAnOfficeThatHasAcceptedTheRiskCanChangeItsMind(t *testing.T) {
	s := oneHolder()
	s.Machines.Acknowledged = []machines.Notice{keyholders.SoleHolderRisk(s.Machines.Machines, "a")}
	w := openOn(t, s)
	w.tell(section.Open{Item: secondCopyID})
	w.press(newHolderID)
	if !w.isOfferedACopy() {
		t.Error("no copy is proposed")
	}
}

func TestAnAgreedCopyDoesNotPassToAnotherRole(t *testing.T) {
	w := openOn(t, oneHolder())
	w.adds(machines.Desk)
	w.press(nextID)
	w.tell(InviteFailed{Failure: NoAnswer()})
	w.m.invite.setRole(machines.Editor)
	w.press(nextID)
	if got := w.last().(Invite); got.Role != machines.Editor || got.StoresData {
		t.Errorf("got %+v, want an editor's computer without data", got)
	}
}

func TestAHolderThatIsOffCountsForAWeek(t *testing.T) {
	const day = 24 * time.Hour
	for name, c := range map[string]struct {
		desk  MachineStatus
		warns bool
	}{
		"on":                                 {MachineStatus{Reachable: true}, false},
		"off for the night":                  {MachineStatus{SilentFor: 16 * time.Hour, WasHeard: true}, false},
		"off over Christmas":                 {MachineStatus{SilentFor: 5 * day, WasHeard: true}, false},
		"later than the rest in the morning": {MachineStatus{SilentFor: time.Hour}, false},
		"dead for weeks":                     {MachineStatus{SilentFor: 20 * day, WasHeard: true}, true},
		"not heard since the rest started":   {MachineStatus{SilentFor: 5 * time.Hour}, true},
	} {
		s := oneHolder()
		s.Machines.Machines[1].Keeps = true
		c.desk.ID = "m-desk"
		w := open(t)
		w.tell(feed.Update{State: s, Now: noon}, Health{Known: true, Machines: []MachineStatus{c.desk}})
		says := w.told("one_holder")
		if (says != "") != c.warns || strings.Contains(says, "Room 2") != c.warns {
			t.Errorf("%s: got %q, want a warning that names it: %t", name, says, c.warns)
		}
	}
}

func TestAClerksComputerJoinsAgainAsAHolder(t *testing.T) {
	for _, followsTheft := range []bool{false, true} {
		s := oneHolder()
		if followsTheft {
			s.Machines.Machines = append(s.Machines.Machines, machines.Machine{ID: "m-stolen", Role: machines.Desk, Revoked: noon - 1})
		}
		w := openOn(t, s)
		w.tell(w.concern("one_holder").Remedies[0].Open)
		if got := w.page().Focus; got != nextID {
			t.Errorf("with one computer to choose: got the focus on %q, want it on the default button", got)
		}
		w.press(nextID)
		removal := w.last().(feed.Send)
		if removal.Command != (machines.RevokeMachine{Machine: "m-desk"}) {
			t.Fatalf("got %+v, want the desk's removal", removal)
		}
		s.Machines.Machines[1].Revoked = noon
		w.tell(feed.Update{State: s, Now: noon}, feed.Answered{Tag: removal.Tag}, InviteFailed{Failure: NoAnswer()})
		w.press(nextID)
		want := Invite{Name: "Room 2", Role: machines.Desk, StoresData: true}
		if !slices.Equal(w.sent[len(w.sent)-2:], []any{want, want}) {
			t.Fatalf("got %+v, want %+v, and again after the failure", w.sent[1:], want)
		}
		s.Machines.Machines = append(s.Machines.Machines, machines.Machine{ID: "m-new", Name: "Room 2", Role: machines.Desk, Keeps: true})
		s.Machines.Invitations = []machines.Invitation{{ID: "i", Machine: "m-new"}}
		w.tell(Invited{Invitation: "i"}, feed.Update{State: s, Now: noon})
		w.on(overview)
		_, isExcused := w.sent[1].(feed.Send)
		if isExcused == followsTheft || w.told("one_holder") != "" {
			t.Errorf("after a theft: %t; got %+v and the warning %q", followsTheft, w.sent, w.told("one_holder"))
		}
	}
}

func TestNoComputerIsRemovedThatWouldLoseByIt(t *testing.T) {
	for name, change := range map[string]func(*manager){
		"it is off":              func(w *manager) { w.tell(Programs{}) },
		"it drives a screen":     func(w *manager) { w.m.office.screens = []signage.Screen{{ID: "m-desk"}} },
		"a resident is served":   func(w *manager) { w.m.office.shifts = []shift{{machine: "m-desk", ticket: "A001"}} },
		"a clerk is at her desk": func(w *manager) { w.m.office.shifts = []shift{{machine: "m-desk", clerk: "Anna"}} },
		"the manager sits at it": func(w *manager) { w.window.Self = "m-desk" },
		"the manager has no right": func(w *manager) {
			w.window.Forbids = func(interface{ Kind() string }) *queue.Refusal { return &queue.Refusal{Code: office.NotAllowed} }
		},
		"she has not said which one": func(w *manager) {
			s := oneHolder()
			s.Machines.Machines = append(s.Machines.Machines, machines.Machine{ID: "m-other", Role: machines.Desk})
			*w = *openOn(t, s)
		},
		"it has key files": func(w *manager) {
			s := oneHolder()
			s.Machines.Machines[1].ID = "desk-pc"
			*w = *openOn(t, s)
		},
	} {
		w := openOn(t, oneHolder())
		change(w)
		w.tell(section.Open{Item: secondCopyID})
		w.press(nextID)
		if len(w.sent) > 0 {
			t.Errorf("%s: got %+v, want nothing sent", name, w.sent)
		}
	}
}

func TestADisplayOrKioskThatJoinedAsADeskIsNotOfferedTheCopy(t *testing.T) {
	for window, want := range map[machines.Role]int{machines.Desk: 1, machines.Hall: 0, machines.Kiosk: 0} {
		s := oneHolder()
		s.Machines.Machines[1].Processes = []machines.Process{{Place: string(window)}}
		if got := openOn(t, s).m.possibleHolders(); len(got) != want {
			t.Errorf("a computer that runs the %s: got %v, want %d on offer", window, got, want)
		}
	}
}

func TestTheWarningStaysWhileTheOnlyHolderIsOff(t *testing.T) {
	s := oneHolder()
	s.Machines.Machines[0].Keeps = false
	s.Machines.Machines[1].Keeps = true
	off := MachineStatus{ID: "m-desk", SilentFor: 2 * maxHolderAbsence, WasHeard: true}
	w := open(t)
	w.tell(feed.Update{State: s, Now: noon}, Health{Known: true, Machines: []MachineStatus{off}})
	if got := w.told("one_holder"); !strings.Contains(got, "Room 2") {
		t.Errorf("got %q, want a warning that names Room 2", got)
	}
}

func TestAHoldersSuccessorIsForStaffOnly(t *testing.T) {
	for _, holds := range []bool{true, false} {
		s := oneHolder()
		desk := &s.Machines.Machines[1]
		desk.Keeps = holds
		w := openOn(t, s)
		w.m.beginReplacing(*desk)
		if got := w.textOf("holds"); strings.Contains(got, "Only staff") != holds {
			t.Errorf("got %q, want it kept to staff: %t", got, holds)
		}
	}
}

func TestOnlyAHoldersDetailsMentionContacts(t *testing.T) {
	w := openOn(t, oneHolder())
	for _, one := range w.m.list {
		got := slices.ContainsFunc(w.m.detailsBlock(one).Rows, func(r page.Row) bool { return r.Text.Key == "holders.fact" })
		if want := one.ID == "a"; got != want {
			t.Errorf("%s has the row: got %t, want %t", one.Name, got, want)
		}
	}
}
