package view

import (
	"fyne.io/fyne/v2"

	"okienko/internal/ui/page"
	"okienko/widgets"
)

// This file turns each block of a page into widgets. The layout sees a block only as a [piece],
// which it can measure and position.

// piece is one block with its widgets, and the functions that measure and position them.
type piece struct {
	id      string
	kind    page.Kind
	half    bool // it takes half a row
	objects []fyne.CanvasObject
	focus   fyne.Focusable              // candidate for the initial focus
	field   *field                      // set for a required field
	height  func(width float32) float32 // nil fills the remaining height
	growth  func(width float32) float32 // what a wrapped label adds to the height; may be nil
	place   func(x, y, width, height float32)
}

// Text sizes.
const (
	leadText    = 24
	bodyText    = 18
	noteText    = 17
	smallText   = 16
	headerText  = 16
	crowdedText = 14 // in a crowded header
	buttonText  = 18
	codeText    = 44
	digitsText  = 96
	secretText  = 26
)

// pieceOf builds the widgets for a block.
func (v *View) pieceOf(b page.Block) *piece {
	p := v.widgetsOf(b)
	p.id = b.ID
	p.half = b.HalfWidth
	return p
}

func (v *View) widgetsOf(b page.Block) *piece {
	switch b.Kind {
	case page.Lead:
		return v.text(b, widgets.TextStyle{Size: leadText, Bold: true, Colour: widgets.Foreground})
	case page.SecondaryText:
		return v.text(b, widgets.TextStyle{Size: smallText, Colour: widgets.Soft})
	case page.Note:
		return v.note(b)
	case page.LabelValues:
		return v.labelValues(b)
	case page.List:
		return v.list(b)
	case page.Field:
		return v.field(b)
	case page.Choice:
		return v.choice(b)
	case page.Digits:
		return v.large(b, digitsText)
	case page.Code:
		return v.large(b, codeText)
	case page.Secret:
		return v.large(b, secretText)
	case page.Actions:
		return v.actions(b)
	}
	return v.text(b, widgets.TextStyle{Size: bodyText, Colour: widgets.Foreground})
}

func (v *View) text(b page.Block, style widgets.TextStyle) *piece {
	w := v.pool.text(v.localize(b.Text), style)
	return &piece{
		kind:    b.Kind,
		objects: []fyne.CanvasObject{w},
		height:  w.HeightFor,
		place:   func(x, y, width, height float32) { setBounds(w, x, y, width, height) },
	}
}

func (v *View) note(b page.Block) *piece {
	n := v.pool.note()
	n.Set(widgets.NoticeView{
		Weight: widgets.Weight(b.Severity),
		Icon:   widgets.Icon(b.Glyph),
		Text:   v.localize(b.Text),
		Size:   noteText,
	})
	return &piece{
		kind:    b.Kind,
		objects: []fyne.CanvasObject{n},
		height:  n.HeightFor,
		place:   func(x, y, width, height float32) { setBounds(n, x, y, width, height) },
	}
}

func (v *View) list(b page.Block) *piece {
	l := v.pool.list(v, b.ID)
	views := make([]widgets.LineView, 0, len(b.Rows))
	for _, r := range b.Rows {
		view := widgets.LineView{
			ID:     r.ID,
			Sign:   widgets.Icon(r.Glyph),
			Letter: r.Letter,
			Number: r.Number,
			Text:   v.localize(r.Text),
			Detail: v.localize(r.Detail),
			End:    v.localize(r.End),
			On:     r.On,
			Off:    r.Off,
		}
		if r.Warn {
			view.Icon = widgets.IconWarning
		}
		views = append(views, view)
	}

	l.Ticks = b.MultiSelect
	l.Set(views)
	p := &piece{
		kind:    b.Kind,
		objects: []fyne.CanvasObject{l.QueueList},
		focus:   l.QueueList,
		place: func(x, y, width, height float32) {
			const r = widgets.RingReach // a list's size includes its focus ring
			setBounds(l.QueueList, x-r, y-r, width+2*r, height+2*r)
		},
	}

	// An empty list is hidden, since its focus ring would look like a field or an error.
	if len(b.Rows) == 0 {
		l.Hide()
		p.focus = nil
		p.height = func(float32) float32 { return 0 }
	} else {
		l.Show()
	}
	if b.FullHeight && len(b.Rows) > 0 {
		p.height = func(float32) float32 { return float32(len(views)) * wholeListRowHeight }
	}
	return p
}

