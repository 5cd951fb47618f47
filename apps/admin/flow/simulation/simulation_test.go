package simulation

import (
	"regexp"
	"strings"
	"testing"

	"okienko/internal/text/i18n"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/rehearsal"
)

func subject() Subject {
	changed := officetest.Plan(func(p *plan.Plan) {
		p.Rules.GraceMinutes = 7
		p.Departments = []plan.Department{{ID: "a", Name: plan.Names{PL: "A"}}, {ID: "b", Name: plan.Names{PL: "B"}}, {ID: "c", Name: plan.Names{PL: "C"}}}
	})
	return Subject{Present: officetest.Plan(), Changed: changed, History: History{Days: 20}}
}

func finished(f Finished) Model {
	m, _ := Model{}.Sync(subject())
	f.Number = m.number
	return m.Update(f)
}

func note(m Model) []page.Block {
	var p page.Page
	m.AddNote(builder.New(&p), "en", nil, nil)
	return p.Blocks()
}

func details(m Model) []page.Block {
	var p page.Page
	m.AddDetails(builder.New(&p), &p, "en")
	return p.Blocks()
}

func read(blocks []page.Block) string {
	var all []string
	for _, b := range blocks {
		all = append(all, i18n.Localize("en", b.Text), i18n.Localize("en", b.Hint))
	}
	return strings.Join(all, " ")
}

func moved(from, to float64) rehearsal.Figure {
	f := rehearsal.Figure{Unchanged: rehearsal.Range{Middle: from}, Changed: rehearsal.Range{Low: to - 1, Middle: to, High: to + 1}, Verdict: rehearsal.Better}
	if to > from {
		f.Verdict = rehearsal.Worse
	}
	return f
}

func TestNoGainIsToldWithoutItsPrice(t *testing.T) {
	m := finished(Finished{Report: rehearsal.Report{
		Days: 20, Office: rehearsal.Result{Overtime: moved(2, 9), TurnedAway: moved(0, 50)},
		Departments: []rehearsal.Result{
			{Department: "c", LongWait: moved(12, 9)},
			{Department: "a", LongWait: moved(41, 24), TurnedAway: moved(0, 30)},
			{Department: "b", MeanWait: moved(4, 8)},
		},
	}})
	said := read(note(m))
	if !strings.HasPrefix(said, "Whole office: people turned away") || m.measure != turnedAway {
		t.Errorf("those turned away do not come first: %q, and the details show measure %d", said, m.measure)
	}
	for _, want := range []string{
		"A: long waits would have fallen from about 41 to 23–25 minutes.",
		"Simulated on the last 20 working days. “Turned away” means",
		"B: average waits would have risen from about 4 to 7–9 minutes.",
		"Whole office: people turned away would have risen from about 0 to 49–51.",
		"Whole office: daily overtime would have risen from about 2 to 8–10 minutes.",
		"Other departments would be affected too.",
	} {
		if !strings.Contains(said, want) {
			t.Errorf("%q lacks %q", said, want)
		}
	}
}

func TestARangeThatIncludesTheOldFigureIsNotQuoted(t *testing.T) {
	wide := moved(41, 45)
	wide.Changed.Low, wide.Changed.High = 9, 60
	m := finished(Finished{Report: rehearsal.Report{Days: 20, Office: rehearsal.Result{TurnedAway: wide}}})

	const want = "Whole office: people turned away would probably have risen. By how much is unclear."
	if said := read(note(m)); !strings.HasPrefix(said, want) {
		t.Errorf("got %q, want %q", said, want)
	}
}

func TestTooLittleHistoryGivesNoFigure(t *testing.T) {
	tempting := rehearsal.Result{Department: "a", LongWait: moved(41, 24), TooLittle: true}
	m := finished(Finished{MissingDays: 17, Report: rehearsal.Report{Days: 3, TooLittle: true, Departments: []rehearsal.Result{tempting}}})
	if said := read(note(m)); m.HasDetails() || !strings.Contains(said, "Available: 3. 17 days are missing") {
		t.Errorf("with three days: got %q, want a note that days are missing, and no details", said)
	}
	m = finished(Finished{Report: rehearsal.Report{Days: 20, Departments: []rehearsal.Result{tempting}}})
	if said := read(note(m)); !strings.Contains(said, "no clear difference") {
		t.Errorf("with a small department: got %q, want no clear difference", said)
	}
	for _, c := range m.table("en").Rows[1].Cells {
		if strings.ContainsAny(i18n.Localize("en", c.Text), "0123456789") {
			t.Errorf("a small department has the figure %v", c.Text)
		}
	}
}

func TestNothingIsAskedForWithoutTheRight(t *testing.T) {
	s := subject()
	s.Forbidden = true
	if m, intents := finished(Finished{}).Sync(s); len(intents) > 0 || m.HasDetails() || read(note(m)) != "" {
		t.Errorf("got intents %v and the note %q, want neither", intents, read(note(m)))
	}
}

func TestEveryMeasureAndAssumptionHasItsWords(t *testing.T) {
	var r rehearsal.Report
	for _, kind := range rehearsal.AllAssumed() {
		r.Assumptions = append(r.Assumptions, rehearsal.Assumption{Kind: kind})
	}
	m := finished(Finished{Report: r})
	m.changes.NotRehearsed = []rehearsal.Kind{rehearsal.Services, rehearsal.Skills, rehearsal.Dates, rehearsal.NewDays}
	unworded := regexp.MustCompile(`simulation\.[a-z]|<no value>`)
	for m.measure = range measures {
		if said := read(details(m)); unworded.MatchString(said) {
			t.Error(said)
		}
	}
}

func TestAChangeOfAppointmentsIsCalledRough(t *testing.T) {
	for name, c := range map[string]struct {
		changed rehearsal.Kind
		assumed rehearsal.Assumed
		isRough bool
	}{
		"a desk":                      {rehearsal.Desks, rehearsal.NewDeskStaffed, false},
		"appointments":                {rehearsal.Appointments, rehearsal.SamePeople, true},
		"hours that take places away": {rehearsal.Hours, rehearsal.FewerBook, true},
	} {
		m := finished(Finished{Report: rehearsal.Report{Assumptions: []rehearsal.Assumption{{Kind: c.assumed}}}})
		m.changes.Rehearsed = []rehearsal.Kind{c.changed}
		said, more := read(note(m)), read(details(m))
		if strings.Contains(said, "only rough") != c.isRough || strings.Contains(more, "one time in five") == c.isRough {
			t.Errorf("%s: got %q and %q, want the result called rough: %t", name, said, more, c.isRough)
		}
	}
}
