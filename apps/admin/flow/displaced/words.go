package displaced

import (
	"slices"
	"strings"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// day names a date with its weekday.
func day(lang string, d calendar.Date) string {
	return i18n.ShortDate(lang, time.Date(d.Year, d.Month, d.Day, 12, 0, 0, 0, time.UTC))
}

func (c Calendar) clock(at queue.Moment) string {
	return calendartext.Time(c.bookings.Zone.TimeOfDay(at))
}

func (c Calendar) when(at queue.Moment, lang string) string {
	return day(lang, c.bookings.Zone.Date(at)) + ", " + c.clock(at)
}

// briefly is like when, with the date in figures.
func (c Calendar) briefly(at queue.Moment) string {
	return calendartext.Date(c.bookings.Zone.Date(at)) + " " + c.clock(at)
}

// service names a service, also one that the last change has removed.
func (c Calendar) service(id plan.ServiceID, lang string) string {
	for _, p := range []*plan.Plan{&c.queue.Plan, &c.queue.Previous} {
		if s, known := p.Service(id); known {
			return s.Name.In(lang)
		}
	}
	return string(id)
}

func code(b booking.Booking) phrase.Text {
	if b.Code == "" {
		return phrase.T("displaced.unconfirmed")
	}
	return phrase.T("displaced.code", "Code", phrase.InThrees(b.Code))
}

// mostNamed is how many people Summary names.
const mostNamed = 4

// Summary warns that today's appointments will lose their place, and names the first of them.
func (c Calendar) Summary(list []booking.Booking, lang string) []page.Block {
	if len(list) == 0 {
		return nil
	}
	facts := page.Block{Kind: page.Facts, ID: "displaced"}
	for _, b := range list[:min(len(list), mostNamed)] {
		facts.Rows = append(facts.Rows, page.Row{Text: code(b), End: phrase.Words(c.clock(b.At) + " " + c.service(b.Service, lang))})
	}
	return []page.Block{Warning(list), facts, {Kind: page.Quiet, Text: phrase.T("displaced.list_later")}}
}

// Warning says how many people a change leaves without a place.
func Warning(list []booking.Booking) page.Block {
	return page.Block{Kind: page.Note, ID: "displaces", Weight: page.Warning, Text: phrase.Plural("displaced.will", len(list))}
}

// reach says how a person can be reached, as far as that is known.
func (m Model) reach(b booking.Booking) phrase.Text {
	c, asked := m.contacts[b.ID]
	given := slices.DeleteFunc([]string{c.Phone, c.Mail}, func(s string) bool { return s == "" })
	switch {
	case b.Lost:
		return phrase.T("displaced.lost_contact")
	case b.Contact.IsZero():
		return phrase.T("displaced.no_contact")
	case !asked:
		return phrase.T("displaced.has_contact")
	case len(given) == 0: // a computer that is off may have its key
		return phrase.T("unreached.unreadable")
	}
	return phrase.Words(strings.Join(given, " · "))
}
