package signage

import (
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The proof of play records how often and for how long each screen has shown each edition. Screens
// report their plays in batches. The state keeps daily counts for KeepDays, and then monthly counts
// for KeepMonths.

// EditionID identifies a published edition in the proof of play, which outlives the item.
type EditionID struct {
	Item     ItemID       `json:"item"`
	Unit     plan.UnitID  `json:"unit,omitempty"`
	Switched queue.Moment `json:"switched"`        // when it was published
	Label    string       `json:"label,omitempty"` // see Edition.Label
}

// Tally sums up plays. One play is one slide.
type Tally struct {
	Times   int `json:"n"`
	Seconds int `json:"s"`
	Cut     int `json:"c,omitempty"` // plays that an alert or a change ended early
}

// Plus returns the sum of two tallies.
func (t Tally) Plus(o Tally) Tally {
	return Tally{t.Times + o.Times, t.Seconds + o.Seconds, t.Cut + o.Cut}
}

// Record is the proof of play of one edition.
type Record struct {
	Edition EditionID `json:"edition"`
	Counts  []Count   `json:"counts"`
}

// Count is the tally of one screen in a day, "2026-12-24", or for older plays in a month, "2026-12".
type Count struct {
	Period string   `json:"p"`
	Screen ScreenID `json:"on"`
	Tally
}

// How long the proof of play is kept.
const (
	KeepDays   = 35
	KeepMonths = 25
	maxCounts  = 100_000 // with more counts than this, the oldest months are dropped
)

// Play is what a screen showed of one edition on a date, since its last report.
type Play struct {
	Edition EditionID     `json:"edition"`
	Date    calendar.Date `json:"date"`
	Tally   Tally         `json:"tally"`
}

// ReportPlays adds to the proof of play. A screen repeats a batch until it is accepted, and only then
// sends the next. A play that makes no sense is skipped, so that it cannot block the others.
type ReportPlays struct {
	Machine ScreenID `json:"machine"`
	Batch   string   `json:"batch"` // random
	Plays   []Play   `json:"plays"` // at most MaxPlays
}

// Kind names the command in the log.
func (ReportPlays) Kind() string { return "report_plays" }

// From returns the only machine that may send the command.
func (c ReportPlays) From() string { return string(c.Machine) }

func (c ReportPlays) apply(s *State, queueState *queue.State, now queue.Moment) *queue.Refusal {
	screen, known := s.Screen(c.Machine)
	if !known {
		return refuse(UnknownScreen)
	}

	var check checker
	check.id("batch", c.Batch)
	check.require("plays", len(c.Plays) <= MaxPlays)
	if r := check.refusal(); r != nil {
		return r
	}

	if c.Batch == screen.Batch { // it has been counted already
		return nil
	}
	screen.Batch = c.Batch
	s.Screens = put(s.Screens, screen)

	today := calendar.DateOf(now.Time(), time.UTC)
	records := slices.Clone(s.Plays)
	for _, p := range c.Plays {
		if p.isPlausible(today) {
			records = addPlay(records, p, c.Machine)
		}
	}
	s.Plays = records

	// Nothing expires while the clock may be wrong, unless there are too many counts.
	if safeToRemoveUntil(queueState, now) == now || totalCounts(records) > maxCounts {
		s.Plays = compactCounts(records, today)
	}
	return nil
}

// isPlausible reports whether a screen could have made this report. The date may be tomorrow's,
// since today is a date in UTC.
func (p Play) isPlausible(today calendar.Date) bool {
	const longestDay = 25 * 3600 // seconds
	var check checker
	check.id("item", string(p.Edition.Item))
	check.text("unit", string(p.Edition.Unit), maxID)
	check.text("label", p.Edition.Label, MaxTitle)
	check.require("date", !p.Date.IsZero() && p.Date.Before(today.AddDays(2)))
	check.between("times", p.Tally.Times, 1, longestDay)
	check.between("seconds", p.Tally.Seconds, 0, longestDay)
	check.between("cut", p.Tally.Cut, 0, p.Tally.Times)
	return check.field == ""
}

// addPlay adds a play to the record of its edition. It modifies records, but not their Counts.
func addPlay(records []Record, p Play, screen ScreenID) []Record {
	i := slices.IndexFunc(records, func(r Record) bool { return r.Edition == p.Edition })
	if i < 0 {
		i = len(records)
		records = append(records, Record{Edition: p.Edition})
	}
	records[i].Counts = addCount(slices.Clone(records[i].Counts), Count{p.Date.String(), screen, p.Tally})
	return records
}

// addCount adds c to the count of the same period and screen, in place, or else appends it.
func addCount(counts []Count, c Count) []Count {
	i := slices.IndexFunc(counts, func(v Count) bool { return v.Period == c.Period && v.Screen == c.Screen })
	if i < 0 {
		return append(counts, c)
	}
	counts[i].Tally = counts[i].Plus(c.Tally)
	return counts
}

const monthLength = len("2026-12")

// compactCounts sums old days into months, and drops the months before KeepMonths. While more than
// maxCounts are left, it drops further months, and finally the oldest records. It modifies records.
func compactCounts(records []Record, today calendar.Date) []Record {
	for months := KeepMonths; months >= 0; months-- {
		first := time.Date(today.Year, today.Month-time.Month(months), 1, 0, 0, 0, 0, time.UTC)
		records = playsSince(records, first.Format("2006-01"), today.AddDays(-KeepDays).String())
		if totalCounts(records) <= maxCounts {
			return records
		}
	}

	for over := totalCounts(records) - maxCounts; over > 0; records = records[1:] {
		over -= len(records[0].Counts)
	}
	return records
}

// playsSince drops the counts before firstMonth, and sums the daily counts before firstDay into their months.
func playsSince(records []Record, firstMonth, firstDay string) []Record {
	old := func(c Count) bool {
		isDaily := len(c.Period) > monthLength
		return c.Period < firstMonth || isDaily && c.Period < firstDay
	}
	for i, r := range records {
		if !slices.ContainsFunc(r.Counts, old) {
			continue
		}
		records[i].Counts = without(r.Counts, old)
		for _, c := range r.Counts {
			if old(c) && c.Period >= firstMonth {
				c.Period = c.Period[:monthLength]
				records[i].Counts = addCount(records[i].Counts, c)
			}
		}
	}
	return without(records, func(r Record) bool { return len(r.Counts) == 0 })
}

// totalCounts returns the number of counts in all records.
func totalCounts(records []Record) (n int) {
	for _, r := range records {
		n += len(r.Counts)
	}
	return n
}
