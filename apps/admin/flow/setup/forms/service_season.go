package forms

import (
	"slices"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// A season is the days on which a service is offered, kept as an entry of the calendar. For a new
// service the draft carries that entry, so the office gets the service and its season at once.
//
// The field writes the entry into the plan's calendar, with the bare [SeasonPrefix] for an ID. Package
// draft then gives it a unique ID, and keeps it among the draft's own entries.

// SeasonPrefix begins the ID of the entry that a new service brings.
const SeasonPrefix = "first-season-"

// IsDraftSeason reports whether e is the season of a new service, and exists only in the draft.
func IsDraftSeason(e plan.CalendarEntry) bool {
	return e.Version == 0 && strings.HasPrefix(string(e.ID), SeasonPrefix) // no version: not stored yet
}

// season adds the field for the days of service i, while that service is only in the draft.
// The field is a mirror, since the review lists the entry itself.
func (f *form) season(p *plan.Plan, i int) {
	only := []plan.ServiceID{p.Services[i].ID}
	isOwn := func(e plan.CalendarEntry) bool { return IsDraftSeason(e) && slices.Equal(e.Who.Services, only) }
	if !edit.IsNew(string(only[0])) && !slices.ContainsFunc(p.Calendar, isOwn) {
		return
	}

	f.add("season", Field{
		Role:          ServiceSeason,
		IsMirror:      true,
		EmptyKey:      "offered.from_today",
		ParseErrorKey: "dates.fault_days",
		Get: func(p *plan.Plan) string {
			if at := slices.IndexFunc(p.Calendar, isOwn); at >= 0 {
				return calendartext.FormatWhen(calendartext.When{Period: p.Calendar[at].When}, p.Lang())
			}
			return ""
		},
		Set: func(p *plan.Plan, text string, c Context) bool {
			p.Calendar = slices.DeleteFunc(p.Calendar, isOwn)
			if strings.TrimSpace(text) == "" {
				return true
			}

			when, ok := calendartext.ParseWhen(text, c.Today)
			if !ok || when.During.Valid() || when.Period.EndsBefore(c.Today) { // a season has whole days, and is not over
				return false
			}
			p.Calendar = append(p.Calendar, plan.CalendarEntry{
				ID:   SeasonPrefix,
				What: plan.OfferedOnly,
				When: when.Period,
				Who:  plan.Subjects{Services: only},
			})
			return true
		},
	})
}

// HasSeason reports whether the calendar offers a service only on some days.
func HasSeason(p *plan.Plan, id plan.ServiceID) bool {
	for i := range p.Calendar {
		if e := &p.Calendar[i]; e.What == plan.OfferedOnly && slices.Contains(p.ServicesOf(*e), id) {
			return true
		}
	}
	return false
}
