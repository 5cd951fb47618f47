package flow

import (
	"cmp"
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/internal/ui/screen"
	"okienko/office/public"
	"okienko/office/queue"
)

// This file builds the screen of a new ticket from blocks, which are items with the heights that
// they need. A fact is a block of information, such as the room or the wait. Large text leaves
// little room, so most of the logic decides what stays on the first screen. A holder is "fetched"
// if staff come for them instead of calling them to a desk. Ems are multiples of the text size.

// Failure is the value of a notice that something went wrong.
const Failure = "failure"

// ticketPage builds the ticket screen: the number, as large as possible, and then the steps in
// their order: take the paper, wait, go. It suffices without a printed ticket. Somebody who can
// rely on the paper gets numberPage instead.
func (f *frame) ticketPage() {
	t := f.model.session.ticket
	if f.grid.large {
		f.grid.header.H = 0 // the number needs the height more than the office's name
	}
	f.grid.placeTitle(1)
	if f.model.paperSuffices() && !t.answer.Advice.Given() && !t.answer.BeforeOpening {
		f.numberPage(t)
		return
	}

	width := f.columnWidth()
	showsQR := f.model.snapshot.hasStatusPage(t) && t.turn == nil && !f.grid.large && !f.grid.short
	number := f.numberBlock(t, width)
	paper := f.printStatus(t, width)
	left := []block{number, paper}
	right := f.directionBlocks(t, width)
	if f.grid.large {
		right = append(f.hallBlocks(t, width), right...)
	} else {
		left = append(left, f.hallBlocks(t, width)...)
	}
	if showsQR {
		right = append(right, f.qrBlock(t))
	}

	// again is the button to the left of Done: "print again" after a failure. paged may put a paging button in its place.
	var again screen.Item
	if t.print == queue.NotPrinted && !cannotPrint(f.model.printer) {
		again = screen.Item{ID: idPrintAgain, Label: phrase.T("kiosk.print_again"), Glyph: "printer"}
	}

	body := f.reachableBody(left, right)
	if f.grid.large && f.grid.landscape {
		f.largeTicket(body, number, paper, right, again)
		return
	}

	f.heading(t.title())
	switch {
	case f.grid.large:
		all := append(left, right...)
		room := body
		if again.ID != "" && f.grid.isTooTight(body, all) { // the paging button needs a place of its own
			room = f.grid.roomBeside(body, screen.Rect{}, []block{f.secondaryButton(again)})
		}
		again = f.paged(body, screen.Rect{} /* no side panel */, f.essentialsFirst(room, all), nil /* no controls */, again)
	case showsQR:
		f.addWithQRHint(f.layOutColumns(body, left, right))
	default:
		f.add(f.layOutColumns(body, left, right)...)
	}
	f.actions(f.model.orGiveBack(again), doneButton())
}

// numberPage shows only the number, and what becomes of the paper.
func (f *frame) numberPage(t ticket) {
	body := f.grid.body(withActionRow)
	body.X += (body.W - f.columnWidth()) / 2
	body.W = f.columnWidth()

	paper := printNotice(t.print)
	paper.Role = screen.Message
	paper.Minor = true

	// The notice about the paper is 6 to 10 ems high. Both blocks are centred in the body.
	blocks := []block{f.numberBlock(t, body.W), {item: paper, height: f.grid.text * 6, maxHeight: f.grid.text * 10}}
	spare := body.H - blocks[0].maxHeight - f.grid.gap - blocks[1].maxHeight

	f.heading(t.title())
	f.add(f.grid.stack(below(body, body.Y+spare/2), blocks)...)
	f.actions(f.model.orGiveBack(screen.Item{}), doneButton())
}

func (t ticket) title() phrase.Text {
	if family := t.familyText(); !family.Empty() {
		return family
	}
	return phrase.T("kiosk.your_number")
}

// familyText says for how many people a ticket is. It is empty for one.
func (t ticket) familyText() phrase.Text {
	if t.people < 2 {
		return phrase.Text{}
	}
	return phrase.Plural("arrival.ticket_for", t.people)
}

func doneButton() screen.Item {
	return screen.Item{ID: idDone, Label: phrase.T("kiosk.done"), Glyph: "check", Primary: true}
}

