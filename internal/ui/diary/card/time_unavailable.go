package card

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// If the clerk types a day that has no free time, the card suggests the times of a later day, and
// a line above them says so. After a typed date it marks none of them, or she would book a day that
// the resident has not asked for.

// whyNotTypedDay says that the typed day is closed, takes no new bookings, has no hours for
// appointments or has no free time. It returns an empty text if no day is typed, or that day has
// free times. The suggestions must be up to date.
func (e *editor) whyNotTypedDay(query timeQuery) phrase.Text {
	if !query.hasDay || len(query.days) == 0 || e.hasFreeTime(query.days[0]) {
		return phrase.Text{}
	}

	date := query.days[0]
	day := e.s.Office.Days(e.s.Now, e.s.Location(e.s.Now)).On(date)
	name := e.s.DayName(date)
	for _, id := range append([]plan.ServiceID{e.form.service}, e.form.also.List()...) {
		switch service := day.Service(id); {
		case !service.Hours.Valid() && !service.Building.Valid():
			return phrase.T("bookingcard.day_closed", "Day", name)
		case !service.Hours.Valid():
			return phrase.T("bookingcard.day_not_served", "Day", name)
		case service.Hours.Within(day.ClosedToBooking(id)) == service.Hours:
			return phrase.T("bookingcard.day_no_bookings", "Day", name)
		case lacksBookingHours(&e.s.Office.Plan, date, id):
			return phrase.T("bookingcard.day_not_offered", "Day", name)
		}
	}
	return phrase.T("bookingcard.day_full", "Day", name)
}

// lacksBookingHours reports whether a service has hours for appointments, but none on a date.
func lacksBookingHours(p *plan.Plan, date calendar.Date, id plan.ServiceID) bool {
	day := p.On(date)
	offers := p.OffersOf(id)
	hasHours := func(o plan.Offer) bool { return day.Bookable(o, id).Valid() }
	return len(offers) > 0 && !slices.ContainsFunc(offers, hasHours)
}

// hasFreeTime reports whether the card suggests a time on a date, or would if asked for that date.
func (e *editor) hasFreeTime(date calendar.Date) bool {
	isListed := len(e.when.free) > 0 && e.dateOf(e.when.free[0]) == date
	switch {
	case isListed:
		return true
	case e.form.length != "": // firstFree passes over a day without a fitting offered time
		return len(e.fittingOn(date)) > 0
	}
	return e.firstFree([]calendar.Date{date}, fromHour(0)) != nil
}
