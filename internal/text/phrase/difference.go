package phrase

import (
	"math"
	"time"
)

// Difference describes the size of d in one rounded unit, in the form that follows "off by". A
// unit is used from two of it on, and for about one: "90 minutes", but "1 hour".
func Difference(d time.Duration) Text {
	const day = 24 * time.Hour
	for _, unit := range []struct {
		key  string
		size time.Duration
	}{
		{"common.by_years", 365 * day}, {"common.by_days", day}, {"common.by_hours", time.Hour}, {"common.by_minutes", time.Minute},
	} {
		if n := d.Abs().Seconds() / unit.size.Seconds(); n > 1.95 || math.Abs(n-1) < 0.05 {
			return Plural(unit.key, int(math.Round(n)))
		}
	}
	return Plural("common.by_seconds", int(math.Round(d.Abs().Seconds())))
}
