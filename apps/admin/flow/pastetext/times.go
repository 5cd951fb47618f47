package pastetext

import (
	"slices"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/timescan"
	"okienko/office/calendar"
	"okienko/office/queue"
)

// This file reads how long a notice stays true. Package timescan finds its matches: phrases about
// time, which consist of parts such as a date or an hour. A match that names days becomes a mention
// once it is placed in the calendar (times_mentions.go), and the words around it give it a [role]
// (times_roles.go). Three roles count as coming days:
//
//   - event: something takes place on those days. They may end the notice, and be its period.
//   - lastDay: a deadline, for example. It may end the notice, but is no period.
//   - reached: a beginning, for example. The notice must still be shown then, and does not end there.
//
// A notice must not leave the screens while it is still true. So every coming day that its text
// names raises [Times.Last], even one that is not worth offering, and no date is offered if the
// text may go on beyond it. Nights, weekdays and durations have files of their own.

// Times is what a text says about how long it remains true. The editor is offered its Candidates as
// the day on which the item leaves the screens.
type Times struct {
	// Candidates holds the few dates that may end the text, the likeliest first. The first ends at
	// Last.
	Candidates []Date

	// Last is the midnight after the last coming day that the text names, or zero. LastDayText
	// names that day.
	Last        queue.Moment
	LastDayText string

	// UnclearWords holds words that say how long something lasts but name no certain day. There are
	// no Candidates then.
	UnclearWords string
	// IsOpenEnded is set if those words may mean any time, even long after Last.
	IsOpenEnded bool

	// Start holds the words of a beginning that is still to come: "od godz. 20:00".
	Start string

	// WrongWeekday is the first date that the text gives a wrong weekday. It is zero if there is none.
	WrongWeekday WrittenDay
}

// WrittenDay is a day, and the words of a text that name it.
type WrittenDay struct {
	Day   calendar.Date
	Words string
}

// AllowsEnd reports whether end is certainly not before any day that the text names.
func (t Times) AllowsEnd(end queue.Moment) bool { return !t.IsOpenEnded && end >= t.Last }

// Dates returns the Candidates of [ReadTimes].
func Dates(text string, now time.Time) []Date { return ReadTimes(text, now).Candidates }

// maxMatches limits the dates and times that are examined. A text with more is treated as open-ended.
const maxMatches = 200

// ReadTimes reads the days, hours and periods of a text. Dates of documents, past dates and dates
// that the text replaces do not count. now is in the office's zone.
func ReadTimes(text string, now time.Time) Times { return ReadTimesOfList(text, 0, now) }

// ReadTimesOfList is [ReadTimes] for the words around a table or a programme whose last row ends at
// rowsEnd. A title such as "Kasa w grudniu" then names no later day than its rows do.
func ReadTimesOfList(text string, rowsEnd queue.Moment, now time.Time) Times {
	r := &reader{text: text, now: now, today: calendar.DateOf(now, now.Location()), clocks: clocksIn(text)}
	if rowsEnd != 0 {
		r.lastRow = calendar.DateOf((rowsEnd - 1).Time(), now.Location())
	}

	matches := withoutOtherFigures(text, timescan.Scan(text))
	if len(matches) > maxMatches {
		r.noteUnclear(matches[len(matches)-1], true)
		return r.Times
	}

	r.collectMentions(matches)
	r.attachNights(matches)
	r.readMentions()
	for _, match := range matches {
		switch match.Kind {
		case timescan.Weekday:
			r.readWeekdays(match)
		case timescan.Clock:
			r.readHours(match)
		}
	}

	// A duration is compared with all the days, so it comes last.
	for _, match := range matches {
		if match.Kind >= timescan.Duration { // Duration or Unresolved
			r.readLength(match)
		}
	}

	// Nothing is offered if the text may go on beyond its days.
	if r.UnclearWords == "" && !calendartext.MentionsFurtherNotice(text) && !r.beginsWithoutEnd() {
		r.Candidates = r.candidates()
	}
	return r.Times
}

// reader collects the Times of one text.
type reader struct {
	Times
	text    string
	now     time.Time
	today   calendar.Date
	lastRow calendar.Date // zero unless the text belongs to a list

	clocks   []int // all times of day in the text, in minutes
	mentions []mention
	coming   []mention // the mentions that count: they are not past, replaced or uncertain
	dates    []Date    // the coming mentions that may end the text

	// mustReach is the end of the last day on which the text must still be shown, although that day
	// is no end for it, such as the day on which roadworks begin. Earlier dates are not offered.
	mustReach queue.Moment
}

