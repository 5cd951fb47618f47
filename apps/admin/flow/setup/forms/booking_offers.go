package forms

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// offersList returns the list of offers. An offer defines the times at which residents can book
// appointments for some services: the hours, the desks and the length of a slot.
func offersList() List {
	return listOf(List{
		Path:     "appointments",
		Kind:     OfferKind,
		Columns:  []string{"service", "details"},
		EmptyKey: "setup.nothing_yet_offers",
		Key:      func(p *plan.Plan, i int) string { return string(p.Appointments[i].ID) },
		Row: func(p *plan.Plan, i int, lang string) page.Row {
			o := p.Appointments[i]
			row := page.Row{Text: OfferName(p, o, lang)}
			if numbers := deskNumbers(p, o); len(o.Services) > 0 && numbers != "" {
				row.Detail = phrase.T("setup.offer_desks", "Desks", numbers)
			}
			return row
		},
		Form:  offerForm,
		Begin: beginOffer,
	}, func(p *plan.Plan) *[]plan.Offer { return &p.Appointments }, newOffer)
}

// newOffer returns an offer without services, with the office's hours. It may also change a rule of
// p; see [lowerBookedWeight].
func newOffer(p *plan.Plan, id string, _ plan.Offer) plan.Offer {
	LowerBookedWeight(p)
	return plan.Offer{ID: plan.OfferID(id), Hours: p.Hours.Week, Minutes: SlotFor(p, nil)}
}

// beginOffer makes the added offer i follow the opening hours, and take one person at a time.
func beginOffer(p *plan.Plan, i int) {
	TakeOpeningHours(&p.Appointments[i])
	p.Appointments[i].People = 1
}

// TakeOpeningHours lets an offer follow the opening hours.
func TakeOpeningHours(o *plan.Offer) {
	o.WhenOpen = true
	o.Hours = calendar.Week{}
}

// OfferName returns the name of an offer's first service with the number of the others, as in
// "Passport and 2 others".
func OfferName(p *plan.Plan, o plan.Offer, lang string) phrase.Text {
	if len(o.Services) == 0 {
		return NameOrPlaceholder("offer", "")
	}

	first := NameOrPlaceholder("service", ServiceName(p, o.Services[0], lang))
	if len(o.Services) == 1 {
		return first
	}
	return phrase.Plural("review.more_services", len(o.Services)-1, "Name", i18n.Localize(lang, first))
}

// LowerBookedWeight changes a rule of the queue if p is about to get its first offer. The weight of
// booked tickets says how strongly the call order prefers residents with appointments. At its
// default, appointments would make walk-ins wait longer, so it is lowered to plan.FairWeightBooked.
// Any weight other than the default stays.
func LowerBookedWeight(p *plan.Plan) {
	if len(p.Appointments) == 0 && p.Rules.Filled().WeightBooked == (plan.Rules{}).Filled().WeightBooked {
		p.Rules.WeightBooked = plan.FairWeightBooked
	}
}

