package audit

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/saving"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/office/account"
	"okienko/office/audittrail"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
)

func ticket(phase queue.Phase, steps ...account.Step) account.Account {
	for i := range steps {
		steps[i].At = window.Now.Add(time.Duration(i+1) * time.Minute)
		for j := range steps[i].Shown {
			steps[i].Shown[j].At += steps[i].At
		}
	}
	return account.Account{Number: "A012", Lang: "uk", Issued: window.Now, Phase: phase, Steps: steps}
}

func call(shown ...queue.Shown) account.Step {
	return account.Step{What: account.Called, Desk: 3, Recorded: true, Shown: shown}
}

func TestWhatThePageClaims(t *testing.T) {
	served, absent := account.Step{What: account.Served}, account.Step{What: account.Absent}
	passed := ticket(queue.Left, account.Step{What: account.GivenUp})
	passed.Ahead = []account.Ahead{{Why: account.ByHand}, {Why: account.Favoured}}
	disrupted := ticket(queue.Waiting)
	disrupted.Ahead = []account.Ahead{{Why: account.PutFirst}}
	disrupted.Disruptions = []account.Disruption{
		{Kind: audittrail.Interrupted, Service: plan.Names{EN: "Tax"}, From: window.Now.Add(-time.Hour), To: window.Now.Add(-time.Minute)},
		{Kind: audittrail.Alerted, From: window.Now, To: window.Now.Add(time.Hour)},
	}
	for name, c := range map[string]struct {
		account.Account
		lead, has, lacks string
	}{
		"spoken":     {ticket(queue.Finished, call(queue.Shown{Display: "Hol", Spoken: true}), served), "No later ticket", "Shown and spoken: Hol.", "not recorded"},
		"by its ID":  {ticket(queue.Finished, call(queue.Shown{Display: "pc1"}), served), "No later ticket", "Shown: Pokój 12.", "pc1"},
		"only chime": {ticket(queue.Finished, call(queue.Shown{Display: "Hol", Sounded: true}), served), "No later ticket", "none reported speaking", "spoke"},
		"late":       {ticket(queue.Called, call(queue.Shown{Display: "Hol", At: 120_000})), "No later ticket", "Shown: Hol (reported only at 10:45).", "spoke"},
		"old day":    {ticket(queue.Finished, account.Step{What: account.Called}, served), "No later ticket", "not recorded", "No display"},
		"unanswered": {ticket(queue.Finished, call(), call(), absent, call(), served), "Ticket A012 was called 2 times, beginning at 10:43 at desk 3", "called again at 10:46", "not recorded"},
		"transferred": {
			ticket(queue.Missed, call(), account.Step{What: account.SentOn}, account.Step{What: account.Called, Desk: 5}, absent),
			"Ticket A012 was called to desk 5 at 10:45", "Before that, it was called to desk 3 at 10:43", "called again",
		},
		"at the desk":    {ticket(queue.Finished, account.Step{What: account.CameToDesk}, served), "No later ticket", "began at 10:43, without a call", "recorded"},
		"interrupted":    {disrupted, "While", "From 9:42 to 10:41, the service “Tax” was interrupted.", "by hand"},
		"an alert lasts": {disrupted, "While", "From 10:42, an alert raised by the office was in force. Staff moved 1 ticket to the front", "11:42"},
		"passed":         {passed, "While ticket A012 waited, 2 other tickets", "The ticket itself was not called. The ticket was given up at 10:43. A desk chose 1 ticket by hand", "isplay"},
	} {
		s := knowing().statementWriter(c.Account, "en").statement()
		lead, rest := i18n.Localize("en", s.Lead), s.Body.Literal
		for _, row := range s.Parts[len(s.Parts)-1].Rows {
			rest += " " + i18n.Localize("en", row[1])
		}
		if !strings.HasPrefix(lead, c.lead) || !strings.Contains(rest, c.has) || strings.Contains(rest, c.lacks) {
			t.Errorf("%s: %s\n%s", name, lead, rest)
		}
	}
}

func TestEveryStepAndReasonHasWords(t *testing.T) {
	for _, what := range account.Whats() {
		if !i18n.Has("skipped.step." + string(what)) {
			t.Errorf("no words for the step %s", what)
		}
	}
	for _, why := range account.Whys() {
		if !i18n.Has("skipped.why." + string(why)) {
			t.Errorf("no words for the reason %s", why)
		}
	}
	for _, kind := range []string{audittrail.Paused, audittrail.Interrupted, audittrail.Alerted, audittrail.Drill} {
		if !i18n.Has("skipped.disruption."+kind) || !i18n.Has("trace.value."+kind) {
			t.Errorf("no words for the disruption %s", kind)
		}
	}
}

