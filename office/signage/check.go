package signage

import (
	"encoding/hex"
	"math"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"okienko/office/queue"
)

// Commands validate their fields with a [checker]. The checks run in a fixed order, and a refusal
// names the first wrong field. That name is part of the log's result, so checks must not be
// reordered.

// Wrong returns the first field of an edition that breaks a limit, or "". Even a draft must have none.
func (e Edition) Wrong() (field string) {
	var check checker
	check.edition(e)
	return check.field
}

// Missing returns the first field that must be filled in before an edition can be submitted, or "".
func (e Edition) Missing() (field string) {
	var check checker
	check.complete(e)
	return check.field
}

// Wrong returns the first field of d that breaks a limit, or "".
func (d Data) Wrong() (field string) {
	var check checker
	check.data(d)
	return check.field
}

// checker validates values, and records the name of the first wrong field. Its zero value applies
// the newest limits; [checkerAt] returns a checker for the log's feature level.
type checker struct {
	field string

	// Each of these is set if the log is below the feature of that name, so that the older limit applies.
	beforeOutages                 bool
	beforeLongTexts               bool
	beforeTypedTables             bool
	beforeProgressAndLeagueCharts bool
	beforeWideTables              bool
	beforeLongCells               bool
}

// refusal returns a refusal that names the wrong field, or nil if all checks have passed.
func (check *checker) refusal() *queue.Refusal {
	if check.field == "" {
		return nil
	}
	return refuse(queue.WrongRequest, "field", check.field)
}

// require records field as wrong unless the condition holds, or an earlier field was wrong.
func (check *checker) require(field string, holds bool) {
	if !holds && check.field == "" {
		check.field = field
	}
}

func (check *checker) between(field string, n, minimum, maximum int) {
	check.require(field, minimum <= n && n <= maximum)
}

func (check *checker) id(field, id string) {
	check.require(field, id != "")
	check.text(field, id, maxID)
}

// text checks that a text is valid UTF-8 of at most limit characters, with no control characters
// except newlines.
func (check *checker) text(field, text string, limit int) {
	control := func(r rune) bool { return unicode.IsControl(r) && r != '\n' }
	check.require(field, utf8.ValidString(text) && utf8.RuneCountInString(text) <= limit && !strings.ContainsFunc(text, control))
}

// cells checks short texts, of at most MaxCell characters.
func (check *checker) cells(field string, texts ...string) {
	for _, text := range texts {
		check.text(field, text, MaxCell)
	}
}

func (check *checker) words(field string, text Text, limit int) {
	for _, v := range Variants() {
		check.text(field, text.Own(v), limit)
	}
}

func (check *checker) link(field, link string) {
	web := strings.HasPrefix(link, "https://") || strings.HasPrefix(link, "http://")
	check.require(field, link == "" || web && !strings.ContainsFunc(link, unicode.IsSpace))
	check.text(field, link, MaxLink)
}

// moments checks that moments lie before the year 3000, so that adding years to them cannot overflow.
func (check *checker) moments(field string, moments ...queue.Moment) {
	const year3000 = 32503680000000
	for _, m := range moments {
		check.require(field, 0 <= m && m < year3000)
	}
}

func (check *checker) oneOf[T comparable](field string, v T, known ...T) {
	check.require(field, slices.Contains(known, v))
}

func (check *checker) ids[T ~string](field string, list []T) {
	check.require(field, len(list) <= maxList)
	for _, id := range list {
		check.text(field, string(id), maxID)
	}
}

func (check *checker) edition(e Edition) {
	check.content(e.Content)
	check.audience(e.Audience)
	check.schedule(e.Schedule)
	check.require("class", slices.Contains([]Class{Ordinary, Campaign, Fallback}, e.Class))
	check.between("priority", e.Priority, 0, MaxPriority)
	check.between("seconds", e.Seconds, 0, MaxSeconds)
	check.cells("consent", e.Consent.Record)
	check.moments("consent", e.Consent.Until)
	check.require("consent", e.Consent.Record == "" || e.Consent.Until != 0)
}

// complete checks that an edition has all that it needs to be submitted.
func (check *checker) complete(e Edition) {
	c := e.Content
	check.require("title", strings.TrimSpace(c.MainTitle()) != "")
	switch c.Kind {
	case Picture, Gallery, Document, Film, Map:
		check.require("media", len(c.Media) > 0)
	case Countdown:
		check.require("at", c.At != 0)
	}

	stable := stablePeriodAt(0) // at moment zero nothing has ended yet, so any typed data count
	const hasSource = false
	_, found := c.Data.current(c.Kind, hasSource, &stable)
	check.require("data", found || c.Source != "")

	check.require("audience", !e.Audience.isEmpty())
	check.require("consent", e.Consent.Until == 0 || e.Consent.Record != "")
}

