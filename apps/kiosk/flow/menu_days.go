package flow

import (
	"slices"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// nextDays holds the first day after the business day on which a service is open, and the first on
// which it issues tickets. A date is zero if there is no such day.
type nextDays struct{ served, withTickets calendar.Date }

// findNextDays returns the next days of every service. That may mean searching a year of days, so
// it reuses the result in before if the plan, the level and the date are the same.
func (s snapshot) findNextDays(before snapshot) map[plan.ServiceID]nextDays {
	date := s.days.Today.Date
	if before.next != nil {
		hasSameRules := s.plan.Version() == before.plan.Version() && s.level == before.level
		if hasSameRules && date == before.days.Today.Date {
			return before.next
		}
	}

	all := make(map[plan.ServiceID]nextDays)
	if date.IsZero() {
		return all
	}
	for i := range s.plan.Services {
		id := s.plan.Services[i].ID
		all[id] = nextDays{served: s.days.NextOpen(id, date), withTickets: s.days.NextWithTickets(id, date)}
	}
	return all
}

// withoutPastSeasons leaves out the seasonal services that have no day to come.
func (s snapshot) withoutPastSeasons(menu []menuEntry) []menuEntry {
	return menuWithout(menu, func(e menuEntry) bool { return e.day.Why == plan.OutOfSeason && s.next[e.service].served.IsZero() })
}

// maxDutyTiles leaves room on the first page for the group of all other services.
const maxDutyTiles = 6

// withDutyFirst rearranges the menu on a day with a duty, when the building is closed but a few
// services are open. Those services come first, and all others move into one group. On other days
// it returns the menu unchanged.
func withDutyFirst(menu []menuEntry) []menuEntry {
	var open []menuEntry
	// One walk takes the open services out of the menu and collects them in open, each once.
	closed := menuWithout(menu, func(e menuEntry) bool {
		if len(open) > maxDutyTiles { // too many are open, so the menu stays as it is
			return true
		}
		if _, listed := findService(open, e.service); e.day.Hours.Valid() && !listed {
			open = append(open, e)
		}
		return e.day.Hours.Valid()
	})

	// A service is on duty here only while its building has no hours.
	isOrdinary := func(e menuEntry) bool { return e.day.Building.Valid() || !e.day.IsOnDuty() }
	onlyFewAreOpen := len(open) > 0 && len(open) <= maxDutyTiles && len(closed) > 0
	if !onlyFewAreOpen || slices.ContainsFunc(open, isOrdinary) {
		return menu
	}

	others := menuEntry{entries: closed, isClosedGroup: true}
	for _, lang := range plan.Languages("") {
		*others.name.At(lang) = i18n.Localize(lang, phrase.T("kiosk.others_closed"))
	}
	return append(open, others)
}

// menuWithout returns a copy of a menu without the services for which remove returns true, and
// without the groups that this empties.
func menuWithout(menu []menuEntry, remove func(menuEntry) bool) (kept []menuEntry) {
	for _, e := range menu {
		e.entries = menuWithout(e.entries, remove)
		if len(e.entries) > 0 || e.service != "" && !remove(e) {
			kept = append(kept, e)
		}
	}
	return kept
}
