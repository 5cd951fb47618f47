package content

import (
	"cmp"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/text/webcode"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// A screen plays its items in an order that the office stores. The user can drag them into another
// order. The page shows the new order at once, and the office gets it afterwards. The window sends
// only one command at a time, so of several quick moves only the newest order is sent.
//
// The items that play now are not the same as those of the stored order. That order may name items
// that play only at other times, and lacks new items, which screens show first.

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

// moveTurn moves an item to a place among the items that play now, counted from zero, and selects it.
func (sc *playlistPlayer) moveTurn(id signage.ItemID, place int) {
	playing := builder.Map(sc.round.movableTurns(), func(t signage.Turn) signage.ItemID { return t.Item })

	// The slide with the web's QR code is no item, and stays last. What is dropped on it comes before it.
	if sc.round.has(webcode.ID) {
		place = min(place, len(playing)-1)
	}
	if place < 0 || place >= len(playing) || !slices.Contains(playing, id) {
		return
	}

	order := completeOrder(sc.currentScreen().Order, playing)
	move(order, slices.Index(order, id), slices.Index(order, playing[place]))
	sc.list.choose(id, false /* isUnsaved */)
	sc.reorder(order[:min(len(order), signage.MaxItems)])
}

// completeOrder returns a stored order, preceded by the playing items that it lacks.
func completeOrder(stored, playing []signage.ItemID) []signage.ItemID {
	isStored := func(id signage.ItemID) bool { return slices.Contains(stored, id) }
	return append(slices.DeleteFunc(slices.Clone(playing), isStored), stored...)
}

// move takes an element to another place, and shifts those between.
func move[T any](list []T, from, to int) {
	for step := cmp.Compare(to, from); from != to; from += step {
		list[from], list[from+step] = list[from+step], list[from]
	}
}

// reorder shows a new order at once, and leaves it for sendOrder to send. A nil order puts the newest
// items first.
func (sc *playlistPlayer) reorder(order []signage.ItemID) {
	sc.setPending(pendingOrder{stage: orderUnsent, command: signage.OrderRound{Screen: sc.round.key.screen, Items: order}})
	sc.round.playingSince = 0 // pauses the preview
}

// setPending replaces the pending order, and has the shown playlist computed anew.
func (sc *playlistPlayer) setPending(p pendingOrder) {
	sc.pending = p
	sc.round.isReordered = true
}

// sendOrder runs after each of the window's messages, and takes a pending order to its next stage.
func (sc *playlistPlayer) sendOrder() {
	isCommandUnderWay := sc.route.nav.Busy
	if isCommandUnderWay() {
		return
	}

	switch sc.pending.stage {
	case orderUnsent:
		sc.pending.stage = orderSent
		sc.sender.send(sc.pending.command, signage.Ref{}, phrase.T("editor.line_ordered"))
		if !isCommandUnderWay() { // it could not be sent, so no answer will come
			sc.setPending(pendingOrder{})
		}
	case orderSent: // the office has accepted or refused it
		sc.setPending(pendingOrder{})
	}
}
