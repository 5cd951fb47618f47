package source

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"html"
	"maps"
	"slices"
	"strconv"
	"time"

	"okienko/office/queue"
	"okienko/office/signage"
)

// An iCalendar file (RFC 5545) lists events, each of which may be a series that repeats by a rule.
// An event with a RECURRENCE-ID changes one occurrence of the series with the same UID. This file
// expands all of them into the coming occurrences, of which the log can store only
// signage.MaxEntries.

// calendar holds the state of reading one iCalendar file.
type calendar struct {
	zones
	now        time.Time
	changes    map[string][]component // the occurrences that differ from their series, by UID
	uses       map[string]int         // how many events or series have a UID
	daysWalked int                    // see maxDaysWalked
	events     []signage.Event
	horizon    queue.Moment               // events that begin after it would not be kept; zero while there is room
	cutOffAt   map[[2]string]queue.Moment // by title and place: the first occurrence that was dropped
}

// maxNamedInNotes is how many events or zones each kind of note to the editor names.
const maxNamedInNotes = 3

// openCalendar parses a file, and returns its reader and its events, each in its newest version.
func openCalendar(text string, now time.Time, loc *time.Location) (*calendar, []component, error) {
	file, err := parseCalendar(text)
	if err != nil {
		return nil, nil, err
	}

	c := &calendar{
		zones: zones{
			office:  loc,
			year:    now.Year(),
			defined: file.zones,
			assumed: make(map[string]bool),
			found:   make(map[string]*time.Location),
		},
		now:      now,
		uses:     make(map[string]int),
		changes:  make(map[string][]component),
		cutOffAt: make(map[[2]string]queue.Moment),
	}

	events := newestVersions(file.events)
	promoteSeries(events)
	series := make(map[string]component)
	for _, e := range events {
		uid := e.text("UID")
		if e.has("RECURRENCE-ID") {
			c.changes[uid] = append(c.changes[uid], e)
		} else {
			series[uid] = e
			c.uses[uid]++
		}
	}

	for _, e := range events {
		if e.has("RECURRENCE-ID") {
			e.inherit(series[e.text("UID")])
		}
	}
	return c, events, nil
}

// readCalendar returns the earliest of the public events that have not ended. If only some events
// can be read, it returns them with an error that wraps ErrPartial.
func readCalendar(text string, now time.Time, loc *time.Location) (d signage.Data, err error) {
	c, events, err := openCalendar(text, now, loc)
	if err != nil {
		return d, err
	}

	var unread []error
	for _, e := range events {
		err := c.add(e)
		if errors.Is(err, ErrTooMuchWork) {
			return d, err
		}
		if err != nil {
			unread = append(unread, fmt.Errorf("the event %q: %w", clean(e.text("SUMMARY"), signage.MaxCell), err))
			if len(unread) <= maxNamedInNotes {
				d.Notes = append(d.Notes, note("feeds.note_unread_event", "Title", e.label("SUMMARY")))
			}
		}
	}

	if more := len(unread) - maxNamedInNotes; more > 0 {
		d.Notes = append(d.Notes, note("feeds.note_unread_events", "Number", strconv.Itoa(more)))
	}
	assumedZones := slices.Sorted(maps.Keys(c.assumed))
	for _, name := range assumedZones[:min(len(assumedZones), maxNamedInNotes)] {
		d.Notes = append(d.Notes, note("feeds.note_zone", "Zone", clean(name, signage.MaxCell)))
	}

	d.Events = c.finalEvents()
	d.Notes = append(d.Notes, c.cancellations(events)...)

	switch {
	case len(unread) == 0:
		return d, nil
	case len(unread) == len(events):
		return d, unread[0]
	}
	return d, fmt.Errorf("%d of %d events cannot be read, such as %w; %w", len(unread), len(events), unread[0], ErrPartial)
}

// eventID returns a hash of an event's UID; the UID itself may contain somebody's address. It
// returns "" if the UID is missing or shared by several events.
func (c *calendar) eventID(e component) string {
	uid := e.text("UID")
	if uid == "" || c.uses[uid] > 1 {
		return ""
	}
	sum := sha256.Sum256([]byte(uid))
	return hex.EncodeToString(sum[:8])
}

func differOnlyInID(a, b signage.Event) bool {
	a.ID = b.ID
	return a == b
}

// newestVersions drops each event that the file also has with a higher SEQUENCE number.
func newestVersions(events []component) []component {
	version := func(e component) (key [2]string, sequence int) {
		sequence, _ = strconv.Atoi(e.text("SEQUENCE"))
		return [2]string{e.text("UID"), e.text("RECURRENCE-ID")}, sequence
	}
	newest := make(map[[2]string]int)
	for _, e := range events {
		key, sequence := version(e)
		newest[key] = max(newest[key], sequence)
	}
	return slices.DeleteFunc(events, func(e component) bool {
		key, sequence := version(e)
		return e.has("UID") && sequence < newest[key]
	})
}

// promoteSeries finds the series that Lotus Notes writes as a change to "this and future"
// occurrences of an event that the file does not have. It makes each of them an ordinary series.
func promoteSeries(events []component) {
	hasSeries := make(map[string]bool) // by UID
	for _, e := range events {
		if !e.has("RECURRENCE-ID") {
			hasSeries[e.text("UID")] = true
		}
	}

	for _, e := range events {
		repeats := e.has("RDATE") || e.has("RRULE")
		if repeats && e.first("RECURRENCE-ID").andFuture && e.has("DTSTART") && !hasSeries[e.text("UID")] {
			delete(e, "RECURRENCE-ID")
			hasSeries[e.text("UID")] = true
		}
	}
}

