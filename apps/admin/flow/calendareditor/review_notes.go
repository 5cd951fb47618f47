package calendareditor

import (
	"slices"
	"time"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// A calendar entry can have side effects that the user does not expect. This file looks for them by
// comparing the plans before and after a change, on the entry's first days. Each function whose name
// ends in Notes looks for one side effect, and returns its note, or nil if it finds nothing.

// impact is what the side effects of a change are judged from.
type impact struct {
	wording
	entry         plan.CalendarEntry // that the change saves; zero for a removal
	before, after *plan.Plan
	today         calendar.Date
	dates         []calendar.Date // the entry's first days, from today on
}

func (m *Model) impactOf(c change, after *plan.Plan) impact {
	today := m.today()
	return impact{wording: m.wording(), entry: c.to, before: m.plan, after: after, today: today, dates: firstDates(c.to.When, today)}
}

// servicesWarning returns a warning that names the services in the text key, or nil if there are none.
func (im impact) servicesWarning(id, key string, services []plan.ServiceID) []page.Block {
	if services == nil {
		return nil
	}
	return []page.Block{warning(id, phrase.T(key, "Names", im.namesOf(subjectsOf(serviceKind, services))))}
}

// openedDaysNotes names the closed days which the entry opens.
func (im impact) openedDaysNotes() []page.Block {
	if im.entry.What != plan.OtherHours {
		return nil
	}

	days := openedDates(hourChanges(im.before, im.after, namedSubjects(im.after, &im.entry), im.dates))
	if days == nil {
		return nil
	}
	return []page.Block{remark("opens", phrase.T("dates.opens", "Names", shortList(builder.Map(days, im.dayText))))}
}

// leftOpenNotes warns of services that stay open while the building is closed under its new hours,
// because they have entries of their own that go beyond the building's hours.
func (im impact) leftOpenNotes() []page.Block {
	isWide := im.entry.Who.Office || im.entry.Who.Sites != nil
	if im.entry.What != plan.OtherHours || !isWide {
		return nil
	}

	services := im.after.ServicesOf(im.entry)
	var left []hourChange
	for _, d := range im.dates {
		before, after := im.before.On(d), im.after.On(d)
		if !slices.ContainsFunc(after.Entries(), func(e *plan.CalendarEntry) bool { return e.Beyond }) {
			continue
		}
		for _, id := range services {
			if is := after.Service(id); is.IsOnDuty() && isNewlyOutside(before.Service(id), is) {
				left = append(left, hourChange{subject: subject{serviceKind, string(id)}, date: d, is: is.Planned})
			}
		}
	}
	if left == nil {
		return nil
	}

	text := phrase.T("dates.left_open",
		"Names", im.namesOf(subjectsIn(left)),
		"Day", im.dayText(left[0].date),
		"Hours", im.hoursOrClosed(left[0].is))
	return []page.Block{warning("left_open", text)}
}

// isNewlyOutside reports whether a service now opens before its building or closes after it, and did not do so before.
func isNewlyOutside(was, is plan.ServiceDay) bool {
	if !is.Building.Valid() {
		return was.Building.Valid()
	}
	opensEarlier := func(s plan.ServiceDay) bool { return s.Planned.From < s.Building.From }
	closesLater := func(s plan.ServiceDay) bool { return s.Planned.To > s.Building.To }
	return (opensEarlier(is) && !opensEarlier(was)) || (closesLater(is) && !closesLater(was))
}

// unbookableNotes warns if the entry promises appointments for services that take no bookings.
func (im impact) unbookableNotes() []page.Block {
	e, p := im.entry, im.after
	if e.Access == "" || e.Access == plan.TicketsOnly {
		return nil
	}

	open := e // Its subjects are the ones that stay open. For a closure, they are the exceptions.
	if e.What == plan.Closed {
		open = plan.CalendarEntry{Who: e.Except}
	}
	day := p.On(im.today)
	services := filter(p.ServicesOf(open), func(id plan.ServiceID) bool { return !day.Rests(id) && p.Served(id) })
	lacking := filter(services, func(id plan.ServiceID) bool { return !p.TakesBookings(id) })

	// "Tickets and appointments" for a whole department needs no warning just because some of its
	// services have only tickets.
	ticketsRemain := e.Access == plan.BothWays && !e.TicketHours.Valid()
	isMeantForTheOthers := open.Who.Services == nil && len(lacking) < len(services)
	if ticketsRemain && isMeantForTheOthers {
		return nil
	}
	return im.servicesWarning("unbookable", "dates.unbookable", lacking)
}

// ownTimesNotes warns if the entry adds hours in which a service has no appointments, because its
// bookable times do not follow the opening hours.
func (im impact) ownTimesNotes() []page.Block {
	e := im.entry
	if e.Access != "" || !e.HasHours() || e.What == plan.Closed {
		return nil
	}

	var withOwnTimes []plan.ServiceID
	for _, offer := range im.after.Appointments {
		if !offer.WhenOpen {
			withOwnTimes = append(withOwnTimes, offer.Services...)
		}
	}
	services := filter(im.after.ServicesOf(e), among(withOwnTimes))

	var lacking []plan.ServiceID
	for _, d := range im.dates {
		was, is := im.before.On(d), im.after.On(d)
		for _, id := range services {
			added := is.Service(id).Hours.Outside(was.Service(id).Hours)
			if added.Valid() && !is.Appointments(id).Within(added).Valid() && !slices.Contains(lacking, id) {
				lacking = append(lacking, id)
			}
		}
	}
	return im.servicesWarning(ownTimesNote, "dates.own_times", lacking)
}

// noTurnNotes warns if the entry leaves a bookable service, on some day, with neither tickets nor times
// to book.
func (im impact) noTurnNotes() []page.Block {
	if im.entry.Access != plan.AppointmentsOnly {
		return nil
	}

	services := filter(im.after.ServicesOf(im.entry), im.after.TakesBookings)
	var lacking []plan.ServiceID
	for _, d := range im.dates {
		day := im.after.On(d)
		for _, id := range services {
			if day.Service(id).IsByAppointment() && !day.Appointments(id).Valid() && !slices.Contains(lacking, id) {
				lacking = append(lacking, id)
			}
		}
	}
	return im.servicesWarning("no_turn", "dates.no_turn", lacking)
}

// darkDisplayNotes warns of displays whose own hours would leave them dark during the hours that the
// entry adds.
func (im impact) darkDisplayNotes(displays []screenform.Display, zone *time.Location) []page.Block {
	var names []string
	for _, display := range displays {
		missesAddedHours := func(d calendar.Date) bool {
			added := display.Settings.OpeningHours(im.after, d).Outside(display.Settings.OpeningHours(im.before, d))
			return added.Valid() && im.after.On(d).KeepsHours(display.Settings.Unit) && display.IsDarkWhileOpen(im.after, d, zone)
		}
		if slices.ContainsFunc(im.dates, missesAddedHours) {
			names = append(names, display.Name)
		}
	}
	if names == nil {
		return nil
	}
	return []page.Block{warning("dark", phrase.T("dates.dark", "Names", shortList(names)))}
}