func (r *reader) at(day calendar.Date, minutes int) queue.Moment {
	return queue.At(time.Date(day.Year, day.Month, day.Day, 0, minutes, 0, 0, r.now.Location()))
}

func (r *reader) endOf(day calendar.Date) queue.Moment { return r.at(day.AddDays(1), 0) }

// noteDay records that a match names a coming day, and raises Last if needed.
func (r *reader) noteDay(match timescan.Match, day calendar.Date) {
	if end := r.endOf(day); end > r.Last {
		r.Last = end
		r.LastDayText = match.WithLead().In(r.text)
	}
}

// noteDayToOutlast records a day that the text must outlast, but which is no good end for it.
func (r *reader) noteDayToOutlast(match timescan.Match, day calendar.Date) {
	r.noteDay(match, day)
	r.mustReach = max(r.mustReach, r.endOf(day))
}

// noteUnclear records a match whose meaning is unclear, so that no date is offered. isOpen says
// that the match may mean any time. Once such a match is recorded, later calls change nothing.
func (r *reader) noteUnclear(match timescan.Match, isOpen bool) {
	if !r.IsOpenEnded {
		r.UnclearWords = match.WithLead().In(r.text)
		r.IsOpenEnded = isOpen
	}
}

// noteWrongWeekday records the first date whose weekday is wrong. A date that may belong to another
// year has no certain weekday.
func (r *reader) noteWrongWeekday(m mention) {
	isYearSure := m.hasYear || !m.isFar && !r.isLikelyLastYears(m, sentenceAround(r.text, m.Span))
	if isYearSure && !m.misnamed.IsZero() && r.WrongWeekday.Words == "" {
		r.WrongWeekday = WrittenDay{Day: m.misnamed, Words: m.WithLead().In(r.text)}
	}
}

// noteStart records the first beginning that is still to come.
func (r *reader) noteStart(match timescan.Match, at queue.Moment) {
	if r.Start == "" && at > queue.At(r.now) {
		r.Start = match.WithLead().In(r.text)
	}
}

// collectMentions fills in r.mentions from the matches that name days.
func (r *reader) collectMentions(matches []timescan.Match) {
	for _, match := range matches {
		if !namesDays(match) {
			continue
		}

		m := newMention(r.withoutOldDate(match), r.today)
		if beginsNight(m, sentenceAround(r.text, match.Span)) {
			m.runOvernight()
		}
		r.mentions = append(r.mentions, m)
	}
}

// readMentions adds each mention to the result, according to its role.
func (r *reader) readMentions() {
	var nearDates []Date
	for i, m := range r.mentions {
		role := r.roleOf(i)
		if role == noRole {
			continue
		}
		if slices.ContainsFunc(m.Parts, timescan.Part.IsFrom) {
			r.noteStart(m.Match, r.beginningOf(m))
		}
		if role == unsure {
			r.noteUnclear(m.Match, true)
			r.noteWrongWeekday(m)
			continue
		}

		r.coming = append(r.coming, m)
		r.noteDay(m.Match, m.last)
		switch {
		case role == reached:
			r.noteDayToOutlast(m.Match, m.last)
		case m.Kind == timescan.NearDay:
			nearDates = append(nearDates, r.dateOf(m, role))
		default:
			r.dates = withDate(r.dates, r.dateOf(m, role))
		}
	}

	// A written date is surer than "jutro" (tomorrow), since the text may be yesterday's. So far
	// r.dates has only written dates. The near days are dropped if one of those dates has a Period.
	// A deadline has none, and neither have conflicting events that end on one day; see withDate.
	if !slices.ContainsFunc(r.dates, func(d Date) bool { return d.Period != "" }) {
		for _, d := range nearDates {
			r.dates = withDate(r.dates, d)
		}
	}
}

// beginningOf returns the first day of a mention at its first hour, or at midnight if it has none.
func (r *reader) beginningOf(m mention) queue.Moment {
	if len(m.clocks) == 0 {
		return r.at(m.first, 0)
	}
	return r.at(m.first, minutesOf(m.clocks[0]))
}

// readHours reads hours that have no day of their own. In a text without coming days they are today's.
func (r *reader) readHours(match timescan.Match) {
	if match.Parts[0].IsFrom() {
		r.noteStart(match, r.at(r.today, minutesOf(match.Parts[0])))
	}
	if len(r.coming) == 0 && crossesMidnight(match) {
		r.noteDayToOutlast(match, r.today.AddDays(1))
	}
}
