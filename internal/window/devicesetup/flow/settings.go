package flow

import (
	"reflect"
	"slices"

	"okienko/office/plan"
)

// Settings is the record of a kiosk's or display's settings, also on disk. A zero field is unset.
type Settings struct {
	Kiosk       plan.KioskID `json:"kiosk,omitempty"`               // its ID in the plan
	KioskInches float64      `json:"kiosk_diagonal_inch,omitempty"` // separate from Inches, in which kiosks have saved a display's default size
	Mount       int          `json:"mount_bottom_mm,omitempty"`     // from the floor to the screen's lower edge
	Controls

	Printer       string `json:"printer,omitempty"`        // as in a machine file: "tcp:10.0.0.9:9100", or NoPrinter
	Paper         int    `json:"paper_mm,omitempty"`       // its width
	PrinterModel  string `json:"printer_model,omitempty"`  // one of PrinterModels, or what the machine file names
	ReportsStatus bool   `json:"reports_status,omitempty"` // a test showed that this printer does, though not all of its model do

	Hall     plan.HallID `json:"hall,omitempty"`
	Layout   string      `json:"layout,omitempty"` // one of Layouts
	Desk     int         `json:"desk,omitempty"`   // number of the desk that the display hangs over
	Unit     plan.UnitID `json:"unit,omitempty"`   // whose information it shows
	Inches   float64     `json:"diagonal_inch,omitempty"`
	Distance int         `json:"viewing_distance_mm,omitempty"` // to the farthest reader

	Monitor     int    `json:"monitor,omitempty"`     // counted from 1
	Rotation    string `json:"rotation,omitempty"`    // one of rotations
	Loudspeaker string `json:"loudspeaker,omitempty"` // its ID

	// IsNew means that the office has not yet said what this machine inherits.
	IsNew bool `json:"new,omitempty"`
	// WasAbandoned means that the first set-up was left unfinished, so whoever goes on with it may be a resident.
	WasAbandoned bool `json:"abandoned,omitempty"`
}

// NoPrinter is the printer of a kiosk that has none.
const NoPrinter = "none"

// Layouts lists a display's layouts, as named in a machine file, in the order offered. The first
// is the default.
var Layouts = []string{"hall", "window", layoutOverDesk, "overflow", layoutMixed, layoutInformation}

const (
	layoutOverDesk    = "desk"
	layoutMixed       = "mixed"
	layoutInformation = "information"
)

// showsInformation reports whether the display shows information.
func (a Settings) showsInformation() bool {
	return a.Layout == layoutMixed || a.Layout == layoutInformation
}

// Defaults.
const (
	defaultPaperMM = 80
	defaultInches  = 43
)

// or returns a with its unset fields taken from b. The printer's model and ReportsStatus are not
// taken if a names another printer or model than b.
func (a Settings) or(b Settings) Settings {
	isOtherPrinter := a.Printer != "" && a.Printer != b.Printer
	isOtherModel := a.PrinterModel != "" && a.PrinterModel != b.PrinterModel
	if isOtherPrinter || isOtherModel {
		b.PrinterModel = ""
		b.ReportsStatus = false // they are another printer's
	}
	a.Controls = a.Controls.Or(b.Controls)
	return b.replacing(a, a) // b, overwritten by every field that a sets
}

// without returns a with those fields unset that b sets.
func (a Settings) without(b Settings) Settings { return a.replacing(b, Settings{}) }

// replacing returns a with each field that is set in mask replaced by the same field of values.
func (a Settings) replacing(mask, values Settings) Settings {
	to := reflect.ValueOf(&a).Elem()
	set := reflect.ValueOf(mask)
	from := reflect.ValueOf(values)
	for i := range to.NumField() {
		if !set.Field(i).IsZero() {
			to.Field(i).Set(from.Field(i))
		}
	}
	return a
}

// WithOutputsOf returns a with the monitor, rotation and loudspeaker of b.
func (a Settings) WithOutputsOf(b Settings) Settings {
	a.Monitor = b.Monitor
	a.Rotation = b.Rotation
	a.Loudspeaker = b.Loudspeaker
	return a
}

func (a Settings) hasPrinter() bool { return a.Printer != "" && a.Printer != NoPrinter }

// firstSet returns the first value that is not zero, or the zero value.
func firstSet[T comparable](all ...T) (none T) {
	for _, v := range all {
		if v != none {
			return v
		}
	}
	return none
}

// withDefaults returns a with defaults for its unset fields. A display's diagonal stays unset, so
// that Management can report that nobody has given it.
func (a Settings) withDefaults() Settings {
	return a.or(Settings{Paper: defaultPaperMM, Layout: Layouts[0]})
}

// office is the part of the plan that the pages need.
type office struct {
	name   plan.Names
	state  planState
	kiosks []namedPlace
	halls  []namedPlace
	units  []namedPlace
	desks  []desk
}

// planState says whether the office has a plan. It is planUnknown until the first update arrives.
// Each update then sets it to planMissing or planReady.
type planState int

const (
	planUnknown planState = iota
	planMissing           // the manager has yet to set the office up
	planReady
)

// namedPlace is a kiosk, a hall or a unit, with its building where there are several.
type namedPlace struct {
	id   string
	name plan.Names
	site plan.Names
}

type desk struct {
	number     int
	department plan.Names
}

func officeOf(p *plan.Plan) office {
	o := office{name: p.Name, state: planMissing}
	if p.Revision > 0 {
		o.state = planReady
	}

	for _, k := range p.Kiosks {
		o.kiosks = append(o.kiosks, namedPlace{string(k.ID), k.Name, siteOf(p, k.Site)})
	}
	for _, h := range p.Halls {
		o.halls = append(o.halls, namedPlace{string(h.ID), h.Name, siteOf(p, h.Site)})
	}
	for _, u := range p.Units {
		o.units = append(o.units, namedPlace{string(u.ID), u.Name, siteOf(p, u.Site)})
	}
	for _, d := range p.Desks {
		department, _ := p.Department(d.Department)
		o.desks = append(o.desks, desk{d.Number, department.Name})
	}
	slices.SortStableFunc(o.desks, func(a, b desk) int { return a.number - b.number })
	return o
}

// siteOf returns a building's name, or no name if the office has only one building.
func siteOf(p *plan.Plan, id plan.SiteID) plan.Names {
	if len(p.Sites) < 2 {
		return plan.Names{}
	}
	site, _ := p.Site(id)
	return site.Name
}

// hasID reports whether all contains id.
func hasID[T ~string](all []namedPlace, id T) bool {
	return slices.ContainsFunc(all, func(n namedPlace) bool { return n.id == string(id) })
}

func (o office) hasDesk(number int) bool {
	return slices.ContainsFunc(o.desks, func(d desk) bool { return d.number == number })
}
