package overview

import (
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// departmentsID is the overview's table of departments.
const departmentsID = "departments"

// overviewPage shows all departments at once.
func (pb *pageBuilder) overviewPage() {
	switch {
	case pb.office == nil:
		pb.Body(phrase.T("admin.connecting"))
		return
	case len(pb.office.Queue.Plan.Departments) == 0:
		pb.Body(phrase.T("now.no_plan"))
		return
	}

	pb.department = pb.selectedDepartment() // the table's buttons act on it
	pb.Page.Subtitle = pb.summary()
	pb.Page.Focus = departmentsID

	pb.HeaderButton(pb.complaintButton(""), "")
	pb.HeaderButton(pb.actionButton(messageID, showMessage, ""), firstKey)
	day := pb.actionButton(dayID, pb.dayAction(), "")
	if pb.office.Queue.Day.Open {
		pb.HeaderButton(pb.actionButton(hoursID, changeHours, ""), secondKey)
		pb.Page.Menu = []screen.Item{day}
	} else {
		pb.HeaderButton(primary(day), "")
	}

	pb.addDepartmentTable()
	pb.UseColumn(&pb.Page.Top)
	pb.AddAll(pb.entryNotes(isAboutQueues)...)
	pb.addInterventionNotes(pb.interventions())

	// The advice appears unasked, so it comes last. Its button must not take the place of a button
	// that the user is about to click.
	pb.addAdviceNote()

	// Help can begin and end automatically. Its notes are below the table, so that the rows stay in place.
	pb.UseColumn(&pb.Page.Bottom)
	pb.addInterventionNotes(pb.helpInterventions())
	pb.AddAll(pb.todayBlocks()...)
}

// summary describes the office in one line.
func (m Model) summary() phrase.Text {
	s := &m.office.Queue
	hours := phrase.T("now.under", "Time", m.closingTime(s.Day.Closes))
	switch {
	case !s.Day.Open:
		return phrase.T("now.under_closed")
	case m.now < s.Day.Opens:
		hours = phrase.T("now.under_before", "Time", m.clock(s.Day.Opens))
	case s.Day.BreakAt(m.now).Has(m.now):
		hours = phrase.T("now.under_break", "Time", m.clock(s.Day.BreakAt(m.now).To))
	case m.now >= s.Day.Closes:
		hours = phrase.T("now.under_after", "Time", m.closingTime(s.Day.Closes))
	}
	return m.joined(hours, phrase.Plural("now.waiting_lead", s.CountWaiting()))
}

// addDepartmentTable adds the table of departments, in the order of the [ranking].
func (pb *pageBuilder) addDepartmentTable() {
	pb.onPick(departmentsID, builder.Setter(&pb.department))
	pb.On(departmentsID, func(o page.Opened) { *pb.Model = pb.openDepartment(plan.DepartmentID(o.Row)) })

	statuses := pb.statuses()
	slices.SortStableFunc(statuses, func(a, b departmentStatus) int { return pb.ranking.positions[a.ID] - pb.ranking.positions[b.ID] })
	show := pb.Button("show", phrase.T("now.do_show"), func() { pb.nav.Open(atDepartment) })
	const maxUnscrolledRows = 20 // In a low window, the blocks below the table give way.
	pb.Add(page.Block{
		Kind:       page.Table,
		ID:         departmentsID,
		Rows:       builder.Map(statuses, pb.departmentRow),
		FullHeight: len(statuses) <= maxUnscrolledRows,
		Columns: []page.Column{
			column("department"),
			numberColumn("waiting"),
			numberColumn("longest"),
			column("wait"),
			column("who"),
		},
		Items: append([]screen.Item{show, pb.helpButton("")}, pb.ticketsButtons("")...),
	})
}

func (m Model) departmentRow(status departmentStatus) page.Row {
	waiting := len(status.waiting)
	var longest page.Cell
	if waiting > 0 {
		longest = waitCell(status.longest, status.longestTone())
	}
	return page.Row{
		ID:     string(status.ID),
		Letter: status.letter,
		Text:   m.shortText(status.Department),
		On:     status.ID == m.department,
		Cells: []page.Cell{
			{Text: phrase.Literal(itoa(waiting)), Order: int64(waiting)},
			longest,
			{Text: m.outlookText(status), Order: int64(status.medianWait), Tone: status.outlookTone()},
			{Text: m.staffText(status), Order: int64(status.openDesks)},
		},
	}
}

func waitCell(d time.Duration, tone page.Tone) page.Cell {
	minutes := int(max(0, d).Minutes())
	// The 1 sorts a wait of 0 minutes after the empty cell of a department where nobody waits.
	return page.Cell{Text: briefMinutes(minutes), Order: int64(minutes) + 1, Tone: tone}
}

// column returns a table column. head is the last part of its header's catalogue key.
func column(head string) page.Column { return page.Column{Header: phrase.T("now.head." + head)} }

func numberColumn(head string) page.Column {
	return page.Column{Header: column(head).Header, Number: true}
}
