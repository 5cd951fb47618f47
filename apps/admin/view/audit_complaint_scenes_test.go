package view_test

import (
	"fmt"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/audit"
	"okienko/internal/status/feed"
	"okienko/office/account"
	"okienko/office/audittrail"
	"okienko/office/plan"
	"okienko/office/queue"
)

// unheard is a ticket that some others passed, and whose holder did not come at its first call.
func unheard(passed int) account.Answer {
	at := func(minute int) queue.Moment { return morning.Add(time.Duration(minute-100) * time.Minute) }
	shown := func(minute int) []queue.Shown {
		return []queue.Shown{{Display: "Hol na parterze", At: at(minute), Sounded: true, Spoken: true}, {Display: "Witryna", At: at(minute)}}
	}

	a := account.Account{
		Number: "A012", Lang: "uk", Issued: at(0), Told: &queue.Range{From: 10, To: 25}, Phase: queue.Finished, Others: 7,
		Service: plan.Names{PL: "Dowód osobisty", EN: "Identity card", UK: "Посвідчення особи"},
		Steps: []account.Step{
			{At: at(62), What: account.Called, Desk: 3, Recorded: true, Shown: shown(62)},
			{At: at(63), What: account.Recalled, Desk: 3, Recorded: true},
			{At: at(64), What: account.Absent, Desk: 3},
			{At: at(71), What: account.Called, Desk: 2, Recorded: true, Shown: shown(71)},
			{At: at(72), What: account.Started, Desk: 2},
			{At: at(80), What: account.Served, Desk: 2},
		},
	}

	a.Disruptions = []account.Disruption{
		{Kind: audittrail.Interrupted, Service: a.Service, From: at(1), To: at(3)},
		{Kind: audittrail.Drill, From: at(30), To: at(45)},
	}

	for i := range passed {
		why := []account.Why{account.Interrupted, account.PutFirst, account.Favoured, account.Unexplained}[i%4]
		a.Ahead = append(a.Ahead, account.Ahead{Number: fmt.Sprintf("A%03d", 13+i), At: at(2 + i), Why: why})
	}
	return account.Answer{Issued: []queue.Moment{a.Issued}, Account: &a}
}

func ticketsOfADay() account.Answer {
	l := account.List{Services: map[plan.ServiceID]account.ListedService{"tax": {
		Name:       plan.Names{PL: "Podatek od nieruchomości", EN: "Property tax", UK: "Податок на нерухомість"},
		Department: plan.Names{PL: "Referat Podatków i Opłat Lokalnych", EN: "Local Taxes and Fees", UK: "Відділ місцевих податків і зборів"},
	}}}
	for i := range 6 {
		at := morning.Add(time.Duration(7*i-100) * time.Minute)
		l.Tickets = append(l.Tickets, account.Listed{Number: fmt.Sprintf("E%03d", i+1), Service: "tax", Issued: at, Called: at.Add(time.Hour)})
	}
	l.Tickets[5].Called = 0
	return account.Answer{List: &l}
}

func explained(a account.Answer) flow.Model { return explainedFor("a12", a) }

func explainedFor(number string, a account.Answer) flow.Model {
	m := signedIn(withPINs(), "zofia", press("tab_trace"), press("tab1"), write("ticket", number))
	m, intents := flow.Update(m, press("next"))
	m, intents = flow.Update(m, audit.Explained{Tag: intents[0].(audit.Explain).Tag, Answer: a})
	m, _ = flow.Update(m, feed.Answered{Tag: intents[0].(feed.Send).Tag})
	return m
}

// skippedScenes returns the pages that explain why a ticket was passed over.
func skippedScenes() map[string]flow.Model {
	many := unheard(60)
	many.Issued = append(many.Issued, morning)
	lost := account.Answer{Gaps: []queue.Interval{{From: morning.Add(-time.Hour), To: morning.Add(-53 * time.Minute)}}}
	return map[string]flow.Model{
		"skipped": explained(unheard(4)), "skipped-many": explained(many), "skipped-none": explained(account.Answer{}), "skipped-lost": explained(lost),
		"skipped-day": explainedFor("", ticketsOfADay()),
	}
}
