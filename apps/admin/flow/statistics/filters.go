package statistics

import (
	"cmp"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/stats"
)

// Above the figures, the user chooses the period, the department and how the rows are grouped. Each choice
// changes m.query and has the figures counted again. A choice that the user may not see is disabled.

// addFilters adds the controls that choose what is counted.
func (pb *pageBuilder) addFilters() {
	pb.addPeriodControls()
	pb.addDepartmentSelect()
	if pb.topic.columns != nil { // only such topics can be grouped
		pb.addGroupingSelect()
	} else if pb.maySeeClerks() {
		show := pb.Button(clerksID, phrase.T("figures.do_by.clerk"), func() { pb.apply(pb.withClerks().count()) })
		pb.Add(page.Block{Kind: page.Actions, HidesLabel: true, Items: []screen.Item{show}})
	}
}

// clerksID leads from the summary or the search to the figures by clerk.
const clerksID = "clerks"

func (m Model) maySeeClerks() bool {
	return m.forbids(stats.Query{Department: m.query.Department, By: stats.ByClerk}) == nil
}

// addDepartmentSelect adds the choice of a department. Row IDs begin with "=", so that the ID for
// all departments is not empty.
func (pb *pageBuilder) addDepartmentSelect() {
	departments := append([]plan.Department{{}}, pb.plan.Departments...) // the first stands for all
	short := pb.withShortNames()
	rows := builder.Map(departments, func(d plan.Department) page.Row {
		row := page.Row{ID: "=" + string(d.ID), Text: short.department(d.ID), On: d.ID == pb.query.Department}
		return pb.guarded(row, stats.Query{Department: d.ID})
	})
	list := page.Block{Kind: page.Select, ID: "department", HidesLabel: true, Text: byText(stats.ByDepartment), Rows: rows}
	pb.Rows(list, func(i int) {
		pb.query.Department = departments[i].ID
		pb.apply(pb.count())
	})
}

// addGroupingSelect adds the choice of how the rows are grouped, among the groupings that suit the
// topic.
func (pb *pageBuilder) addGroupingSelect() {
	groupings := slices.DeleteFunc(slices.Clone(stats.Bys()), func(by stats.By) bool {
		return by != pb.query.By && slices.Contains(pb.topic.unfitGroupings, by)
	})
	rows := builder.Map(groupings, func(by stats.By) page.Row {
		row := page.Row{
			ID:   "=" + string(by),
			Text: phrase.T("figures.do_by." + cmp.Or(string(by), "nothing")),
			On:   by == pb.query.By,
		}
		return pb.guarded(row, stats.Query{Department: pb.query.Department, By: by})
	})
	list := page.Block{Kind: page.Select, ID: "by", HidesLabel: true, Text: phrase.T("figures.title_by"), Rows: rows}
	pb.Rows(list, func(i int) {
		pb.by = groupings[i] // remembered for the other topics
		pb.query.By = groupings[i]
		pb.apply(pb.count())
	})
}

// guarded disables a row, and gives the reason, if the user may not see the figures of q.
func (m Model) guarded(row page.Row, q stats.Query) page.Row {
	if why := m.forbids(q); why != nil {
		row.Off, row.Detail = true, refusal.Text(why)
	}
	return row
}

// department returns a department's name. An empty id means all departments.
func (m Model) department(id plan.DepartmentID) phrase.Text {
	if id == "" {
		return phrase.T("figures.all_departments")
	}
	return phrase.Literal(cmp.Or(m.names[nameKey(stats.ByDepartment, string(id))].In(m.env.Lang), string(id)))
}

// byText returns the header of a grouping's column.
func byText(by stats.By) phrase.Text {
	return phrase.T("figures.by." + cmp.Or(string(by), "nothing"))
}
