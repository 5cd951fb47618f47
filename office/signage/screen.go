package signage

import (
	"math"
	"slices"

	"okienko/office/plan"
	"okienko/office/queue"
)

// ScreenID is the machine that drives a screen.
type ScreenID string

// Screen is a display: what it reports about itself, and what a technician has set.
type Screen struct {
	ID       ScreenID `json:"id"`
	Panel    Panel    `json:"panel"`
	Settings Settings `json:"settings"`
	Batch    string   `json:"batch,omitempty"` // the last ReportPlays that was counted
	Order    []ItemID `json:"order,omitempty"` // see OrderRound
}

// Panel is the size of a screen, and how far away its readers are.
type Panel struct {
	Width    int `json:"width"` // pixels
	Height   int `json:"height"`
	Diagonal int `json:"diagonal"` // millimetres
	Distance int `json:"distance"` // millimetres to the farthest seat
}

// UsualPanel is a 55-inch screen read from five metres. Previews use it in an office that has no screen yet.
var UsualPanel = Panel{Width: 1920, Height: 1080, Diagonal: 1397, Distance: 5000}

// Distances returns the viewing distances on offer, in millimetres: near, middle and far.
func Distances() []int { return []int{2000, UsualPanel.Distance, 8000} }

// Portrait reports whether the screen is mounted upright.
func (p Panel) Portrait() bool { return p.Height > p.Width }

// SmallestText returns the smallest font size, in pixels, that can be read from the farthest seat.
func (p Panel) SmallestText() float64 {
	const (
		distancePerCapital = 250   // a capital letter can be read from 250 times its height
		capitalPerEm       = 0.698 // the height of a capital in IBM Plex Sans, relative to the font size
	)
	pixelsPerMillimetre := math.Hypot(float64(p.Width), float64(p.Height)) / float64(p.Diagonal)
	return float64(p.Distance) / distancePerCapital / capitalPerEm * pixelsPerMillimetre
}

// UsualText returns the font size of a template's small text. It is SmallestText, limited to
// between 1/26 and 1/14 of the screen's shorter side, so that the text is neither tiny nor too
// large for the templates.
func (p Panel) UsualText() float64 {
	side := float64(min(p.Width, p.Height))
	return max(side/26, min(p.SmallestText(), side/14))
}

// Layout is how a screen divides its area.
type Layout string

// The layouts. Alerts are shown in all.
const (
	QueueAlone   Layout = ""
	Beside       Layout = "beside"  // content beside the queue, or above it on an upright screen
	ContentAlone Layout = "content" // a call, if the screen is in a hall, covers it while it is announced
)

// Settings are what a technician sets for a screen.
type Settings struct {
	Unit       plan.UnitID `json:"unit,omitempty"`
	Layout     Layout      `json:"layout,omitempty"`
	Tags       []string    `json:"tags,omitempty"`
	Variants   []Variant   `json:"variants,omitempty"`   // if empty, all that an item has
	Lit        Schedule    `json:"lit,omitzero"`         // when the screen is on; at other times it is dark
	Brightness int         `json:"brightness,omitempty"` // per cent; 0 is full
	Volume     int         `json:"volume,omitempty"`     // of films, per cent; 0 is silent
	Contrast   bool        `json:"contrast,omitempty"`
	Still      bool        `json:"still,omitempty"` // slides change without fading

	Distance int         `json:"distance,omitempty" level:"11"` // millimetres; if set, it replaces the one that the screen reports
	Site     plan.SiteID `json:"site,omitempty" level:"11"`     // its building, if neither its hall nor its unit determines that

	WhenOpen bool `json:"when_open,omitempty" level:"15"` // instead of Lit: it is on around the hours of OpeningHoursOn

	WebCode bool `json:"web_code,omitempty" level:"18"` // it shows the address of its unit's notices on the web, as a QR code
}

// Zone returns the size of the area for content, in pixels.
func (s Screen) Zone() (width, height int) {
	const besidePercent = 60
	switch {
	case s.Settings.Layout != Beside:
		return s.Panel.Width, s.Panel.Height
	case s.Panel.Portrait():
		return s.Panel.Width, s.Panel.Height * besidePercent / 100
	}
	return s.Panel.Width * besidePercent / 100, s.Panel.Height
}