// largeTicket lays a ticket out with large text in landscape. Somebody who has no paper needs the
// room and the wait most. On a low screen the notice about the paper therefore gets shorter, and
// the paging button moves beside the title.
func (f *frame) largeTicket(body screen.Rect, number, paper block, facts []block, again screen.Item) {
	cells := f.grid.twoColumns(body)

	// The screen is low if the number, above the notice at its least height, would be flatter than
	// minNumberAspect.
	isLow := body.H-f.grid.gap-paper.minHeight < cells[0].W*minNumberAspect
	if key := briefKeys[paper.item.Label.Key]; isLow && key != "" {
		it := paper.item
		it.Label = phrase.T(key)
		paper = f.notice(it, cells[0].W)
		paper.item.Role = it.Role
	}

	left := []block{number, paper}
	// The notice about the paper stays below the number if that leaves the number high enough. Otherwise it leads the facts.
	if room := body.H - f.grid.gap - paper.minHeight; room >= cells[0].W*minNumberAspect {
		left[0].height = min(number.height, room-1) // one pixel to spare
	} else {
		left = []block{number}
		facts = append([]block{paper}, facts...)
	}

	facts = f.essentialsFirst(cells[1], facts)

	// The paging button normally takes the slot to the left of Done. If "print again" is there, it
	// gets pagerArea instead: the right half of the title's row.
	var pagerArea screen.Rect
	height := f.secondaryButton(again).height + 1
	if again.ID != "" && f.grid.isTooTight(cells[1], facts) {
		pagerArea = screen.Rect{X: cells[1].X, Y: body.Y - f.grid.gap - height, W: cells[1].W, H: height}
		f.grid.title.W = cells[0].W
		essential := slices.DeleteFunc(slices.Clone(facts), f.isSecondary)

		// In low mode that area may be out of reach, and the button would have to go below the
		// facts. If the essential facts would then not fit, the secondary ones are dropped, to make
		// paging unnecessary.
		if pagerArea.Y < f.grid.reachY && f.grid.isTooTight(f.grid.roomBeside(cells[1], screen.Rect{}, []block{{height: height}}), essential) {
			facts = essential
		}
	}

	f.heading(f.model.session.ticket.title())
	f.add(f.grid.stack(cells[0], left)...)
	again = f.paged(cells[1], pagerArea, facts, nil, again)
	f.actions(f.model.orGiveBack(again), doneButton())
}

// briefKeys maps the catalogue keys of notices about the paper to their shorter forms.
var briefKeys = map[string]string{"kiosk.print_failed": "kiosk.print_failed_brief", "kiosk.remember": "kiosk.remember_brief"}

// minNumberAspect is the least height of the number's frame with large text, relative to its width.
const minNumberAspect = 0.36

// essentialsFirst keeps the room and the wait on the first screen of a ticket that takes several. It gives
// up no more than it must: first the extra size of room and number, then the order of the steps, then
// some size of all facts.
func (f *frame) essentialsFirst(r screen.Rect, blocks []block) []block {
	if !f.grid.isTooTight(r, blocks) {
		return blocks
	}

	// First step: shrink the number and the room. The blocks are also sorted into essential (first)
	// and secondary (later).
	var all, first, later []block
	for _, b := range blocks {
		switch b.item.ID {
		case "number":
			b.height = min(b.height, f.grid.text*numberHeightEms, r.W*minNumberAspect)
		case "where":
			b.item.Value = "" // no longer Prominent
			b = f.fact(b.item, r.W)
		}
		all = append(all, b)
		if f.isSecondary(b) {
			later = append(later, b)
		} else {
			first = append(first, b)
		}
	}
	if !f.grid.isTooTight(r, all) {
		return all
	}

	// Second step: move the secondary blocks to the end. Third step: make the essential facts
	// smaller, but only if that is what makes them fit.
	smaller := slices.Clone(first)
	for i, b := range smaller {
		if b.item.Role == screen.Body {
			b.item.Value = modest
			smaller[i] = f.fact(b.item, r.W)
		}
	}
	if f.grid.isTooTight(r, first) && !f.grid.isTooTight(r, smaller) {
		first = smaller
	}
	return append(first, later...)
}

