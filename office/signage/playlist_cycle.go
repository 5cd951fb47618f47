package signage

import (
	"slices"
	"time"
)

// A screen repeats a [Round] of turns, and the code below builds it. Two things complicate that:
//   - A large gallery shows only a few pictures in each turn. So several rounds, called laps, are
//     needed to show everything.
//   - Frequent items, such as warnings, get extra turns. To make room for them, the long turns of
//     other items are cut into pieces. playlist_urgent.go adds further turns for urgent items.
//
// A turn is one appearance of an item, and the rotation is the set of items that are shown now. For
// example, a notice N and a gallery of six pictures give two laps: N G1-3, N G4-6. If a warning W is
// added and the other turns are long, extra turns of W are inserted between them.

// picturesPerTurn is how many pictures a gallery shows at most before the next item has its turn.
const picturesPerTurn = 3

// cycle is as many laps as it takes to show every picture of every gallery.
type cycle struct {
	turns Round
	laps  int
}

// cycle returns the turns of the rotation's items, with their extra turns.
func (r rotation) cycle(q Query) (c cycle) {
	portions := make([][][]Slide, len(r.shown)) // for each item, the slides of each of its turns
	for i, shown := range r.shown {
		portions[i] = inPortions(shown.slides(q))
		c.laps = max(c.laps, len(portions[i]))
	}

	// Every item has a turn in each lap. An item with fewer portions than there are laps starts
	// over.
	for lap := range c.laps {
		for i, shown := range r.shown {
			c.turns = append(c.turns, Turn{
				Item:   shown.item.ID,
				Slides: portions[i][lap%len(portions[i])],
				Often:  shown.hasExtraTurns,
				lap:    lap,
			})
		}
	}

	if slices.ContainsFunc(c.turns, Turn.isUrgent) {
		return c.withUrgentHalf()
	}
	return c.withFrequentRepeats(c)
}

// withFrequentRepeats returns c with the extra turns that keep its frequent items from waiting long.
// ordinary is the same cycle without any extra turns.
func (c cycle) withFrequentRepeats(ordinary cycle) cycle {
	isOutage := func(t Turn) bool { return t.isNearOutage() && !t.isUrgent() }
	isOtherFrequent := func(t Turn) bool { return t.Often && !t.isPressing() }
	urgent := ordinary.lapLength(Turn.isUrgent)

	// Urgent items and outages are placed last, so that no other frequent item delays them. Between
	// their repeats, the other items get at least the same time as they do. Between the repeats of
	// other frequent items, they get twice the time. An outage also waits while every urgent item
	// has a turn, which takes twice their length if they have half of the time.
	otherGap := 2 * ordinary.lapLength(isOtherFrequent)
	c = c.withRepeats(isOtherFrequent, otherGap)
	c = c.withRepeats(Turn.isUrgent, urgent)
	if urgent > 0 { // the urgent repeats may have made a warning late
		c = c.withRepeats(isOtherFrequent, otherGap)
	}
	c = c.withRepeats(isOutage, max(ordinary.lapLength(isOutage), 2*urgent))
	c.turns = c.turns.withUrgentAsOftenAsOutages()
	return c
}

// lapLength returns how long the selected turns take in an average lap.
func (c cycle) lapLength(selects func(Turn) bool) (length time.Duration) {
	for _, t := range c.turns {
		if selects(t) {
			length += t.Length()
		}
	}
	return length / time.Duration(max(1, c.laps))
}

func (t Turn) isUrgent() bool { return t.Slides[0].Urgent }

// isPressing reports whether t is the turn of an urgent item or of a frequent outage.
func (t Turn) isPressing() bool { return t.isUrgent() || t.isNearOutage() }

// isNearOutage reports whether t is a frequent outage, which normally means one of today or
// tomorrow.
func (t Turn) isNearOutage() bool { return t.Often && t.Slides[0].Content.Kind == Outage }

// inPortions divides a gallery's slides evenly among turns, and keeps each description with its
// picture. The slides of any other item form a single portion.
func inPortions(slides []Slide) [][]Slide {
	var pictures []int // the indices of the slides that are pictures
	for i := range slides {
		if slides[i].Content.Kind == Gallery {
			pictures = append(pictures, i)
		}
	}
	n := len(pictures)
	if n <= picturesPerTurn {
		return [][]Slide{slides}
	}

	// Portion i runs from picture i*n/len(portions) up to the first picture of the next portion, so
	// seven pictures give portions of 2, 2 and 3. The appended index ends the last portion.
	pictures = append(pictures, len(slides))
	portions := make([][]Slide, (n+picturesPerTurn-1)/picturesPerTurn)
	for i := range portions {
		portions[i] = slides[pictures[i*n/len(portions)]:pictures[(i+1)*n/len(portions)]]
	}
	return portions
}

