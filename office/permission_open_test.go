package office_test

import (
	"slices"
	"testing"
	"time"

	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// officeAfter runs lines of a scenario, and returns the office.
func officeAfter(t *testing.T, lines ...string) *keyed {
	s := officetest.NewScript()
	for _, line := range lines {
		if _, err := s.Run(line); err != nil {
			t.Fatal(line, err)
		}
	}
	return &keyed{T: t, s: s.State}
}

// protected returns an office whose manager has set the first PIN in the window "boss".
func protected(t *testing.T) *keyed {
	return officeAfter(t, "people work here", "at 8:10", "a secret a is shared for pins", "boss: zofia sets the first PIN 735281")
}

func TestWhatAProtectedOfficeLeavesOpen(t *testing.T) {
	s := protected(t).s
	now := s.Queue.Now
	s.Bookings.Bookings = []booking.Booking{
		{ID: "old", Service: "tax", Phase: booking.Booked, At: now.Add(time.Hour), MadeByStaffAt: now.Add(-time.Hour)},
		{ID: "new", Service: "tax", Phase: booking.Booked, At: now.Add(48 * time.Hour), MadeByStaffAt: now.Add(-time.Minute)},
		{ID: "tomorrow", Service: "id-card", Phase: booking.Booked, At: now.Add(24 * time.Hour)},
	}
	s.Bookings.Index()

	open := []office.Command{
		queue.TakeDesk{Desk: "1", Clerk: "Nowa"}, queue.CallNext{Desk: "1"}, queue.OpenDay{},
		queue.IssueTicket{Service: "tax", Source: queue.FromClerk},
		queue.StopService{Service: "tax", Pause: true},
		queue.StopService{Service: "tax", Until: now.Add(30 * time.Minute)},
		queue.StopService{Service: "id-card"},
		booking.BookByStaff{Service: "tax"}, booking.PrintSlip{Booking: "new"},
		signage.RaiseAlert{}, signage.EndAlert{},
	}
	renamed := s.Queue.Plan
	renamed.Name.PL = "Inny"
	closed := []office.Command{
		queue.AdoptPlan{Plan: renamed}, queue.CloseDay{}, queue.ChangeHours{},
		queue.SaveEntry{Entry: plan.CalendarEntry{Who: plan.Subjects{Office: true}}},
		queue.StopService{Service: "tax"},
		booking.BookByStaff{Service: "tax", Replaces: "old"}, booking.PrintSlip{Booking: "old"},
		booking.Cancel{Booking: "old", ByStaff: true}, booking.Move{Booking: "old", ByStaff: true},
		audittrail.RecordContactView{Bookings: []booking.ID{"old"}}, audittrail.RecordAuditView{},
		signage.SaveItem{Phase: signage.Draft}, machines.InviteMachine{},
		people.SetPIN{Person: "anna"}, people.RequirePINs{},
	}

	for _, c := range open {
		if r := s.Forbids("pc1", "stranger", c, now); r != nil {
			t.Errorf("%s %+v is refused with %s, want it open", c.Kind(), c, r.Code)
		}
	}
	for _, c := range closed {
		if r := s.Forbids("pc1", "stranger", c, now); r == nil || r.Code != office.NotSignedIn {
			t.Errorf("%s got %v, want it to need a sign-in", c.Kind(), r)
		}
		if r := s.Forbids("boss", "boss", c, now); r != nil {
			t.Errorf("%s is refused to the manager with %s", c.Kind(), r.Code)
		}
	}
}

func TestSubcommandsNeedNoSignInUntilPINsAreRequired(t *testing.T) {
	k := protected(t)
	const terminal = office.SubcommandPrefix + "1"

	if got := k.send("window", machines.RevokeMachine{Machine: "pc1"}); got != office.NotSignedIn {
		t.Errorf("a window got %q, want %s", got, office.NotSignedIn)
	}
	if got := k.send(terminal, machines.RevokeMachine{Machine: "pc1"}); got != "" {
		t.Errorf("a subcommand got %q, want no refusal", got)
	}
	if got := k.send(terminal, audittrail.RecordAuditView{}); got != office.NotSignedIn {
		t.Errorf("a command that no subcommand sends got %q, want %s", got, office.NotSignedIn)
	}

	k.seq = 1000
	k.send("boss", people.RequirePINs{})
	if got := k.send(terminal, machines.RevokeMachine{Machine: "pc2"}); got != office.NotSignedIn {
		t.Errorf("with PINs required, a subcommand got %q, want %s", got, office.NotSignedIn)
	}
}

func TestANewOfficeKeepsItsManagerInItsFirstPlan(t *testing.T) {
	k := &keyed{T: t, s: office.New()}
	k.s.People.Pepper = people.Secret{ID: "a"}

	if got := k.send("boss", officetest.SetFirstPIN("maria", "Maria Lis", "a", "735281")); got != "" {
		t.Fatalf("the first PIN got %q", got)
	}
	if revision := k.s.Queue.Plan.Revision; revision != 0 {
		t.Fatalf("the office has plan %d, want none yet", revision)
	}

	first := queue.AdoptPlan{Plan: officetest.Plan(officetest.WithPeople)}
	if got := k.send("stranger", first); got != office.NotSignedIn {
		t.Errorf("a stranger's first plan got %q, want %s", got, office.NotSignedIn)
	}
	if got := k.send("boss", first); got != "" {
		t.Fatalf("the manager's first plan got %q", got)
	}
	if p := &k.s.Queue.Plan; len(p.People) != 5 || !k.s.People.ProtectedButForQueue(p) {
		t.Errorf("the plan lists %v, want four people and Maria, who still protects the office", p.People)
	}
}

func TestAFileKeepsAManagerWhomItListsOtherwise(t *testing.T) {
	clerk := []plan.Grant{{Role: plan.Clerk}}
	for name, listed := range map[string]plan.Person{
		"as a clerk":       {ID: "zofia", Name: "Zofia", Grants: clerk},
		"under another ID": {ID: "z", Name: "Zofia", Grants: clerk},
	} {
		s := protected(t).s
		file := officetest.Plan()
		file.People = []plan.Person{listed}

		got := s.People.KeepingManagers(&s.Queue.Plan, file)
		if len(got.People) != 1 || !s.People.Protected(&got) {
			t.Errorf("%s: the file lists %v, want Zofia once, as a manager", name, got.People)
		}
		if !slices.EqualFunc(file.People[0].Grants, clerk, func(a, b plan.Grant) bool { return a.Role == b.Role }) {
			t.Errorf("%s: the file itself was changed", name)
		}
	}
}

func TestTheRecoveryKeyLeavesTheQueueOpen(t *testing.T) {
	k := protected(t)
	k.key, k.s.Machines.Recovery = newRecoveryKey(t)

	if got := k.send("w", k.pin(k.key, "zofia", "")); got != "" {
		t.Fatalf("the key's PIN got %q", got)
	}
	if !k.s.People.ProtectedButForQueue(&k.s.Queue.Plan) {
		t.Error("a forgotten PIN has changed what needs a sign-in")
	}
}
