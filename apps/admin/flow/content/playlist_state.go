package content

import (
	"cmp"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/text/webcode"
	"okienko/internal/ui/builder"
	"okienko/office/queue"
	"okienko/office/signage"
)

// playlistPlayer computes a screen's playlist, plays it in the preview, and changes its order.
type playlistPlayer struct {
	*playlistState

	office      *officeView
	route       *route
	fileChecker *fileChecker
	monitor     *monitor
	list        *itemList
	sender      *sender
	preview     *previewer
}

type playlistState struct {
	round      round
	momentText string // the moment for which the playlist is shown, as typed; empty means now
}

// cacheKey identifies the inputs of a costly result, which is valid until its key changes.
type cacheKey struct {
	screen  signage.ScreenID
	from    queue.Moment
	version int // see officeView.version
}

// ownScreens returns all screens, first those that show the content of the user's units.
func (ov *officeView) ownScreens() []signage.Screen {
	rank := func(screen signage.Screen) int {
		switch u := screen.Settings.Unit; {
		case screen.Settings.Layout == signage.QueueAlone:
			return 2
		case ov.worksFor(u):
			return 0
		}
		return 1
	}
	return slices.SortedStableFunc(slices.Values(ov.signage.Screens), func(a, b signage.Screen) int { return rank(a) - rank(b) })
}

// round is the playlist of one screen, and the user's place in it. A round is one pass through the
// playlist, and a turn is an item's time in it, with one or more slides. A frequent item also has
// extra turns (Turn.Again), which may split a long turn of another item in two (Turn.Continues).
//
// A change of the order has three states. Normally pendingOrder is zero. reorder sets it, along
// with isUnsent. sendOrder sends it when no other command is under way, and clears it once the
// office has answered.
type round struct {
	key          cacheKey
	turns        signage.Round
	webCode      signage.Item // zero unless it has a turn
	why          signage.Explanation
	gap          signage.Period     // the next time without content; zero if none is near
	pendingOrder signage.OrderRound // shown until the office has answered
	isUnsent     bool               // pendingOrder has not been sent yet

	isUnderScreens bool // it was opened from the list of screens, and is shown in that section
	keepsItem      bool // the user has chosen an item, which stays chosen even where it is not shown

	turn, slide  int          // the indexes of the slide that is shown
	playingSince queue.Moment // zero unless it plays
}

// openPlaylist opens the page at the present moment. An order that is still pending is kept.
func (sc *playlistPlayer) openPlaylist() {
	sc.momentText = ""
	sc.round = round{pendingOrder: sc.round.pendingOrder, isUnsent: sc.round.isUnsent}
	sc.round.keepsItem = sc.list.isPicked && sc.office.isStillLive(sc.list.item())
	sc.route.open(pagePlaylist)
}

// openPlaylistAt opens a screen's playlist with an item chosen, to explain whether it is shown.
func (sc *playlistPlayer) openPlaylistAt(item signage.Item, id signage.ScreenID) {
	sc.openPlaylist()
	sc.list.pick(item.ID, false)
	sc.preview.screen = id
	sc.round.keepsItem = true
}

// openWhy is like openPlaylistAt for one of the item's own screens.
func (sc *playlistPlayer) openWhy(item signage.Item) {
	sc.openPlaylistAt(item, sc.preview.chosenAmong(sc.office.screensFor(item)).ID)
}

// openUnderScreens opens a screen's playlist for the list of screens.
func (sc *playlistPlayer) openUnderScreens(id signage.ScreenID) {
	sc.openPlaylist()
	sc.preview.screen = id
	sc.round.isUnderScreens = true
	sc.round.keepsItem = false
}

func (sc *playlistPlayer) showsUnderScreens() bool {
	isOnPlaylist := sc.route.current() == pagePlaylist || sc.route.current() == pageUndo && sc.route.nav.Contains(pagePlaylist)
	return isOnPlaylist && sc.round.isUnderScreens
}

// currentScreen returns the chosen screen, with the pending order if there is one.
func (sc *playlistPlayer) currentScreen() signage.Screen {
	v := sc.preview.chosenAmong(sc.office.ownScreens())
	if sc.round.pendingOrder.Screen == v.ID {
		v.Order = sc.round.pendingOrder.Items
	}
	return v
}

