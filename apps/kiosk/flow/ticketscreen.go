package flow

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

// ticket builds the ticket screen: the number, as large as possible, where to wait, where to go
// and how to follow the queue. It suffices without a printed ticket.
func (f *frame) ticket() {
	t := f.m.visit.ticket
	if f.g.large {
		f.g.header.H = 0 // the number needs the height more than the office's name
	}
	f.g.titled(1)
	width, follows := f.column(), f.m.hasStatusPage(t) && !f.g.large && !f.g.short
	left, right := f.number(t, width), f.going(t, width)
	if follows {
		right = append(right, f.code(t))
	}
	if f.g.large { // the number keeps its size; overflow goes next to it
		below := 1
		if column := f.g.body(true); f.g.wide && len(left) > 2 && !f.g.tight(column, []block{left[0], left[2]}) {
			left[1], left[2], below = left[2], left[1], 2
		}
		left, right = left[:below], append(left[below:], right...)
	}
	part, parts := 0, 1
	if body := f.g.body(true); f.g.large && f.g.short && len(right) > 1 { // the rest follows on further screens
		rest := f.g.parts(body, right[1:])
		part, parts, right = min(f.m.visit.part, len(rest)), 1+len(rest), right[:1]
		if part > 0 {
			left, right = rest[part-1], nil
		}
	}
	body := f.lowered(left, right)
	f.heading(phrase.T("kiosk.your_number"), "")
	if items := f.beside(body, left, right); follows {
		f.split(items)
	} else {
		f.add(items...)
	}
	done := screen.Item{ID: idDone, Label: phrase.T("kiosk.done"), Glyph: "check", Primary: true}
	again := screen.Item{}
	if t.print == queue.NotPrinted && !cannotPrint(f.m.printer) {
		again = screen.Item{ID: idAgain, Label: phrase.T("kiosk.print_again"), Glyph: "printer"}
	}
	f.actions(pagingButtons(part, parts, again, done))
}

// hasStatusPage reports whether a ticket can be tracked remotely: the office knows it and has a status
// page.
func (m Model) hasStatusPage(t ticket) bool { return !t.offline && m.facts.status != "" }

// number returns the blocks for the number, where to wait and the print status. With large text
// the number does not shrink, and a normal print is not mentioned.
func (f *frame) number(t ticket, width float32) []block {
	window := screen.Item{ID: "number", Role: screen.Number, Label: phrase.Words(t.number), Value: t.number}
	high := f.g.text * 7
	list := []block{{item: window, high: high, most: max(high, width*0.52)}}
	if f.g.large {
		list[0].high, list[0].firm = width*0.52, true
	}
	if !t.offline { // without contact a hall shows no calls
		list = append(list, f.waiting(t.entry, width))
	}
	if !f.g.large || t.print == queue.NotPrinted || t.print == queue.NoPaper {
		paper := f.notice(printNotice(t.print), width)
		if t.print != queue.NotPrinted {
			paper.item.Role = screen.Status
		}
		list = append(list, paper)
	}
	return list
}

// waiting returns the block that says to wait for a call, and in which hall.
func (f *frame) waiting(e entry, width float32) block {
	it := screen.Item{ID: "watch", Glyph: "people", Detail: []phrase.Text{phrase.T("kiosk.until_called")}}
	if hall := e.hall.In(f.m.visit.lang); hall != "" {
		it.Glyph, it.Label, it.Detail[0] = "screen", phrase.T("kiosk.watch"), phrase.Words(hall)
	}
	return f.fact(it, width)
}

// printNotice returns the notice for a print state.
func printNotice(p queue.PrintState) screen.Item {
	it := screen.Item{ID: "print", Glyph: "printer", Label: phrase.T("kiosk.printing")}
	switch p {
	case queue.Printed:
		it.Glyph, it.Label = "check", phrase.T("kiosk.take_paper")
	case queue.NoPaper:
		it.Glyph, it.Label = "ticket", phrase.T("kiosk.remember")
	case queue.NotPrinted:
		it.Glyph, it.Label = "printer-off", phrase.T("kiosk.print_failed")
	}
	return it
}

