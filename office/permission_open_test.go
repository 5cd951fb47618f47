package office_test

import (
	"slices"
	"testing"
	"time"

	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/feature"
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

// subcommand is the client name of a subcommand of okienko-member.
const subcommand = office.SubcommandPrefix + "1"

func TestTheFirstPINCountsForSubcommands(t *testing.T) {
	const previous = feature.FirstPINEverywhere - 1
	withoutPINs := officeAfter(t, "people work here", "at 8:10").s

	for _, c := range []struct {
		name      string
		state     *office.State
		level     int
		client    string
		isRefused bool
	}{
		{"after the first PIN", protected(t).s, office.Level, subcommand, true},
		{"before the first PIN", withoutPINs, office.Level, subcommand, false},
		{"during the trial of the upgrade", protected(t).s, previous, subcommand, false},
		{"a window during that trial", protected(t).s, previous, "window", true},
		{"with PINs required during that trial", guarded(t).State, previous, subcommand, true},
	} {
		c.state.Queue.Level = c.level
		for _, command := range []office.Command{
			machines.InviteMachine{}, machines.RevokeMachine{}, machines.ChangeAuthority{}, machines.ConfirmRecoveryKey{},
		} {
			r := c.state.Forbids("boss", c.client, command, c.state.Queue.Now)
			if isRefused := r != nil && r.Code == office.NotSignedIn; isRefused != c.isRefused {
				t.Errorf("%s: %s got %v, want it to need a sign-in: %t", c.name, command.Kind(), r, c.isRefused)
			}
		}
	}
}

func TestAFireNeedsNoPIN(t *testing.T) {
	s := protected(t).s
	for _, c := range []office.Command{queue.OpenDay{}, signage.RaiseAlert{}, signage.EndAlert{}, machines.AdmitWithKey{}} {
		if r := s.Forbids("boss", subcommand, c, s.Queue.Now); r != nil {
			t.Errorf("%s is refused with %s, want it open", c.Kind(), r.Code)
		}
	}
}

func TestAfterTheFirstPINAFileChangesNoPeople(t *testing.T) {
	addsManager := func(p *plan.Plan) {
		p.People = append(p.People, plan.Person{ID: "x", Name: "Obca", Grants: []plan.Grant{{Role: plan.Manager}}})
	}
	keepsAll := func(*plan.Plan) {}

	for _, c := range []struct {
		name   string
		office *keyed
		level  int
		change func(*plan.Plan)
		want   bool
	}{
		{"a new manager", protected(t), office.Level, addsManager, false},
		{"fewer people", protected(t), office.Level, func(p *plan.Plan) { p.People = nil }, false},
		{"a later lock", protected(t), office.Level, func(p *plan.Plan) { p.Rules.LockMinutes = 45 }, false},
		{"the same people", protected(t), office.Level, keepsAll, true},
		{"before the first PIN", officeAfter(t, "people work here"), office.Level, addsManager, true},
		{"during the trial of the upgrade", protected(t), feature.FirstPINEverywhere - 1, addsManager, true},
		{"no people during that trial", protected(t), feature.FirstPINEverywhere - 1, func(p *plan.Plan) { p.People = nil }, true},
	} {
		s := c.office.s
		file := officetest.Plan(officetest.WithPeople, c.change)
		file.Revision = 99

		step := s.Apply(office.Envelope{
			At: s.Queue.Now, Origin: "boss", Client: "member", Seq: 1, Level: c.level, Own: true, Command: queue.AdoptPlan{Plan: file},
		})
		if isAdopted := s.Queue.Plan.Revision == 99; isAdopted != c.want {
			t.Errorf("%s: the file got %v, want it adopted: %t", c.name, step.Answer.Refusal, c.want)
		}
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
