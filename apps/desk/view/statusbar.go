package view

import (
	"strings"

	"fyne.io/fyne/v2"

	"okienko/apps/desk/flow"
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textlimit"
	"okienko/internal/window/page/surface"
	"okienko/widgets"
)

// statusBar shows a hint, a message or a question with its answers, and offers to undo the last
// move. The window's footer is reserved for it. A question or a long message goes below the lists
// instead.
type statusBar struct {
	hint, question        *widgets.Paragraph
	band                  *widgets.NoticeBand
	card                  *widgets.Card
	field                 *widgets.LineField
	typed                 string // the text of the field, which may be ahead of the screen
	buttons               [9]*widgets.DeskButton
	actions               [9]action.Action
	undo                  *widgets.DeskButton // at the right end of the footer
	count                 int                 // of the buttons in use
	hasQuestion, hasField bool
}

func newStatusBar(v *View) *statusBar {
	l := &statusBar{
		hint:     widgets.NewParagraph("", widgets.TextStyle{Size: plainTextSize, Colour: widgets.Soft, Lines: 2, Middle: true}),
		question: widgets.NewParagraph("", widgets.TextStyle{Size: mediumTextSize, Bold: true, Colour: widgets.Foreground, Lines: 4, Middle: true, Ellipsis: true}),
		band:     widgets.NewNoticeBand(widgets.NoticeView{}),
		card:     widgets.NewCard(),
	}

	l.field = widgets.NewLineField(func(text string) {
		l.typed = text
		v.send(flow.FieldChanged{Text: text})
	}, v.keyHandler(action.Accept))
	l.undo = v.newButton(v.clickHandler(action.Undo))
	l.field.Focus().(textlimit.Field).LimitText(func(r textlimit.Refused) { v.send(r) })
	l.field.OnKey(v.onKey)
	l.field.OnMove(v.onArrow)
	for i := range l.buttons {
		l.buttons[i] = v.newButton(func() { v.clickHandler(l.actions[i])() })
	}
	return l
}

func (l *statusBar) objects() []fyne.CanvasObject {
	all := []fyne.CanvasObject{l.hint, l.band, l.card, l.question, l.field}
	for _, b := range l.buttons {
		all = append(all, b)
	}
	return append(all, l.undo)
}

func (l *statusBar) show(s viewmodel.Screen) {
	text := lineText(s)
	l.hasField = !s.StatusLine.Field.Label.Empty()
	l.count = min(len(s.StatusLine.Items), len(l.buttons))
	l.hasQuestion = l.count > 0 || l.hasField

	setVisible(s.StatusLine.IsHint, l.hint)
	setVisible(!s.StatusLine.IsHint && !l.hasQuestion, l.band)
	setVisible(l.hasQuestion, l.card, l.question)
	setVisible(l.hasField, l.field)
	l.showUndo(s)

	l.hint.Set(text)
	if l.hasField {
		text = localize(s, s.StatusLine.Field.Label)
		l.typed = s.StatusLine.Field.Text
		l.field.Set(text, l.typed)
	}
	l.question.Set(capitalize(text))
	l.band.Set(widgets.NoticeView{Weight: widgets.Weight(s.StatusLine.Severity), Text: capitalize(text), Size: plainTextSize, Compact: true})

	for i, b := range l.buttons {
		setVisible(i < l.count, b)
		if i < l.count {
			l.actions[i] = action.Action(s.StatusLine.Items[i].ID)
			b.Set(buttonView(s, s.StatusLine.Items[i]))
		}
	}
}

// showUndo offers the last move by its name, while it can be undone.
func (l *statusBar) showUndo(s viewmodel.Screen) {
	it, _ := s.Item(string(action.Undo))
	offered := !it.Off && len(it.Detail) > 0
	setVisible(offered, l.undo)
	if !offered {
		return
	}

	label := it.Label
	if label.Key == "desk.do.undo" { // any other label already says what comes back
		label = phrase.T("desk.undo_what", "What", localize(s, it.Detail[0]))
	}
	l.undo.Set(widgets.ButtonView{Compact: true, Kind: widgets.Quiet, Icon: widgets.IconUndo, Label: localize(s, label), Size: plainTextSize})
}

// maxLineLength limits the status text, in characters. A long note can be read in full in the list
// of notes.
const maxLineLength = 220

// lineText joins the texts of the status line.
func lineText(s viewmodel.Screen) string {
	all := []string{localize(s, s.StatusLine.Text)}
	for _, t := range s.StatusLine.Detail {
		all = append(all, localize(s, t))
	}
	text := []rune(strings.TrimSpace(strings.Join(all, " ")))
	if len(text) > maxLineLength {
		text = append(text[:maxLineLength-1], '…')
	}
	return string(text)
}