// withRepeats returns c with extra turns for the items that repeats selects. Between two turns of
// such an item, the other items get about OftenEvery or minGap, whichever is more.
func (c cycle) withRepeats(repeats func(Turn) bool, minGap time.Duration) cycle {
	pieces := c.turns.inPieces(repeats)
	gap := max(OftenEvery, minGap)
	extraAfter := make([]Round, len(pieces)) // for each piece, the extra turns that follow it
	for i, t := range pieces {
		t.Again = true // t is a copy, which becomes the extra turn
		if repeats(t) {
			for _, at := range pieces.repeatPositions(i, gap, repeats) {
				extraAfter[at] = append(extraAfter[at], t)
			}
		}
	}
	return cycle{pieces.withExtras(extraAfter), c.laps}
}

// inPieces cuts the long turns of a round, to make room for extra turns. It never cuts the turns
// that staysWhole selects, or those of urgent items and frequent outages.
func (r Round) inPieces(staysWhole func(Turn) bool) (pieces Round) {
	for _, t := range r {
		if staysWhole(t) || t.isPressing() {
			pieces = append(pieces, t)
		} else {
			pieces = append(pieces, t.inPieces()...)
		}
	}
	return pieces
}

// withExtras returns the round with the turns of extraAfter[i] inserted after each turn i.
func (r Round) withExtras(extraAfter []Round) (all Round) {
	for i, t := range r {
		all = append(all, t)
		all = append(all, extraAfter[i]...)
	}
	return all
}

// repeatPositions returns the indices of the turns after which r[own] is repeated, up to the next turn
// of the same item. Between two repeats, the items that are not repeated take at most a gap and a half,
// unless a single turn is longer.
func (r Round) repeatPositions(own int, gap time.Duration, repeats func(Turn) bool) (places []int) {
	var others []int
	var left time.Duration // the length of the other turns that are still to come

	// Collect the turns between r[own] and the same item's next turn. The round wraps around, so
	// the loop ends at own at the latest.
	for at := (own + 1) % len(r); r[at].Item != r[own].Item; at = (at + 1) % len(r) {
		if !repeats(r[at]) {
			others = append(others, at)
			left += r[at].Length()
		}
	}

	longest := gap * 3 / 2
	var passed time.Duration // since the last repeat
	for n, at := range others {
		length := r[at].Length()

		// A repeat goes before this turn if the wait would otherwise exceed longest. It also does
		// once a whole gap has passed, unless the item's own next turn comes soon enough.
		wouldBeLate := passed+length > longest
		isDue := passed >= gap && passed+left > longest
		if n > 0 && (wouldBeLate || isDue) {
			places = append(places, others[n-1])
			passed = 0
		}
		passed += length
		left -= length
	}
	return places
}

// withUrgentAsOftenAsOutages adds extra turns for each urgent item that has fewer turns than some
// outage. That can happen because an item's repeats depend on its position in the round.
func (r Round) withUrgentAsOftenAsOutages() Round {
	turns := map[ItemID]int{}
	maxOutageTurns := 0
	for _, t := range r {
		turns[t.Item]++
		if t.isNearOutage() {
			maxOutageTurns = max(maxOutageTurns, turns[t.Item])
		}
	}

	result := slices.Clone(r)
	for _, t := range r {
		t.Again = true // t is a copy, which becomes the extra turn
		for ; t.isUrgent() && turns[t.Item] < maxOutageTurns; turns[t.Item]++ {
			result = slices.Insert(result, result.farthestFrom(t.Item)+1, t)
		}
	}
	return result
}

// farthestFrom returns the index of the turn whose end is farthest in time from any turn of an
// item. The item must be in the round.
func (r Round) farthestFrom(item ItemID) (farthest int) {
	// distance adds up the turns from an index to the item's nearest turn in one direction.
	distance := func(from, step int) (d time.Duration) {
		for at := from % len(r); r[at].Item != item; at = (at + step + len(r)) % len(r) {
			d += r[at].Length()
		}
		return d
	}

	var longest time.Duration
	for at := range r {
		if d := min(distance(at, -1), distance(at+1, +1)); d > longest {
			farthest, longest = at, d
		}
	}
	return farthest
}

// inPieces cuts a turn between slides, wherever it would take longer than OftenEvery.
func (t Turn) inPieces() (pieces Round) {
	piece := t
	for rest := t.Slides; len(rest) > 0; {
		n := 1 // a piece has at least one slide, however long
		length := rest[0].Length
		for ; n < len(rest) && length+rest[n].Length <= OftenEvery; n++ {
			length += rest[n].Length
		}

		piece.Slides = rest[:n]
		rest = rest[n:]
		pieces = append(pieces, piece)
		piece.first = piece.first + n
		piece.Continues = true
	}
	return pieces
}

// firstRound returns the first lap of the cycle. It joins the pieces of a turn again if no extra
// turn lies between them.
func (c cycle) firstRound() (r Round) {
	for _, t := range c.turns {
		switch last := len(r) - 1; {
		case t.lap > 0 && !t.Again: // the second lap begins; an extra turn may be a copy from any lap
			return r
		case t.Continues && r[last].Item == t.Item:
			r[last].Slides = slices.Concat(r[last].Slides, t.Slides)
		default:
			r = append(r, t)
		}
	}
	return r
}
