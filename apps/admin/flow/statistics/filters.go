package statistics

import (
	"cmp"
	"slices"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
	"okienko/office/figures"
	"okienko/office/plan"
)

// The controls that choose what is counted.
const (
	periodID     = "period"
	ownID        = "own"
	fromID       = "from"
	toID         = "to"
	earlierID    = "earlier"
	laterID      = "later"
	departmentID = "department"
	byID         = "by"
)

func (m Model) filters() []page.Block {
	all := []page.Block{{Kind: page.Select, ID: periodID, Bare: true, Text: phrase.T("figures.period.label"), Rows: m.periods()}}
	if m.own {
		all = append(all, m.dateField(fromID, "figures.period.from"), m.dateField(toID, "figures.period.to"))
	}
	later := page.Button(laterID, phrase.T("figures.do_later"), "arrow-right")
	later.Off = m.asked.To >= m.today().String()
	all = append(all,
		page.Block{Kind: page.Actions, Bare: true, Items: []screen.Item{page.Button(earlierID, phrase.T("figures.do_earlier"), "arrow-left"), later}},
		page.Block{Kind: page.Select, ID: departmentID, Bare: true, Text: byText(figures.ByDepartment), Rows: m.departments()},
	)
	if m.topic.columns != nil {
		all = append(all, page.Block{Kind: page.Select, ID: byID, Bare: true, Text: phrase.T("figures.title_by"), Rows: m.groupings()})
	}
	return all
}

func (m Model) dateField(id, label string) page.Block {
	return page.Block{Kind: page.Field, ID: id, Bare: true, Form: true, Text: phrase.T(label), Value: m.typed[id], Today: m.today().String()}
}

// periods lists the usual periods, and the months back to the first with history.
func (m Model) periods() []page.Row {
	today, shown := m.today(), periodOf(m.asked)
	row := func(p period, text phrase.Text) page.Row {
		return page.Row{ID: p.from.String() + "/" + p.to.String(), Text: m.capital(text), On: p == shown && !m.own}
	}
	rows := []page.Row{
		row(period{today, today}, phrase.T("figures.period.today")), row(period{today, today}.shift(-1), phrase.T("figures.period.yesterday")),
		row(weekOf(today), phrase.T("figures.period.week")), row(yearOf(today), phrase.T("figures.period.year")),
		{ID: ownID, Text: phrase.T("figures.period.own"), On: m.own},
	}
	first := today.String()
	if len(m.days) > 0 {
		first = min(first, m.days[0])
	}
	for p := monthOf(today); p.to.String() >= first; p = p.shift(-1) {
		rows = append(rows, row(p, p.text()))
	}
	if !slices.ContainsFunc(rows, func(r page.Row) bool { return r.On }) { // reached by the arrows
		rows = slices.Insert(rows, 0, row(shown, shown.text()))
	}
	return rows
}

func (m Model) departments() (rows []page.Row) {
	for _, d := range append([]plan.Department{{}}, m.plan.Departments...) {
		row := page.Row{ID: "=" + string(d.ID), Text: m.department(d.ID), On: d.ID == m.asked.Department}
		rows = append(rows, m.guarded(row, figures.Question{Department: d.ID}))
	}
	return rows
}

func (m Model) groupings() (rows []page.Row) {
	for _, by := range figures.Bys() {
		if by != m.asked.By && slices.Contains(m.topic.not, by) {
			continue
		}
		row := page.Row{ID: "=" + string(by), Text: phrase.T("figures.do_by." + cmp.Or(string(by), "nothing")), On: by == m.asked.By}
		rows = append(rows, m.guarded(row, figures.Question{Department: m.asked.Department, By: by}))
	}
	return rows
}

// guarded disables a row, with the reason, if the user may not ask q.
func (m Model) guarded(row page.Row, q figures.Question) page.Row {
	if why := m.forbids(q); why != nil {
		row.Off, row.Detail = true, refusal.Text(why)
	}
	return row
}

func (m Model) picked(p page.Picked) (Model, []Intent) {
	switch value := strings.TrimPrefix(p.Row, "="); p.ID {
	case periodID:
		from, to, named := strings.Cut(p.Row, "/")
		if m.own = !named; named {
			return m.show(period{dateOf(from), dateOf(to)})
		}
		return m, nil
	case departmentID:
		m.asked.Department = plan.DepartmentID(value)
	case byID:
		m.by, m.asked.By = figures.By(value), figures.By(value)
	default:
		return m, nil
	}
	return m.count()
}

// show turns to a period.
func (m Model) show(p period) (Model, []Intent) {
	m.asked, m.wrong = p.in(m.asked), false
	m.typed = page.Fields{fromID: calendartext.Date(p.from), toID: calendartext.Date(p.to)}
	return m.count()
}

// showTyped turns to the typed dates. Without a last day, the period is the first alone.
func (m Model) showTyped() (Model, []Intent) {
	from, okFrom := calendartext.ReadPastDate(m.typed[fromID], m.today())
	to, okTo := calendartext.ReadPastDate(cmp.Or(strings.TrimSpace(m.typed[toID]), m.typed[fromID]), m.today())
	if m.wrong = !okFrom || !okTo || to.Before(from); m.wrong || periodOf(m.asked) == (period{from, to}) {
		return m, nil
	}
	return m.show(period{from, to})
}

// department returns a department's name. An empty id means all departments.
func (m Model) department(id plan.DepartmentID) phrase.Text {
	if id == "" {
		return phrase.T("figures.all_departments")
	}
	return phrase.Words(cmp.Or(m.names[string(figures.ByDepartment)+" "+string(id)].In(m.w.Lang), string(id)))
}

// byText heads the column of a grouping.
func byText(by figures.By) phrase.Text {
	return phrase.T("figures.by." + cmp.Or(string(by), "nothing"))
}