// offerForm returns the fields of offer i.
func offerForm(p *plan.Plan, i int) []Field {
	at := func(p *plan.Plan) *plan.Offer { return &p.Appointments[i] }
	f := &form{path: ItemPath("appointments", i)}

	services := f.selectMany("services", serviceOptions, func(p *plan.Plan) *[]plan.ServiceID { return &at(p).Services })
	services.Label = "bookable"
	services.choose = func(p *plan.Plan, id string) { toggleService(p, at(p), plan.ServiceID(id)) }

	suitableDesks := func(p *plan.Plan) []Option { return desksFor(p, *at(p)) }
	desks := f.selectMany("desks", suitableDesks, func(p *plan.Plan) *[]plan.DeskID { return &at(p).Desks })
	desks.IsHalfWidth = true
	desks.EmptyKey = "setup.all_desks"

	f.number("minutes", func(p *plan.Plan) *int { return &at(p).Minutes }).Label = "slot"
	f.firstDay(i) // before the hours, under which it would be out of sight

	f.derivedCheck("when_open", func(p *plan.Plan) bool { return at(p).WhenOpen }, func(p *plan.Plan, on bool) {
		at(p).WhenOpen = on
		at(p).Hours = calendar.Week{}
		if !on {
			at(p).Hours = p.Hours.Week
		}
	})
	monday := len(f.fields) // the index that Monday's field is about to get
	if !at(p).WhenOpen {
		f.hours("hours", func(p *plan.Plan) *calendar.Week { return &at(p).Hours })
		f.fields[monday].path = f.path + ".hours" // where a week without any hours is reported
	}

	f.rare = true // the fields from here on are folded away

	// While these fields are empty, they show the defaults that Offer.Filled supplies.
	filled := func(p *plan.Plan) plan.Offer { return at(p).Filled() }
	places := f.number("places", func(p *plan.Plan) *int { return &at(p).Places })
	places.defaultText = func(p *plan.Plan) string { return strconv.Itoa(filled(p).Places) }
	online := f.numberOrNone("online", func(p *plan.Plan) *int { return &at(p).Online })
	online.defaultText = func(p *plan.Plan) string { return strconv.Itoa(filled(p).Online) }
	walkIn := f.numberOrNone("walk_in", func(p *plan.Plan) *int { return &at(p).WalkIn })
	walkIn.defaultText = func(p *plan.Plan) string { return strconv.Itoa(filled(p).WalkIn) }
	horizon := f.number("horizon", func(p *plan.Plan) *int { return &at(p).Horizon })
	horizon.defaultText = func(p *plan.Plan) string { return strconv.Itoa(filled(p).Horizon) }
	notice := f.numberOrNone("notice", func(p *plan.Plan) *int { return &at(p).Notice })
	notice.defaultText = func(p *plan.Plan) string { return strconv.Itoa(filled(p).Notice) }
	notice.IsHalfWidth = false

	days := f.numberOrZero("notice_days", func(p *plan.Plan) *int { return &at(p).NoticeDays })
	days.IsHalfWidth = false
	days.HintKey = "usual.notice_days_hint"

	family := f.number("people", func(p *plan.Plan) *int { return &at(p).People })
	family.Label = "family"
	family.HintKey = "facts.family_why"
	family.IsHalfWidth = false
	family.defaultText = func(*plan.Plan) string { return strconv.Itoa(plan.MaxPeople) }

	return f.fields
}

// toggleService adds a service to an offer or removes it. The slots of a new offer follow its
// longest service, until somebody types their length.
func toggleService(p *plan.Plan, o *plan.Offer, id plan.ServiceID) {
	followsServices := edit.IsNew(string(o.ID)) && o.Minutes == SlotFor(p, o.Services)
	o.Services = toggled(o.Services, id, serviceOptions(p))
	if followsServices {
		o.Minutes = SlotFor(p, o.Services)
	}
}

// SlotFor returns the minutes of the longest of the services, rounded up to a multiple of five, and at least five.
func SlotFor(p *plan.Plan, services []plan.ServiceID) int {
	const step = 5
	return (max(step, LongestOf(p, services)) + step - 1) / step * step
}

// LongestOf returns the length in minutes of the longest of the services, or 0 if there are none.
func LongestOf(p *plan.Plan, services []plan.ServiceID) (minutes int) {
	for _, id := range services {
		s, _ := p.Service(id)
		minutes = max(minutes, s.Minutes)
	}
	return minutes
}

// desksFor returns the options for an offer's desks: the desks that serve one of its services, and
// the desks that it already names.
func desksFor(p *plan.Plan, o plan.Offer) []Option {
	return slices.DeleteFunc(deskOptions(p), func(one Option) bool {
		d, _ := p.Desk(plan.DeskID(one.ID))
		return !slices.Contains(o.Desks, d.ID) && !slices.ContainsFunc(o.Services, d.Offers)
	})
}

// deskNumbers lists the numbers of the desks that an offer uses, as in "1, 2, 5".
func deskNumbers(p *plan.Plan, o plan.Offer) string {
	var numbers []string
	for _, d := range p.Desks {
		if o.Includes(&d) {
			numbers = append(numbers, strconv.Itoa(d.Number))
		}
	}
	return strings.Join(numbers, ", ")
}
