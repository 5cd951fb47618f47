package signage

import (
	"reflect"
	"slices"
	"strconv"
	"time"

	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A source is an outside address, such as a news feed or the weather service, whose data items can
// show. The rules do no I/O. One member takes a [Lease], fetches each source when it is due, and
// puts the result into the log with [ReportSource]. The result of a fetch is called an answer.
//
// For a spreadsheet, [Reading] corrects how the sheet is parsed, [Selection] says which of its
// columns and lines screens may show, and SeenShape notes that its structure has changed since an
// editor saw it (source_shape.go).

// SourceID identifies a source. The editor chooses it at random.
type SourceID string

// Format is the data format in which a source answers.
type Format string

// The formats.
const (
	Feed         Format = "feed"      // RSS or Atom
	ICalendar    Format = "icalendar" // RFC 5545
	Spreadsheet  Format = "table"     // CSV or XLSX
	CAP          Format = "cap"       // a CAP message, or Meteoalarm's list of them
	IMGWWarnings Format = "imgw_warnings"
	RSO          Format = "rso"
	IMGWWeather  Format = "imgw_weather"
	GIOSAir      Format = "gios_air"
	METForecast  Format = "met_forecast" // MET Norway's Locationforecast 2.0
)

// Formats returns all formats in display order.
func Formats() []Format {
	return []Format{Feed, ICalendar, Spreadsheet, IMGWWarnings, RSO, CAP, METForecast, IMGWWeather, GIOSAir}
}

// formats gives, for each format, the kind of item that it fills, how often it is fetched, and how
// long its data are shown without a new answer.
var formats = map[Format]struct {
	kind         Kind
	every, lasts time.Duration
}{
	Feed:         {News, 30 * time.Minute, LookAhead},
	ICalendar:    {Events, 30 * time.Minute, LookAhead},
	Spreadsheet:  {Table, time.Hour, LookAhead},
	CAP:          {Warnings, 5 * time.Minute, LookAhead},
	IMGWWarnings: {Warnings, 5 * time.Minute, LookAhead},
	RSO:          {Warnings, 5 * time.Minute, LookAhead},
	IMGWWeather:  {Weather, 15 * time.Minute, weatherLifetime},
	GIOSAir:      {Air, 20 * time.Minute, airLifetime},
	METForecast:  {Weather, 30 * time.Minute, weatherLifetime},
}

// FeatureLevel returns the level that the format needs, or zero.
func (f Format) FeatureLevel() int { return levelIf(f == METForecast, feature.METForecasts) }

// Feeds reports whether a source of this format can fill an item of kind k.
func (f Format) Feeds(k Kind) bool { return formats[f].kind == k || f == Spreadsheet && k == Chart }

// Every returns how often a source of this format is fetched.
func (f Format) Every() time.Duration { return formats[f].every }

// Origin is what an editor sets for a source.
type Origin struct {
	ID      SourceID    `json:"id"`
	Unit    plan.UnitID `json:"unit,omitempty"`
	Name    string      `json:"name"` // credited on the screen
	Format  Format      `json:"format"`
	Address string      `json:"address"` // shortened by Hint, if the whole address is encrypted in Source.Link
	Area    Area        `json:"area,omitzero"`
	Columns []string    `json:"columns,omitempty"` // of a table, by name; if empty, the first ones
	Reading Reading     `json:"reading,omitzero" level:"11"`

	Encoding string `json:"encoding,omitempty" level:"20"` // for text that is not UTF-8; it outranks the text's labels

	Selection *Selection `json:"selection,omitempty" level:"16"` // of a table; in a command, nil keeps the stored one

	AlertFrom Level `json:"alert_from,omitempty"` // warnings of this level and above raise an alert; with Advice, none does
}

// Area selects the warnings, or the station, of one place. The zero Area takes all.
type Area struct {
	Code      string  `json:"code,omitempty"` // TERYT of a county or commune; for weather, a station's number or name
	Latitude  float64 `json:"latitude,omitempty"`
	Longitude float64 `json:"longitude,omitempty"`
}

// Source is an address outside the office, with its last good answer.
type Source struct {
	Origin
	Link     Link         `json:"link,omitzero"`
	Data     Data         `json:"data,omitzero"`
	Changed  queue.Moment `json:"changed,omitempty"`  // when Data last changed
	Answered queue.Moment `json:"answered,omitempty"` // the last good answer
	Failing  queue.Moment `json:"failing,omitempty"`  // the first failure since then
	Tries    []Try        `json:"tries,omitempty"`    // the newest last
	Sample   []byte       `json:"sample,omitempty"`   // a few letters of the file, only while an editor has to choose its Encoding

	SeenShape []string `json:"seen_shape,omitempty"` // the shape of its table when an editor last saw it; set only while the table has another
}

// Try is one attempt to fetch a source.
type Try struct {
	At      queue.Moment `json:"at"`
	Failure Failure      `json:"failure,omitempty"`
}

// Failure is why a source gave no data.
type Failure string

// The failures.
const (
	Unreachable Failure = "unreachable" // no connection, or no valid certificate
	TooSlow     Failure = "too_slow"
	Declined    Failure = "declined" // an HTTP error
	TooLarge    Failure = "too_large"
	Unreadable  Failure = "unreadable" // empty, or not in the source's format
	Forbidden   Failure = "forbidden"  // an address that members refuse to fetch

	ProxySignIn     Failure = "proxy_sign_in"    // the office's proxy wants a sign-in
	UnknownEncoding Failure = "unknown_encoding" // an editor has to choose Origin.Encoding
)

// FeatureLevel returns the level that the failure needs, or zero.
func (f Failure) FeatureLevel() int {
	switch f {
	case ProxySignIn:
		return feature.ProxySignInFailure
	case UnknownEncoding:
		return feature.SourceEncodings
	}
	return 0
}

// Failures returns all failures.
func Failures() []Failure {
	return []Failure{Unreachable, TooSlow, Declined, TooLarge, Unreadable, UnknownEncoding, ProxySignIn, Forbidden}
}

// Source returns the source with this ID, or false if there is none.
func (s *State) Source(id SourceID) (Source, bool) { return find(s.Sources, id) }

// Due returns when the source should next be fetched. Zero means at once.
func (s Source) Due() queue.Moment {
	const retry = 5 * time.Minute
	switch {
	case len(s.Tries) == 0:
		return 0
	case s.Failing != 0:
		return s.Tries[len(s.Tries)-1].At.Add(retry)
	}
	return s.Answered.Add(s.Format.Every())
}

// SetSource adds or changes a source. Without a Link, an unchanged address keeps the one it has.
// Saving also says that the editor has seen the table's present shape, so the source is no longer Reshaped.
// A save that changes only the Selection does not say so.
type SetSource struct {
	Origin Origin `json:"origin"`
	Link   Link   `json:"link,omitzero"` // the client adds it
}

// Kind names the command in the log.
func (SetSource) Kind() string { return "set_source" }

func (c SetSource) apply(s *State, queueState *queue.State, now queue.Moment) *queue.Refusal {
	origin := c.Origin
	old, known := s.Source(origin.ID)

	check := checkerAt(queueState)
	check.origin(origin)
	check.selection(origin.Selection)
	check.sealedLink(c.Link)
	sameAddress := origin.Address == old.Address && !c.Link.Sealed()
	if !sameAddress && queueState.AtLevel(feature.SealedLinks) { // a sealed link and its hint come together
		check.require("address", IsHint(origin.Address) == c.Link.Sealed())
	}
	if known {
		check.require("unit", origin.Unit == old.Unit)
		check.require("format", origin.Format == old.Format)
	} else {
		check.require("unit", queueState.Plan.HasUnit(origin.Unit))
	}
	check.require("format", queueState.AtLevel(origin.Format.FeatureLevel()))
	if r := check.refusal(); r != nil {
		return r
	}
	if !known && len(s.Sources) >= MaxSources {
		return refuse(SignageFull, "limit", strconv.Itoa(MaxSources))
	}

	next := Source{Origin: origin, Link: c.Link, Changed: now}
	if sameAddress {
		next.Link = old.Link
	}
	isReadAlike := origin.Area == old.Area && slices.Equal(origin.Columns, old.Columns) && reflect.DeepEqual(origin.Reading, old.Reading)
	if sameAddress && isReadAlike { // the last answer is still valid
		next = old
		next.Origin = origin
		next.SeenShape = nil
	}
	if origin.Encoding != old.Encoding { // the file is read again at once, and screens keep the last answer until then
		next.Tries = nil
		next.Sample = nil
	}

	if origin.Format == Spreadsheet && queueState.AtLevel(feature.SpreadsheetSelection) {
		next.changeSelection(old)
		if !reflect.DeepEqual(next.Data, old.Data) {
			next.Changed = now
		}
	}

	s.Sources = put(s.Sources, next)
	s.syncWarningAlerts(next, now)
	return nil
}

// RemoveSource removes a source that no published item shows, and ends its alerts.
type RemoveSource struct {
	Source SourceID `json:"source"`
}

// Kind names the command in the log.
func (RemoveSource) Kind() string { return "remove_source" }

func (c RemoveSource) apply(s *State, _ *queue.State, now queue.Moment) *queue.Refusal {
	if _, known := s.Source(c.Source); !known {
		return refuse(UnknownSource)
	}
	for _, i := range s.Items {
		if slices.ContainsFunc(i.Published(), func(e *Edition) bool { return e.Content.Source == c.Source }) {
			return refuse(SourceInUse, "title", i.Live.Content.MainTitle())
		}
	}
	s.Sources = remove(s.Sources, c.Source)
	s.syncWarningAlerts(Source{Origin: Origin{ID: c.Source}}, now) // it lists no warnings, so its alerts end
	return nil
}

// Lease names the one member that fetches the sources.
type Lease struct {
	Machine string       `json:"machine"`
	Until   queue.Moment `json:"until"`
}

// LeaseTime is how long a lease lasts. It is enough to fetch every source once.
const LeaseTime = 2 * time.Minute

// Held reports whether the lease is in force. One that ends too far ahead was taken under a wrong clock.
func (l Lease) Held(now queue.Moment) bool { return now < l.Until && l.Until <= now.Add(2*LeaseTime) }

// LeaseSources takes or renews the lease, or hands it back.
type LeaseSources struct {
	Machine string `json:"machine"`
	Release bool   `json:"release,omitempty"`
}

// Kind names the command in the log.
func (LeaseSources) Kind() string { return "lease_sources" }

// From returns the only machine that may send the command.
func (c LeaseSources) From() string { return c.Machine }

func (c LeaseSources) apply(s *State, _ *queue.State, now queue.Moment) *queue.Refusal {
	var check checker
	check.id("machine", c.Machine)
	if r := check.refusal(); r != nil {
		return r
	}
	if s.Lease.Machine != c.Machine && s.Lease.Held(now) {
		return refuse(LeaseTaken)
	}
	s.Lease = Lease{c.Machine, now.Add(LeaseTime)}
	if c.Release {
		s.Lease.Until = 0
	}
	return nil
}

// ReportSource reports the result of fetching a source. Only the holder of the lease may send it.
type ReportSource struct {
	Machine string   `json:"machine"`
	Source  SourceID `json:"source"`
	Address string   `json:"address"` // the source's Address at the time of the fetch
	Failure Failure  `json:"failure,omitempty"`
	Data    *Data    `json:"data,omitempty"` // nil after a failure, or if nothing has changed

	Sample []byte `json:"sample,omitempty" level:"20"` // a few letters of the text, if an editor has to choose its encoding
}

// Kind names the command in the log.
func (ReportSource) Kind() string { return "report_source" }

// From returns the only machine that may send the command.
func (c ReportSource) From() string { return c.Machine }

// maxTries is how many of the latest attempts a source keeps.
const maxTries = 12

// maxSampleBytes limits ReportSource.Sample.
const maxSampleBytes = 256

func (c ReportSource) apply(s *State, queueState *queue.State, now queue.Moment) *queue.Refusal {
	source, known := s.Source(c.Source)
	switch {
	case !known || source.Address != c.Address:
		return refuse(UnknownSource)
	case s.Lease.Machine != c.Machine:
		return refuse(LeaseTaken)
	}

	check := checkerAt(queueState)
	if c.Failure != "" {
		isKnown := slices.Contains(Failures(), c.Failure) && queueState.AtLevel(c.Failure.FeatureLevel())
		check.require("failure", isKnown && c.Data == nil)
	}
	mayAskEncoding := c.Failure == UnknownEncoding || c.Failure == "" && queueState.AtLevel(feature.FeedEncodingQuestions)
	check.require("sample", len(c.Sample) == 0 || mayAskEncoding && len(c.Sample) <= maxSampleBytes)
	if c.Data != nil {
		check.data(*c.Data)
	}
	if r := check.refusal(); r != nil {
		return r
	}

	rowsBefore := source.Data.Events
	keptTries := source.Tries[max(0, len(source.Tries)-maxTries+1):] // leaves room for this one
	source.Tries = append(slices.Clone(keptTries), Try{now, c.Failure})
	source.Sample = c.Sample
	if c.Failure != "" {
		source.Failing = earlier(source.Failing, now)
	} else {
		source.Answered = now
		source.Failing = 0
	}

	if c.Data != nil && !reflect.DeepEqual(*c.Data, source.Data) {
		if queueState.AtLevel(feature.CheckedCharts) {
			source.updateSeenShape(c.Data.Table)
		}
		// The selection is stored twice. The old data decide it for a source that has answered before
		// feature.SpreadsheetSelection, and the new data for one that answers for the first time.
		selects := source.Format == Spreadsheet && queueState.AtLevel(feature.SpreadsheetSelection)
		if selects {
			source.storeSelection()
		}
		source.Data = *c.Data
		source.Changed = now
		if selects {
			source.storeSelection()
		}
	}

	s.Sources = put(s.Sources, source)
	if !slices.Equal(rowsBefore, source.Data.Events) {
		s.updateMarksForSource(source, rowsBefore)
	}
	s.syncWarningAlerts(source, now)
	return nil
}
