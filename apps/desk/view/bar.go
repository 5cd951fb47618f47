package view

import (
	"strings"

	"fyne.io/fyne/v2"

	"okienko/apps/desk/flow"
	"okienko/internal/text/phrase"
	"okienko/widgets"
)

// bar is the window's compact form. It reuses the full window's status line, with the question
// above and the answers below.
type bar struct {
	window            *widgets.NumberFrame
	head, about, next *widgets.Paragraph
	waiting, wait     *widgets.Paragraph
	whole             *widgets.DeskButton
	rest              *widgets.DeskButton
	keys              []*widgets.DeskButton // in the order of barKeys
	band              *widgets.NoticeBand
	noticeButton      *widgets.DeskButton
	mends             flow.Action
	thin, asks        bool
	met               bool // a ticket is being served, so the next one gets more space
	alarms, warns     bool
}

// barKeys lists the keys from left to right. Each has a fixed slot that stays empty while it is
// unavailable, so a second click never hits a different key. The most often available come last,
// so the status line can use the others' space.
var barKeys = []flow.Action{flow.Again, flow.Came, flow.Absent, flow.Park, flow.Transfer, flow.Finish, flow.Next, flow.Undo}

// The dimensions of the bar.
const (
	barHigh  = 140
	barWide  = 960 // a screen of 1920 at 200 percent
	barPad   = 10
	barUpper = 70
	barText  = 14.5
	barLine  = 18 // line height

	barBetween = 6 // gap between keys
)

func newBar(v *View) *bar {
	small := widgets.TextStyle{Size: barText, Colour: widgets.Ink, Lines: 2, Ellipsis: true}
	bold := widgets.TextStyle{Size: 17, Bold: true, Colour: widgets.Ink, Lines: 1, Ellipsis: true}
	b := &bar{
		window: widgets.NewNumberFrame(widgets.NumberFrameView{}),
		head:   widgets.NewParagraph("", bold), about: widgets.NewParagraph("", small), next: widgets.NewParagraph("", small),
		waiting: widgets.NewParagraph("", widgets.TextStyle{Size: 16, Bold: true, Colour: widgets.Ink, Lines: 1, Align: fyne.TextAlignTrailing}),
		wait:    widgets.NewParagraph("", widgets.TextStyle{Size: barText, Colour: widgets.Ink, Lines: 1, Align: fyne.TextAlignTrailing}),
		rest:    widgets.NewDeskButton(widgets.ButtonView{}, v.click(flow.Break)),
		whole:   widgets.NewDeskButton(widgets.ButtonView{}, v.click(flow.Bar)),
		band:    widgets.NewNoticeBand(widgets.NoticeView{}),
	}
	b.noticeButton = widgets.NewDeskButton(widgets.ButtonView{}, func() { v.click(b.mends)() })
	for _, a := range barKeys {
		b.keys = append(b.keys, widgets.NewDeskButton(widgets.ButtonView{}, v.click(a)))
	}
	for _, k := range b.buttons() {
		k.Keys, k.Types = v.pressed, v.typed
	}
	return b
}

func (b *bar) objects() []fyne.CanvasObject {
	all := []fyne.CanvasObject{b.window, b.head, b.about, b.next, b.waiting, b.wait, b.band}
	for _, k := range b.buttons() {
		all = append(all, k)
	}
	return all
}

// buttons returns the buttons in reading order.
func (b *bar) buttons() []*widgets.DeskButton {
	return append([]*widgets.DeskButton{b.rest, b.whole, b.noticeButton}, b.keys...)
}

func (b *bar) show(s flow.Screen) {
	b.thin, b.asks = s.Thin, len(s.Line.Items) > 0
	visible(b.thin, b.objects()...)
	if !b.thin {
		return
	}
	b.alarms = len(s.Notices) > 0 && s.Notices[0].Weight == flow.Alarm
	b.warns = !b.alarms && !b.asks && s.Line.Quiet && len(s.Notices) > 0 && s.Notices[0].Weight == flow.Warning
	b.window.Set(widgets.NumberFrameView{Number: s.Hand.Number, Lit: s.Hand.Lit})
	texts := barTexts(s)
	b.head.Set(texts[0])
	b.about.Set(texts[1])
	b.next.Set(texts[2])
	b.met = s.Hand.Number != "" && !s.Hand.Lit
	visible(!b.asks && !b.alarms, b.head, b.about, b.next)
	b.waiting.Set("")
	b.wait.Set("")
	if len(s.Tabs) > 0 && !b.alarms {
		b.waiting.Set(say(s, s.Tabs[0].Label) + ": " + s.Tabs[0].Value)
		b.wait.Set(say(s, s.Wait))
	}
	b.whole.Set(barButton(s, flow.Bar))
	b.showNotice(s)
	b.showKeys(s)
}

// showNotice shows the most severe notice.
func (b *bar) showNotice(s flow.Screen) {
	visible(b.alarms || b.warns, b.band)
	visible(false, b.noticeButton)
	if !b.alarms && !b.warns {
		return
	}
	n := s.Notices[0]
	text := say(s, n.Text)
	if n.Where != "" {
		text = n.Where + ": " + text
	}
	b.band.Set(widgets.NoticeView{Weight: widgets.Weight(n.Weight), Icon: widgets.Icon(n.Glyph), Text: text, Size: barText})
	visible(n.Item.ID != "", b.noticeButton)
	b.mends = flow.Action(n.Item.ID)
	b.noticeButton.Set(button(s, n.Item))
}

