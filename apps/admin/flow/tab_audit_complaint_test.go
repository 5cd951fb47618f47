package flow

import (
	"testing"

	"okienko/apps/admin/flow/audit"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/office/account"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
)

// withWaitingTickets returns a window on Now, in an office where tickets wait for taxes.
func withWaitingTickets(t *testing.T, user plan.PersonID) *guarded {
	t.Helper()
	g := guard(t)
	g.give(officetest.SetPIN("ewa", g.s.People.Pepper.ID, pins["ewa"]))
	for i := range g.s.People.PINs {
		g.s.People.PINs[i].Given = false
	}
	g.tell(feed.Update{State: g.s, Now: g.now})
	g.signInAs(user, pins[user])

	s := officetest.NewScript()
	const lines = "the office opens\nat 9:00\nkiosk issues tax\nkiosk issues tax"
	if _, err := s.Run(lines); err != nil {
		t.Fatal(err)
	}
	s.State.Queue.Plan.People = g.s.Queue.Plan.People
	g.s.Queue = s.State.Queue
	g.tell(feed.Update{State: g.s, Now: g.now})
	g.press(string(section.Now))
	g.sent = nil // the overview's requests for forecasts and advice
	return g
}

func (g *guarded) opensWaitingTicket() {
	g.tell(page.Opened{ID: "departments", Row: "tax"}, page.Picked{ID: "waiting", Row: string(officetest.ID(1))})
	g.on("now-ticket")
}

func (g *guarded) asksAbout(want account.Query) {
	g.t.Helper()
	if asked, _ := g.last().(audit.Explain); asked.Query != want || g.m.Page().Name != "skipped" {
		g.t.Errorf("the page %s asks %+v, want the answer to a complaint about %+v", g.m.Page().Name, g.last(), want)
	}
}

func TestNowOffersTheAnswerToAComplaint(t *testing.T) {
	g := withWaitingTickets(t, "zofia")
	g.opensWaitingTicket()
	g.press("complaint")
	g.asksAbout(account.Query{Date: "2027-01-15", Number: "B001"})

	// The waiting ticket is the later of two with its number.
	issued := []queue.Moment{g.now - 2, g.now - 1}
	g.tell(audit.Explained{Tag: g.last().(audit.Explain).Tag, Answer: account.Answer{Issued: issued}})
	g.asksAbout(account.Query{Date: "2027-01-15", Number: "B001", Nth: 1})

	// The overview's button leads to the day's list, and not to the previous ticket.
	g.press(string(section.Now))
	g.press(backID)
	g.press(backID)
	g.press("complaint")
	g.asksAbout(account.Query{Date: "2027-01-15"})
}

func TestNowOffersNoAnswerWithoutTheRightToAudit(t *testing.T) {
	g := withWaitingTickets(t, "ewa")
	_, isOnOverview := g.m.Page().Item("complaint")
	g.opensWaitingTicket()
	if _, isBesideTicket := g.m.Page().Item("complaint"); isOnOverview || isBesideTicket {
		t.Errorf("a supervisor is offered the answer on the overview: %t, and beside a ticket: %t", isOnOverview, isBesideTicket)
	}
}

func TestAFoundTicketOffersTheAnswerToAComplaint(t *testing.T) {
	g := withWaitingTickets(t, "zofia")
	g.press(string(section.History))
	g.runIntents()
	if _, isOffered := g.m.Page().Item("complaint"); isOffered {
		t.Error("an entry that is about no ticket offers the answer")
	}

	g.s.Queue.Traced = []queue.Traced{{At: g.now, What: queue.TicketCalled{}.Kind(), About: "ticket/B002"}}
	g.write("words", "b2")
	g.does(nextID)
	g.press("complaint")
	g.asksAbout(account.Query{Date: "2027-01-15", Number: "B002"})
}
