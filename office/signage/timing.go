package signage

import "okienko/office/feature"

// Timing adds detail to a content's At and Until, which remain its first and its last moment.
type Timing struct {
	Ending   Ending  `json:"ending,omitempty"`
	Daily    DayPart `json:"daily,omitzero"`     // its hours on each day; To equals From if they have no end
	Midnight bool    `json:"midnight,omitempty"` // At is the time 0:00, and not a whole day

	AsTyped string `json:"as_typed,omitempty" level:"15"` // words that could not be read as a date; shown instead of any date
}

// Ending says how long an event lasts if its content has no Until.
type Ending string

// The endings.
const (
	WithItsDay    Ending = ""
	Onwards       Ending = "onwards"        // "from 4 January"
	FurtherNotice Ending = "further_notice" // "from 4 January until further notice"
)

// Ending returns how long the event lasts if it has no Until. An outage that has only a beginning,
// and names no ending, lasts until further notice.
func (c Content) Ending() Ending {
	if c.Kind == Outage && c.At != 0 && c.Until == 0 && c.Timing.Ending == WithItsDay {
		return FurtherNotice
	}
	return c.Timing.Ending
}

func (check *checker) timing(c Content) {
	t := c.Timing
	check.cells("at", t.AsTyped)
	check.require("at", t.AsTyped == "" || c.At+c.Until == 0)
	check.oneOf("at", t.Ending, WithItsDay, Onwards, FurtherNotice)
	check.require("at", t.Ending == WithItsDay || c.Until == 0)
	check.require("at", 0 <= t.Daily.From && t.Daily.From < endOfDay && 0 <= t.Daily.To && t.Daily.To <= endOfDay)
}

// FeatureLevel returns the level that the symbol needs, or zero.
func (s Sky) FeatureLevel() int {
	if s == Sleet {
		return feature.Sleet
	}
	return 0
}

// BeforeTiming returns d as an office below feature.EventTiming stores it: without Event.Continues,
// and without the symbol Sleet.
func (d Data) BeforeTiming() Data {
	d.Events = append([]Event(nil), d.Events...)
	for i := range d.Events {
		d.Events[i].Continues = false
	}
	if d.Weather != nil && d.Weather.Sky == Sleet {
		w := *d.Weather
		w.Sky = ""
		d.Weather = &w
	}
	return d
}
