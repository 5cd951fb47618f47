package diary

import (
	"slices"
	"strconv"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
)

const (
	daysPerWeek   = 7
	workingDays   = 5 // Monday to Friday always have a column
	minutesPerDay = 24 * 60
)

// needsGlyph marks an appointment whose holder has asked for support.
const needsGlyph = "hand"

// shortWeekdays holds the catalogue keys of the columns' heads, from Monday on.
var shortWeekdays = [...]string{"diary.mon", "diary.tue", "diary.wed", "diary.thu", "diary.fri", "diary.sat", "diary.sun"}

func daysSinceMonday(d calendar.Date) int {
	return (int(d.Weekday()-time.Monday) + daysPerWeek) % daysPerWeek
}

func mondayOf(d calendar.Date) calendar.Date { return d.AddDays(-daysSinceMonday(d)) }

// daysTitle formats a day or a range of days, such as "23–27 November". It adds the year unless that
// is the current one.
func daysTitle(s session.Session, first, last calendar.Date) phrase.Text {
	name := func(d calendar.Date) string {
		return i18n.DayOfMonth(s.Lang, time.Date(d.Year, d.Month, d.Day, 0, 0, 0, 0, time.UTC))
	}

	title := name(last)
	switch {
	case first.Month != last.Month:
		title = name(first) + " – " + title
	case first != last:
		title = strconv.Itoa(first.Day) + "–" + title
	}
	if last.Year != s.Today().Year {
		title += " " + strconv.Itoa(last.Year)
	}
	return phrase.Literal(title)
}

// seatsOn returns a day's appointments in the diary's scope.
func (m *Model) seatsOn(s session.Session, date calendar.Date) []booking.Seat {
	seats := s.Bookings.SeatsAt(&s.Office.Plan, date, s.Now)
	return slices.DeleteFunc(seats, func(seat booking.Seat) bool { return !m.scope.has(s, seat.Booking) })
}

// newDay returns the empty column of a date.
func newDay(s session.Session, date calendar.Date) page.DiaryDay {
	day := page.DiaryDay{
		Date:     date.String(),
		Name:     phrase.T(shortWeekdays[daysSinceMonday(date)], "Number", strconv.Itoa(date.Day)),
		FullName: phrase.Literal(s.DayName(date)),
	}
	switch date.Compare(s.Today()) {
	case -1:
		day.Past = minutesPerDay
	case 0:
		day.Past = int(s.Bookings.Zone.TimeOfDay(s.Now))
	}
	return day
}

// fillWeek fills c with the week's columns and with the chosen day's list.
func (m *Model) fillWeek(s session.Session, c *content) {
	monday := mondayOf(c.query.day)
	services := m.scope.services(s)
	week := make([][]booking.Seat, daysPerWeek)
	for i := range week {
		week[i] = m.seatsOn(s, monday.AddDays(i))
	}
	c.departments = tableDepartments(s, m.scope, week)
	byDepartment := groupByDepartment(services)

	for i, seats := range week {
		date := monday.AddDays(i)
		day := newDay(s, date)
		day.On = date == c.query.day

		blocks := blockedBoxes(s, date, services)
		c.findDay(s, services, date)
		c.addClosedHours(&day, date, services, blocks)

		isWeekend := i >= workingDays
		isClosedAndEmpty := day.To == 0 && len(seats) == 0 // addClosedHours leaves To at zero if nothing opens that day
		if isWeekend && isClosedAndEmpty && !day.On {
			continue
		}

		day.Summary = c.summary(s, services, date, seats)
		if c.departments != nil {
			day.Departments = c.departmentCells(s, byDepartment, date, seats)
			day.Boxes = nil
		} else {
			m.addBoxes(s, c, &day, slices.Concat(blocks, c.freeBoxes(s, services, date)), seats)
		}

		c.days = append(c.days, day)
		c.title = daysTitle(s, monday, date) // the title ends with the last day that gets a column
		if day.On {
			m.listDay(s, c, seats, blocks)
		}
	}
}

// addBoxes adds some blocked or free hours and the appointments to a day.
func (m *Model) addBoxes(s session.Session, c *content, day *page.DiaryDay, hours []page.Box, seats []booking.Seat) {
	day.Boxes = append(day.Boxes, hours...)
	for _, seat := range seats {
		day.Boxes = append(day.Boxes, m.box(s, c, seat))
	}
	sortBoxes(day.Boxes)
}

func sortBoxes(boxes []page.Box) {
	slices.SortStableFunc(boxes, func(a, b page.Box) int { return a.From - b.From })
}