// The dimensions of the status line.
const (
	lineButtonHeight = controlHeight
	fieldHeight      = controlHeight
	fieldRowHeight   = fieldHeight + 2*controlGap // with its focus ring
	lineGap          = controlGap
	fieldWidth       = 300 // width of the input field, below which the answers take a row of their own
	minFieldWidth    = 200 // beside a long question
)

// heightFor returns the height that the status bar needs at a width.
func (l *statusBar) heightFor(width, minHeight float32) float32 {
	switch {
	case !l.hasQuestion && l.band.Visible():
		return max(minHeight, l.band.HeightFor(width))
	case !l.hasQuestion:
		return minHeight
	case l.fitsBeside(width):
		return max(minHeight, fieldRowHeight)
	}
	_, answersHeight := l.answerCells(width)
	return l.questionHeight(width) + answersHeight + 2*lineGap
}

// placeInFooter places the undo button. If the rest of the status bar fits beside that button, it
// places the rest too, and returns true.
func (l *statusBar) placeInFooter(x, y, width, height float32) bool {
	if l.undo.Visible() {
		undo := min(width, l.undo.MinSize().Width)
		place(l.undo, x+width-undo, y+(height-controlHeight)/2, undo, controlHeight)
		width -= undo + gap
	}
	isTooNarrow := l.band.Visible() && width < minFieldWidth
	if l.hasQuestion || isTooNarrow || l.heightFor(width, height) > height {
		return false
	}
	l.place(x, y, width, height)
	return true
}

// questionHeight returns the height of the question or its field at full width.
func (l *statusBar) questionHeight(width float32) float32 {
	if l.hasField {
		return fieldRowHeight
	}
	return l.question.HeightFor(width-2*cardPadding) + lineGap
}

// fitsBeside reports whether the answers fit next to the question.
func (l *statusBar) fitsBeside(width float32) bool {
	rest := l.remainingWidth(width)
	if l.questionFits(rest) {
		return true
	}
	// A question without a field may also wrap, within these bounds.
	const minWidth, maxHeight = 260, 50
	return !l.hasField && rest >= minWidth && l.question.HeightFor(rest) < maxHeight
}

// remainingWidth returns the width left in a row after the answers.
func (l *statusBar) remainingWidth(width float32) float32 {
	// The row has cardPadding at its left, lineGap at its right, and lineGap before each button.
	rest := width - cardPadding - lineGap
	for i := range l.count {
		rest -= l.buttonWidth(i) + lineGap
	}
	return rest
}

// questionFits reports whether the question fits in the width rest.
func (l *statusBar) questionFits(rest float32) bool {
	if l.hasField {
		return rest >= l.question.Width()+lineGap+fieldWidth
	}
	return l.question.Width() <= rest
}

// answerCells returns the positions of the answers and their total height. They form one row at the
// right, or else several rows that fill the width.
func (l *statusBar) answerCells(width float32) (cells []surface.Rect, height float32) {
	var widths []float32
	// In one row, the answers begin after the width that they leave free.
	x := l.remainingWidth(width)
	fitsOneRow := x >= 0
	for i := range l.count {
		widths = append(widths, l.buttonWidth(i))
		cells = append(cells, surface.Rect{X: x + cardPadding, W: widths[i], H: lineButtonHeight})
		x += widths[i] + lineGap
	}
	if fitsOneRow {
		return cells, lineButtonHeight
	}
	return surface.EvenRows(widths, width-2*lineGap, lineButtonHeight, lineGap)
}

func (l *statusBar) buttonWidth(i int) float32 { return l.buttons[i].MinSize().Width }

// place right-aligns the answers and puts the question next to or above them.
func (l *statusBar) place(x, y, width, height float32) {
	place(l.hint, x, y, width, height)
	place(l.band, x, y, width, height)
	place(l.card, x, y, width, height)
	if !l.hasQuestion {
		return
	}

	cells, answersHeight := l.answerCells(width)
	top := y + (height-answersHeight)/2
	if l.fitsBeside(width) {
		l.placeQuestion(x+cardPadding, y, l.remainingWidth(width), height)
	} else {
		l.placeQuestion(x+cardPadding, y+lineGap/2, width-2*cardPadding, l.questionHeight(width))
		top = y + lineGap + l.questionHeight(width)
	}

	for i, c := range cells {
		place(l.buttons[i], x+lineGap+c.X, top+c.Y, c.W, c.H)
	}
}

func (l *statusBar) placeQuestion(x, y, width, height float32) {
	if !l.hasField {
		place(l.question, x, y, width, height)
		return
	}

	const slack = 4

	// The question is the field's label here. It gets its own width and some slack, but leaves the
	// field about minFieldWidth.
	label := min(l.question.Width()+slack, width-lineGap-minFieldWidth)
	place(l.question, x, y, label, height)
	place(l.field, x+label+gap, y+(height-fieldHeight)/2, width-label-gap, fieldHeight)
}
