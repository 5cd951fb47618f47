package audittrail

import (
	"strings"
	"time"

	"okienko/office/queue"
)

// AboutGap is the subject of the entry that a restore or a rescue leaves. Its new value is the
// period from the last command that was kept until the office resumed. Whatever happened in that
// period may be lost.
const AboutGap = "office/gap"

func formatGap(gap queue.Interval) string { return formatMoment(gap.From) + "/" + formatMoment(gap.To) }

// GapOf returns the period that an [AboutGap] entry records. It returns false for any other entry.
func GapOf(e queue.Traced) (queue.Interval, bool) {
	if e.About != AboutGap {
		return queue.Interval{}, false
	}

	first, last, _ := strings.Cut(e.To, "/")
	from, fromErr := time.Parse(time.RFC3339, first)
	to, toErr := time.Parse(time.RFC3339, last)
	return queue.Interval{From: queue.At(from), To: queue.At(to)}, fromErr == nil && toErr == nil
}
