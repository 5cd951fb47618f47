package flow_test

import (
	"slices"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/seating"
	. "okienko/apps/desk/flow/viewmodel"
	"okienko/internal/status/feed"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// changeAnna changes the entry of Anna Kowalska, who is the first person of the plan.
func changeAnna(d *desktest.Desk, change func(*plan.Person)) {
	d.AdoptPlan(func(p *plan.Plan) {
		p.People = slices.Clone(p.People)
		change(&p.People[0])
	})
}

// annasLastDayIs gives Anna a last day, counted from today.
func annasLastDayIs(d *desktest.Desk, days int) {
	today := calendar.DateOf(d.Now.Time(), desktest.Warsaw)
	changeAnna(d, func(p *plan.Person) { p.LastDay = today.AddDays(days) })
}

func removeAnna(d *desktest.Desk) {
	d.AdoptPlan(func(p *plan.Plan) { p.People = p.People[1:] })
}

// restartAndPressEnter starts the window anew with what it has stored. The clerk presses Enter before
// the window has contact.
func restartAndPressEnter(d *desktest.Desk) {
	var last seating.SaveLastSignIn
	for _, intent := range d.Intents {
		if saved, ok := intent.(seating.SaveLastSignIn); ok {
			last = saved
		}
	}

	d.Model = New(Config{Name: last.Name, Person: last.Person, Desk: last.Desk, Zone: desktest.Warsaw, Languages: []string{"pl"}})
	d.Do(queue.PassTime{})
	d.Press(SignIn)
	d.Send(feed.Contact{Current: true})
}

func TestTheDeskOffersTheLastNameUnlessItsOwnerHasLeft(t *testing.T) {
	for name, c := range map[string]struct {
		clerk     string
		meanwhile func(*desktest.Desk)
		isOffered bool
	}{
		"her last day is over":  {"Anna Kowalska", func(d *desktest.Desk) { annasLastDayIs(d, -1) }, false},
		"she was removed":       {"Anna Kowalska", removeAnna, false},
		"today is her last day": {"Anna Kowalska", func(d *desktest.Desk) { annasLastDayIs(d, 0) }, true},
		"her name is corrected": {"Anna Kowalska", func(d *desktest.Desk) { changeAnna(d, func(p *plan.Person) { p.Name = "Anna Lis" }) }, true},
		"she has another ID":    {"Anna Kowalska", func(d *desktest.Desk) { changeAnna(d, func(p *plan.Person) { p.ID = "ak" }) }, true},
		"she was never listed":  {"Kasia", removeAnna, true},
	} {
		t.Run(name, func(t *testing.T) {
			d := seatedAs(desktest.NewWithStaff().Protect(), c.clerk)
			d.Do(queue.LeaveDesk{Desk: "d1"})
			c.meanwhile(d)

			restartAndPressEnter(d)
			if desk, _ := d.Office.Queue.Desk("d1"); (desk.Clerk == c.clerk) != c.isOffered {
				t.Errorf("Enter seats %q; want the last name offered: %t", desk.Clerk, c.isOffered)
			}
		})
	}
}

func TestAWindowLeftOnAfterHerLastDayAsksForAName(t *testing.T) {
	d := seatedAs(desktest.NewWithStaff().Protect(), "Anna Kowalska")
	annasLastDayIs(d, 0)
	d.Wait(24 * time.Hour)
	d.Do(queue.PassTime{})

	d.Press(SignIn)
	if got := d.Screen().Name; got != SigningIn {
		t.Fatalf("the next morning, Enter leads to %s, want the sign-in", got)
	}

	// She has come back for a day, and nobody has changed her entry.
	seatedAs(d, "Anna Kowalska").Do(queue.PassTime{})
	if got := d.Screen().Name; got != Working {
		t.Errorf("the typed name leads to %s, want her desk", got)
	}
}

func TestARemovedClerkFinishesHerVisit(t *testing.T) {
	d := seatedAs(desktest.NewWithStaff().Protect(), "Anna Kowalska")
	d.Issue("id", 0, queue.Ordinary)
	d.Press(Next)

	removeAnna(d)
	if got := d.Screen().Name; got != Working {
		t.Errorf("during the visit the window shows %s, want her desk", got)
	}
}