// isSecondary reports whether a ticket's holder can do without a block: the note on priority, or
// the hall to wait in ("watch"). Somebody who is fetched needs the hall, since staff look for them
// there.
func (f *frame) isSecondary(b block) bool {
	return b.item.ID == "priority" || b.item.ID == "watch" && !f.model.session.ticket.isFetched()
}

// The number's frame is numberHeightEms high, and may grow to numberAspect of its width.
const numberHeightEms, numberAspect = 7, 0.42

// numberBlock returns the block for the number. With large text the stack does not shrink it.
func (f *frame) numberBlock(t ticket, width float32) block {
	it := screen.Item{ID: "number", Role: screen.Number, Label: phrase.Literal(t.number), Value: t.number}
	if f.grid.large {
		return block{item: it, height: width * numberAspect, fixed: true}
	}

	height := f.grid.text * numberHeightEms
	return block{item: it, height: height, maxHeight: max(height, width*numberAspect)}
}

// printStatus returns the block that says what becomes of the paper.
func (f *frame) printStatus(t ticket, width float32) block {
	paper := f.notice(printNotice(t.print), width)
	if t.print != queue.NotPrinted {
		paper.item.Role = screen.Status
	}
	return paper
}

// mustAsk reports whether an absence has closed the ticket's service, so that its holder is told only where to ask.
// Whoever has asked staff to come to them is still told where to stay.
func (t ticket) mustAsk() bool {
	return t.answer.Advice.Cause == public.Absence && !t.offline && !t.called && t.stayHint().Empty()
}

// hallBlocks returns the block that says to wait for a call, and in which hall. Whoever is fetched is told
// only the hall.
func (f *frame) hallBlocks(t ticket, width float32) []block {
	hall := t.hall().Name.In(f.model.session.lang)
	it := screen.Item{ID: "watch", Glyph: "screen", Label: phrase.T("kiosk.watch"), Detail: []phrase.Text{phrase.Literal(hall)}}
	switch {
	// No hall is named to somebody who has been called or is sent elsewhere, nor for an offline ticket: without contact a hall shows no calls.
	// Somebody who is fetched is always told the hall, if it has a name.
	case t.turn != nil, t.mustAsk(), t.entry.venue.HasOtherAddress, t.offline && !t.isFetched(), t.isFetched() && hall == "":
		return nil
	case t.isFetched():
		it.Glyph = "door"
		it.Label = phrase.T("kiosk.wait_where")
	case hall == "":
		it.Glyph = "people"
		it.Label = phrase.Text{}
		it.Detail[0] = phrase.T("kiosk.until_called")
	}
	return []block{f.fact(it, width)}
}

// printNotice returns the notice for a print state.
func printNotice(p queue.PrintState) screen.Item {
	it := screen.Item{ID: "print", Glyph: "printer", Label: phrase.T("kiosk.printing")}
	switch p {
	case queue.Printed:
		it.Glyph, it.Label = "ticket", phrase.T("kiosk.take_paper")
	case queue.NoPaper:
		it.Glyph, it.Label = "ticket", phrase.T("kiosk.remember")
	case queue.NotPrinted:
		it.Glyph = "printer-off"
		it.Label = phrase.T("kiosk.print_failed")
		it.Value = Failure
	}
	return it
}

// directionBlocks returns the blocks for where to go when called and the expected wait. Once the
// ticket has been called, one block says what to do now.
func (f *frame) directionBlocks(t ticket, width float32) []block {
	if t.turn != nil {
		return []block{f.fact(turnItem(t.turn, f.model.session.lang, f.model.cfg.Zone), width)}
	}

	var list []block
	if instead := t.stayHint(); !instead.Empty() {
		list = append(list, f.fact(screen.Item{ID: "where", Glyph: "people", Detail: []phrase.Text{instead}}, width))
	} else if where := queuetext.Places(t.entry.venue.Places, f.model.session.lang); len(where) > 0 && !t.mustAsk() {
		label := phrase.T("kiosk.then")
		if t.offline {
			label = phrase.T("kiosk.where")
		} else if t.entry.venue.HasOtherAddress {
			label = phrase.T("kiosk.wait_at_address")
		}
		list = append(list, f.fact(screen.Item{ID: "where", Glyph: "door", Value: Prominent, Label: label, Detail: where}, width))
	}
	if why := f.model.lostTimeNote(t); !why.Empty() && !f.grid.large { // large text has said it on the screen before
		list = append(list, f.notice(screen.Item{ID: "arrival", Glyph: "calendar", Label: why}, width))
	}

	if t.offline {
		return append(list, f.notice(offlineNote(t), width))
	}

	wait := f.model.waitItem(t.answer)
	switch {
	case t.onTime:
		wait.Glyph = "calendar"
	case t.priority:
		priority := f.notice(screen.Item{ID: "priority", Glyph: "star", Label: phrase.T("kiosk.favour_short"), Private: true}, width)
		priority.item.Role = screen.Status
		wait.Private = true
		list = append(list, priority)
	}
	return append(list, f.fact(wait, width))
}

