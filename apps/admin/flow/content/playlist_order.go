package content

import (
	"cmp"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/text/webcode"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// The user can drag the items of a screen's playlist into another order. The page shows the new order
// at once, and the office gets it afterwards. Only one command is under way at a time, so of several
// quick moves only the newest order is sent.

// pendingOrder is an order that the page shows although the office may not have it yet.
type pendingOrder struct {
	stage   orderStage
	command signage.OrderRound
}

type orderStage int

const (
	orderSettled orderStage = iota // there is none, and the page shows the office's order
	orderUnsent                    // it waits until no other command is under way
	orderSent                      // it waits for the office's answer
)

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
	sc.pending = pendingOrder{stage: orderUnsent, command: signage.OrderRound{Screen: sc.round.key.screen, Items: order}}
	sc.round.isReordered = true
	sc.round.playingSince = 0
}

// sendOrder runs after each message, and takes a pending order to its next stage.
func (sc *playlistPlayer) sendOrder() {
	if sc.pending.stage == orderUnsent && !sc.route.nav.Busy() {
		sc.pending.stage = orderSent
		sc.sender.send(sc.pending.command, signage.Ref{}, phrase.T("editor.line_ordered"))
	}

	// Sending makes nav busy. If it is not, the order has been answered or could not be sent.
	if sc.pending.stage == orderSent && !sc.route.nav.Busy() {
		sc.pending = pendingOrder{}
		sc.round.isReordered = true
	}
}
