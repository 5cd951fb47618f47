package account

import (
	"slices"
	"time"

	"okienko/office/audittrail"
	"okienko/office/calendar"
	"okienko/office/queue"
)

// A restore or a rescue can lose the latest commands. The audit trail records that period as a gap
// (see [audittrail.AboutGap]), and an account mentions it, since a ticket or its steps may be missing.

// gapsOn returns the gaps that overlap the office's hours on a date. A gap's entry is in the day
// with which the office resumed, which may be the day before that date or the day after it.
func (s Shelf) gapsOn(date string) (gaps []queue.Interval) {
	day, err := calendar.ParseDate(date)
	if err != nil {
		return nil
	}

	// Read the business day before date, date itself if the shelf has it, and the next business day.
	// first is the index of date or, if that day is lost, of the next day.
	var open queue.Interval
	first, _ := slices.BinarySearch(s.Dates, date)
	for i := max(0, first-1); i < len(s.Dates) && (i <= first || s.Dates[i-1] == date); i++ {
		d, _ := s.Read(i) // a day whose file is missing adds nothing
		if d.Date == date {
			open = queue.Interval{From: d.Opens, To: d.Closes}
		}
		for _, e := range d.Traced {
			if gap, ok := audittrail.GapOf(e); ok {
				gaps = append(gaps, gap)
			}
		}
	}

	if gaps != nil && open.IsZero() { // the whole day may be lost, with its hours
		start := time.Date(day.Year, day.Month, day.Day, 0, 0, 0, 0, s.Zone)
		open = queue.Interval{From: queue.At(start), To: queue.At(start.AddDate(0, 0, 1))}
	}
	return overlapping(gaps, open)
}

// gapsWhileQueued returns the gaps in which something may have happened to the ticket, since it had
// been issued and had not ended.
func (a Account) gapsWhileQueued(gaps []queue.Interval) (during []queue.Interval) {
	for _, gap := range gaps {
		// The ticket had ended if its last step is not later than the start of the gap. A gap
		// begins with the last command that was kept, and its start is cut to whole seconds. So a
		// step less than a second after that start may be that very command.
		hadEnded := !a.Phase.Live() && len(a.Steps) > 0 && a.Steps[len(a.Steps)-1].At.Since(gap.From) < time.Second
		if a.Issued < gap.To && !hadEnded {
			during = append(during, gap)
		}
	}
	return during
}

func overlapping(all []queue.Interval, with queue.Interval) (kept []queue.Interval) {
	for _, one := range all {
		if one.From < with.To && with.From < one.To {
			kept = append(kept, one)
		}
	}
	return kept
}
