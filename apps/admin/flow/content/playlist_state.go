package content

import (
	"cmp"
	"slices"

	"okienko/internal/text/webcode"
	"okienko/office/queue"
	"okienko/office/signage"
)

// A screen plays its items over and over. One pass through its playlist is a round, and an item's time
// in it is a turn, with one or more slides. A frequent item also has extra turns (Turn.Again), which
// may split a long turn of another item in two (Turn.Continues).
//
// This file computes the round of one screen, now or at a later moment, and keeps the user's place in
// it. The item at that place is also the item that is chosen in the section's list.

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
	pending    pendingOrder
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

// round is the playlist of one screen, and the user's place in it.
type round struct {
	key         cacheKey // what the next four fields were computed from
	turns       signage.Round
	webCode     signage.Item // the slide with the QR code of the web page; zero unless it has a turn
	why         signage.Explanation
	gap         signage.Period // the next time without content; zero if none is near
	isReordered bool           // the pending order has changed since they were computed

	isUnderScreens bool // it was opened from the list of screens, and is shown in that section
	keepsItem      bool // the user has chosen an item, which stays chosen even where it is not shown

	turn, slide  int          // the indexes of the slide that is shown
	playingSince queue.Moment // zero unless it plays
}

// openPlaylist opens the page at the present moment. An order that is still pending is kept.
func (sc *playlistPlayer) openPlaylist() {
	sc.momentText = ""
	sc.round = round{}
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
	if sc.pending.stage != orderSettled && sc.pending.command.Screen == v.ID {
		v.Order = sc.pending.command.Items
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
	if key := (cacheKey{screen.ID, cmp.Or(at, sc.office.minute()), sc.office.version}); key != r.key || r.isReordered {
		r.compute(sc.office, key, sc.office.queryOn(screen, cmp.Or(at, sc.office.now)))
		sc.followChosenItem()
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

// compute asks the rules for a screen's playlist. The slide with the web's QR code is no stored item,
// so the turns come from a copy of the state that has it, and the explanations from the real state.
func (r *round) compute(ov *officeView, key cacheKey, query signage.Query) {
	played, playedQuery := webcode.AddToPlaylist(ov.signage, query)
	r.key = key
	r.turns = played.Round(playedQuery)
	r.webCode, _ = played.Item(webcode.ID)
	r.why = ov.signage.Why(query)
	r.gap = ov.nextGap(query)
	r.isReordered = false
}

// followChosenItem moves the user's place to the chosen item in a new playlist. If the item is not in
// it, the first item is chosen instead, unless the user has asked about that very item.
func (sc *playlistPlayer) followChosenItem() {
	r, chosen := &sc.round, sc.list.chosen
	isStillThere := r.turn < len(r.turns) && r.turns[r.turn].Item == chosen && r.slide < len(r.turns[r.turn].Slides)
	if !isStillThere {
		r.turn, r.slide = r.turnOf(chosen), 0
	}
	if !r.keepsItem && !r.has(chosen) {
		sc.showTurn(0)
	}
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