// A member of the previous release answers "reserved" when it knows no reason.
func TestAReasonOfAnotherReleaseIsNotPrinted(t *testing.T) {
	a := ticket(queue.Waiting)
	a.Ahead = []account.Ahead{{Number: "A013", At: window.Now, Why: "reserved"}}
	rows := knowing().statementWriter(a, "en").calledEarlierPart().Rows
	if len(rows) != 1 || i18n.Localize("en", rows[0][0]) != "No reason is recorded" || !strings.HasPrefix(rows[0][1].Literal, "A013") {
		t.Errorf("got %v, want A013 without a reason", rows)
	}
}

func TestATicketsPageIsShownAndPrintedOnceThatIsRecorded(t *testing.T) {
	m, a := knowing(), ticket(queue.Waiting)
	m.plan.Series = []plan.Series{{Letters: "A"}}
	hit, is := m.TicketHit("a 12")
	if _, also := m.TicketHit("desk 4"); !is || also {
		t.Fatalf("got a hit for a ticket's number: %v, and for other words: %v, want true and false", is, also)
	}
	today := m.tell(section.Open{Item: hit.Item}).(Explain)
	asked := m.tell(page.Typed{ID: fromID, Text: "20.11"}, page.FocusLost{ID: fromID}).(Explain)
	if want := (account.Query{Date: "2026-11-20", Number: "A012"}); asked.Query != want || m.tell(Explained{Tag: today.Tag}) != nil {
		t.Fatalf("asked for %+v, or took an outdated answer", asked.Query)
	}
	look := m.tell(Explained{Tag: asked.Tag, Answer: account.Answer{Account: &a}}).(feed.Send)
	if m.tell(page.Pressed{ID: "print"}) != nil || look.Command.(audittrail.RecordAuditView).Filter.Ticket != "A012" {
		t.Fatalf("it prints before %+v is recorded", look.Command)
	}
	export := m.tell(feed.Answered{Tag: look.Tag}, page.Pressed{ID: "print"}).(feed.Send)
	paper := m.tell(feed.Answered{Tag: export.Tag}).(saving.Print)
	if !export.Command.(audittrail.RecordAuditView).Exported || paper.Lang != "uk" || !strings.Contains(paper.Document.Statement.Body.Literal, "талон") {
		t.Errorf("%+v records %+v", export.Command, paper)
	}
	m = m.ForReader("", func(interface{ Kind() string }) *queue.Refusal { return &queue.Refusal{} })
	if _, offered := m.Page(window).Item("print"); offered {
		t.Error("the page stays after the right to it has gone")
	}
}

func TestATicketIsPickedFromItsDayWithoutTheNumber(t *testing.T) {
	s := officetest.NewScript()
	run(t, s, "the office opens\nat 8:30\nkiosk issues id-card\nat 9:00\nkiosk issues id-card\ndesk 1 calls next")
	for _, typed := range []string{"", "A"} {
		m := knowing()
		asked := m.tell(section.Open{Item: section.ComplaintItem + typed}, page.Typed{ID: fromID, Text: "23.11.2026"}, page.Pressed{ID: "next"}).(Explain)
		look := m.tell(Explained{Tag: asked.Tag, Answer: shelfOf(s).Find(asked.Query)}).(feed.Send)
		if _, shown := m.Page(window).Block(dayTicketsID); shown || look.Command.(audittrail.RecordAuditView).Found != 2 {
			t.Fatalf("got a list: %v, and %+v, want a look at two tickets recorded first", shown, look.Command)
		}
		m.tell(feed.Answered{Tag: look.Tag})
		list, _ := m.Page(window).Block(dayTicketsID)
		if c := list.Rows[0].Cells; c[0].Text.Literal != "9:30" || c[1].Text.Literal != "10:00" || c[2].Text.Empty() || !list.Rows[1].Cells[1].Text.Empty() {
			t.Errorf("got %+v, want a department's ticket of 9:30 called at 10:00, and one never called", list.Rows)
		}
		barred := m.ForReader("", func(interface{ Kind() string }) *queue.Refusal { return &queue.Refusal{} })
		if _, shown := barred.Page(window).Block(dayTicketsID); shown {
			t.Error("the list stays after the right to it has gone")
		}
		picked := m.tell(page.Picked{ID: dayTicketsID, Row: list.Rows[1].ID}).(Explain)
		if a := shelfOf(s).Find(picked.Query).Account; a == nil || a.Number != "A002" {
			t.Errorf("got %+v, want the account of A002", a)
		}
	}
}
