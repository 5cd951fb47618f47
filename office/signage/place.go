package signage

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/queue"
)

// Place is how far a screen has come in its round. New data change slides, their number and their
// length, but not the place, so every item has its turn however often a source changes.
type Place struct {
	rotation queue.Moment // when the rotation began; in any other rotation the place is ignored
	newest   queue.Moment // when the item that began the round was changed

	after  position // the last slide of an ordinary turn that has begun
	extras int      // how many extra turns have begun since
	shown  position // the same as after, or a slide of an extra turn

	// Times since the rotation began, without pauses.
	began, ends time.Duration // of the slide
	seen        time.Duration // when the place was computed
}

// position names a slide in a way that outlasts changes to other items.
type position struct {
	item       ItemID
	lap, slide int
}

// play returns the slide to show at q.At and its place, going on from q.Place.
func (r rotation) play(c cycle, q Query) (Slide, Place) {
	var paused time.Duration
	if q.Paused.Rotation == r.since {
		paused = q.Paused.For.Truncate(time.Millisecond)
	}
	p, now := q.Place, max(0, q.At.Since(r.since)-paused)
	changed := min(now, max(p.seen, r.changed.Since(r.since)-paused))
	newest := slices.MaxFunc(r.shown, func(a, b candidate) int { return cmp.Compare(a.item.Switched, b.item.Switched) }).item

	var rest []Slide // of the present turn
	next := c.ordinaryTurn(position{item: newest.ID})
	switch {
	case p.shown.item == "" || p.rotation != r.since || now < p.began: // start again, so that an editor's correction appears at once
		p = Place{rotation: r.since, newest: newest.Switched}
	case newest.Switched == r.since && p.newest < r.since: // start again for a new edition whose file or data came late
		p = Place{rotation: r.since, newest: newest.Switched, ends: changed}
	default:
		next = r.turnAfter(c, p, q.Screen.Order)
		if i := c.ordinaryTurn(p.shown); i >= 0 && p.shown.slide < c.turns[i].first+len(c.turns[i].Slides) {
			rest = c.turns[i].Slides[p.shown.slide-c.turns[i].first:]
		} else {
			p.ends = min(p.ends, changed) // its slide is gone
		}
	}
	for length := c.turns.Length(); len(rest) == 0 || p.ends <= now; {
		if len(rest) > 1 {
			rest, p.shown.slide = rest[1:], p.shown.slide+1
		} else {
			turn := c.turns[next]
			p.ends += (now - p.ends) / length * length
			rest, p.shown, next = turn.Slides, position{turn.Item, turn.lap, turn.first}, (next+1)%len(c.turns)
			p.extras++
			if !turn.Again {
				p.extras = 0
			}
		}
		if p.extras == 0 {
			p.after = p.shown
		}
		p.began, p.ends = p.ends, p.ends+rest[0].Length
	}
	slide := rest[0]
	slide.Length, p.seen = p.ends-p.began, now
	return slide, p
}

// ordinaryTurn returns the index of the piece of an item's own turn that has a slide, or of its last piece if the slide
// is gone, or -1 if the item is.
func (c cycle) ordinaryTurn(at position) int {
	for i, t := range slices.Backward(c.turns) {
		if t.Item == at.item && !t.Again && t.lap == at.lap%c.laps && t.first <= at.slide {
			return i
		}
	}
	return -1
}

// turnAfter returns the index of the turn that follows a place. If extra turns have moved or an item
// has lost its data meanwhile, that is the next ordinary one.
func (r rotation) turnAfter(c cycle, p Place, order []ItemID) int {
	if i := c.ordinaryTurn(p.after); i >= 0 {
		for last := i + p.extras; i < last && i+1 < len(c.turns) && c.turns[i+1].Again; {
			i++
		}
		return (i + 1) % len(c.turns)
	}
	all := without(r.all, func(one candidate) bool { return one.verdict != Shown && one.item.ID != p.after.item })
	arrange(all, order)
	next := slices.IndexFunc(all, func(one candidate) bool { return one.item.ID == p.after.item }) + 1
	return c.ordinaryTurn(position{item: all[next%len(all)].item.ID, lap: p.after.lap + next/len(all)})
}
