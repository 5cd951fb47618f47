// Package bar draws the desk's bar: a small window that stays above other programs, so that a clerk
// can call tickets while working in them. It shows a viewmodel.BarScreen, and never takes a key.
//
// From left to right, the bar has the ticket's number, a line of text, the number of people who
// wait, and three buttons: the next step, "more" and help. "More" opens the tray, a row of further
// buttons that replaces the text.
package bar

import (
	"image/color"
	"reflect"
	"strings"
	"unicode"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

	"okienko/apps/desk/flow"
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/screen"
	"okienko/widgets"
)

// Bar is the content of the bar's window.
type Bar struct {
	screen        viewmodel.BarScreen
	colours       widgets.Palette
	root, content *fyne.Container

	grip              *grip
	background, plate *canvas.Rectangle
	number            *widgets.Paragraph
	sign              *widgets.IconImage
	words, waiting    *widgets.Paragraph
	step, more, help  *widgets.Button
	tray              [6]*widgets.Button    // also used for a question's answers
	expired           [6]*widgets.Paragraph // replace the buttons that are off, which would be wider
}

// New returns a bar that calls send with the clerk's clicks, and tells mover when it is dragged.
func New(send func(flow.Msg), mover fyne.Draggable) *Bar {
	b := &Bar{
		grip:       newGrip(mover, func() { send(flow.Touched{}) }),
		background: canvas.NewRectangle(nil),
		plate:      canvas.NewRectangle(nil),
	}
	b.plate.CornerRadius = 6
	b.number = widgets.NewParagraph("", widgets.TextStyle{})
	b.sign = widgets.NewIconImage(widgets.IconWarning, widgets.Foreground)
	b.words = widgets.NewParagraph("", widgets.TextStyle{})
	b.waiting = widgets.NewParagraph("", widgets.TextStyle{Size: textSize, Colour: widgets.Foreground, Lines: 1, Middle: true})

	button := func(item func() screen.Item) *widgets.Button {
		return widgets.NewButton(widgets.ButtonView{Compact: true}, func() {
			send(flow.ActionPressed{Action: action.Action(item().ID), Clicked: true, OnBar: true})
		})
	}
	b.step = button(func() screen.Item { return b.screen.Step })
	b.help = button(func() screen.Item { return b.screen.Help })
	b.more = widgets.NewButton(widgets.ButtonView{Compact: true}, func() { send(flow.TrayToggled{}) })

	all := []fyne.CanvasObject{b.background, b.grip, b.plate, b.number, b.sign, b.words, b.waiting, b.step, b.more, b.help}
	for i := range b.tray {
		b.tray[i] = button(func() screen.Item { return b.trayItem(i) })
		b.expired[i] = widgets.NewParagraph("", widgets.TextStyle{Size: textSize - 1, Colour: widgets.Soft, Lines: 1, Middle: true, Align: fyne.TextAlignCenter})
		all = append(all, b.tray[i], b.expired[i])
	}

	b.content = container.New(&arrangement{b}, all...)
	b.root = container.NewStack(b.content)
	return b
}

// Content returns the window's root object.
func (b *Bar) Content() fyne.CanvasObject { return b.root }

// sideItems returns the items to the left of the filled button: the tray if it is open, or else the
// screen's buttons.
func (b *Bar) sideItems() []screen.Item {
	if len(b.screen.Tray) > 0 {
		return b.screen.Tray
	}
	return b.screen.Buttons
}

// trayItem returns the side item with index i, or the zero Item.
func (b *Bar) trayItem(i int) screen.Item {
	if all := b.sideItems(); i < len(all) {
		return all[i]
	}
	return screen.Item{}
}

