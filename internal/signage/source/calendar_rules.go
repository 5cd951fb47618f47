package source

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/teambition/rrule-go"
)

// A recurrence rule (RRULE), such as "FREQ=WEEKLY;BYDAY=TU", is expanded by package rrule. The file
// comes from outside, so the work that its rules may cause is limited.

// maxDaysWalked is how many days the rules of one calendar may walk through together.
const maxDaysWalked = 10_000_000

// The library searches for a day that never comes, such as 30 February, until the year 9999.
// Weekdays and leap years repeat every 400 years, so rules are shifted by yearsAhead, close to that
// year. A rule that the library exhausts is charged daysToEnd.
const (
	yearsAhead = 19 * 400
	daysToEnd  = 400 * 366
)

// ErrTooMuchWork means that expanding a calendar's rules would take more than a few seconds.
var ErrTooMuchWork = errors.New("the calendar has too many repeating events: publish one with fewer")

// repeat calls visit with the wall time of each occurrence of a rule, until visit returns false. A
// wall time is what the clock in the series' zone shows, stored as a time in UTC.
func (c *calendar) repeat(rule string, s series, visit func(wall time.Time) bool) error {
	start := s.start
	options, until, err := c.parseRule(rule, start)
	count := options.Count

	// A yearly or monthly rule may start closer to now, unless it counts its occurrences from the
	// real start, or a change may move old occurrences into the future. rrule numbers its
	// frequencies from YEARLY up to SECONDLY, so a lower value is less frequent.
	if err == nil && count == 0 && s.changes == nil && options.Freq <= rrule.MONTHLY {
		start.wall = skipYears(start.wall, c.now.Add(-s.length-day), max(1, options.Interval))
	}

	// The loop below applies COUNT, since a rule that the library ends is charged daysToEnd.
	options.Count = 0
	options.Dtstart = start.wall.AddDate(yearsAhead, 0, 0)

	var r *rrule.RRule
	if err == nil {
		r, err = rrule.NewRRule(options)
	}
	if err != nil {
		return fmt.Errorf("the rule %q is not understood: %w", clean(rule, 80), err)
	}

	next := r.Iterator()
	previous := start.wall
	for n := 1; c.daysWalked <= maxDaysWalked; n++ {
		wall, more := next()
		if !more {
			c.daysWalked += daysToEnd
			return nil
		}

		wall = wall.AddDate(-yearsAhead, 0, 0)
		c.daysWalked += 3 + int(wall.Sub(previous)/day) // an occurrence takes as long as a few empty days
		if !until.IsZero() && wall.After(until) || !visit(wall) || n == count {
			return nil
		}
		previous = wall
	}
	return ErrTooMuchWork
}

// skipYears moves the start of a yearly or monthly rule towards a time, so that old anniversaries
// cost no more than new ones. It moves by a multiple of step years, which keeps the rule's rhythm,
// and not beyond the year before that time.
func skipYears(start, towards time.Time, step int) time.Time {
	years := max(0, towards.Year()-1-start.Year()) / step * step
	for start.AddDate(years, 0, 0).Day() != start.Day() { // 29 February
		years -= step
	}
	return start.AddDate(years, 0, 0)
}

// parseRule returns the options of a rule, and separately the wall time at which it ends, which is
// zero if it has no UNTIL.
func (c *calendar) parseRule(rule string, start dateTime) (options rrule.ROption, until time.Time, err error) {
	var parts []string
	for part := range strings.SplitSeq(strings.ToUpper(strings.ReplaceAll(rule, " ", "")), ";") {
		if value, isUntil := strings.CutPrefix(part, "UNTIL="); isUntil {
			end, err := c.parseDateTime(icalProperty{}, value, start.zone)
			if err != nil {
				return options, until, err
			}
			until = wallOf(end.instant(), start.zone)
			if end.isDate {
				until = end.wall.Add(day - time.Second)
			}
		} else if part != "" && !strings.HasPrefix(part, "X-") {
			parts = append(parts, part)
		}
	}

	parsed, err := rrule.StrToROption(strings.Join(parts, ";"))
	if err != nil {
		return options, until, err
	}
	options = *parsed

	// Calendar programs show a yearly rule that names only a day of the month once a year, but the
	// library would take that day of every month.
	otherParts := len(options.Bymonth) + len(options.Byweekno) + len(options.Byyearday) + len(options.Byweekday) + len(options.Bysetpos)
	if options.Freq == rrule.YEARLY && len(options.Bymonthday) > 0 && otherParts == 0 {
		options.Bymonth = []int{int(start.wall.Month())}
	}

	const maxPerDay, maxInterval, maxPositions, maxLength, maxWeeks = 24, 1000, 10, 300, 5
	perDay := max(1, len(options.Byhour)) * max(1, len(options.Byminute)) * max(1, len(options.Bysecond))
	isTooOften := options.Freq > rrule.DAILY || perDay > maxPerDay
	isTooIntricate := options.Interval > maxInterval || len(options.Bysetpos) > maxPositions || len(rule) > maxLength
	if isTooOften || isTooIntricate {
		return options, until, errors.New("it repeats too often, or is too intricate")
	}
	inMonth := options.Freq == rrule.MONTHLY || len(options.Bymonth) > 0

	// d.N is the ordinal in a weekday such as "2TU", and is negative if it counts from the end.
	if slices.ContainsFunc(options.Byweekday, func(d rrule.Weekday) bool { return inMonth && max(d.N(), -d.N()) > maxWeeks }) {
		return options, until, errors.New("no month has so many weeks")
	}
	return options, until, nil
}
