package signage

import (
	"slices"
	"time"
)

// Whoever glances at a screen should be likely to see urgent news, such as a ban on drinking tap
// water. So the urgent items together get about half of a round's time, in extra turns between the
// turns of the other items.

// withUrgentHalf returns c, which has an urgent item and no extra turns yet, with all its extra
// turns.
//
// Warnings and outages must return as soon as ever, so their repeats are placed afterwards, and take
// time from the urgent items. Those then get more turns, but at most three times as much time as
// the ordinary turns of all other items, which must still run.
func (c cycle) withUrgentHalf() (full cycle) {
	const enough = 0.45 // of the round's time

	for _, ratio := range []float64{1, 1.5, 2, 3} {
		full = c.withUrgentTurns(ratio).withFrequentRepeats(c)
		urgent := full.lapLength(Turn.isUrgent) * time.Duration(full.laps)
		if urgent.Seconds() >= enough*full.turns.Length().Seconds() {
			break
		}
	}
	return full
}

// withUrgentTurns returns c with extra turns that give the urgent items ratio times as much time as
// the other items. Urgent items take these turns in rotation. After a long film they run for only
// about OftenEvery, and make up for the rest later.
func (c cycle) withUrgentTurns(ratio float64) cycle {
	pieces := c.turns.inPieces(Turn.isUrgent)

	var waiting Round // a turn of each urgent item; the first has waited longest
	moveToBack := func(t Turn) {
		t.Again = true // t is a copy, which becomes the extra turn
		waiting = append(without(waiting, func(other Turn) bool { return other.Item == t.Item }), t)
	}
	for _, t := range pieces {
		if t.isUrgent() {
			moveToBack(t)
		}
	}

	// Walk once around the round, from its first urgent turn. Each other turn adds to the time that
	// is owed to the urgent items, and extra turns before it pay that off.
	extraAfter := make([]Round, len(pieces))
	var owed, inARow time.Duration
	first := slices.IndexFunc(pieces, Turn.isUrgent)
	for n := range pieces {
		t := pieces[(first+n)%len(pieces)]
		if t.isUrgent() {
			owed -= t.Length()
			inARow += t.Length()
			moveToBack(t)
			continue
		}

		owed += time.Duration(ratio * float64(t.Length()))
		previous := (first + n - 1) % len(pieces)
		for next := waiting[0]; owed > next.Length()/2 && inARow < OftenEvery; next = waiting[0] {
			extraAfter[previous] = append(extraAfter[previous], next)
			owed -= next.Length()
			inARow += next.Length()
			moveToBack(next)
		}
		inARow = 0
	}
	return cycle{pieces.withExtras(extraAfter), c.laps}
}
