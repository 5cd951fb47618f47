package content

import (
	"cmp"
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// round is what takes turns on a screen.
type round struct {
	key          screenKey
	turns        signage.Round
	pendingOrder signage.OrderRound // shown until the office has answered
	isUnsent     bool

	turn, slide  int          // that is shown
	playingSince queue.Moment // zero unless it plays
}

func (sc *scheduler) openRound() {
	sc.momentText = ""
	sc.round = round{pendingOrder: sc.round.pendingOrder, isUnsent: sc.round.isUnsent}
	sc.route.open(roundPlace)
}

// roundScreen returns the chosen screen, in the order that the user has given it.
func (sc *scheduler) roundScreen() signage.Screen {
	v := sc.preview.chosenAmong(sc.office.ownScreens())
	if sc.round.pendingOrder.Screen == v.ID {
		v.Order = sc.round.pendingOrder.Items
	}
	return v
}

// planRound computes the round anew if it may have changed, and plays it.
func (sc *scheduler) planRound() {
	r := &sc.round
	if len(sc.office.signage.Screens) == 0 {
		r.turns = nil
		return
	}
	v := sc.roundScreen()
	at, ok := sc.office.readMoment(sc.momentText, dayStart)
	if !ok || at < sc.office.now {
		at = 0 // which stands for now
	}
	if key := (screenKey{v.ID, cmp.Or(at, sc.office.minute()), sc.office.version}); key != r.key {
		r.key = key
		r.turns = sc.office.signage.Round(sc.office.queryOn(v, cmp.Or(at, sc.office.now)))
		isStillThere := r.turn < len(r.turns) && r.turns[r.turn].Item == sc.list.chosen && r.slide < len(r.turns[r.turn].Slides)
		if !isStillThere {
			sc.showTurn(r.turnOf(sc.list.chosen))
		}
	}
	if len(r.turns) == 0 {
		return
	}
	if r.playingSince != 0 && sc.office.now.Since(r.playingSince) >= r.shown().Length {
		sc.nextSlide()
	}
	sc.preview.requestDraw(sc.list.chosen, Draw{Days: sc.office.days, Zone: sc.office.zone, Now: r.key.from, Screen: v, Slide: r.shown()})
}

// dropStaleTurns forgets slides that may have been erased, even while another page is shown.
func (sc *scheduler) dropStaleTurns() {
	if sc.round.key.version != sc.office.version {
		sc.round.turns = nil
	}
}

func (r *round) shown() *signage.Slide { return &r.turns[r.turn].Slides[r.slide] }

// turnOf returns an item's own turn, or else the first.
func (r *round) turnOf(id signage.ItemID) int {
	return max(0, slices.IndexFunc(r.turns, func(t signage.Turn) bool { return t.Item == id && !t.Again }))
}

// withoutRepeats returns one whole turn for each item.
func (r *round) withoutRepeats() (once signage.Round) {
	for _, t := range r.turns {
		last := len(once) - 1
		switch {
		case t.Again: // an extra turn of an item that comes often
		case t.Continues:
			once[last].Slides = slices.Concat(once[last].Slides, t.Slides)
		default:
			once = append(once, t)
		}
	}
	return once
}

func (sc *scheduler) showTurn(turn int) {
	r := &sc.round
	r.turn, r.slide = turn, 0
	if turn < len(r.turns) {
		sc.list.choose(r.turns[turn].Item, false)
	}
}

func (sc *scheduler) nextSlide() {
	r := &sc.round
	r.slide++
	if r.slide == len(r.turns[r.turn].Slides) {
		sc.showTurn((r.turn + 1) % len(r.turns))
	}
	if r.playingSince != 0 {
		r.playingSince = sc.office.now
	}
}

// moveTurn puts an item in another's place. Items that are not in the present round keep their order.
func (sc *scheduler) moveTurn(id signage.ItemID, to int) {
	once := sc.round.withoutRepeats()
	v := sc.roundScreen()
	on := builder.Map(once, func(t signage.Turn) signage.ItemID { return t.Item })
	if to < 0 || to >= len(on) || !slices.Contains(on, id) {
		return
	}
	unordered := slices.DeleteFunc(on, func(id signage.ItemID) bool { return slices.Contains(v.Order, id) })
	order := append(unordered, v.Order...) // screens show first what their order does not name
	move(order, slices.Index(order, id), slices.Index(order, once[to].Item))
	sc.list.choose(id, false)
	sc.reorder(order[:min(len(order), signage.MaxItems)])
}

// move takes an element to another place, and shifts those between.
func move[T any](list []T, from, to int) {
	for step := cmp.Compare(to, from); from != to; from += step {
		list[from], list[from+step] = list[from+step], list[from]
	}
}

func (sc *scheduler) reorder(order []signage.ItemID) {
	r := &sc.round
	r.pendingOrder = signage.OrderRound{Screen: r.key.screen, Items: order}
	r.isUnsent = true
	r.playingSince = 0
	sc.office.version++ // makes planRound compute the round anew
}

// sendOrder sends the newest order once the last is answered, so that quick keys are not refused.
func (sc *scheduler) sendOrder() {
	r := &sc.round
	if r.pendingOrder.Screen == "" || sc.route.nav.Busy() {
		return
	}
	if r.isUnsent {
		r.isUnsent = false
		sc.sender.send(r.pendingOrder, signage.Ref{}, phrase.T("editor.line_ordered"))
	}
	// Sending makes nav busy. If it is not, the order has been answered or could not be sent, and the office's is shown again.
	if !sc.route.nav.Busy() {
		r.pendingOrder = signage.OrderRound{}
		sc.office.version++
	}
}

func (pb *schedulePages) roundPage() {
	pb.Escape(pb.route.back)
	if len(pb.office.signage.Screens) == 0 {
		pb.noScreensNote()
		return
	}
	pb.Page.Share, pb.Page.Focus = 0.58, "round"
	pb.UseColumn(&pb.Page.Top)
	pb.dropDown("screen", pb.preview.screenOptions(pb.office.ownScreens()))
	pb.momentField()
	pb.UseColumn(&pb.Page.Left)
	v := pb.schedule.roundScreen()
	if len(pb.schedule.round.turns) == 0 {
		reason := signage.Nothing
		if v.Settings.Layout == signage.QueueAlone {
			reason = signage.QueueOnly
		}
		pb.Add(page.Block{Kind: page.Body, Text: phrase.T("editor.reason." + string(reason))})
		return
	}
	movable := pb.office.level >= signage.ContentLevel && pb.office.win.Forbids(signage.OrderRound{Screen: v.ID}) == nil
	pb.turnStrip(movable)
	pb.UseRightColumn()
	pb.player()
	if movable {
		pb.turnMoves()
	}
	if movable && len(v.Order) > 0 {
		pb.HeaderButton(pb.button("newest_first", func() { pb.schedule.reorder(nil) }), "")
	}
	if item := pb.list.item(); item.Live != nil && pb.office.may(plan.WriteContent, item.Unit) {
		pb.FooterButton(pb.button("edit", func() { pb.editor.edit(item) }), newKey)
	}
}

func (pb *schedulePages) turnStrip(movable bool) {
	r := &pb.schedule.round
	times := map[signage.ItemID]int{} // how often each item comes in one round
	for _, t := range r.turns {
		if !t.Continues {
			times[t.Item]++
		}
	}
	once := r.withoutRepeats()
	rows := builder.Map(once, func(t signage.Turn) page.Row {
		c := &t.Slides[0].Content
		row := page.Row{
			ID: string(t.Item), Glyph: kindGlyphs[c.Kind], Text: orUntitled(c.MainTitle()),
			End: phrase.Words(phrase.Stopwatch(t.Length())), On: t.Item == pb.list.chosen,
		}
		if n := times[t.Item]; n > 1 {
			row.End.Words = strconv.Itoa(n) + " × " + row.End.Words
		}
		return pb.thumbs.withPicture(row, turnPicture+row.ID)
	})
	b := pb.Rows(page.Block{Kind: page.Thumbs, ID: "round", Rows: rows, Movable: movable}, func(i int) {
		r.playingSince = 0
		pb.schedule.showTurn(r.turnOf(once[i].Item))
	})
	b.Text = phrase.T("editor.round_length", "Length", phrase.Stopwatch(r.turns.Length()))
	if movable {
		b.Hint = phrase.T("editor.round_hint")
		builder.On(pb.Builder, b.ID, func(to page.Moved) { pb.schedule.moveTurn(signage.ItemID(to.Row), to.To) })
	}
	pb.PressOnOpen(b.ID, "edit")
}

func (pb *schedulePages) player() {
	r := &pb.schedule.round
	title := orUntitled(r.shown().Content.MainTitle())
	at := r.turns[:r.turn].Length() + signage.Turn{Slides: r.turns[r.turn].Slides[:r.slide]}.Length()
	play := pb.button("play", func() { r.playingSince = pb.office.now })
	if r.playingSince != 0 {
		at += pb.office.now.Since(r.playingSince)
		play = pb.button("pause", func() { r.playingSince = 0 })
	}
	caption := phrase.Words(phrase.Stopwatch(at) + " / " + phrase.Stopwatch(r.turns.Length()))
	pb.Add(page.Block{
		Kind: page.Photos, ID: "preview", Text: title, Size: page.SmallThumbs,
		Rows: []page.Row{{Text: caption, Image: orBlank(pb.preview.drawn.Image, pb.schedule.roundScreen())}},
	})
	pb.Actions("playing", builder.WithKey(play, otherKey), pb.button("next_slide", pb.schedule.nextSlide))
	pb.Heading(title)
}

func (pb *schedulePages) turnMoves() {
	once := pb.schedule.round.withoutRepeats()
	at := slices.IndexFunc(once, func(t signage.Turn) bool { return t.Item == pb.list.chosen })
	before := pb.button("before", func() { pb.schedule.moveTurn(pb.list.chosen, at-1) })
	after := pb.button("after", func() { pb.schedule.moveTurn(pb.list.chosen, at+1) })
	before.Off, after.Off = at == 0, at == len(once)-1
	pb.Actions("order", before, after)
}