func (a Audience) isEmpty() bool { return !a.Everywhere && len(a.Units)+len(a.Screens)+len(a.Web) == 0 }

func (check *checker) content(c Content) {
	check.require("kind", slices.Contains(Kinds(), c.Kind) && !(check.beforeOutages && c.Kind == Outage))
	check.words("title", c.Title, MaxTitle)
	check.words("text", c.Text, check.maxTextLength())
	check.words("footnote", c.Footnote, MaxText)
	check.require("language", slices.Contains([]Variant{"", English, Ukrainian}, c.Language))
	check.link("link", c.Link)
	check.moments("at", c.At)
	check.cells("place", c.Place)

	shapes := []Shape{Bars, Line, Shares}
	if !check.beforeProgressAndLeagueCharts {
		shapes = append(shapes, Progress, League)
	}
	check.oneOf("shape", c.Shape, shapes...)
	check.text("source", string(c.Source), maxID)

	check.require("media", len(c.Media) <= MaxMedia)
	for i, m := range c.Media {
		check.media(m)
		isFilm := c.Kind == Film && i == 0 // a still may follow the film
		hasLength := m.Millis > 0
		check.require("media", hasLength == isFilm)
	}

	check.require("marks", len(c.Marks) <= MaxMarks)
	for _, m := range c.Marks {
		check.between("marks", m.X, 0, maxMarkCoordinate)
		check.between("marks", m.Y, 0, maxMarkCoordinate)
		check.words("marks", m.Label, MaxCell)
		check.text("marks", string(m.Screen), maxID)
		check.text("marks", m.Room, MaxRoom)
	}

	check.data(c.Data)
	check.moments("at", c.Until)
	check.require("at", c.Until == 0 || c.At < c.Until)
	check.timing(c)
	check.oneOf("style", c.Style, Styles()...)
	check.oneOf("topic", c.Topic, Topics()...)
	check.text("streets", c.Streets, MaxText)
	check.cells("highlight", c.Highlight)
	check.between("news_days", c.NewsDays, 0, maxNewsDays)

	check.require("subtitles", len(c.Subtitles) <= MaxCues)
	for _, cue := range c.Subtitles {
		check.require("subtitles", 0 <= cue.From && cue.From < cue.Until)
		check.cells("subtitles", cue.Text)
	}
}

func (check *checker) media(m Media) {
	const sumBytes = 32
	sum, err := hex.DecodeString(m.File.Sum)
	// Encoding the sum again rules out capital letters.
	check.require("media", err == nil && len(sum) == sumBytes && hex.EncodeToString(sum) == m.File.Sum)
	check.require("media", 0 < m.File.Size && m.File.Size <= MaxFile)
	check.between("media", m.Width, 1, maxPixels)
	check.between("media", m.Height, 1, maxPixels)
	check.between("media", m.Millis, 0, int(time.Hour.Milliseconds()))

	check.words("caption", m.Caption, MaxCell)
	check.words("description", m.Description, MaxText)
}

func (check *checker) data(d Data) {
	check.grid(d.Table)
	check.require("data", max(len(d.Events), len(d.Contacts), len(d.News), len(d.Warnings)) <= MaxEntries)

	for _, e := range d.Events {
		check.cells("events", e.Title, e.Place, e.ID)
		check.moments("events", e.From, e.Until)
		check.require("events", 0 < e.From && e.From <= e.Until)
	}

	for _, c := range d.Contacts {
		check.cells("contacts", c.Name, c.Role, c.Phone, c.Mail, c.Room)
	}

	for _, s := range d.News {
		check.text("news", s.Title, MaxTitle)
		check.text("news", s.Text, MaxText)
		check.link("news", s.Link)
		check.moments("news", s.At)
		if s.Picture != (Media{}) {
			check.media(s.Picture)
		}
	}

	for _, w := range d.Warnings {
		check.text("warnings", w.ID, maxID)
		check.words("warnings", w.Title, MaxTitle)
		check.words("warnings", w.Text, MaxText)
		check.between("warnings", int(w.Level), int(Advice), int(Red))
		check.moments("warnings", w.From, w.Until)
		check.cells("warnings", w.Issuer)
	}

	if w := d.Weather; w != nil {
		check.cells("weather", w.Station)
		check.moments("weather", w.At)
		check.oneOf("weather", w.Sky, append(Skies(), "")...)
		for _, v := range []*float64{w.Celsius, w.Wind, w.Humidity, w.Rain, w.Pressure} {
			check.require("weather", v == nil || math.Abs(*v) < measurementLimit)
		}
	}
	if d.Air != nil {
		check.air(*d.Air)
	}

	check.require("data", len(d.Notes) <= MaxNotes)
	for _, n := range d.Notes {
		check.id("data", n.Key)
		check.require("data", len(n.Pairs)%2 == 0 && len(n.Pairs) <= maxParts)
		check.cells("data", n.Pairs...)
	}
}

