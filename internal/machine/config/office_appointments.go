package config

import (
	"slices"
	"strconv"

	"go.yaml.in/yaml/v3"

	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// This file reads and writes the section "appointments", whose entries are offers (what can be
// booked, when and at which desks), and the section "absences". Both refer to desks, which a file
// names by number and a plan by identifier.

func parseOffers(v value) []plan.Offer {
	return parseEntries(v, func(e namedEntry) plan.Offer {
		o := plan.Offer{ID: parseNewID[plan.OfferID](e.id)}
		e.body.fields(offerKeys(&o)...)
		// An offer without hours of its own follows the opening hours.
		o.WhenOpen = o.Hours == calendar.Week{}
		return o
	})
}

// parseOfferTimes parses the times that an offer has before its first day.
func parseOfferTimes(v value) (t plan.OfferTimes) {
	v.fields(offerTimesKeys(&t)...)
	t.WhenOpen = t.Hours == calendar.Week{}
	return t
}

func offerTimesNode(t plan.OfferTimes) *yaml.Node {
	return mappingOf(offerTimesKeys(&t)).oneLineOrNil()
}

// parseAbsences parses a list of absences. An absence without a last day lasts one day.
func parseAbsences(v value) (all []plan.Absence) {
	for _, item := range v.items() {
		var a plan.Absence
		item.fields(absenceKeys(&a)...)
		if a.To.IsZero() {
			a.To = a.From
		}
		all = append(all, a)
	}
	return all
}

// parseDate parses a single date.
func parseDate(v value) calendar.Date {
	days := parseDates(v)
	if len(days) > 1 {
		v.reportInvalid(foundText(v.node.Value), phrase.T("mistake.want_date"), example("2026-11-23"))
	}
	if len(days) != 1 {
		return calendar.Date{}
	}
	return days[0]
}

// resolveDeskNumbers replaces the desk numbers in offers, absences and entries with identifiers. A file may use
// either.
func resolveDeskNumbers(p *plan.Plan) {
	resolve := func(id *plan.DeskID) {
		i := slices.IndexFunc(p.Desks, func(d plan.Desk) bool { return strconv.Itoa(d.Number) == string(*id) })
		if _, known := p.Desk(*id); !known && i >= 0 {
			*id = p.Desks[i].ID
		}
	}

	for _, o := range p.Appointments {
		for i := range o.Desks {
			resolve(&o.Desks[i])
		}
	}
	for i := range p.Absences {
		resolve(&p.Absences[i].Desk)
	}

	for _, e := range p.Calendar {
		for _, desks := range [][]plan.DeskID{e.Who.Desks, e.Except.Desks, e.StandIns} {
			for i := range desks {
				resolve(&desks[i])
			}
		}
	}
}

// deskNumber returns the number by which a file refers to a desk. It returns the identifier instead if the desk is unknown, or
// if some desk has that number as its identifier.
func deskNumber(p *plan.Plan, id plan.DeskID) plan.DeskID {
	d, known := p.Desk(id)
	number := plan.DeskID(strconv.Itoa(d.Number))
	if _, taken := p.Desk(number); taken || !known {
		return id
	}
	return number
}

// deskNode writes a desk's number without quotes.
func deskNode(id plan.DeskID) *yaml.Node {
	if n, _ := strconv.Atoi(string(id)); n > 0 && strconv.Itoa(n) == string(id) {
		return numberNode(n)
	}
	return idNode(id)
}

var deskListNode = flowListOf(deskNode)

func offersNode(p *plan.Plan) *yaml.Node {
	b := newMapping()
	for _, o := range p.Appointments {
		o.Desks = slices.Clone(o.Desks)
		for i, id := range o.Desks {
			o.Desks[i] = deskNumber(p, id)
		}
		b.put(string(o.ID), mappingOf(offerKeys(&o)).node)
	}
	return b.nodeOrNil()
}

func absencesNode(p *plan.Plan) *yaml.Node {
	return listNode(p.Absences, func(a plan.Absence) *yaml.Node {
		a.Desk = deskNumber(p, a.Desk)
		return mappingOf(absenceKeys(&a)).oneLineIfFits()
	})
}