// going returns the blocks for where to go when called and the expected wait.
func (f *frame) going(t ticket, width float32) []block {
	var list []block
	if instead := t.instead(); !instead.Empty() {
		list = append(list, f.fact(screen.Item{ID: "where", Glyph: "people", Detail: []phrase.Text{instead}}, width))
	} else if where := whereTo(t.entry.where, f.m.visit.lang); len(where) > 0 {
		label := phrase.T("kiosk.then")
		if t.offline {
			label = phrase.T("kiosk.where")
		}
		list = append(list, f.fact(screen.Item{ID: "where", Glyph: "door", Label: label, Detail: where}, width))
	}
	if why := f.m.lostHour(t); !why.Empty() && !f.g.large { // large text has said it on the screen before
		list = append(list, f.notice(screen.Item{ID: "arrival", Glyph: "calendar", Label: why}, width))
	}
	switch wait := t.entry.waits(t.wait); {
	case t.onTime:
		return append(list, f.bookedHour(t.booked, width))
	case t.offline:
		return append(list, f.notice(offlineNote(), width))
	case f.g.large && !t.favour:
		return list
	case t.favour: // the queue length would be meaningless
		return append(list, f.fact(screen.Item{
			ID: "priority", Glyph: "star", Private: true, Label: phrase.T("kiosk.favour_short"), Detail: []phrase.Text{whole(wait)},
		}, width))
	case t.ahead == 0: // "nobody" and then minutes would contradict each other
		return append(list, f.wait(wait, width))
	default:
		return append(list, f.ahead(t.ahead, width, wait))
	}
}

// codeShare is the QR code's size relative to the scanning distance: a tenth, plus its quiet zone.
const codeShare = 0.1 * 41 / 33

// code returns the block for the status page's QR code; split divides it into code and hint.
func (f *frame) code(t ticket) block {
	high := f.m.cfg.DistanceMM * codeShare * f.g.mm
	return block{high: high, most: high * 1.15, firm: true, item: screen.Item{
		ID: "code", Role: screen.Picture, Alt: phrase.T("kiosk.code_alt"), Value: f.m.facts.status + string(t.address),
	}}
}

// split adds the items, making the last one, the QR code, square and placing the hint and short
// code next to it.
func (f *frame) split(items []screen.Item) {
	last := len(items) - 1
	code := items[last]
	hint := code.Rect
	code.Rect.W = min(code.Rect.H, code.Rect.W*0.45)
	code.Rect.H = code.Rect.W
	hint.X += code.Rect.W + 2*f.g.gap
	hint.W -= code.Rect.W + 2*f.g.gap
	hint.H = code.Rect.H
	letters := []phrase.Text{phrase.T("kiosk.paper_code"), phrase.Words(queue.ShortCode(f.m.visit.ticket.id))}
	f.add(items[:last]...)
	f.add(code, screen.Item{ID: "hint", Role: screen.Caption, Label: phrase.T("kiosk.scan"), Detail: letters, Rect: hint})
}

// issuing builds the waiting screen. It accepts no input until the answer arrives or is overdue.
func (f *frame) issuing() {
	f.g.titled(f.titleLines(f.m.pending.entry))
	f.g.lower(f.g.text * posterNeeds)
	f.heading(phrase.Words(f.m.pending.entry.name.In(f.m.visit.lang)), f.m.pending.entry.letter)
	note := screen.Item{ID: "message", Glyph: "ticket", Label: phrase.T("kiosk.preparing")}
	if f.m.late() {
		note.Glyph, note.Label = "clock", phrase.T("kiosk.late")
		note.Detail = append([]phrase.Text{phrase.T("kiosk.late_wait"), phrase.T("kiosk.ask_staff")}, f.m.frontOfficeDirections()...)
		f.actions(homeButton(), screen.Item{})
	}
	f.notes(note)
}
