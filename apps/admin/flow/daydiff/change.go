package daydiff

import (
	"cmp"
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// Kind says what happens to a day.
type Kind int

// The kinds, from the most surprising to the least.
const (
	OpensHoliday  Kind = iota // it is a public holiday no more
	OpensExtraDay             // outside the usual week
	Closes
	Unstaffed // absences close it
	Opens
	StaysOpen // while its building closes
	Moves
	OtherHours
	NoTickets
	Tickets // in the hours Is, or without those whenever it is open
	Booking
)

// Effect is what happens to a day.
type Effect struct {
	Kind     Kind
	Was, Is  calendar.Span // in a Change, each is zero unless all its days agree
	To       plan.Location
	Building plan.Names // if it moves to another
	Bookable string     // the hours; empty if there are none
}

// Change is one effect on some days of some buildings, units or services.
type Change struct {
	Effect
	Names         []plan.Names
	IsWholeOffice bool
	IsOfUnits     bool // which give no tickets
	Periods       []Period
}

type rank int

const (
	building rank = iota
	unit
	service
)

// group is a Change whose days are not folded yet.
type group struct {
	Change
	rank   rank
	days   daySet
	closed daySet // a period may pass over these
}

// isLike reports whether two effects fit into one line.
func (e *Effect) isLike(o *Effect) bool {
	return e.Kind == o.Kind && (e.Kind != OtherHours && e.Kind != Tickets || e.Is == o.Is) && e.To == o.To && e.Building == o.Building && e.Bookable == o.Bookable
}

func (e *Effect) keepShared(o *Effect) {
	if e.Was != o.Was {
		e.Was = calendar.Span{}
	}
	if e.Is != o.Is {
		e.Is = calendar.Span{}
	}
}

// subject gathers what happens to one building, unit or service.
type subject struct {
	rank   rank
	name   plan.Names
	closed daySet // under the next plan
	groups []*group
	today  *group
}

func (s *subject) add(n int, e Effect) {
	i := slices.IndexFunc(s.groups, func(g *group) bool { return g.isLike(&e) })
	if i < 0 {
		i, s.groups = len(s.groups), append(s.groups, &group{Change: Change{Effect: e}})
	}
	s.groups[i].keepShared(&e)
	s.groups[i].days[n] = true
	if n == 0 && e.Was != e.Is && e.Kind != Tickets {
		s.today = &group{Change: Change{Effect: e}}
	}
}

// collector joins the subjects to which the same happens.
type collector []*group

func (c *collector) add(s *subject, g *group) {
	g.rank, g.Names = s.rank, []plan.Names{s.name}
	if g.Kind > OpensExtraDay { // there, the closed days between are the point
		g.closed = s.closed
	}
	i := slices.IndexFunc(*c, g.fits)
	if i < 0 {
		*c = append(*c, g)
		return
	}
	into := (*c)[i]
	into.keepShared(&g.Effect)
	into.Names = append(into.Names, s.name)
	for n := range yearDays {
		into.days[n], into.closed[n] = into.days[n] || g.days[n], into.closed[n] && g.closed[n]
	}
}

// fits reports whether one line is true of both groups. A closure or a move may name days on which one is closed anyway.
func (g *group) fits(o *group) bool {
	switch {
	case g.rank != o.rank || !g.isLike(&o.Effect):
		return false
	case g.days == daySet{}: // today's, whose hours are held against the clock
		return g.Effect == o.Effect
	case g.Kind != Closes && g.Kind != Unstaffed && g.Kind != Moves:
		return g.days == o.days
	}
	for n := range yearDays {
		if g.days[n] && !o.days[n] && !o.closed[n] || o.days[n] && !g.days[n] && !g.closed[n] {
			return false
		}
	}
	return true
}

// sorted puts the first change of each kind before any second one, so that many of one kind hide no other.
func (c collector) sorted(sites int) []*group {
	slices.SortStableFunc(c, func(a, b *group) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.rank, b.rank), a.days.first()-b.days.first())
	})
	var leading, rest []*group
	for i, g := range c {
		g.IsWholeOffice, g.IsOfUnits = g.rank == building && len(g.Names) == sites, g.rank == unit
		if i == 0 || c[i-1].Kind != g.Kind || len(c) <= maxLines {
			leading = append(leading, g)
		} else {
			rest = append(rest, g)
		}
	}
	return append(leading, rest...)
}
