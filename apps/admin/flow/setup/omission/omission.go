// Package omission finds what the items of an office's configuration, its plan, need in order to be
// useful, such as a desk for a service. An omission does not make the plan invalid. Forms show all
// omissions, and the review of a draft shows the new ones.
package omission

import (
	"slices"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// Kind says what an item lacks. Its value also completes the keys "setup.lack." and
// "setup.lack_short." in the catalogue of texts.
type Kind string

// The kinds of omissions.
const (
	EmptyBuilding Kind = "site"     // nothing is in a building
	NoServices    Kind = "services" // a department has none
	NoDesk        Kind = "desk"     // no desk serves a service
	NoPerson      Kind = "person"   // nobody on the staff may serve it
	NoTimes       Kind = "times"    // it is by appointment only, and cannot be booked
	NoTile        Kind = "tile"     // it is not on the kiosk
	NoCalls       Kind = "calls"    // no desk calls into a hall
	ShortSlots    Kind = "slot"     // an offer's slots are shorter than one of its services
	NoWebAddress  Kind = "web"      // it allows online booking, but the office has no address
)

// Omission is something that one item lacks.
type Omission struct {
	Kind      Kind
	Path      string // of the item, such as "services[2]"
	TurnsAway bool   // residents cannot be served because of it

	item string // the item's ID, which unlike its path is the same in every plan
}

// In returns the omissions of a plan's buildings, departments, services, halls and offers.
func In(p *plan.Plan) []Omission {
	return slices.Concat(inSites(p), inDepartments(p), inServices(p), inHalls(p), inOffers(p))
}

// Introduced returns the omissions that next has, and base does not.
func Introduced(base, next *plan.Plan) []Omission {
	had := make(map[Omission]bool)
	for _, o := range In(base) {
		had[Omission{Kind: o.Kind, item: o.item}] = true
	}
	return slices.DeleteFunc(In(next), func(o Omission) bool { return had[Omission{Kind: o.Kind, item: o.item}] })
}

// at returns an omission of the item with an index and an ID in a list.
func at[ID ~string](kind Kind, list string, i int, id ID) Omission {
	return Omission{Kind: kind, Path: forms.ItemPath(list, i), item: string(id)}
}

func inSites(p *plan.Plan) (all []Omission) {
	for i, s := range p.Sites {
		hasDepartment := slices.ContainsFunc(p.Departments, func(d plan.Department) bool { return d.Site == s.ID })
		if !hasDepartment && edit.Uses(p, s.ID) == 0 {
			all = append(all, at(EmptyBuilding, "sites", i, s.ID))
		}
	}
	return all
}

func inDepartments(p *plan.Plan) (all []Omission) {
	services := forms.ServiceCounts(p)
	for i, d := range p.Departments {
		if services[d.ID] == 0 {
			all = append(all, at(NoServices, "departments", i, d.ID))
		}
	}
	return all
}

func inServices(p *plan.Plan) (all []Omission) {
	hasTile := edit.Tiles(p.Menu)
	hasDesk := make(map[plan.ServiceID]bool)
	for _, d := range p.Desks {
		for _, id := range d.Services {
			hasDesk[id] = true
		}
	}

	for i, s := range p.Services {
		if !hasDesk[s.ID] {
			o := at(NoDesk, "services", i, s.ID)
			o.TurnsAway = !p.Served(s.ID) // another department may help
			all = append(all, o)
		}

		// This turns nobody away, since a person outside the plan might serve it.
		if len(p.People) > 0 && !slices.ContainsFunc(p.People, func(one plan.Person) bool { return one.MayServe(s.ID) }) {
			all = append(all, at(NoPerson, "services", i, s.ID))
		}

		if s.ByAppointment && !s.Resting && forms.FirstOffer(p, s.ID) < 0 {
			o := at(NoTimes, "services", i, s.ID)
			o.TurnsAway = true
			all = append(all, o)
		}
		if !hasTile[s.ID] && !s.Resting {
			o := at(NoTile, "services", i, s.ID)
			o.TurnsAway = true
			all = append(all, o)
		}
	}
	return all
}

func inHalls(p *plan.Plan) (all []Omission) {
	for i, h := range p.Halls {
		if len(forms.DesksCalling(p, h.ID)) == 0 {
			all = append(all, at(NoCalls, "halls", i, h.ID))
		}
	}
	return all
}

func inOffers(p *plan.Plan) (all []Omission) {
	for i, o := range p.Appointments {
		if o.Minutes < forms.LongestOf(p, o.Services) {
			all = append(all, at(ShortSlots, "appointments", i, o.ID))
		}

		allowsOnline := o.Online != plan.None // 0 stands for the default
		if allowsOnline && p.WebAddress() == "" {
			all = append(all, at(NoWebAddress, "appointments", i, o.ID))
		}
	}
	return all
}
