package flow

import (
	"strconv"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/queue"
)

// longWait is the wait above which residents are asked whether they still want a ticket.
const longWait = 30 // minutes

// before builds the screen shown before a ticket is taken.
func (f *frame) before() {
	e, _ := f.m.service()
	title := phrase.Words(e.name.In(f.m.visit.lang))
	if f.g.large {
		f.g.header.H = 0 // free the space; the office's name has been seen already
	}
	f.g.titled(f.titleLines(e))
	body := f.g.body(true)
	left, right := f.about(e, body, f.g.large)
	if !f.g.large && f.g.crowded(body, left, right) {
		left, right = f.about(e, body, true)
	}
	part, parts := 0, 1
	if f.g.large || f.g.crowded(body, left, right) { // overflow goes to the next screen
		all := f.g.parts(body, append(left, right...))
		part, parts = min(f.m.visit.part, len(all)-1), len(all)
		left, right = all[part], nil
	}
	body = f.lowered(left, right)
	f.heading(title, e.letter)
	f.add(f.beside(body, left, right)...)
	f.actions(pagingButtons(part, parts, backButton(), f.takeButton(e)))
}

func (f *frame) takeButton(e entry) screen.Item {
	return screen.Item{ID: idTake, Label: phrase.T("kiosk.take"), Glyph: "ticket", Primary: true, Off: e.favour && !f.m.visit.favour && !f.m.arriving()}
}

// column returns the width of a column as laid out by beside.
func (f *frame) column() float32 {
	if f.g.wide {
		return columns(f.g.body(true), f.g.gap*1.6, 1, 1)[0].W
	}
	return f.g.inner()
}

// beside puts blocks into two columns, or in portrait under each other.
func (f *frame) beside(body screen.Rect, left, right []block) []screen.Item {
	if !f.g.wide || len(right) == 0 {
		return f.g.stack(body, append(left, right...))
	}
	cells := columns(body, f.g.gap*1.6, 1, 1)
	return append(f.g.stack(cells[0], left), f.g.stack(cells[1], right)...)
}

// titleLines returns the number of lines that a service's name takes next to its letter.
func (f *frame) titleLines(e entry) int {
	size := f.g.titleText()
	return min(3, f.lines(phrase.Words(e.name.In(f.m.visit.lang)), size, f.g.inner()-size*2.6))
}

// about returns a service's facts, notices and priority toggle, as two columns for landscape. If
// brief is set, the queue length and wait share one block to save space.
func (f *frame) about(e entry, body screen.Rect, brief bool) (left, right []block) {
	width := f.column()
	if f.g.large {
		width = body.W
	}
	left = f.queueing(e, width, brief)
	if f.m.arriving() {
		left = f.beforeArrival(e, width)
	} else if f.m.issuesOffline() {
		left = []block{f.notice(screen.Item{ID: "own", Glyph: "info", Label: phrase.T("kiosk.own_before")}, width)}
	} else if e.favour {
		left = append(left, f.notice(screen.Item{ID: "late", Glyph: "clock", Label: phrase.T("kiosk.only_favour")}, width))
	} else if e.served && isLong(e.expected(f.m.visit.favour)) {
		left = append(left, f.notice(screen.Item{ID: "long", Glyph: "clock", Label: phrase.T("kiosk.long_wait")}, width))
	}
	if where := whereTo(e.where, f.m.visit.lang); len(where) > 0 {
		left = append(left, f.fact(screen.Item{ID: "where", Glyph: "door", Label: phrase.T("kiosk.where"), Detail: where}, width))
	}
	if len(e.bring) > 0 {
		bring := names(e.bring, f.m.visit.lang)
		all := screen.Item{ID: "bring", Glyph: "document", Label: phrase.T("kiosk.bring"), Detail: bring}
		if f.g.large { // a long list continues on the next screen
			for i := range bring[1:] {
				all.Detail = bring[i : i+1]
				right = append(right, f.fact(all, width))
				all.ID, all.Label = "bring:"+strconv.Itoa(i+1), phrase.Text{}
			}
			all.Detail = bring[len(bring)-1:]
		}
		right = append(right, f.fact(all, width))
	}
	if cannotPrint(f.m.printer) {
		says := phrase.T("kiosk.no_paper")
		if f.m.printer == noPrinter {
			says = phrase.T("kiosk.on_screen")
		}
		paper := f.notice(screen.Item{ID: "paper", Glyph: "printer-off", Label: says}, width)
		if brief {
			left = append(left, paper)
		} else {
			right = append(right, paper)
		}
	}
	favour := f.favour(width)
	if brief {
		favour.firm, favour.most = true, favour.high
	}
	right = append(right, f.needsButton(), favour)
	for i := range right {
		if !strings.HasPrefix(right[i].item.ID, "bring") {
			right[i].sink = true
			break
		}
	}
	return left, right
}

