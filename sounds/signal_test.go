package sounds

import (
	"math"
	"slices"
	"testing"
)

func TestSignalIsSoftAndUnlikeTheOtherSounds(t *testing.T) {
	p := Signal()
	if got := Loudness(p); math.Abs(got-SignalLoudness) > 1 {
		t.Errorf("%.2f LUFS, want %.0f within 1", got, SignalLoudness)
	}
	own := strength(p, signalNotes[0].frequency)
	for _, other := range slices.Concat(alarmNotes, chimeNotes) {
		if got := strength(p, other.frequency); got > own/10 {
			t.Errorf("%.0f Hz has %.4f, want under a tenth of %.4f", other.frequency, got, own)
		}
	}
}
