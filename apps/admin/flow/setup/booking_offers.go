package setup

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// offersList returns the list of offers. An offer defines the times at which residents can book
// appointments for some services: the hours, the desks and the length of a slot.
func offersList() list {
	return listOf(list{
		path:     "appointments",
		kind:     "offer",
		columns:  []string{"service", "details"},
		emptyKey: "setup.nothing_yet_offers",
		key:      func(p *plan.Plan, i int) string { return string(p.Appointments[i].ID) },
		row: func(p *plan.Plan, i int, lang string) page.Row {
			o := p.Appointments[i]
			row := page.Row{Text: offerName(p, o, lang)}
			if numbers := deskNumbers(p, o); len(o.Services) > 0 && numbers != "" {
				row.Detail = phrase.T("setup.offer_desks", "Desks", numbers)
			}
			return row
		},
		form:        offerForm,
		hasTallForm: true,
		preview:     func(v previewer, i int) []page.Block { return v.comingDays(i) },
		previewKey:  "setup.looks_room",
		notes: func(pb *pageBuilder, i int) {
			pb.AddAll(pb.previewer().firstTimes(i)...)
			pb.SmallPrint(phrase.T("setup.offer_hint"))
		},
	}, func(p *plan.Plan) *[]plan.Offer { return &p.Appointments }, newOffer)
}

// newOffer returns an offer without services, with the office's hours. It may also change a rule of
// p; see [lowerBookedWeight].
func newOffer(p *plan.Plan, id string, _ plan.Offer) plan.Offer {
	lowerBookedWeight(p)
	return plan.Offer{ID: plan.OfferID(id), Hours: p.Hours.Week, Minutes: slotFor(p, nil)}
}

// offerName returns the name of an offer's first service with the number of the others, as in
// "Passport and 2 others".
func offerName(p *plan.Plan, o plan.Offer, lang string) phrase.Text {
	if len(o.Services) == 0 {
		return nameOrPlaceholder("offer", "")
	}

	first := nameOrPlaceholder("service", serviceName(p, o.Services[0], lang))
	if len(o.Services) == 1 {
		return first
	}
	return phrase.Plural("review.more_services", len(o.Services)-1, "Name", localize(lang, first))
}

// lowerBookedWeight changes a rule of the queue if p is about to get its first offer. The weight of
// booked tickets says how strongly the call order prefers residents with appointments. At its
// default, appointments would make walk-ins wait longer, so it is lowered to plan.FairWeightBooked.
// Any weight other than the default stays.
func lowerBookedWeight(p *plan.Plan) {
	if len(p.Appointments) == 0 && p.Rules.Filled().WeightBooked == (plan.Rules{}).Filled().WeightBooked {
		p.Rules.WeightBooked = plan.FairWeightBooked
	}
}

// offerForm returns the fields of offer i.
func offerForm(p *plan.Plan, i int) []field {
	at := func(p *plan.Plan) *plan.Offer { return &p.Appointments[i] }
	f := &form{path: itemPath("appointments", i)}

	services := f.selectMany("services", serviceOptions, func(p *plan.Plan) *[]plan.ServiceID { return &at(p).Services })
	services.label = "bookable"
	services.choose = func(p *plan.Plan, id string) { toggleService(p, at(p), plan.ServiceID(id)) }

	suitableDesks := func(p *plan.Plan) []option { return desksFor(p, *at(p)) }
	desks := f.selectMany("desks", suitableDesks, func(p *plan.Plan) *[]plan.DeskID { return &at(p).Desks })
	desks.isHalfWidth = true
	desks.emptyKey = "setup.all_desks"

	f.number("minutes", func(p *plan.Plan) *int { return &at(p).Minutes }).label = "slot"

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

	// number adds a numeric field with add, which is f.number, or f.numberOrNone if 0 may be typed.
	// of finds the value in an offer. While the field is empty, it shows the default that
	// Offer.Filled supplies.
	number := func(add func(string, func(*plan.Plan) *int) *field, name string, of func(*plan.Offer) *int) {
		added := add(name, func(p *plan.Plan) *int { return of(at(p)) })
		added.defaultText = func(p *plan.Plan) string {
			filled := at(p).Filled()
			return itoa(*of(&filled))
		}
	}
	number(f.number, "places", func(o *plan.Offer) *int { return &o.Places })
	number(f.numberOrNone, "online", func(o *plan.Offer) *int { return &o.Online })
	number(f.numberOrNone, "walk_in", func(o *plan.Offer) *int { return &o.WalkIn })
	number(f.number, "horizon", func(o *plan.Offer) *int { return &o.Horizon })
	number(f.numberOrNone, "notice", func(o *plan.Offer) *int { return &o.Notice })
	f.last().isHalfWidth = false

	days := f.numberOrZero("notice_days", func(p *plan.Plan) *int { return &at(p).NoticeDays })
	days.isHalfWidth = false
	days.hintKey = "usual.notice_days_hint"

	family := f.number("people", func(p *plan.Plan) *int { return &at(p).People })
	family.label = "family"
	family.hintKey = "facts.family_why"
	family.isHalfWidth = false
	family.defaultText = func(*plan.Plan) string { return itoa(plan.MaxPeople) }

	return f.fields
}

// toggleService adds a service to an offer or removes it. The slots of a new offer follow its
// longest service, until somebody types their length.
func toggleService(p *plan.Plan, o *plan.Offer, id plan.ServiceID) {
	followsServices := edit.IsNew(string(o.ID)) && o.Minutes == slotFor(p, o.Services)
	o.Services = toggled(o.Services, id, serviceOptions(p))
	if followsServices {
		o.Minutes = slotFor(p, o.Services)
	}
}

// slotFor returns the minutes of the longest of the services, rounded up to a multiple of five, and at least five.
func slotFor(p *plan.Plan, services []plan.ServiceID) int {
	const step = 5
	return (max(step, longestOf(p, services)) + step - 1) / step * step
}

// longestOf returns the length in minutes of the longest of the services, or 0 if there are none.
func longestOf(p *plan.Plan, services []plan.ServiceID) (minutes int) {
	for _, id := range services {
		s, _ := p.Service(id)
		minutes = max(minutes, s.Minutes)
	}
	return minutes
}

// desksFor returns the options for an offer's desks: the desks that serve one of its services, and
// the desks that it already names.
func desksFor(p *plan.Plan, o plan.Offer) []option {
	return slices.DeleteFunc(deskOptions(p), func(one option) bool {
		d, _ := p.Desk(plan.DeskID(one.id))
		return !slices.Contains(o.Desks, d.ID) && !slices.ContainsFunc(o.Services, d.Offers)
	})
}

// deskNumbers lists the numbers of the desks that an offer uses, as in "1, 2, 5".
func deskNumbers(p *plan.Plan, o plan.Offer) string {
	var numbers []string
	for _, d := range p.Desks {
		if o.Includes(&d) {
			numbers = append(numbers, itoa(d.Number))
		}
	}
	return strings.Join(numbers, ", ")
}

// offerOmissions finds the offers whose slots are shorter than one of their services, and the
// offers that allow online booking while the office has no web address. An Online of plan.None
// turns online booking off, whereas 0 stands for the default.
func offerOmissions(p *plan.Plan) (all []omission) {
	for i, o := range p.Appointments {
		add := func(what string) {
			all = append(all, omission{path: itemPath("appointments", i), key: string(o.ID) + " " + what, what: what})
		}
		if o.Minutes < longestOf(p, o.Services) {
			add("slot")
		}
		if o.Online != plan.None && p.WebAddress() == "" {
			add("web")
		}
	}
	return all
}
