package diary

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/internal/ui/paper"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// printJob is a day's list that waits for its surnames, and then for the printer.
type printJob struct {
	tag        string // identifies the awaited request; empty if no print is under way
	day        calendar.Date
	scope      scope
	isSent     bool // the list has gone to the printer; until then, the surnames are awaited
	lacksNames bool
}

func (j printJob) entries(s session.Session, names map[booking.ID]string) (all []paper.Entry) {
	for _, seat := range s.Bookings.SeatsAt(&s.Office.Plan, j.day, s.Now) {
		if !seat.Withdrawn && j.scope.has(s, seat.Booking) {
			all = append(all, paper.Entry{Booking: seat.Booking, Desk: seat.Desk, Surname: names[seat.ID]})
		}
	}
	return all
}

// Print prints the whole of the chosen day. Its surnames are asked for anew, so that the history records the print.
// While the office cannot be reached, the list is printed without surnames, since that is when paper is needed most.
func (m *Model) Print(s session.Session) []Intent {
	m.line = page.Line{Text: phrase.T("diary.printing")}
	if m.printing.tag != "" { // a print is under way
		return nil
	}
	m.printing = printJob{day: m.Day(s), scope: m.scope}
	entries := m.printing.entries(s, nil)
	var ids []booking.ID
	for _, e := range entries {
		if mayOpen(s, e.Booking) {
			ids = append(ids, e.Booking.ID)
		}
	}
	switch {
	case len(entries) == 0:
		m.line = page.Warn("diary.nothing_to_print")
		return nil
	// Print without surnames if the clerk may read none, the office is out of reach, or it has not yet been upgraded to the
	// feature level that stores them.
	case ids == nil || !s.Current || !s.AtLevel(plan.StaffLevel):
		return m.printList(s, nil)
	}
	m.printing.tag = m.newTag()
	return []Intent{session.OpenNames{Tag: m.printing.tag, Bookings: ids, ToPrint: true}}
}

func (m *Model) printList(s session.Session, names map[booking.ID]string) []Intent {
	j := &m.printing
	entries := j.entries(s, names)
	for _, e := range entries {
		isNameMissing := e.Booking.Contact.HasName && e.Surname == ""
		if isNameMissing && mayOpen(s, e.Booking) {
			j.lacksNames = true
		}
	}
	j.tag, j.isSent = m.newTag(), true
	department, _ := j.scope.department(s)
	// DayList shows every time with the UTC offset of printedAt. A list printed on Friday for a Monday after the clocks change
	// would be an hour off. So printedAt is what the clock reads now, but with the offset of the listed day.
	noon, _ := s.Bookings.Zone.Moment(j.day, 12*60)
	today := s.Today()
	minute := int(s.Bookings.Zone.TimeOfDay(s.Now))
	printedAt := time.Date(today.Year, today.Month, today.Day, 0, minute, 0, 0, s.Location(noon))
	list := paper.DayList(s.Office, j.day, department.Name.In(s.Lang), entries, s.Lang, printedAt)
	return []Intent{session.PrintDay{Tag: j.tag, List: list}}
}

func (m *Model) onPrintAnswer(s session.Session, a session.Answer) []Intent {
	m.printing.tag = ""
	switch {
	case !m.printing.isSent:
		return m.printList(s, a.Names)
	case !a.Why.Empty():
		m.warn(a.Why)
	case m.printing.lacksNames:
		m.warn(phrase.Words(s.Say(a.Done) + " " + s.Say(phrase.T("diary.printed_without_names"))))
	default:
		m.line = page.Line{Text: a.Done}
	}
	return nil
}
