package inconsistency

import (
	"cmp"
	"reflect"
	"slices"

	"okienko/apps/admin/flow/screenform"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/preview"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// An offer, which defines the times at which some services can be booked, can have hours of its own.
// So can a display, for being switched on. Neither follows when the opening hours change. This file
// finds the offers and displays that were left behind, by comparing the hours on the coming days.

// OutdatedOffers returns the offers of Plan that seem to have missed a change of the opening hours. An
// offer counts if its hours resemble those of its first service, and so were probably copied from them,
// but on some coming day that service is open outside the offer's hours. Before does not matter.
func (f Finder) OutdatedOffers() (all []Inconsistency) {
	p := f.Plan
	for _, o := range p.Appointments {
		if len(o.Services) == 0 || !resembles(o.Hours, p.UsualWeek(o.Services[0])) {
			continue
		}

		service, _ := p.Service(o.Services[0])
		for _, d := range daysToCompare(p, f.Office.Today()) {
			open, own := queue.PlannedSpan(p, service, d), o.Hours[d.Weekday()]
			if !o.ChangesAfter(d) && exceeds(open, own) {
				name := i18n.Localize(f.Lang, forms.OfferName(p, o, f.Lang))
				text := f.twoHours("facts.two_times", name, d, open, calendartext.FormatHours(own))
				all = append(all, Inconsistency{text, section.Open{NavItem: section.Services, Item: "appointments/" + string(o.ID)}})
				break
			}
		}
	}
	return all
}

// resembles reports whether own hours fill three quarters of the open ones, and on most days reach the opening or the
// close. An offer of 8:00–15:00 resembles opening hours of 8:00–16:00, while one of 10:00–12:00 was clearly chosen.
func resembles(own, open calendar.Week) bool {
	var sharedMinutes, openMinutes, reachingDays, openDays int
	for day, hours := range open {
		if !hours.Valid() {
			continue
		}
		overlap := hours.Within(own[day])
		sharedMinutes += overlap.Minutes()
		openMinutes += hours.Minutes()
		openDays++

		// The offer reaches the opening or the closing time if the overlap begins or ends there.
		if overlap.From == hours.From || overlap.To == hours.To {
			reachingDays++
		}
	}

	fillsThreeQuarters := 4*sharedMinutes >= 3*openMinutes
	reachesOnMostDays := 2*reachingDays > openDays
	return fillsThreeQuarters && reachesOnMostDays
}

// OffersKeepingHours returns the indexes of the offers whose own hours leave out a time at which Plan
// newly opens one of their services.
func (f Finder) OffersKeepingHours() (indexes []int) {
	if plan.SameSurroundings(f.Before, f.Plan) && reflect.DeepEqual(f.Before.Services, f.Plan.Services) {
		return nil // no service has other hours
	}

	days := daysToCompare(f.Plan, f.Office.Today())
	for i, o := range f.Plan.Appointments {
		isLeftOut := func(id plan.ServiceID) bool { return f.newlyOpensOutside(id, o.Hours, days) }
		if !o.WhenOpen && slices.ContainsFunc(o.Services, isLeftOut) {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// newlyOpensOutside reports whether, on one of the days, a service is open at some time when it was
// closed before, and at some time outside the hours.
func (f Finder) newlyOpensOutside(id plan.ServiceID, hours calendar.Week, days []calendar.Date) bool {
	old, existed := f.Before.Service(id)
	if !existed {
		return false
	}

	service, _ := f.Plan.Service(id)
	for _, d := range days {
		open := queue.PlannedSpan(f.Plan, service, d)
		if exceeds(open, queue.PlannedSpan(f.Before, old, d)) && exceeds(open, hours[d.Weekday()]) {
			return true
		}
	}
	return false
}

// DarkDisplays returns the displays that are switched off at the opening or closing time of a day whose
// hours Plan has extended.
func (f Finder) DarkDisplays() (all []Inconsistency) {
	p, today := f.Plan, f.Office.Today()
	days := append(daysToCompare(p, today), daysOfNewEntries(p, f.Before, today)...)
	for _, display := range f.Office.Displays {
		if !p.KeepsHours(display.Settings.Unit) {
			continue
		}

		for _, d := range days {
			open := display.Settings.OpeningHours(p, d)
			isExtended := exceeds(open, display.Settings.OpeningHours(f.Before, d))
			if isExtended && display.IsDarkWhileOpen(p, d, f.Office.Zone) {
				text := f.twoHours("facts.two_hours", display.Name, d, open, screenform.HoursOn(display.Settings.Lit, d.Weekday()))
				all = append(all, Inconsistency{text, section.Open{NavItem: section.Screens, Item: "screen_settings:" + string(display.ID)}})
				break
			}
		}
	}
	return all
}

// twoHours returns the sentence that on day d the opening hours differ from own, the hours
// of the named offer or display.
func (f Finder) twoHours(key, name string, d calendar.Date, open calendar.Span, own string) phrase.Text {
	return phrase.T(key,
		"Name", name,
		"Day", preview.ShortDay(f.Lang, d),
		"Open", calendartext.FormatHours(open),
		"Own", cmp.Or(own, i18n.Localize(f.Lang, phrase.T("setup.none"))))
}

// daysToCompare returns the next two weeks, since one may have a holiday, and the later days with special hours.
func daysToCompare(p *plan.Plan, today calendar.Date) (days []calendar.Date) {
	const ahead = 14
	for n := range ahead {
		days = append(days, today.AddDays(n))
	}

	special := slices.Clone(p.Hours.Special)
	for _, s := range p.Sites {
		special = append(special, s.Hours.Special...)
	}
	for _, u := range p.Units {
		special = append(special, u.Hours.Special...)
	}
	for _, s := range p.Services {
		for _, e := range s.Exceptions { // of a range with other hours, the first two weeks are taken
			for n := 0; n < ahead && !e.IsClosure() && e.Has(e.From.AddDays(n)); n++ {
				special = append(special, calendar.Special{Date: e.From.AddDays(n)})
			}
		}
	}

	for _, s := range special {
		if days[ahead-1].Before(s.Date) { // beyond the two weeks that are listed already
			days = append(days, s.Date)
		}
	}
	return days
}

// daysOfNewEntries returns the first days of each calendar entry with hours that is new or changed
// in p, as after reading a file. It returns nil for an office's first plan.
func daysOfNewEntries(p, before *plan.Plan, today calendar.Date) (days []calendar.Date) {
	const ahead = 35 // enough for one that repeats monthly
	if before.Revision == 0 {
		return nil
	}
	for _, e := range p.Calendar {
		if old, _ := before.Entry(e.ID); e.HasHours() && !queue.SameEntry(old, e) {
			days = slices.AppendSeq(days, e.When.Dates(today, ahead))
		}
	}

	slices.SortFunc(days, calendar.Date.Compare)
	return slices.Compact(days)
}
