package source

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	dates "okienko/office/calendar"
	"okienko/office/signage"
)

// A manager can import the office's days off from an iCalendar file of public holidays. Such files
// also list observances, which are marked in the calendar but are working days.

// A Holiday is one day of a whole-day event.
type Holiday struct {
	Date       dates.Date
	Name       string
	Observance bool // the calendar says that it is no day off
}

// Holidays is the result of [ReadHolidays].
type Holidays struct {
	Days  []Holiday // by date; a date may have several
	Timed int       // coming events that were left out, since they last only part of a day
}

// Limits of ReadHolidays.
const (
	HolidayYears = 5 // for how many years repeating events are expanded by default, counting this one
	maxHolidays  = 5 * dates.MaxHolidays
)

// Errors of ReadHolidays for a valid calendar that is no usable list of holidays.
var (
	ErrNoHolidays   = errors.New("the calendar has no whole-day events from today on")
	ErrManyHolidays = errors.New("the calendar has too many events for a list of holidays")
)

// UnreadEvent is the error for an event that may be a holiday, but whose dates cannot be parsed.
type UnreadEvent struct {
	Title string
	Err   error
}

func (e UnreadEvent) Error() string { return fmt.Sprintf("the event %q: %v", e.Title, e.Err) }

// ReadHolidays returns the days of a calendar's whole-day events, from today on. For
// chosenEncoding and its error, see [DecodeCalendar].
func ReadHolidays(body []byte, chosenEncoding string, now time.Time, loc *time.Location) (h Holidays, err error) {
	defer func() {
		if p := recover(); p != nil { // as in readResponse
			h, err = Holidays{}, fmt.Errorf("the calendar is damaged: %v", p)
		}
	}()

	if len(body) > MaxResponseSize {
		return h, ErrManyHolidays
	}

	// Nobody is asked about the encoding of a file that is no calendar.
	doc := document{body: body, chosen: chosenEncoding}.unfolded()
	c, events, err := openCalendar(doc.text(), now, loc)
	if err != nil {
		return h, err
	}
	if _, err := doc.encoding(); err != nil {
		return h, err
	}

	last := c.lastYear(events)
	for _, e := range events {
		switch err := c.addHolidays(&h, e, last); {
		case errors.Is(err, ErrTooMuchWork) || len(h.Days) > maxHolidays:
			return Holidays{}, ErrManyHolidays
		case err != nil:
			return Holidays{}, UnreadEvent{e.label("SUMMARY"), err}
		}
	}
	if len(h.Days) == 0 {
		return h, ErrNoHolidays
	}

	slices.SortFunc(h.Days, func(a, b Holiday) int {
		return cmp.Or(strings.Compare(a.Date.String(), b.Date.String()), strings.Compare(a.Name, b.Name))
	})

	// A name that is a day off on some dates only, as in one part of a country, keeps just those.
	off := make(map[string]bool)
	for _, d := range h.Days {
		off[d.Name] = off[d.Name] || !d.Observance
	}
	h.Days = slices.Compact(slices.DeleteFunc(h.Days, func(d Holiday) bool { return d.Observance && off[d.Name] }))
	h.Days = dropIncompleteYears(h.Days, now.In(loc).Year())
	return h, nil
}

// dropIncompleteYears cuts the list after the first year in which a yearly day off appears for the
// last time. Later years would lack that day, and the office would not be warned.
//
// A day is yearly if it appears in at least three consecutive years. A substitute for another day
// appears in no more than two.
func dropIncompleteYears(days []Holiday, thisYear int) []Holiday {
	const yearly = 3
	years := make(map[string][]int)
	for _, d := range days {
		if !d.Observance {
			years[d.Name] = slices.Compact(append(years[d.Name], d.Date.Year))
		}
	}

	for _, all := range years {
		last := all[len(all)-1]
		isConsecutive := last-all[0] == len(all)-1

		// A day that first appears after next year is new, and does not show how far the list
		// reaches.
		if len(all) >= yearly && all[0] <= thisYear+1 && isConsecutive {
			days = slices.DeleteFunc(days, func(d Holiday) bool { return d.Date.Year > last })
		}
	}
	return days
}

