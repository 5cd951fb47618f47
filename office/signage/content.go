package signage

import (
	"time"

	"okienko/office/queue"
)

// Kind selects the template of an item.
type Kind string

// The kinds, and the fields of Content that each uses besides Title, Text and Link.
const (
	Notice    Kind = "notice"    // At, Place and pictures, like every kind for which TakesPictures is true
	Picture   Kind = "picture"   // a poster; further pictures get a slide each
	Gallery   Kind = "gallery"   // pictures with captions, a slide each
	Document  Kind = "document"  // the pages of a PDF as pictures, a slide each
	Film      Kind = "film"      // the film, and optionally a still
	Table     Kind = "table"     // Data.Table
	Chart     Kind = "chart"     // Data.Table and Shape
	Events    Kind = "events"    // Data.Events
	Contacts  Kind = "contacts"  // Data.Contacts
	Hours     Kind = "hours"     // none: it shows the hours that the plan gives the item's unit
	Map       Kind = "map"       // one picture, and Marks
	Countdown Kind = "countdown" // At; it is not shown after it
	News      Kind = "news"      // Data.News, a slide each
	Warnings  Kind = "warnings"  // Data.Warnings, a slide each
	Weather   Kind = "weather"   // Data.Weather
	Air       Kind = "air"       // Data.Air
	Outage    Kind = "outage"    // Topic, Streets, At and Until; also a closed road
)

// Kinds returns all kinds in display order.
func Kinds() []Kind {
	return []Kind{Notice, Outage, Picture, Gallery, Document, Film, Table, Chart, Events, Contacts, Hours, Map, Countdown, News, Warnings, Weather, Air}
}

// HasPages reports whether each picture is a slide of its own, with the same words as the others.
func (k Kind) HasPages() bool { return k == Gallery || k == Document }

// Content is the part of an edition that appears on its slides. [Kind] says which fields are used.
type Content struct {
	Kind   Kind         `json:"kind"`
	Title  Text         `json:"title"`
	Text   Text         `json:"text,omitzero"`
	Link   string       `json:"link,omitempty"` // shown as a QR code
	At     queue.Moment `json:"at,omitempty"`   // when the announced event begins
	Place  string       `json:"place,omitempty"`
	Media  []Media      `json:"media,omitempty"`
	Marks  []Mark       `json:"marks,omitempty"`
	Shape  Shape        `json:"shape,omitempty"`
	Source SourceID     `json:"source,omitempty"`
	Data   Data         `json:"data,omitzero"` // typed in; an item with a source shows it while the source has nothing fresh

	Until     queue.Moment `json:"until,omitempty" level:"11"`    // when the event ends; a local midnight ends the day before
	Untitled  bool         `json:"untitled,omitempty" level:"11"` // the title is only for editors, as a file's name is
	Style     Style        `json:"style,omitempty" level:"11"`
	Topic     Topic        `json:"topic,omitempty" level:"11"`
	Streets   string       `json:"streets,omitempty" level:"11"`   // one on each line
	Highlight string       `json:"highlight,omitempty" level:"11"` // a cell whose row stands out, such as the town's team
	NewsDays  int          `json:"news_days,omitempty" level:"11"` // older stories are not shown; zero shows all
	Subtitles []Cue        `json:"subtitles,omitempty" level:"11"`

	Language Variant `json:"language,omitempty" level:"12"` // see Main

	Timing Timing `json:"timing,omitzero" level:"14"`

	Closes bool `json:"closes,omitempty" level:"15"` // the item's unit is closed from At to Until

	Footnote Text `json:"footnote,omitzero" level:"16"` // shown below a table or a chart; Text is shown above it
	Cropped  bool `json:"cropped,omitempty" level:"16"` // a notice's picture fills its area, and may lose its edges
}

// Cue is one subtitle of a film. Its times are milliseconds.
type Cue struct {
	From  int    `json:"from"`
	Until int    `json:"until"`
	Text  string `json:"text"`
}

// Variant is a version of a text: a language, or easy-to-read wording in the item's own language.
type Variant string

// The variants.
const (
	Polish    Variant = "pl"
	English   Variant = "en"
	Ukrainian Variant = "uk"
	Easy      Variant = "easy"
)

// Variants returns all variants in the order in which they are shown.
func Variants() []Variant { return []Variant{Polish, Easy, English, Ukrainian} }

// Language returns the language of a template's fixed texts, such as weekdays, when a Polish item
// is shown in this variant. For any item, see [Slide.Lang].
func (v Variant) Language() string {
	if v == Easy || v == "" {
		return string(Polish)
	}
	return string(v)
}

// Text holds one text in its variants. Only the one in its item's language is required.
type Text struct {
	PL   string `json:"pl,omitempty"`
	EN   string `json:"en,omitempty"`
	UK   string `json:"uk,omitempty"`
	Easy string `json:"easy,omitempty"`
}

// Own returns the text written for exactly this variant, or "". Unlike In, it does not fall back on Polish.
func (t Text) Own(v Variant) string { return *t.At(v) }

// In returns the text of a variant, or else the Polish one.
func (t Text) In(v Variant) string {
	if own := t.Own(v); own != "" {
		return own
	}
	return t.PL
}

// File identifies a picture or a film, whose bytes are stored outside the log.
type File struct {
	Sum  string `json:"sum"` // its address, a manifest.Sum
	Size int64  `json:"size"`
}

// Media is a picture or a film, already converted to a format that every screen reads.
type Media struct {
	File    File `json:"file"`
	Width   int  `json:"width"`
	Height  int  `json:"height"`
	Millis  int  `json:"millis,omitempty"` // length of a film
	Caption Text `json:"caption,omitzero"`

	Description Text `json:"description,omitzero" level:"11"` // for people who cannot see it
}

// Length returns how long a film plays.
func (m Media) Length() time.Duration { return time.Duration(m.Millis) * time.Millisecond }

// Mark is a point on a map, in thousandths of its width and height.
type Mark struct {
	X      int      `json:"x"`
	Y      int      `json:"y"`
	Label  Text     `json:"label,omitzero"`
	Screen ScreenID `json:"screen,omitempty"` // "you are here" on that screen, and hidden on the others

	Room string `json:"room,omitempty" level:"14"` // the number on the door; a mark without one gets a symbol
}

// Shape is the form of a chart or a table. Unless the grid says otherwise, its first column holds a chart's labels.
type Shape string

// The shapes.
const (
	Bars     Shape = ""
	Line     Shape = "line"
	Shares   Shape = "shares"
	Progress Shape = "progress" // of two series: what was planned, and what was done
	League   Shape = "league"   // of a table: places, teams and points
)