// wholeListRowHeight is the row height of a list with FullHeight set.
const wholeListRowHeight = 64

func (v *View) field(b page.Block) *piece {
	f := v.pool.field(v, b)
	f.SetLabel(v.localize(b.Text))
	f.form = b.Form
	if f.Text() != b.Value {
		f.isSettingText = true
		f.SetText(b.Value)
		if v.canvas == nil || v.canvas.Focused() != f.Focus() {
			f.ShowStart()
		}
		f.isSettingText = false
	}

	height := f.MinSize().Height
	p := &piece{
		kind:    b.Kind,
		objects: []fyne.CanvasObject{f.Field},
		focus:   f.Focus(),
		growth:  f.LabelGrowth,
		height:  func(width float32) float32 { return height + f.LabelGrowth(width) - fieldErrorRoom },
		place:   func(x, y, width, _ float32) { setBounds(f.Field, x, y, width, height+f.LabelGrowth(width)) },
	}
	if b.Required {
		p.field = f
	}
	return v.withError(b, p)
}

// withError returns p with the block's error message, if any, below it. In a form, the first line
// of the message lies in the gap below the block, so that a short error moves nothing.
func (v *View) withError(b page.Block, p *piece) *piece {
	spaceAbove := float32(4)
	reserved := float32(0)
	height, placeBlock := p.height, p.place // of the block alone
	if b.Form {
		spaceAbove = 1
		reserved = errorLineHeight
		p.height = func(width float32) float32 { return height(width) + formGap }
	}
	if b.Error.Empty() {
		return p
	}

	icon := v.pool.glyph(widgets.IconWarning, widgets.Alert)
	message := v.pool.text(v.localize(b.Error), widgets.TextStyle{Size: smallText, Bold: true, Colour: widgets.Alert})
	p.objects = append(p.objects, icon, message)

	minHeight := p.height
	p.height = func(width float32) float32 {
		return minHeight(width) + max(0, spaceAbove+message.HeightFor(width-errorIndent)-reserved)
	}
	p.place = func(x, y, width, blockHeight float32) {
		placeBlock(x, y, width, blockHeight)
		y += height(width) + spaceAbove
		const iconSide = 20
		setBounds(icon, x, y+1, iconSide, iconSide)
		setBounds(message, x+errorIndent, y, width-errorIndent, message.HeightFor(width-errorIndent))
	}
	return p
}

// A one-line error fits in the gap between form rows, which is widened slightly for it.
const (
	errorLineHeight = 22
	formGap         = 9
)

// errorIndent is the space for the icon before an error.
const errorIndent = 26

// fieldErrorRoom is the space that a field reserves for its own one-line error. Pages do not use it,
// because their errors are longer.
const fieldErrorRoom = 24

func (v *View) choice(b page.Block) *piece {
	c := v.pool.choice(v, b.ID)
	c.SetLabel(v.localize(b.Text))
	c.SetBare(b.HidesLabel)
	options := make([]string, 0, len(b.Options))
	for _, o := range b.Options {
		options = append(options, v.localize(o))
	}
	c.Set(options, b.Chosen)
	return &piece{
		kind:    b.Kind,
		objects: []fyne.CanvasObject{c.Choice},
		focus:   c.Choice,
		height:  c.HeightFor,
		place:   func(x, y, width, height float32) { setBounds(c.Choice, x, y, width, height) },
	}
}

// large builds a card with large text to compare or copy.
func (v *View) large(b page.Block, size float32) *piece {
	const padding = 0.35 // ems

	card := v.pool.card()
	style := widgets.TextStyle{Size: size, Bold: true, Colour: widgets.Foreground, Align: fyne.TextAlignCenter, Middle: true}
	w := v.pool.text(b.Value, style)
	pad := size * padding
	return &piece{
		kind:    b.Kind,
		objects: []fyne.CanvasObject{card, w},
		height:  func(width float32) float32 { return w.HeightFor(width-2*pad) + 2*pad },
		place: func(x, y, width, height float32) {
			setBounds(card, x, y, width, height)
			setBounds(w, x+pad, y, width-2*pad, height)
		},
	}
}