// showKeys shows the available keys.
func (b *bar) showKeys(s flow.Screen) {
	for i, k := range b.keys {
		view := barButton(s, barKeys[i])
		k.Set(view)
		visible(!view.Off && !b.asks, k)
	}
	view := barButton(s, flow.Break)
	b.rest.Set(view)
	visible(!view.Off, b.rest)
}

// barButton returns the bar's button for an action.
func barButton(s flow.Screen, a flow.Action) widgets.ButtonView {
	it, _ := s.Item(string(a))
	view := button(s, it)
	view.Stacked, view.Size = true, barText
	return view
}

// barTexts returns the bar's three texts: the ticket in hand, its details and the next ticket. At
// a free desk that can call, they are the next ticket and its details.
func barTexts(s flow.Screen) [3]string {
	next, more := who(s, s.Next), sayAll(s, s.Next)
	call, _ := s.Item(string(flow.Next))
	switch {
	case s.Hand.Number == "" && !call.Off && !s.Hand.Rests:
		return [3]string{next, more, ""}
	case s.Hand.Number == "":
		return [3]string{capital(say(s, s.Hand.State)), say(s, s.Hand.Service), next}
	case more != "":
		next += " · " + more
	}
	return [3]string{capital(say(s, s.Hand.State)) + " · " + say(s, s.Hand.Service), sayAll(s, s.Hand.Person), next}
}

// who names a person in one line.
func who(s flow.Screen, p flow.Person) string {
	text := say(s, p.Title) + ":"
	if p.Number != "" {
		text += " " + p.Number + ","
	}
	return text + " " + say(s, p.Service)
}

// sayAll returns a person's marks and notes in one line.
func sayAll(s flow.Screen, p flow.Person) string {
	var all []string
	for _, m := range p.Marks {
		all = append(all, say(s, m.Text))
	}
	for _, n := range p.Notes {
		all = append(all, say(s, n))
	}
	return strings.Join(all, " · ")
}

// onBar moves the ticket details to the status line while an alarm covers the bar's texts.
func onBar(s flow.Screen) flow.Screen {
	if !s.Thin || !s.Line.Quiet || len(s.Notices) == 0 || s.Notices[0].Weight != flow.Alarm {
		return s
	}
	texts := barTexts(s)
	text := strings.TrimRight(texts[0]+" · "+texts[1], " ·")
	if s.Hand.Number != "" && !s.Hand.Lit {
		text = texts[2]
	}
	s.Line.Text, s.Line.Also = phrase.Words(text), nil
	return s
}

// arrangeThin places the bar: two rows, and the number across the upper one.
func (v *View) arrangeThin(size fyne.Size) {
	b := v.bar
	right := size.Width - barPad
	const number = 120
	place(b.window, barPad, barPad, number, barUpper-6)
	x := float32(barPad + number + gap)
	whole := b.whole.MinSize().Width
	place(b.whole, right-whole, barPad, whole, 44)
	whole += lineBetween + b.rest.MinSize().Width
	place(b.rest, right-whole, barPad, b.rest.MinSize().Width, 44)
	waiting := max(b.waiting.Width(), b.wait.Width()) + 4
	place(b.waiting, right-whole-gap-waiting, barPad, waiting, 22)
	place(b.wait, right-whole-gap-waiting, barPad+23, waiting, 20)
	words := right - whole - waiting - 2*gap - x
	b.placeWords(x, words)
	y, high := float32(barPad+barUpper+6), size.Height-2*barPad-barUpper-6
	if b.asks {
		v.line.placeApart(x, barPad, words, barUpper, barPad, y, size.Width-2*barPad)
		return
	}
	right = b.placeKeys(right, y)
	if b.warns {
		b.placeNotice(barPad, y, right-barPad, 44)
		visible(false, v.line.hint)
		return
	}
	v.line.place(barPad, y, right-barPad, high)
}

// placeKeys right-aligns the keys and returns where the first visible one starts.
func (b *bar) placeKeys(right, y float32) float32 {
	left := right + barBetween
	for i := len(b.keys) - 1; i >= 0; i-- {
		k := b.keys[i]
		wide := k.MinSize().Width
		place(k, right-wide, y, wide, 44)
		if k.Visible() {
			left = right - wide
		}
		right -= wide + barBetween
	}
	return left - lineBetween
}

// placeWords sets the three lines, or the alarm in their place.
func (b *bar) placeWords(x, width float32) {
	if b.alarms {
		b.placeNotice(x, barPad, width, barUpper)
		return
	}
	y := float32(barPad - 3)
	place(b.head, x, y, width, barLine+4)
	y += barLine + 3
	small := widgets.TextStyle{Size: barText, Colour: widgets.Ink, Ellipsis: true}
	for i, w := range []*widgets.Paragraph{b.about, b.next} {
		small.Lines = b.lines(width)[i]
		w.SetIn(w.Text(), small)
		high := w.HeightFor(width)
		place(w, x, y, width, high)
		y += high
	}
}

// lines divides three lines between the current ticket's details and the next ticket. The details
// get fewer once serving has started.
func (b *bar) lines(width float32) [2]int {
	switch {
	case b.next.Text() == "":
		return [2]int{3, 0}
	case b.met && b.next.HeightFor(width) > barLine*1.5:
		return [2]int{1, 2}
	}
	return [2]int{2, 1}
}

func (b *bar) placeNotice(x, y, width, height float32) {
	room := float32(0)
	if b.noticeButton.Visible() {
		room = b.noticeButton.MinSize().Width + gap
		place(b.noticeButton, x+width-room+gap, y+(height-44)/2, room-gap, 44)
	}
	place(b.band, x, y, width-room, height)
}
