package signage

import (
	"slices"
	"time"

	"okienko/office/queue"
)

// Data is the information that an item shows from a [Source], or that an editor types in instead.
// Each [Kind] uses at most one of its fields.
type Data struct {
	Table    Grid           `json:"table,omitzero"`
	Events   []Event        `json:"events,omitempty"` // by their beginning
	Contacts []Contact      `json:"contacts,omitempty"`
	News     []Story        `json:"news,omitempty"` // newest first
	Warnings []Warning      `json:"warnings,omitempty"`
	Weather  *WeatherReport `json:"weather,omitempty"`
	Air      *AirReport     `json:"air,omitempty"`
	Notes    []Note         `json:"notes,omitempty" level:"11"` // never on a screen
}

// Note tells the editor what was guessed or left out when a source's data were parsed. Key names a translated text.
type Note struct {
	Key   string   `json:"key"`
	Count int      `json:"count,omitempty"`
	Pairs []string `json:"pairs,omitempty"` // the text's arguments: name, value, name, value
}

// Event is one occurrence in a calendar.
type Event struct {
	Title  string       `json:"title"`
	Place  string       `json:"place,omitempty"`
	From   queue.Moment `json:"from"`
	Until  queue.Moment `json:"until"`             // From, if no end is known
	AllDay bool         `json:"all_day,omitempty"` // From and Until are local midnights

	// Earlier releases made up an end for an event that had none, one or two hours after its beginning. An event of
	// exactly that length is therefore doubted, unless RealEnd says that its author gave the end.
	RealEnd bool `json:"real_end,omitempty" level:"11"`

	// A long series of repeating events is cut off when it is stored. Continues marks its last stored occurrence.
	Continues bool `json:"continues,omitempty" level:"14"`

	ID        string `json:"id,omitempty" level:"17"` // the same each time the source is fetched, and for all dates of a series
	Cancelled bool   `json:"-"`                       // derived for slides and State.Rows, from the item's marks
	Remark    string `json:"-"`                       // derived for slides: what the screen shows with the mark
}

// hasDefaultLength reports whether the event lasts exactly one or two hours; see RealEnd.
func (e Event) hasDefaultLength() bool {
	return e.Until == e.From.Add(time.Hour) || e.Until == e.From.Add(2*time.Hour)
}

// KnownEnd returns the end that screens may show, or From if the event has no end or its end may be
// made up.
func (e Event) KnownEnd() queue.Moment {
	if e.hasDefaultLength() && !e.RealEnd {
		return e.From
	}
	return e.Until
}

// WithRealEnd returns the event with Until marked as given by its author.
func (e Event) WithRealEnd() Event {
	e.RealEnd = e.hasDefaultLength() // any other length is believed without the mark
	return e
}

// EarlyEvents returns the events without RealEnd. An office whose feature level is below
// feature.EventEnds must store them so, because its computers may run a release that does not know
// that field.
func EarlyEvents(all []Event) (early []Event) {
	for _, e := range all {
		e.RealEnd = false
		early = append(early, e)
	}
	return early
}

// ListedUntil returns when an event leaves the screens: at its end, or an hour after it has begun if it has none.
func (e Event) ListedUntil() queue.Moment {
	if e.Until == e.From {
		return e.From.Add(time.Hour)
	}
	return e.Until
}

// Contact is a line of a directory.
type Contact struct {
	Name  string `json:"name"`
	Role  string `json:"role,omitempty"`
	Phone string `json:"phone,omitempty"`
	Mail  string `json:"mail,omitempty"`
	Room  string `json:"room,omitempty"`
}

// Story is an item of a news feed, as plain text.
type Story struct {
	Title string       `json:"title"`
	Text  string       `json:"text,omitempty"`
	Link  string       `json:"link,omitempty"`
	At    queue.Moment `json:"at,omitempty"` // zero if the feed gives no date

	Picture Media `json:"picture,omitzero" level:"11"`
}

