package audittrail

import (
	"time"

	"okienko/office/queue"
)

// mergePeriod is the period in which a machine's repeated reports, such as from a printer with a
// loose cable, are merged into one entry. It keeps a day's audit trail to a few thousand entries.
const mergePeriod = time.Minute

// Add appends entries to a day's audit trail, and returns the result. A machine's repeated report
// is merged into its recent entry instead, which modifies that element of day.
func Add(day []queue.Traced, entries ...queue.Traced) []queue.Traced {
	for _, e := range entries {
		if i := mergeTarget(day, e); i >= 0 {
			day[i].To = e.To
			day[i].Times = max(1, day[i].Times) + 1
			continue
		}
		day = append(day, e)
	}
	return day
}

// mergeTarget returns the index of the entry into which e should be merged, or -1. That is the
// latest entry about the same subject, if it is recent and has the same command and author.
func mergeTarget(day []queue.Traced, e queue.Traced) int {
	if !ruleOf[e.What].merged {
		return -1
	}

	for i := len(day) - 1; i >= 0 && e.At.Since(day[i].At) < mergePeriod; i-- {
		earlier := &day[i]
		if earlier.About != e.About {
			continue
		}
		if earlier.Machine == e.Machine && earlier.Person == e.Person && earlier.What == e.What {
			return i
		}
		return -1
	}
	return -1
}
