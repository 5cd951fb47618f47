package forms

import (
	"slices"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/hourstext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/plan"
)

// An offer's times are its days, its hours and the length of its slots. A change of them can have a first
// day. The offer's form always shows the times from that day on, and the offer keeps the times in force
// for the days before it. So a later edit of the form amends the pending change, and keeps its day.

// firstDay adds the field for the first day of the times of offer i. Empty means today.
func (f *form) firstDay(i int) {
	f.add("from", Field{
		Role:          OfferFirstDay,
		Label:         "offer_from",
		minLevel:      feature.DatedOffers,
		HasCalendar:   true,
		EmptyKey:      "bookingrules.from_today",
		HintKey:       "bookingrules.from_hint",
		ParseErrorKey: "bookingrules.fault_from",
		Get:           func(p *plan.Plan) string { return dateOrEmpty(p.Appointments[i].From) },
		Set:           func(p *plan.Plan, text string, c Context) bool { return setFirstDay(p, i, text, c) },
	})
}

func setFirstDay(p *plan.Plan, i int, text string, c Context) bool {
	first := c.Today
	if strings.TrimSpace(text) != "" {
		days := calendartext.ParseDays(text, c.Today)
		if len(days) != 1 || days[0].Before(c.Today) {
			return false
		}
		first = days[0]
	}

	o := &p.Appointments[i]
	o.From, o.Before = calendar.Date{}, plan.OfferTimes{}
	if first != c.Today {
		o.From, o.Before = first, TimesInForce(c.Base, p, o, c.Today)
	}
	return true
}

// TimesInForce returns the times that base, the plan in force, gives today to the services of an offer
// of p. They are zero for an offer that is altogether new.
func TimesInForce(base, p *plan.Plan, o *plan.Offer, today calendar.Date) plan.OfferTimes {
	origin, found := Origin(base, p, o)
	if !found {
		return plan.OfferTimes{}
	}
	if origin.ChangesAfter(today) {
		return origin.Before
	}
	return origin.Times()
}

// Origin returns the offer of base from which an offer of p was made: the one with its ID, or else one
// that its only service has left, as when that service got a length of its own.
func Origin(base, p *plan.Plan, o *plan.Offer) (origin plan.Offer, found bool) {
	if i := slices.IndexFunc(base.Appointments, func(old plan.Offer) bool { return old.ID == o.ID }); i >= 0 {
		return base.Appointments[i], true
	}
	if len(o.Services) != 1 {
		return plan.Offer{}, false
	}

	stillIn := p.OffersOf(o.Services[0])
	for _, old := range base.Appointments {
		isLeft := slices.Contains(old.Services, o.Services[0]) && !slices.ContainsFunc(stillIn, func(kept plan.Offer) bool { return kept.ID == old.ID })
		if isLeft && (!found || old.Hours == o.Hours) { // of several, the one with the same hours
			origin, found = old, true
		}
	}
	return origin, found
}

// TimesText describes an offer's times, as in "Wednesday 9:00–12:00, 15 minutes a visit".
func TimesText(t plan.OfferTimes, lang string) string {
	if t == (plan.OfferTimes{}) {
		return i18n.Localize(lang, phrase.T("bookingrules.no_times"))
	}

	hours := hourstext.Week(t.Hours, lang)
	if t.WhenOpen {
		hours = i18n.Localize(lang, phrase.T("usual.whenever_open"))
	}
	return i18n.Localize(lang, phrase.Plural("bookingrules.times", t.Minutes, "Hours", hours))
}