var (
	// kindOfDay is how a description begins: "Local Observance - …", "Bank Holiday".
	kindOfDay = regexp.MustCompile(`^[^\n.:;(]*?( [-–—] |[\n.:;(]|$)`)

	// dayOff, observed and workingDay match lower-case texts such as "public holiday", "local
	// observance" and "not a public holiday", respectively.
	dayOff     = regexp.MustCompile(`holiday|day off|closed|wolny|вихідн`)
	observed   = regexp.MustCompile(`observance|^season\b|^clock change|^sporting event|^obchody|пам.ятна дата`)
	workingDay = regexp.MustCompile(`not an? (\pL+ )?holiday|not a day off|nie jest (\pL+ ){0,2}wolnym|не є вихідним|^(working day|dzień roboczy|робочий день)`)
)

// isObservance reports whether an event says that it is no day off.
func isObservance(e component) bool {
	about := e.text("DESCRIPTION")
	// Google describes an observance by saying, in any language, how to hide it in "Google Calendar".
	if strings.Contains(about, "Google") || workingDay.MatchString(strings.ToLower(about)) {
		return true
	}
	kind := strings.ToLower(kindOfDay.FindString(about))
	return !dayOff.MatchString(kind) && (observed.MatchString(kind) || observed.MatchString(strings.ToLower(e.text("CATEGORIES"))))
}

// lastYear returns the last year for which repeating events are expanded: the last year for which
// the file lists a recurring holiday by date, or else the last of HolidayYears.
//
// Easter has no rule, and is listed or moved year by year. If Christmas were expanded further,
// nobody would notice that the list has run out of Easters.
func (c *calendar) lastYear(events []component) int {
	thisYear := c.now.In(c.office).Year()

	// years has the year in which each title was last seen. A title that is seen in two different
	// years recurs, and listed is the latest year of any such title.
	years := make(map[string]int)
	listed := 0
	for _, e := range events {
		details, err := c.detailsOf(e)
		if err != nil || !details.start.isDate || e.has("RRULE") && !e.has("RECURRENCE-ID") {
			continue
		}
		list := func(at dateTime) {
			year := at.wall.Year()
			if other, seen := years[details.title]; seen && other != year {
				listed = max(listed, other, year)
			}
			years[details.title] = year
		}
		list(details.start)
		_ = c.eachDateTime(e["RDATE"], details.start, list) // addHolidays reports it
	}

	if listed < thisYear {
		return thisYear + HolidayYears - 1
	}
	return listed
}

// addHolidays adds the coming days of a whole-day event to h, or counts the event in h.Timed.
func (c *calendar) addHolidays(h *Holidays, e component, lastYear int) error {
	if e.is("STATUS", "CANCELLED") {
		return nil
	}
	s, err := c.seriesOf(e)
	if err != nil {
		return err
	}

	observance := isObservance(e)
	timed := false
	add := func(event signage.Event, isComing bool) {
		timed = timed || isComing && !event.AllDay
		if !isComing || !event.AllDay {
			return
		}
		name, _ := event.Name()

		// An event ends at the midnight after its last day, so a second earlier lies within that
		// day.
		end := dates.DateOf(event.Until.Time().Add(-time.Second), c.office)
		first := dates.DateOf(max(event.From, moment(c.now)).Time(), c.office)
		for d := first; !end.Before(d) && len(h.Days) <= maxHolidays; d = d.AddDays(1) {
			h.Days = append(h.Days, Holiday{d, name, observance})
		}
	}

	for _, wall := range s.dates {
		add(s.occurrence(wall, c.now))
	}
	if e.has("RRULE") && !e.has("RECURRENCE-ID") {
		err = c.repeat(e.first("RRULE").value, s, func(wall time.Time) bool {
			if wall.Year() > lastYear {
				return false
			}
			add(s.occurrence(wall, c.now))
			return !timed && len(h.Days) <= maxHolidays
		})
	}

	if timed {
		h.Timed++
	}
	return err
}