// Audience selects screens.
type Audience struct {
	Everywhere bool          `json:"everywhere,omitempty"`
	Units      []plan.UnitID `json:"units,omitempty"`
	Screens    []ScreenID    `json:"screens,omitempty"`
	Tags       []string      `json:"tags,omitempty"` // narrows the fields above to the screens that have all of these tags

	Web []plan.UnitID `json:"web,omitempty" level:"18"` // the item's own unit, if the item also appears on the web and at the kiosk
}

// Includes reports whether a screen is in the audience.
func (a Audience) Includes(s Screen) bool {
	lacks := func(tag string) bool { return !slices.Contains(s.Settings.Tags, tag) }
	isSelected := a.Everywhere || slices.Contains(a.Units, s.Settings.Unit) || slices.Contains(a.Screens, s.ID)
	return isSelected && !slices.ContainsFunc(a.Tags, lacks)
}

// Screen returns the screen of a machine, or false if it has none.
func (s *State) Screen(id ScreenID) (Screen, bool) { return find(s.Screens, id) }

// Reached returns the screens in an audience.
func (s *State) Reached(a Audience) (reached []Screen) {
	for _, screen := range s.Screens {
		if a.Includes(screen) {
			reached = append(reached, screen)
		}
	}
	return reached
}

// UnitsOf returns the units whose screens an audience reaches, or plan.AllUnits. A screen that has
// been removed counts as plan.AnyUnit, so that it locks nobody out of their item or alert.
func (s *State) UnitsOf(a Audience) []plan.UnitID {
	if a.Everywhere {
		return []plan.UnitID{plan.AllUnits}
	}
	units := slices.Concat(a.Units, a.Web)
	for _, id := range a.Screens {
		unit := plan.AnyUnit
		if screen, known := s.Screen(id); known {
			unit = screen.Settings.Unit
		}
		units = append(units, unit)
	}
	return units
}

// RemoveScreen forgets the screen of a machine that has left the office. Its plays stay.
func (s *State) RemoveScreen(id ScreenID) { s.Screens = remove(s.Screens, id) }

// ReportScreen is sent by a display when it is new or its panel has changed.
type ReportScreen struct {
	Machine ScreenID `json:"machine"`
	Panel   Panel    `json:"panel"`

	// Unit and Layout were chosen when the display was installed. They apply only in its first
	// report, or if Anew says that they were chosen again.
	Unit   plan.UnitID `json:"unit,omitempty"`
	Layout Layout      `json:"layout,omitempty"`
	Anew   bool        `json:"anew,omitempty"`
}

// Kind names the command in the log.
func (ReportScreen) Kind() string { return "report_screen" }

// From returns the only machine that may send the command.
func (c ReportScreen) From() string { return string(c.Machine) }

func (c ReportScreen) apply(s *State, queueState *queue.State, now queue.Moment) *queue.Refusal {
	screen, known := s.Screen(c.Machine)
	if !known || c.Anew {
		screen.ID = c.Machine
		screen.Settings.Layout = c.Layout
		screen.Settings.Distance = 0
		if queueState.Plan.HasUnit(c.Unit) {
			screen.Settings.Unit = c.Unit
		}
	}
	screen.Panel = c.Panel

	var check checker
	check.id("machine", string(c.Machine))
	check.panel(c.Panel)
	check.settings(screen.Settings)
	if r := check.refusal(); r != nil {
		return r
	}

	s.putScreen(screen, queueState, now)
	return nil
}

// SetScreen changes the settings of a screen.
type SetScreen struct {
	Screen   ScreenID `json:"screen"`
	Settings Settings `json:"settings"`
}

// Kind names the command in the log.
func (SetScreen) Kind() string { return "set_screen" }

func (c SetScreen) apply(s *State, queueState *queue.State, now queue.Moment) *queue.Refusal {
	screen, known := s.Screen(c.Screen)
	if !known {
		return refuse(UnknownScreen)
	}

	var check checker
	check.require("unit", queueState.Plan.HasUnit(c.Settings.Unit))
	check.between("distance", c.Settings.Distance, 0, maxDistance)
	check.text("site", string(c.Settings.Site), maxID)
	check.settings(c.Settings)
	if r := check.refusal(); r != nil {
		return r
	}

	screen.Settings = c.Settings
	s.putScreen(screen, queueState, now)
	return nil
}
