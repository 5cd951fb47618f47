package office_test

import (
	"slices"
	"testing"

	"okienko/office"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/queue"
)

// Anybody may reach a kiosk or the web, so opening a command to them takes a decision here as well as its row.
func TestCommandsThatAKioskAndTheWebMaySend(t *testing.T) {
	for role, allowed := range map[machines.Role][]string{
		machines.Kiosk: {"ticket_printed", "print_failed", "print_again", "report_printer", "report_speech", "pass_time", "report_back"},
		machines.Web: {
			"give_up_online", "postpone", "hold_place", "book_place", "confirm_booking", "move_booking", "cancel_booking", "wait_for_earlier",
			"decline_earlier", "change_address", "reduce_people", "report_pages", "report_flood", "issue_to_phone", "report_back",
		},
	} {
		for _, c := range office.Commands() {
			if got, want := office.May("door", role, c), slices.Contains(allowed, c.Kind()); got != want {
				t.Errorf("a %s may send %s: got %t, want %t", role, c.Kind(), got, want)
			}
		}
	}
}

// Nobody signs in at a kiosk, a display or the web, and anybody may reach them. So they send nothing that
// takes a right, and nothing about people or PINs.
func TestPublicMachinesSendNothingThatTakesARight(t *testing.T) {
	s := guarded(t).State
	for _, p := range office.Permissions() {
		c := commandOfKind(p.Command)
		for _, role := range []machines.Role{machines.Kiosk, machines.Hall, machines.Web} {
			if !office.May("door", role, c) {
				continue
			}
			if _, is := c.(people.Command); is {
				t.Errorf("a %s may send %s, want no command about people", role, p.Command)
			}
			residents := role == machines.Web && (p.Command == booking.Move{}.Kind() || p.Command == booking.Cancel{}.Kind())
			if len(p.Rights) > 0 && (!residents || s.Forbids("door", "door", c, s.Queue.Now) != nil) {
				t.Errorf("a %s may send %s, which takes %v; want no right", role, p.Command, p.Rights)
			}
		}
	}
}

func commandOfKind(kind string) office.Command {
	all := office.Commands()
	return all[slices.IndexFunc(all, func(c office.Command) bool { return c.Kind() == kind })]
}

func TestAKioskIssuesTicketsButNotAsAClerk(t *testing.T) {
	if !office.May("door", machines.Kiosk, queue.IssueTicket{Source: queue.FromKiosk}) {
		t.Error("a kiosk may not issue tickets, want it allowed")
	}
	if office.May("door", machines.Kiosk, queue.IssueTicket{Source: queue.FromClerk}) {
		t.Error("a kiosk gives tickets as a clerk")
	}
}

// A kiosk may report that a resident gives up only in its own name. The rules limit this to tickets
// that it issued, because it knows all tickets.
func TestAKioskCancelsOnlyInItsOwnName(t *testing.T) {
	for _, role := range machines.Roles() {
		mine, anothers := queue.GiveUp{Machine: "a"}, queue.GiveUp{Machine: "b"}
		if may := office.May("a", role, mine); may != (role != machines.Hall) {
			t.Errorf("a %s may say that somebody gives up: %v", role, may)
		}
		if role == machines.Kiosk && office.May("a", role, anothers) {
			t.Error("a kiosk gives up the tickets of another one")
		}
	}
}

// A kiosk may report only its own offline numbers, and a desk only its own offline calls.
func TestMachinesReportOnlyTheirOwnOfflineWork(t *testing.T) {
	for _, role := range machines.Roles() {
		for _, c := range []office.Command{queue.LeaseNumbers{Machine: "a"}, queue.DropNumbers{Machine: "a"}, queue.IssueOffline{Machine: "a"}} {
			if may := office.May("a", role, c); may != (role != machines.Hall) || office.May("b", role, c) {
				t.Errorf("a %s may give %s: %v, for another one: %v", role, c.Kind(), may, office.May("b", role, c))
			}
		}
		c := queue.ReplayCalls{Machine: "a"}
		if may := office.May("a", role, c); may != (role == machines.Desk || role == machines.Admin) || office.May("b", role, c) {
			t.Errorf("a %s tells of calls: %v, of another one's: %v", role, may, office.May("b", role, c))
		}
	}
	if office.May("b", machines.Kiosk, queue.IssueTicket{Source: queue.FromKiosk, Machine: "a"}) {
		t.Error("a kiosk asks in the name of another one")
	}
}

func TestAMachineSpeaksForItselfOnly(t *testing.T) {
	for _, role := range machines.Roles() {
		if !office.May("a", role, machines.ReportMachine{Machine: "a"}) || role != machines.Admin && office.May("a", role, machines.ReportMachine{Machine: "b"}) {
			t.Errorf("a %s reports of others, or not of itself", role)
		}
	}
}

func TestOnlyTheManagerChangesTheOffice(t *testing.T) {
	for _, c := range []office.Command{
		queue.AdoptPlan{}, machines.RevokeMachine{}, machines.InviteMachine{}, machines.ChangeAuthority{}, machines.MarkStaysOn{}, machines.SetSupport{},
		machines.ConfirmRecoveryKey{},
	} {
		for _, role := range machines.Roles() {
			if may := office.May("a", role, c); may != (role == machines.Admin) {
				t.Errorf("a %s may give %s: %v", role, c.Kind(), may)
			}
		}
	}
	if office.May("a", "stranger", queue.CallNext{}) {
		t.Error("an unknown role may call, want it refused")
	}
}

// What residents do on-line needs no right, so no other machine may send it.
func TestOnlyTheWebSendsWhatResidentsDoOnline(t *testing.T) {
	for _, c := range office.Commands() {
		online := office.May("web", machines.Web, c)
		// A resident may also say "I am back" at a kiosk or a desk.
		for _, role := range machines.Roles() {
			if online && c.Kind() != "report_back" && office.May("a", role, c) {
				t.Errorf("a %s gives %s as a resident, which needs no right", role, c.Kind())
			}
		}
	}
	for _, c := range []office.Command{booking.Move{ByStaff: true}, booking.Cancel{ByStaff: true}, booking.Arrive{Machine: "web"}} {
		if office.May("web", machines.Web, c) || !office.May("web", machines.Desk, c) {
			t.Errorf("%#v is not for desks alone", c)
		}
	}
}