// Show draws a screen.
func (b *Bar) Show(s viewmodel.BarScreen) {
	if reflect.DeepEqual(s, b.screen) {
		return
	}

	b.screen = s
	p := paletteFor(s)
	b.background.FillColor = p[widgets.Background]
	b.background.StrokeColor = p[widgets.Line]
	b.background.StrokeWidth = 1
	if asksForAttention(s) {
		b.background.StrokeColor = p[widgets.Alert]
		b.background.StrokeWidth = 3
	}

	foreground := widgets.Foreground
	b.plate.FillColor = color.Transparent
	b.plate.StrokeColor = p[widgets.Line]
	b.plate.StrokeWidth = 1
	if s.Lit {
		foreground = widgets.OnCall
		b.plate.FillColor = p[widgets.Call]
		b.plate.StrokeWidth = 0
	}
	const numberTextSize = 21
	b.number.SetIn(s.Number, widgets.TextStyle{Size: numberTextSize, Bold: true, Colour: foreground, Lines: 1, Middle: true, Align: fyne.TextAlignCenter})

	b.sign.Set(widgets.IconWarning, widgets.Foreground)
	if s.Severity == viewmodel.Info {
		b.sign.Set(widgets.IconPause, widgets.Foreground)
	}
	b.waiting.Set(i18n.Localize(s.Lang, s.Waiting))
	b.showButtons(s)

	if p != b.colours {
		b.colours = p
		b.root.Objects = []fyne.CanvasObject{widgets.NewThemedArea(p, b.content)}
	}

	b.arrange(b.root.Size())
	b.root.Refresh()
	b.content.Refresh()
}

func (b *Bar) showButtons(s viewmodel.BarScreen) {
	view := func(it screen.Item, kind widgets.Kind) widgets.ButtonView {
		return widgets.ButtonView{Kind: kind, Label: i18n.Localize(s.Lang, it.Label), Off: it.Off, Compact: true, Size: textSize}
	}
	step := view(s.Step, widgets.Primary)
	step.Shortcut = s.Key
	if step.MinSize().Width > stepWidth {
		step.Shortcut = ""
	}
	b.step.Set(step)

	help := view(s.Help, widgets.Secondary)
	help.Size = textSize - 1
	b.help.Set(help)

	more := widgets.ButtonView{Kind: widgets.Quiet, Label: "•••", Compact: true, Size: textSize}
	if len(s.Tray) > 0 {
		more.Label = "×"
		more.Size = 20
	}
	b.more.Set(more)

	kind := widgets.Quiet
	if len(s.Tray) == 0 {
		kind = widgets.Secondary // or an answer would read as a part of the words
	}
	for i, button := range b.tray {
		v := view(b.trayItem(i), kind)
		v.Off = false
		button.Set(v)
		b.expired[i].Set(v.Label)
	}
}

// joinWords joins the screen's texts into one line that begins with a capital letter.
func joinWords(s viewmodel.BarScreen) string {
	var all string
	for _, t := range s.Texts {
		if t.Empty() {
			continue
		}
		if all != "" {
			all = strings.TrimSuffix(all, ".") + "\u00a0· "
		}
		all += i18n.Localize(s.Lang, t)
	}

	letters := []rune(all)
	if len(letters) > 0 {
		letters[0] = unicode.ToUpper(letters[0])
	}
	return string(letters)
}

// paletteFor returns the bar's colours. The bar is dark, to stand out from documents, and its
// filled button is white, since amber means "called". A signal or the manager's request turns the
// bar light, which a clerk who is typing notices from the corner of the eye.
func paletteFor(s viewmodel.BarScreen) widgets.Palette {
	if asksForAttention(s) && !s.Contrast {
		p := widgets.Day
		p[widgets.Background] = p[widgets.Highlight]
		return p
	}

	p := widgets.Board
	if s.Contrast {
		p = widgets.Contrast
	}
	p[widgets.Action] = p[widgets.Foreground]
	p[widgets.Pressed] = widgets.Day[widgets.Highlight]
	switch {
	case s.Severity == viewmodel.Alarm:
		p[widgets.Background], p[widgets.Line] = widgets.Day[widgets.Alert], p[widgets.Foreground]
	case s.OnBreak:
		p[widgets.Background] = widgets.Day[widgets.Action]
	}
	p[widgets.Surface] = p[widgets.Background]
	return p
}

func asksForAttention(s viewmodel.BarScreen) bool {
	return s.Signals || len(s.Buttons) > 0 && action.Action(s.Buttons[0].ID) == action.AcceptRequest
}
