package diary

import (
	"cmp"
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/finder"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// Beside an open card, the diary shows what is being booked: the card's day, in the department of
// the card's service, with the card's time highlighted. That view only covers the diary's own day,
// scope and search, which return when the card closes.

// cardDay is the day that the diary shows beside a card.
type cardDay struct {
	cardNo int
	visit  card.Visit    // as last seen
	shown  calendar.Date // the visit's day, unless the clerk has turned to another
}

// cardKey is what the content beside a card depends on, besides the rest of contentKey. It is zero
// for any other content.
type cardKey struct {
	service  plan.ServiceID
	ownScope scope // the scope that the clerk has chosen for the diary
}

// isCardDay reports whether c is the one day beside a card.
func (c *content) isCardDay() bool { return c.key.card.service != "" }

// followCard turns to the card's day when the card opens or its time changes. In between, the clerk
// can look at other days.
func (m *Model) followCard(s session.Session) {
	last := m.cardDay
	visit := m.Card.Visit(s)
	isJustOpened := last.cardNo != m.cardNo
	hasChanged := visit.Day != last.visit.Day || visit.At != last.visit.At

	switch {
	case !m.Card.IsOpen():
		m.cardDay = cardDay{}
		return
	case isJustOpened && !m.Card.IsNew():
		m.selected = string(m.Card.Booking())
	case hasChanged && visit.Service == "" && !visit.Day.IsZero(): // without a service, the week is shown
		m.showDay(s, visit.Day)
	}

	m.cardDay = cardDay{cardNo: m.cardNo, visit: visit, shown: last.shown}
	if isJustOpened || hasChanged {
		m.cardDay.shown = cmp.Or(visit.Day, last.shown)
	}
}

// cardService returns the service whose day is shown beside the card. It returns false if no card is
// open, or the card has no service yet. It also returns false while the clerk works through a list
// and only looks at one of its appointments, since the list must not change under her pointer.
func (m *Model) cardService(s session.Session) (plan.Service, bool) {
	isInList := m.isCallListShown || m.text != "" || m.asList
	isAboutTime := m.Card.IsNew() || m.Card.ChoosesTime() || m.Card.ShowsCode()
	if !m.Card.IsOpen() || isInList && !isAboutTime {
		return plan.Service{}, false
	}
	return s.Office.Plan.Service(m.Card.Service())
}

// cardContent returns the content beside a card of a service.
func (m *Model) cardContent(s session.Session, service plan.Service) *content {
	turned := *m
	turned.day = cmp.Or(m.cardDay.shown, m.day)
	turned.scope = scopeOf(s, service.Department)
	turned.text = ""
	turned.search = finder.ContactSearch{}
	turned.isCallListShown = false
	return turned.contentFor(s, cardKey{service: service.ID, ownScope: m.scope})
}

// lookAt turns to a day that the clerk has picked.
func (m *Model) lookAt(s session.Session, day calendar.Date) {
	if m.content(s).isCardDay() {
		m.cardDay.shown = day
	} else {
		m.showDay(s, day)
	}
}

// fillCardDay fills c with the one column and the list of the day beside a card. Only the times of
// the card's service count as free.
func (m *Model) fillCardDay(s session.Session, c *content) {
	date := c.query.day
	service, _ := s.Office.Plan.Service(c.key.card.service)
	department, _ := s.Office.Plan.Department(service.Department)
	booked := []plan.Service{service}
	seats := m.seatsOn(s, date)

	day := newDay(s, date)
	day.On = true
	day.Name = s.Join(day.Name, phrase.Literal(department.Brief().In(s.Lang)))

	blocks := blockedBoxes(s, date, m.scope.services(s))
	c.findDay(s, booked, date)
	c.addClosedHours(&day, date, booked, blocks)
	m.addBoxes(s, c, &day, slices.Concat(blocks, c.freeBoxes(s, booked, date)), seats)

	// A clerk may book for a department whose appointments she may not see. She then gets no count.
	isVisible := m.scope.has(s, booking.Booking{Service: service.ID})
	if isVisible {
		day.Summary = c.summary(s, booked, date, seats)
	}

	c.days = []page.DiaryDay{day}
	c.title = daysTitle(s, date, date)
	m.listDay(s, c, seats, blocks)
	if !isVisible {
		c.empty = phrase.T("agenda.not_listed_here")
	}
}

// hidesSurname reports whether an appointment is only shown because of the card. A clerk who books
// for another department needs its times, and not its residents' names.
func (c *content) hidesSurname(s session.Session, b booking.Booking) bool {
	return c.isCardDay() && s.AtDesk() && !c.key.card.ownScope.has(s, b)
}

// markUnsavedTime adds a card's unsaved time to the grid, as a highlighted box and row. It does
// nothing if the card has no time, or its day is not shown.
func markUnsavedTime(s session.Session, c *content, grid *page.Block, visit card.Visit) {
	column := slices.IndexFunc(grid.Diary, func(d page.DiaryDay) bool { return d.Date == visit.Day.String() })
	if visit.At == 0 || column < 0 || c.departments != nil {
		return
	}

	// The view scrolls to a highlighted box whenever its ID changes.
	id := "unsaved/" + strconv.FormatInt(int64(visit.At), 10)
	from := int(s.Bookings.Zone.TimeOfDay(visit.At))
	text := phrase.T("diary.new_time")
	service, _ := s.Office.Plan.Service(visit.Service)
	detail := phrase.Literal(service.Name.In(s.Lang))

	day := &grid.Diary[column]
	box := page.Box{ID: id, From: from, To: from + visit.Minutes, Text: text, Detail: detail, On: true}
	day.Boxes = append(slices.Clip(day.Boxes), box)
	sortBoxes(day.Boxes)
	if !day.On {
		return
	}

	position := len(grid.Rows)
	for _, seat := range c.seats {
		if seat.At > visit.At {
			position = min(position, c.index(string(seat.ID)))
		}
	}
	row := page.Row{ID: id, Glyph: "plus", Number: s.FormatTime(visit.At), Text: s.Join(text, detail), On: true}
	grid.Rows = slices.Insert(grid.Rows, position, row)
}
