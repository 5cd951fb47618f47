package view

import (
	"fyne.io/fyne/v2"

	"okienko/apps/desk/flow/viewmodel"
	"okienko/widgets"
)

// nextCard shows the next ticket and its holder's needs, above the button that calls it.
type nextCard struct {
	title, service *widgets.Paragraph
	badges         *widgets.Signs
	notes          *widgets.Paragraph
	isShown        bool
}

func newNextCard() *nextCard {
	return &nextCard{
		title:   widgets.NewParagraph("", widgets.TextStyle{Size: plainTextSize, Colour: widgets.Soft, Lines: 1}),
		service: widgets.NewParagraph("", widgets.TextStyle{Size: mediumTextSize, Bold: true, Colour: widgets.Foreground, Lines: 2, Ellipsis: true}),
		badges:  widgets.NewSigns(plainTextSize),
		notes:   widgets.NewParagraph("", widgets.TextStyle{Size: mediumTextSize, Colour: widgets.Foreground, Lines: 2, Ellipsis: true}),
	}
}

// texts returns the texts from top to bottom.
func (n *nextCard) texts() []wrappedText { return []wrappedText{n.title, n.service, n.badges, n.notes} }

func (n *nextCard) objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{n.title, n.service, n.badges, n.notes}
}

func (n *nextCard) show(s viewmodel.Screen) {
	// At a free desk the main button says that nobody waits, so only more than that is worth showing.
	hasContent := s.Next.Number != "" || s.Current.Number != "" || len(s.List.Rows) > 0
	n.isShown = s.Name == viewmodel.Working && hasContent && !showsEvacuation(s)
	if !n.isShown {
		setVisible(false, n.objects()...)
		return
	}

	n.title.Set(localize(s, s.Next.Title))
	n.service.Set(capitalize(localize(s, s.Next.Service)))
	if s.Next.Number != "" {
		n.title.Set(localize(s, s.Next.Title) + ", " + localize(s, s.Next.Waited))
		n.service.Set(s.Next.Number + " · " + localize(s, s.Next.Service))
	}
	n.badges.Set(signViews(s, s.Next.Badges))
	n.notes.Set(notesText(s, s.Next.Notes))
}

// heightFor returns the height of as many texts as fit in maxHeight, or zero if not even the title
// and the service fit. The list of tickets has the omitted details too.
func (n *nextCard) heightFor(width, maxHeight float32) float32 {
	for texts := n.texts(); n.isShown && len(texts) > 1; texts = texts[:len(texts)-1] {
		if all := heightOf(texts, width); all <= maxHeight {
			return all
		}
	}
	return 0
}

func (n *nextCard) place(x, y, width, height float32) {
	if n.isShown {
		stack(n.texts(), x, y, width, y+height)
	}
}