// Level is the severity of a warning, as IMGW, the Polish weather service, counts it.
type Level int

// The levels.
const (
	Advice Level = iota // an official message without a level
	Yellow
	Orange
	Red
)

// Warning is an official warning.
type Warning struct {
	ID     string       `json:"id"` // the same each time the source is fetched
	Title  Text         `json:"title"`
	Text   Text         `json:"text,omitzero"`
	Level  Level        `json:"level,omitempty"`
	From   queue.Moment `json:"from"`
	Until  queue.Moment `json:"until,omitempty"` // zero: until called off
	Issuer string       `json:"issuer,omitempty"`
	Drill  bool         `json:"drill,omitempty"`
}

// WeatherReport is a measurement. A value that was not measured is nil.
type WeatherReport struct {
	Station  string       `json:"station,omitempty"`
	At       queue.Moment `json:"at"`
	Celsius  *float64     `json:"celsius,omitempty"`
	Wind     *float64     `json:"wind,omitempty"`     // m/s
	Humidity *float64     `json:"humidity,omitempty"` // per cent
	Rain     *float64     `json:"rain,omitempty"`     // mm
	Pressure *float64     `json:"pressure,omitempty"` // hPa
	Sky      Sky          `json:"sky,omitempty" level:"11"`
	Night    bool         `json:"night,omitempty" level:"11"`    // the symbol has the moon in place of the sun
	Forecast bool         `json:"forecast,omitempty" level:"11"` // for the hour from At, and not measured; Station is then a place
}

// AirReport is the Polish air quality index.
type AirReport struct {
	Station    string       `json:"station,omitempty"`
	At         queue.Moment `json:"at"`
	Index      int          `json:"index"` // 0, very good, to WorstAir
	Pollutants []Pollutant  `json:"pollutants,omitempty"`
}

// Pollutant is the index of one substance.
type Pollutant struct {
	Name  string `json:"name"`
	Index int    `json:"index"`
}

// WorstAir is the index "very bad".
const WorstAir = 5

// How long a measurement is shown. One typed by hand lasts as long as its item, unless it stands in for a source.
const (
	weatherLifetime = 3 * time.Hour // IMGW publishes an hour's values up to an hour later
	airLifetime     = 3 * time.Hour
)

// current returns the part of d that an item of kind k shows, without what has ended, and whether
// there is anything to show. Measurements expire only in an item with a source.
//
// checkPassed reports whether the present time, stable.at, has reached a moment (zero never is
// reached). It also narrows the period in which a screen may keep the result; see [stablePeriod].
func (d Data) current(k Kind, hasSource bool, stable *stablePeriod) (out Data, found bool) {
	switch k {
	case Table, Chart:
		return Data{Table: d.Table}, len(d.Table.Rows) > 0
	case Contacts:
		return Data{Contacts: d.Contacts}, len(d.Contacts) > 0
	case News:
		return Data{News: d.News}, len(d.News) > 0
	case Events:
		out.Events = without(d.markedEvents(), func(e Event) bool { return stable.checkPassed(e.ListedUntil()) })
		return out, len(out.Events) > 0
	case Warnings:
		out.Warnings = without(d.Warnings, func(v Warning) bool { return stable.checkPassed(v.Until) })
		return out, len(out.Warnings) > 0
	case Weather:
		found = d.Weather != nil
		if found && hasSource {
			found = !stable.checkPassed(d.Weather.At.Add(weatherLifetime))
		}
		return Data{Weather: d.Weather}, found
	case Air:
		found = d.Air != nil
		if found && hasSource {
			found = !stable.checkPassed(d.Air.At.Add(airLifetime))
		}
		return Data{Air: d.Air}, found
	}
	return Data{}, true // the other kinds need no data
}

// without returns a copy of list without the matching elements.
func without[T any](list []T, match func(T) bool) []T {
	if out := slices.DeleteFunc(slices.Clone(list), match); len(out) > 0 {
		return out
	}
	return nil
}
