package flow

import (
	"slices"
	"strings"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/queue"
)

// Booking and moving share the page of free times. It shows one day, with the first time selected.

// freeTimes caches the free times, because finding them takes a pass over every day of the horizon.
type freeTimes struct {
	key  freeKey
	days []booking.Day
}

// freeKey is what the free times depend on. The minute also covers today's stops and changes of
// hours; a chosen time is checked afresh.
type freeKey struct {
	search  booking.Search
	edition int
	plan    int
	minute  time.Time
}

func (m Model) timeSearch() booking.Search {
	return booking.Search{Service: m.ask.visit.service, ByStaff: booking.ByStaff, Booking: m.ask.visit.booking}
}

func (m Model) freeKey() freeKey {
	return freeKey{m.timeSearch(), m.diary.edition, int(m.office.Plan.Revision), m.now.Time().Truncate(time.Minute)}
}

func (m Model) findFreeTimes() Model {
	m.times = freeTimes{m.freeKey(), m.diary.FreeDays(m.office, m.timeSearch(), m.now)}
	return m
}

// refreshFreeTimes keeps the open page of times up to date.
func (m Model) refreshFreeTimes() Model {
	if m.ask.page != timePage || m.times.key == m.freeKey() {
		return m
	}
	before := m.aim()
	return m.findFreeTimes().restoreSelection(before)
}

func (m Model) isFree(at queue.Moment) bool {
	return slices.Contains(m.diary.Free(m.office, m.timeSearch(), m.diary.Zone.Date(at), m.now), at)
}

// askTime turns to the free times, and selects the first from a moment on, or else the first of all.
func (m Model) askTime(from queue.Moment) Model {
	m.ask.page, m.ask.typed, m.ask.visit.day = timePage, "", calendar.Date{}
	m.ask.at, m.ask.aimed, m.ask.selectionLost, m.line = 0, true, false, status{}
	m = m.findFreeTimes()
	for _, d := range m.times.days {
		if i := slices.IndexFunc(d.Free, func(at queue.Moment) bool { return at >= from }); i >= 0 {
			m.ask.visit.day, m.ask.at = d.Date, i
			break
		}
	}
	return m
}

// offerOthers answers a time that was taken meanwhile with the next free ones.
func (m Model) offerOthers() Model {
	m = m.otherTime()
	m.line = warn("agenda.taken")
	return m
}

// otherTime returns to the free times, and keeps the typed contact.
func (m Model) otherTime() Model {
	if m.ask.page == contactPage {
		m.ask.visit.reach = m.ask.typed
	}
	return m.askTime(m.ask.visit.at)
}

// wantedDays returns the free times that suit the typed text: a date from which to look, or a
// day's name, followed by the earliest hour. Either part may be missing.
func (m Model) wantedDays() []booking.Day {
	if days := m.daysNamed(m.ask.typed); len(days) > 0 {
		return days
	}
	day, hour, ok := cutHour(m.ask.typed)
	if !ok {
		return nil
	}
	var days []booking.Day
	for _, d := range m.daysNamed(day) {
		if i := slices.IndexFunc(d.Free, func(at queue.Moment) bool { return m.diary.Zone.TimeOfDay(at) >= hour }); i >= 0 {
			days = append(days, booking.Day{Date: d.Date, Free: d.Free[i:]})
		}
	}
	return days
}

func (m Model) daysNamed(text string) []booking.Day {
	from, dated := calendartext.ReadDate(text, m.today())
	dated = dated && !from.Before(m.today()) // "25.11 14" ends with an hour, not with a year
	switch {
	case strings.TrimSpace(text) == "":
		return m.times.days
	case !dated && strings.ContainsAny(text, "0123456789"):
		return nil
	}
	return slices.DeleteFunc(slices.Clone(m.times.days), func(d booking.Day) bool {
		return dated && d.Date.Before(from) || !dated && !m.namesDay(text, d.Date)
	})
}

// freeDay returns the day whose times are shown. Without contact to the office there is none,
// because the clerk would read out times that may be gone.
func (m Model) freeDay() (booking.Day, bool) {
	days := m.wantedDays()
	if len(days) == 0 || !m.contact.Current {
		return booking.Day{}, false
	}
	if i := slices.IndexFunc(days, func(d booking.Day) bool { return !d.Date.Before(m.ask.visit.day) }); i >= 0 {
		return days[i], true
	}
	return days[len(days)-1], true
}

func (m Model) turnFreeDay(direction int) Model {
	var dates []calendar.Date
	for _, d := range m.wantedDays() {
		dates = append(dates, d.Date)
	}
	shown, some := m.freeDay()
	day, found := nearest(dates, shown.Date, direction)
	if !some || !found {
		m.line = note("agenda.no_other_day")
		return m
	}
	m.ask.visit.day, m.ask.at, m.ask.aimed, m.ask.selectionLost, m.line = day, 0, true, false, status{}
	return m
}

func (m Model) timesHeading() (heading, empty phrase.Text) {
	switch day, some := m.freeDay(); {
	case some && day.Date == m.today():
		return phrase.T("agenda.free_today"), phrase.Text{}
	case some:
		return phrase.T("agenda.free_on", "Date", m.dayName(day.Date)), phrase.Text{}
	case !m.contact.Current:
		empty = phrase.T("agenda.not_now")
	case len(m.times.days) > 0:
		empty = phrase.T("agenda.no_such_time")
	default:
		empty = phrase.T("agenda.no_times")
	}
	return phrase.T("agenda.times"), empty
}

func (m Model) timesShown() (all []Choice) {
	day, _ := m.freeDay()
	for _, at := range day.Free {
		c := m.timeShown(at)
		if m.ask.about == rebooking && at == m.opened().At {
			c.Detail = phrase.T("agenda.present_time")
		} else if at == m.times.days[0].Free[0] {
			c.Detail = phrase.T("agenda.first_free")
		}
		all = append(all, c)
	}
	return all
}

func (m Model) timeShown(at queue.Moment) Choice {
	return Choice{ID: at.Time().Format(time.RFC3339), Glyph: "calendar", Number: m.clock(at), Text: m.service(m.ask.visit.service)}
}

// takeTime moves the open booking to the selected time, or goes on with a new one.
func (m Model) takeTime() (Model, []Intent) {
	day, _ := m.freeDay()
	if m.ask.at >= len(day.Free) {
		return m, nil
	}
	m.ask.visit.at = day.Free[m.ask.at]
	switch {
	case !m.isFree(m.ask.visit.at):
		return m.offerOthers(), nil
	case m.ask.about == rebooking:
		return m.moveBooking()
	}
	m.ask.page, m.ask.typed, m.line = contactPage, m.ask.visit.reach, status{}
	return m, nil
}

func (m Model) askTimeShown() Line {
	label, yes := "agenda.ask_time", m.acceptItem("agenda.onward")
	if m.ask.about == rebooking {
		label, yes = "agenda.ask_new_time", m.acceptItem("desk.do.rebook")
	}
	return Line{Field: m.field(label, ""), Items: []screen.Item{m.item(DayBefore), m.item(DayAfter), yes, m.cancelItem()}}
}
