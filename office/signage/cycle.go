package signage

import (
	"slices"
	"time"
)

// picturesPerTurn is how many pictures a gallery shows at most before the next item has its turn.
const picturesPerTurn = 3

// cycle is as many rounds as it takes to show every picture of every gallery. Its long turns are in pieces.
type cycle struct {
	turns Round
	laps  int
}

func (r rotation) cycle(q Query) (c cycle) {
	portions := make([][][]Slide, len(r.shown))
	for i, one := range r.shown {
		portions[i] = inPortions(one.slides(q))
		c.laps = max(c.laps, len(portions[i]))
	}
	for lap := range c.laps {
		for i, one := range r.shown {
			c.turns = append(c.turns, Turn{Item: one.item.ID, Slides: portions[i][lap%len(portions[i])], Often: one.comesOften, lap: lap})
		}
	}
	// Outages are placed last, so that nothing else that comes often keeps them waiting.
	return c.withRepeats(func(t Turn) bool { return t.Often && !t.isNearOutage() }, 2).withRepeats(Turn.isNearOutage, 1)
}

func (t Turn) isNearOutage() bool { return t.Often && t.Slides[0].Content.Kind == Outage }

// inPortions divides a gallery's slides evenly among turns. A description stays with its picture, and any other item whole.
func inPortions(slides []Slide) [][]Slide {
	var pictures []int
	for i := range slides {
		if slides[i].Content.Kind == Gallery {
			pictures = append(pictures, i)
		}
	}
	n := len(pictures)
	if n <= picturesPerTurn {
		return [][]Slide{slides}
	}
	pictures = append(pictures, len(slides))
	portions := make([][]Slide, (n+picturesPerTurn-1)/picturesPerTurn)
	for i := range portions {
		portions[i] = slides[pictures[i*n/len(portions)]:pictures[(i+1)*n/len(portions)]]
	}
	return portions
}

// withRepeats gives some items extra turns. Between them the others get about OftenEvery, or share times as long as
// those items take together, if that is more.
func (c cycle) withRepeats(repeats func(Turn) bool, share time.Duration) cycle {
	var pieces, repeated Round
	for _, t := range c.turns {
		switch {
		case repeats(t):
			pieces, repeated = append(pieces, t), append(repeated, t)
		case t.isNearOutage():
			pieces = append(pieces, t)
		default:
			pieces = append(pieces, t.inPieces()...)
		}
	}
	if len(repeated) == 0 {
		return cycle{pieces, c.laps}
	}
	gap, extraAfter := max(OftenEvery, share*repeated.Length()/time.Duration(c.laps)), make([]Round, len(pieces))
	for i, t := range pieces {
		t.Again = true
		if repeats(t) {
			for _, at := range pieces.placesToRepeat(i, gap, repeats) {
				extraAfter[at] = append(extraAfter[at], t)
			}
		}
	}
	c.turns = nil
	for i, t := range pieces {
		c.turns = append(append(c.turns, t), extraAfter[i]...)
	}
	return c
}

// placesToRepeat returns the turns after which the one at own comes again, until its item's next. The others never take
// more than a gap and a half in between, unless a single slide does.
func (r Round) placesToRepeat(own int, gap time.Duration, repeats func(Turn) bool) (places []int) {
	var others []int
	var passed, left time.Duration
	for at := (own + 1) % len(r); r[at].Item != r[own].Item; at = (at + 1) % len(r) {
		if !repeats(r[at]) {
			others, left = append(others, at), left+r[at].Length()
		}
	}
	longest := gap * 3 / 2
	for n, at := range others {
		length := r[at].Length()
		if n > 0 && (passed+length > longest || passed >= gap && passed+left > longest) {
			places, passed = append(places, others[n-1]), 0
		}
		passed, left = passed+length, left-length
	}
	return places
}

// inPieces cuts a turn between slides, wherever it would take longer than OftenEvery.
func (t Turn) inPieces() (pieces Round) {
	piece := t
	for rest := t.Slides; len(rest) > 0; {
		n, length := 1, rest[0].Length
		for ; n < len(rest) && length+rest[n].Length <= OftenEvery; n++ {
			length += rest[n].Length
		}
		piece.Slides, rest = rest[:n], rest[n:]
		pieces = append(pieces, piece)
		piece.first, piece.Continues = piece.first+n, true
	}
	return pieces
}

// firstRound returns the first of the rounds, with the pieces joined that nothing interrupts.
func (c cycle) firstRound() (r Round) {
	for _, t := range c.turns {
		switch last := len(r) - 1; {
		case t.lap > 0 && !t.Again:
			return r
		case t.Continues && r[last].Item == t.Item:
			r[last].Slides = slices.Concat(r[last].Slides, t.Slides)
		default:
			r = append(r, t)
		}
	}
	return r
}
