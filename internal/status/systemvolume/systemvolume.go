// Package systemvolume caches the volume and the name of the system's default sound output. Package
// sounds/device records them whenever it looks for a loudspeaker, so that a status report need not
// query a sound service that may hang.
package systemvolume

import (
	"math"
	"sync/atomic"
)

// Level is how loudly the system plays this program. It combines the output's volume with the
// program's own volume in the system's mixer. It is zero if there is no output, or the system does
// not report a volume.
type Level struct {
	Muted   bool
	Percent int // as the system's own controls show it; 0 while it is muted
}

// Of returns the level of an output for a volume on a scale where 1 is full. A volume of 0 counts
// as muted.
func Of(isMuted bool, volume float64) Level {
	if isMuted || volume == 0 {
		return Level{Muted: true}
	}
	return Level{Percent: max(1, int(math.Round(100*volume)))}
}

// Through returns how loud an output is for a stream that has a level of its own. A stream whose level
// is unknown changes nothing.
func (l Level) Through(stream Level) Level {
	switch {
	case l.Muted || stream.Muted:
		return Level{Muted: true}
	case l.Percent == 0 || stream.Percent == 0:
		return l
	}
	return Of(false, float64(l.Percent*stream.Percent)/(100*100))
}

// last holds the Level that Record stored last.
var last atomic.Value

// Record stores a level that has just been read.
func Record(l Level) { last.Store(l) }

// Last returns the level that was recorded last, or the zero Level if there is none.
func Last() Level {
	l, _ := last.Load().(Level)
	return l
}

// lastOutput holds the name that RecordOutput stored last.
var lastOutput atomic.Value

// RecordOutput stores the name of the default output, or "" if there is none.
func RecordOutput(name string) { lastOutput.Store(name) }

// LastOutput returns the name that was recorded last, or "" if there is none.
func LastOutput() string {
	name, _ := lastOutput.Load().(string)
	return name
}