// box returns the rectangle that stands for an appointment in the week.
func (m *Model) box(s session.Session, c *content, seat booking.Seat) page.Box {
	hours := s.Bookings.Zone.Hours(seat.Booking)
	b := page.Box{
		ID:   string(seat.ID),
		From: int(hours.From),
		To:   int(hours.To),
		Text: phrase.Literal(s.ServiceNames(seat.Booking)),
	}
	if name := m.surname(s, c, seat.Booking); !name.Empty() {
		b.Text, b.Detail = name, b.Text
	}

	state, mustRing := c.state(s, seat)
	switch {
	case mustRing:
		b.Kind = page.NeedsPhoneCall
	case s.IsHere(seat.Booking):
		b.Kind = page.Arrived
	case seat.Phase == booking.Arrived && !s.HasLeftUnserved(seat.Booking):
		b.Kind = page.Served
	case seat.Phase == booking.Arrived || seat.Withdrawn || s.IsDisplaced(seat) || s.IsNoShow(seat.Booking):
		b.Kind = page.Missed
	}
	if !isExpected(state) {
		b.Detail = s.Join(state.Text, b.Detail)
	}

	// A box has room for one mark. A need takes precedence, since it may have to be prepared for.
	if c.hasRemark(s, seat.Booking) {
		b.Glyph = remarkGlyph
		b.Detail = s.Join(b.Detail, phrase.T("diary.has_remark"))
	}
	if len(s.VisibleNeeds(seat.Booking)) > 0 {
		b.Glyph = needsGlyph
		b.Detail = s.Join(b.Detail, phrase.T("diary.has_needs"))
	}
	return b
}

// addClosedHours marks the time in which none of the services is open, and sets the day's first and last open minute.
func (c *content) addClosedHours(day *page.DiaryDay, date calendar.Date, services []plan.Service, blocks []page.Box) {
	// A flag for each minute, because the hours of many services together may have more breaks than a calendar.Span holds.
	var isOpen [minutesPerDay]bool
	open := func(from, to int) {
		for minute := from; minute < min(to, len(isOpen)); minute++ {
			isOpen[minute] = true
		}
	}

	for i := range services {
		for _, part := range c.hours[serviceDay{services[i].ID, date}].Parts() {
			open(int(part.From), int(part.To))
		}
	}

	// Blocked hours are drawn as boxes of their own. They count as open here, so that they are not marked twice.
	for _, b := range blocks {
		open(b.From, b.To)
	}
	// Each run of closed minutes becomes a box, and the open runs give the day its hours. With services at 8–12 and
	// 13–16, the day lasts from 8 to 16, and 0–8, 12–13 and 16–24 are closed.
	for from, to := 0, 0; from < len(isOpen); from = to {
		for to < len(isOpen) && isOpen[to] == isOpen[from] {
			to++
		}
		switch {
		case !isOpen[from]:
			day.Boxes = append(day.Boxes, page.Box{Kind: page.Closed, From: from, To: to, Text: phrase.T("diary.closed")})
		case day.To == 0: // the first open run
			day.From = from
			day.To = to
		default:
			day.To = to
		}
	}
}

// blockedBoxes returns the hours that are blocked at the services' desks, and other absences, such as leave, of the viewer's
// own desk. A colleague's leave is left out, since it would shade whole days on which the others work.
func blockedBoxes(s session.Session, date calendar.Date, services []plan.Service) (all []page.Box) {
	day := s.Office.Plan.On(date)
	add := func(id string, desk plan.Desk, hours calendar.Span) {
		if hours.Valid() && slices.ContainsFunc(services, func(v plan.Service) bool { return desk.Offers(v.ID) }) {
			text := phrase.T("diary.blocked", "Hours", calendartext.FormatHours(hours))
			// The desk's name goes in front. If a narrow column cut it off, all desks would seem blocked.
			if desk.ID != s.Viewer.Desk.ID {
				text = s.Join(deskName(s, desk.ID), text)
			}
			all = append(all, page.Box{ID: id, Kind: page.Blocked, From: int(hours.From), To: int(hours.To), Text: text})
		}
	}

	for _, e := range day.Entries() {
		if isBlock(e) {
			desk, _ := s.Office.Plan.Desk(e.Who.Desks[0])
			add(blockRow+string(e.ID), desk, e.During)
		}
	}

	if s.AtDesk() {
		others := day.Only(func(e *plan.CalendarEntry) bool { return !isBlock(e) })
		for _, part := range others.Away(s.Viewer.Desk.ID).Within(day.Span()).Parts() {
			// Without an ID, the box cannot be opened. Such absences are changed in the calendar.
			add("", s.Viewer.Desk, part)
		}
	}
	return all
}

// boxIndex returns the position of the box with an ID in a day, or -1.
func boxIndex(d page.DiaryDay, id string) int {
	return slices.IndexFunc(d.Boxes, func(b page.Box) bool { return b.ID == id })
}
