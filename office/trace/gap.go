package trace

import (
	"strings"
	"time"

	"okienko/office/queue"
)

// AboutGap is the subject of the entry that a restore or a rescue leaves. It holds the time from the last command that
// was kept until the office went on. Whatever happened in between may be lost.
const AboutGap = "office/gap"

func formatGap(gap queue.Interval) string { return formatMoment(gap.From) + "/" + formatMoment(gap.To) }

// GapOf returns the time that an entry says may be lost, if it is such an entry.
func GapOf(e queue.Traced) (queue.Interval, bool) {
	if e.About != AboutGap {
		return queue.Interval{}, false
	}
	first, last, _ := strings.Cut(e.To, "/")
	from, fromErr := time.Parse(time.RFC3339, first)
	to, toErr := time.Parse(time.RFC3339, last)
	return queue.Interval{From: queue.At(from), To: queue.At(to)}, fromErr == nil && toErr == nil
}