// turnItem says what the holder of a ticket that no longer waits should do.
func turnItem(t *public.Ticket, lang string, zone *time.Location) screen.Item {
	it := screen.Item{ID: "where", Glyph: cmp.Or(stepGlyphs[t.Step()], "info"), Value: Prominent}
	if t.Step() == public.StepGo {
		it.Label = phrase.T("kiosk.your_turn")
		it.Detail = []phrase.Text{queuetext.Destination(t.Call, lang)}
	} else {
		it.Detail = queuetext.Standing(t, lang, zone)
	}
	return it
}

// codeShare is the QR code's size relative to the scanning distance: a tenth, plus its quiet zone.
// A code of 33 modules has a blank margin of 4 on each side, which makes 41.
const codeShare = 0.1 * 41 / 33

// qrBlock returns the block for the status page's QR code; addWithQRHint divides it into code and hint.
func (f *frame) qrBlock(t ticket) block {
	height := f.model.cfg.DistanceMM * codeShare * f.grid.mm
	return block{height: height, maxHeight: height * 1.15, fixed: true, item: screen.Item{
		ID: "code", Role: screen.Picture, Alt: phrase.T("kiosk.code_alt"), Value: f.model.snapshot.statusURL + string(t.address),
	}}
}

// addWithQRHint adds the items, making the last one, the QR code, square and placing the hint and short
// code next to it.
func (f *frame) addWithQRHint(items []screen.Item) {
	last := len(items) - 1
	code := items[last]
	hint := code.Rect

	const maxShareOfWidth = 0.45
	code.Rect.W = min(code.Rect.H, code.Rect.W*maxShareOfWidth)
	code.Rect.H = code.Rect.W
	hint.X += code.Rect.W + 2*f.grid.gap
	hint.W -= code.Rect.W + 2*f.grid.gap
	hint.H = code.Rect.H

	letters := []phrase.Text{f.model.snapshot.typedAddress(), phrase.Literal(queue.ShortCode(f.model.session.ticket.id))}
	f.add(items[:last]...)
	text := phrase.T("kiosk.scan")
	if f.model.session.ticket.isFetched() { // the holder need not know when to come
		text = phrase.T("kiosk.paper_scan")
	}
	f.add(code, screen.Item{ID: "hint", Role: screen.Caption, Label: text, Detail: letters, Rect: hint})
}

// issuingPage builds the waiting screen. It accepts no input until the answer arrives or is overdue.
func (f *frame) issuingPage() {
	e := f.model.requests.current.entry
	note := screen.Item{ID: "message", Glyph: "ticket", Label: phrase.T("kiosk.preparing")}
	if f.model.isBooking() {
		e, _ = f.model.service()
		note.Glyph, note.Label = "calendar", phrase.T("comeback.booking")
	}
	f.placeServiceTitle(e)
	f.grid.lowerIntoReach(f.grid.text * messageHeightEms)
	f.minorHeading(phrase.Literal(e.name.In(f.model.session.lang)), e.glyph)
	if f.model.isIssuingSlow() {
		note.Glyph = "clock"
		note.Label = phrase.T("kiosk.late")
		note.Detail = append([]phrase.Text{phrase.T("kiosk.late_wait"), phrase.T("kiosk.ask_staff")}, f.model.frontOfficeDirections()...)
		if f.model.isBooking() { // it ends within seconds, one way or the other
			note.Detail = []phrase.Text{phrase.T("comeback.booking")}
		}
		f.actions(homeButton(), screen.Item{})
	}
	f.addMessage(note)
}