// queueing returns the blocks for the queue length and wait. It omits an empty queue for an
// unstaffed service, which would suggest immediate service.
func (f *frame) queueing(e entry, width float32, brief bool) []block {
	wait := e.waits(e.expected(f.m.visit.favour))
	says, ask := f.wait(wait, width), !e.served && !e.resting && len(f.m.facts.staff) > 0
	if ask {
		where := append([]phrase.Text{whole(wait), phrase.T("kiosk.ask_here")}, f.m.frontOfficeDirections()...)
		says = f.fact(screen.Item{ID: "wait", Glyph: "clock", Detail: where}, width)
	}
	says.item.Private = f.m.visit.favour // the shorter wait would give it away
	switch {
	case f.m.visit.favour, !e.served && e.waiting == 0, ask && brief: // the queue length is meaningless or does not fit
		return []block{says}
	case brief:
		return []block{f.ahead(e.waiting, width, wait)}
	}
	return []block{f.ahead(e.waiting, width), says}
}

// sentences maps the keys of non-numeric waits to full sentences.
var sentences = map[string]string{
	"common.at_once":      "kiosk.paper_at_once",
	"kiosk.on_break":      "kiosk.break_now",
	"kiosk.nobody_serves": "kiosk.nobody_serves_now",
}

// whole returns a wait as a full sentence, if it has such a form.
func whole(says phrase.Text) phrase.Text {
	if sentence, ok := sentences[says.Key]; ok {
		return phrase.T(sentence)
	}
	return says
}

// wait returns the block for the expected wait.
func (f *frame) wait(says phrase.Text, width float32) block {
	it := screen.Item{ID: "wait", Glyph: "clock", Label: phrase.T("kiosk.wait"), Detail: []phrase.Text{whole(says)}}
	if it.Detail[0].Key != says.Key {
		it.Label = phrase.Text{}
	}
	return f.fact(it, width)
}

// ahead returns the block for the number of people ahead, optionally with the wait.
func (f *frame) ahead(n int, width float32, wait ...phrase.Text) block {
	it := screen.Item{ID: "ahead", Glyph: "people", Label: phrase.T("kiosk.ahead"), Detail: []phrase.Text{phrase.Plural("common.people", n)}}
	if n == 0 {
		it.Label, it.Detail[0] = phrase.Text{}, phrase.T("kiosk.nobody")
	}
	for _, says := range wait {
		it.Detail = append(it.Detail, whole(says))
	}
	return f.fact(it, width)
}

// favour returns the toggle for statutory priority, with a line on who is eligible.
func (f *frame) favour(width float32) block {
	text := f.g.pick(f.g.text, f.g.least)
	high := text * (1.25*float32(f.lines(phrase.T("kiosk.favour_who"), text, width-text*9.5)) + 2.4)
	return block{high: high, most: high * 1.2, item: screen.Item{
		ID: idFavour, Role: screen.Toggle, Label: phrase.T("kiosk.favour"), Glyph: "star",
		Detail: append(onOff(f.m.visit.favour), phrase.T("kiosk.favour_who")), On: f.m.visit.favour, Private: true,
	}}
}

// waits formats an expected wait, or the reason why no desk is calling.
func (e entry) waits(r queue.Range) phrase.Text {
	switch {
	case e.served:
		return phrase.Wait(r.From, r.To)
	case e.resting:
		return phrase.T("kiosk.on_break")
	}
	return phrase.T("kiosk.nobody_serves")
}

// unserved returns a sentence stating that no desk is calling for the service.
func (e entry) unserved() phrase.Text {
	return phrase.T(sentences[e.waits(queue.Range{}).Key])
}

// whereTo returns one line per floor, such as "pokój 5, parter", followed by the building if there
// are several.
func whereTo(places []place, lang string) []phrase.Text {
	list := make([]phrase.Text, 0, len(places))
	for _, p := range places {
		floor := i18n.Floor(lang, p.floor.In(lang))
		if signed := " (" + p.floor.PL + ")"; p.floor.In(lang) != p.floor.PL && !strings.Contains(floor, signed) {
			floor += signed // as on the signs: some languages number floors differently
		}
		rooms, floor := strings.Join(p.rooms, ", "), strings.Trim(floor+", "+p.site.In(lang), ", ")
		if len(p.rooms) > 0 && digits(p.rooms) {
			list = append(list, phrase.T(roomKey(len(p.rooms) > 1, floor != ""), "Rooms", rooms, "Floor", floor))
			continue
		}
		list = append(list, phrase.Words(strings.Trim(rooms+", "+floor, ", ")))
	}
	return list
}

func roomKey(many, floor bool) string {
	switch {
	case many && floor:
		return "kiosk.rooms_floor"
	case many:
		return "kiosk.rooms"
	case floor:
		return "kiosk.room_floor"
	}
	return "kiosk.room"
}

// digits reports whether all rooms have numbers rather than names.
func digits(rooms []string) bool {
	for _, r := range rooms {
		if r[0] < '0' || r[0] > '9' {
			return false
		}
	}
	return true
}

func names(list []plan.Names, lang string) []phrase.Text {
	texts := make([]phrase.Text, len(list))
	for i, n := range list {
		texts[i] = phrase.Words(n.In(lang))
	}
	return texts
}