// inherit fills in the properties that a changed occurrence omits from those of its series.
func (c component) inherit(series component) {
	for _, name := range []string{"SUMMARY", "LOCATION", "CLASS", "STATUS"} {
		if c[name] == nil {
			c[name] = series[name]
		}
	}
	if c["DTSTART"] == nil {
		c["DTSTART"] = c["RECURRENCE-ID"]
	}
}

// cancellations returns notes that name the nearest of the coming events that are cancelled.
func (c *calendar) cancellations(events []component) (notes []signage.Note) {
	var coming []eventDetails
	for _, e := range events {
		isCancelled := e.isPublic() && !e.isShown()
		if !isCancelled {
			continue
		}
		if details, err := c.detailsOf(e); err == nil && details.start.instant().Add(details.length).After(c.now) {
			coming = append(coming, details)
		}
	}

	slices.SortStableFunc(coming, func(a, b eventDetails) int { return a.start.instant().Compare(b.start.instant()) })
	for _, details := range coming[:min(len(coming), maxNamedInNotes)] {
		notes = append(notes, note("feeds.note_cancelled", "Title", details.title, "Day", details.start.instant().In(c.office).Format("2.01.2006")))
	}
	return notes
}

func (c component) isShown() bool { return c.isPublic() && !c.is("STATUS", "CANCELLED") }

func (c component) isPublic() bool {
	return !c.is("CLASS", "PRIVATE") && !c.is("CLASS", "CONFIDENTIAL") && c.has("SUMMARY")
}

// label returns a property as text for a screen, without the HTML entities that WordPress leaves in
// it.
func (c component) label(name string) string {
	return clean(html.UnescapeString(c.text(name)), signage.MaxCell)
}

// add adds the coming occurrences of an event to c.events. Occurrences are named by their wall
// time, which is what the clock in the event's zone shows, stored as a time in UTC.
func (c *calendar) add(e component) error {
	if !e.isShown() {
		return nil
	}
	s, err := c.seriesOf(e)
	if err != nil {
		return err
	}

	added := 0
	// visit adds one occurrence, and reports whether later ones are wanted.
	visit := func(wall time.Time) bool {
		if event, isComing := s.occurrence(wall, c.now); isComing {
			// Nothing beyond the horizon is kept. A series with changes goes on, since one may make later occurrences earlier.
			if c.horizon != 0 && event.From > c.horizon && s.changes == nil {
				c.cutOff(event)
				return false
			}
			c.events = append(c.events, event)
			added++
		}

		// Go on through the past. In the future, stop once this series alone has more occurrences
		// than the log can store.
		if wall.Before(c.now) {
			return true
		}
		return added <= signage.MaxEntries && moment(wall) != 0 // zero is a year that the log cannot hold
	}

	for _, wall := range s.dates {
		visit(wall)
	}
	added = 0 // the listed dates do not count against the rule's occurrences
	if e.has("RRULE") && !e.has("RECURRENCE-ID") {
		err = c.repeat(e.first("RRULE").value, s, visit)
	}

	if len(c.events) > 4*signage.MaxEntries {
		c.trimEvents(2 * signage.MaxEntries) // with some to spare, since later events change which stay
	}
	return err
}

// trimEvents sorts the events and keeps at most limit of them. It keeps the first occurrence of
// every series before the second of any, so that a weekly class pushes out no other event. It
// records in c.cutOffAt where each series was cut, and may set c.horizon.
func (c *calendar) trimEvents(limit int) {
	slices.SortFunc(c.events, func(a, b signage.Event) int {
		return cmp.Or(
			cmp.Compare(a.From, b.From),
			cmp.Compare(a.Until, b.Until),
			cmp.Compare(a.Title, b.Title),
			cmp.Compare(a.Place, b.Place),
			cmp.Compare(a.ID, b.ID),
		)
	})
	c.events = slices.DeleteFunc(slices.CompactFunc(c.events, differOnlyInID), c.isCutOff)

	// If there are enough series to fill the limit with their first occurrences alone, nothing that
	// begins after the last of those can stay.
	all := signage.InSeries(c.events)
	if len(all) >= limit {
		c.horizon = all[limit-1][0].From
	}

	// Round n keeps occurrence n of each series, until the limit is reached.
	stays := make(map[signage.Event]bool)
	for n := 0; len(stays) < min(limit, len(c.events)) && n < limit; n++ {
		for _, series := range all {
			if n < len(series) && len(stays) < limit {
				stays[series[n]] = true
			}
		}
	}
	c.events = slices.DeleteFunc(c.events, func(e signage.Event) bool {
		if !stays[e] {
			c.cutOff(e)
		}
		return !stays[e]
	})
}

// cutOff ends a series before the occurrence e. Keeping a later occurrence would leave a gap that
// readers would take for a day off.
func (c *calendar) cutOff(e signage.Event) {
	if !c.isCutOff(e) {
		c.cutOffAt[[2]string{e.Title, e.Place}] = e.From
	}
}

func (c *calendar) isCutOff(e signage.Event) bool {
	from, cut := c.cutOffAt[[2]string{e.Title, e.Place}]
	return cut && from <= e.From
}

// finalEvents returns the events for the log, with a mark on each series that was cut off.
func (c *calendar) finalEvents() []signage.Event {
	c.trimEvents(signage.MaxEntries)
	for _, series := range signage.InSeries(c.events) {
		last := series[len(series)-1]
		_, wasCutOff := c.cutOffAt[[2]string{last.Title, last.Place}]
		c.events[slices.Index(c.events, last)].Continues = wasCutOff
	}
	return c.events
}
