package flow

import (
	"slices"

	"okienko/office/plan"
)

// Answers holds the settings of a kiosk or display. A zero field is unset.
type Answers struct {
	Kiosk   plan.KioskID // its ID in the plan
	Printer string       // as in a machine file: "tcp:10.0.0.9:9100", or NoPrinter
	Paper   int          // its width in millimetres

	Hall   plan.HallID
	Layout string      // one of Layouts
	Desk   int         // number of the desk that the display hangs over
	Unit   plan.UnitID // whose information it shows
	Inches float64

	Distance int // millimetres to the farthest reader
}

// NoPrinter is the printer of a kiosk that has none.
const NoPrinter = "none"

// Layouts lists a display's layouts, as named in a machine file, in the order offered. The first
// is the default.
var Layouts = []string{"hall", "window", overDesk, "overflow", mixed, information}

const (
	overDesk    = "desk"
	mixed       = "mixed"
	information = "information"
)

// informs reports whether the display shows information.
func (a Answers) informs() bool { return a.Layout == mixed || a.Layout == information }

// Defaults.
const (
	usualPaper  = 80
	usualInches = 43
)

// or returns a with its unset fields taken from b.
func (a Answers) or(b Answers) Answers {
	return Answers{
		Kiosk: first(a.Kiosk, b.Kiosk), Printer: first(a.Printer, b.Printer), Paper: first(a.Paper, b.Paper),
		Hall: first(a.Hall, b.Hall), Layout: first(a.Layout, b.Layout), Desk: first(a.Desk, b.Desk),
		Unit: first(a.Unit, b.Unit), Inches: first(a.Inches, b.Inches), Distance: first(a.Distance, b.Distance),
	}
}

func first[T comparable](all ...T) (none T) {
	for _, v := range all {
		if v != none {
			return v
		}
	}
	return none
}

// withDefaults returns a with defaults for its unset fields.
func (a Answers) withDefaults() Answers {
	return a.or(Answers{Paper: usualPaper, Layout: Layouts[0], Inches: usualInches})
}

// office is the part of the plan that the pages need.
type office struct {
	name   plan.Names
	heard  bool
	begun  bool // it has a plan
	kiosks []named
	halls  []named
	units  []named
	desks  []desk
}

// named is a kiosk, a hall or a unit, with its building where there are several.
type named struct {
	id   string
	name plan.Names
	site plan.Names
}

type desk struct {
	number     int
	department plan.Names
}

func officeOf(p *plan.Plan) office {
	o := office{heard: true, name: p.Name, begun: p.Revision > 0}
	for _, k := range p.Kiosks {
		o.kiosks = append(o.kiosks, named{string(k.ID), k.Name, siteOf(p, k.Site)})
	}
	for _, h := range p.Halls {
		o.halls = append(o.halls, named{string(h.ID), h.Name, siteOf(p, h.Site)})
	}
	for _, u := range p.Units {
		o.units = append(o.units, named{string(u.ID), u.Name, siteOf(p, u.Site)})
	}
	for _, d := range p.Desks {
		department, _ := p.Department(d.Department)
		o.desks = append(o.desks, desk{d.Number, department.Name})
	}
	slices.SortStableFunc(o.desks, func(a, b desk) int { return a.number - b.number })
	return o
}

func siteOf(p *plan.Plan, id plan.SiteID) plan.Names {
	if len(p.Sites) < 2 {
		return plan.Names{}
	}
	site, _ := p.Site(id)
	return site.Name
}

// has reports whether all contains id.
func has[T ~string](all []named, id T) bool {
	return slices.ContainsFunc(all, func(n named) bool { return n.id == string(id) })
}

func (o office) hasDesk(number int) bool {
	return slices.ContainsFunc(o.desks, func(d desk) bool { return d.number == number })
}