// refreshPlaylist recomputes the playlist if it may have changed, advances it while it plays, and
// requests the current slide's picture.
func (sc *playlistPlayer) refreshPlaylist() {
	r := &sc.round
	if len(sc.office.signage.Screens) == 0 {
		r.turns = nil
		return
	}

	screen := sc.currentScreen()
	at, ok := sc.office.readMoment(sc.momentText, dayStart)
	if !ok || at < sc.office.now {
		at = 0 // which stands for now
	}

	if key := (cacheKey{screen.ID, cmp.Or(at, sc.office.minute()), sc.office.version}); key != r.key {
		r.key = key
		query := sc.office.queryOn(screen, cmp.Or(at, sc.office.now))

		// The screen may add a slide with the QR code of the web page, which is no stored item. So
		// the round is computed from a copy of the state that has it, and the explanations from the
		// real state.
		played, playedQuery := webcode.AddToPlaylist(sc.office.signage, query)
		r.turns = played.Round(playedQuery)
		r.webCode, _ = played.Item(webcode.ID)
		r.why = sc.office.signage.Why(query)
		r.gap = sc.office.nextGap(query)

		// The user's place follows the chosen item into the new playlist. If the item is not in it,
		// the first item is chosen instead, unless the user has asked about that item (keepsItem).
		isStillThere := r.turn < len(r.turns) && r.turns[r.turn].Item == sc.list.chosen && r.slide < len(r.turns[r.turn].Slides)
		if !isStillThere {
			r.turn, r.slide = r.turnOf(sc.list.chosen), 0
		}
		if !r.keepsItem && !r.has(sc.list.chosen) {
			sc.showTurn(0)
		}
	}

	if !r.has(sc.list.chosen) {
		r.playingSince = 0
		return
	}
	if r.playingSince != 0 && sc.office.now.Since(r.playingSince) >= r.shown().Length {
		sc.nextSlide()
	}

	// The web's QR code is not a stored item. It gets an empty ID, so that it is not forgotten as
	// if erased.
	stored, _ := sc.office.signage.Item(sc.list.chosen)
	sc.preview.requestDraw(stored.ID, DrawPreview{
		Days: sc.office.days, Zone: sc.office.zone, Now: r.key.from, Screen: screen, Slide: r.shown(),
	})
}

// dropStaleTurns forgets slides that may have been erased, even while another page is shown.
func (sc *playlistPlayer) dropStaleTurns() {
	if sc.round.key.version != sc.office.version {
		sc.round.turns = nil
	}
}

func (r *round) shown() *signage.Slide { return &r.turns[r.turn].Slides[r.slide] }

func (r *round) has(id signage.ItemID) bool {
	return slices.ContainsFunc(r.turns, func(t signage.Turn) bool { return t.Item == id })
}

// turnOf returns the index of an item's regular turn, or zero if it has none.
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

// movableTurns is like withoutRepeats, but without the web's QR code, which always comes last.
func (r *round) movableTurns() signage.Round {
	return slices.DeleteFunc(r.withoutRepeats(), func(t signage.Turn) bool { return t.Item == webcode.ID })
}

func (sc *playlistPlayer) showTurn(turn int) {
	r := &sc.round
	r.turn, r.slide = turn, 0
	if turn < len(r.turns) {
		sc.list.choose(r.turns[turn].Item, false)
	}
}

func (sc *playlistPlayer) nextSlide() {
	r := &sc.round
	r.slide++
	if r.slide == len(r.turns[r.turn].Slides) {
		sc.showTurn((r.turn + 1) % len(r.turns))
	}
	if r.playingSince != 0 {
		r.playingSince = sc.office.now
	}
}

// moveTurn moves an item to index to of movableTurns. Items that are not in the present playlist
// keep their order.
func (sc *playlistPlayer) moveTurn(id signage.ItemID, to int) {
	once := sc.round.movableTurns()
	if sc.round.has(webcode.ID) { // what is dropped on the code comes just before it
		to = min(to, len(once)-1)
	}

	v := sc.currentScreen()
	on := builder.Map(once, func(t signage.Turn) signage.ItemID { return t.Item })
	if to < 0 || to >= len(on) || !slices.Contains(on, id) {
		return
	}

	// v.Order is the screen's stored order. It may name items that are not playing now, and may
	// lack new items, which screens show first. So those are put in front, and the item then moves
	// to the place that the target has in the whole list.
	unordered := slices.DeleteFunc(on, func(id signage.ItemID) bool { return slices.Contains(v.Order, id) })
	order := append(unordered, v.Order...)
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

// reorder shows a new order at once, and leaves it for sendOrder to send.
func (sc *playlistPlayer) reorder(order []signage.ItemID) {
	r := &sc.round
	r.pendingOrder = signage.OrderRound{Screen: r.key.screen, Items: order}
	r.isUnsent = true
	r.playingSince = 0
	sc.office.version++ // makes refreshPlaylist compute the playlist anew
}

// sendOrder sends the newest order once the last is answered, so that quick keys are not refused.
func (sc *playlistPlayer) sendOrder() {
	r := &sc.round
	if r.pendingOrder.Screen == "" || sc.route.nav.Busy() {
		return
	}
	if r.isUnsent {
		r.isUnsent = false
		sc.sender.send(r.pendingOrder, signage.Ref{}, phrase.T("editor.line_ordered"))
	}

	// Sending makes nav busy. If it is not busy, the order has been answered or could not be sent,
	// and the office's order is shown again.
	if !sc.route.nav.Busy() {
		r.pendingOrder = signage.OrderRound{}
		sc.office.version++
	}
}
