package view

import (
	"fyne.io/fyne/v2"

	"okienko/apps/kiosk/flow"
	"okienko/internal/ui/screen"
	"okienko/widgets"
)

// passagePiece is a paragraph of a notice. Its size is fixed, since the flow has divided the text among screens.
type passagePiece struct{ text *widgets.Paragraph }

func newPassage() *passagePiece { return &passagePiece{widgets.NewParagraph("", widgets.TextStyle{})} }

func (p *passagePiece) objects() []fyne.CanvasObject { return []fyne.CanvasObject{p.text} }
func (p *passagePiece) hide()                        { p.text.Hide() }

// fits checks only the height, since a long word such as a web address has to be broken.
func (p *passagePiece) fits() bool {
	size := p.text.Size()
	return p.text.HeightFor(size.Width) <= size.Height+1
}

func (p *passagePiece) show(v *View, it screen.Item) {
	size, _ := v.style.PassageSize()
	p.text.SetIn(v.localize(it.Label), widgets.TextStyle{Size: size, Bold: it.Value == flow.BoldPassage, Colour: widgets.Foreground})
	place(p.text, it.Rect)
}

// postingPiece is a button in the list of notices. The title and its caption are drawn over an
// empty button, because they may take more lines than a button's label can.
type postingPiece struct {
	button         *widgets.Button
	caption, title *passagePiece
}

func newPosting(onTouch func()) *postingPiece {
	return &postingPiece{widgets.NewButton(widgets.ButtonView{}, onTouch), newPassage(), newPassage()}
}

func (p *postingPiece) objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{p.button, p.caption.text, p.title.text}
}

func (p *postingPiece) fits() bool { return p.title.fits() }

func (p *postingPiece) hide() {
	for _, o := range p.objects() {
		o.Hide()
	}
}

func (p *postingPiece) show(v *View, it screen.Item) {
	size, captionSize := v.style.PassageSize()
	place(p.button, it.Rect)
	p.button.Set(widgets.ButtonView{Size: v.style.Text, Focused: v.isFocused(it)})

	margin := flow.NoticeButtonMargin * size
	title := screen.Rect{X: it.Rect.X + 2*margin, Y: it.Rect.Y + margin, W: it.Rect.W - 4*margin, H: it.Rect.H - 2*margin}
	caption := title
	caption.H = flow.PassageHeight(v.localizeLines(it.Detail), captionSize, caption.W)
	title.Y = title.Y + caption.H
	title.H = title.H - caption.H

	p.caption.text.SetIn(v.localizeLines(it.Detail), widgets.TextStyle{Size: captionSize, Colour: widgets.Foreground})
	p.title.text.SetIn(v.localize(it.Label), widgets.TextStyle{Size: size, Bold: true, Colour: widgets.Foreground, Middle: true})
	place(p.caption.text, caption)
	place(p.title.text, title)
}