func (check *checker) air(a AirReport) {
	check.cells("air", a.Station)
	check.moments("air", a.At)
	check.between("air", a.Index, 0, WorstAir)
	check.require("air", len(a.Pollutants) <= MaxColumns)
	for _, p := range a.Pollutants {
		check.cells("air", p.Name)
		check.between("air", p.Index, 0, WorstAir)
	}
}

func (check *checker) audience(a Audience) {
	check.ids("audience", a.Units)
	check.ids("audience", a.Screens)
	check.ids("audience", a.Tags)
}

func (check *checker) schedule(s Schedule) {
	check.moments("until", s.From, s.Until)
	check.require("until", s.Until == 0 || s.From < s.Until)
	check.require("week", len(s.Week) == 0 || len(s.Week) == daysInWeek && len(s.Parts) == 0)

	for _, parts := range append([][]DayPart{s.Parts}, s.Week...) {
		check.require("parts", len(parts) <= maxParts)
		for _, p := range parts {
			check.require("parts", 0 <= p.From && p.From < endOfDay)
			check.require("parts", 0 <= p.To && p.To <= endOfDay)
		}
	}

	check.require("weekdays", len(s.Weekdays) <= daysInWeek)
	for _, d := range s.Weekdays {
		check.require("weekdays", time.Sunday <= d && d <= time.Saturday)
	}
	check.between("every_weeks", s.EveryWeeks, 0, maxEveryWeeks)
	check.require("every_weeks", s.EveryWeeks <= 1 || s.From != 0)
	check.between("week_of_month", s.WeekOfMonth, LastWeek, 4)
	check.require("except", len(s.Except) <= maxList)
}

func (check *checker) panel(p Panel) {
	check.between("panel", p.Width, 1, maxPixels)
	check.between("panel", p.Height, 1, maxPixels)
	check.between("panel", p.Diagonal, 1, maxDiagonal)
	check.between("panel", p.Distance, 1, maxDistance)
}

func (check *checker) settings(s Settings) {
	check.require("layout", slices.Contains([]Layout{QueueAlone, Beside, ContentAlone}, s.Layout))
	check.ids("tags", s.Tags)
	check.require("variants", len(s.Variants) <= len(Variants()))
	for _, v := range s.Variants {
		check.require("variants", slices.Contains(Variants(), v))
	}
	check.schedule(s.Lit)
	check.between("brightness", s.Brightness, 0, 100)
	check.between("volume", s.Volume, 0, 100)
}

func (check *checker) origin(o Origin) {
	check.id("source", string(o.ID))
	check.require("name", o.Name != "")
	check.cells("name", o.Name)
	check.require("format", slices.Contains(Formats(), o.Format))
	check.require("address", o.Address != "")
	check.link("address", o.Address)
	check.cells("area", o.Area.Code)
	check.require("area", math.Abs(o.Area.Latitude) <= 90 && math.Abs(o.Area.Longitude) <= 180)
	check.require("columns", len(o.Columns) <= check.maxColumns())
	check.reading(o.Reading)
	check.cells("encoding", o.Encoding)
	check.cells("columns", o.Columns...)
	check.between("alert_from", int(o.AlertFrom), int(Advice), int(Red))
}

func (check *checker) raiseAlert(c RaiseAlert, officeLanguage Variant) {
	check.id("alert", string(c.Alert))
	check.require("title", strings.TrimSpace(c.Title.In(officeLanguage)) != "")
	check.words("title", c.Title, MaxTitle)
	check.words("text", c.Text, MaxText)
	check.between("level", int(c.Level), int(Advice), int(Red))
	check.audience(c.Audience)
	check.require("audience", len(c.Audience.Web) == 0) // an alert may be about an intruder
	check.require("audience", !c.Audience.isEmpty() || len(c.Sites) > 0)
	check.ids("audience", c.Sites)
	check.between("minutes", c.Minutes, 1, int(MaxAlertTime/time.Minute))
}
