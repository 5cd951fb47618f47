//go:build !shiftedclock

package clock

import "time"

// Now returns the machine's current time.
func Now() time.Time { return time.Now() }
