package feed

import "time"

// MaxMoveTime is the longest that a window's change of member may take before it counts as an outage.
const MaxMoveTime = 10 * time.Second
