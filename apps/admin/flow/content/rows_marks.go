package content

import (
	"image"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// A map of the building has marks. A mark is a named place, or "you are here" for one screen. Its
// position is in thousandths of the map's width and height. Marks are the rows of a [listing], and
// each has a page with its fields on the left and the map on the right.
//
// To make a room take one click, a click beside a mark that is placed and named begins the next mark.

// markStage is how far the user has come with the open mark. It starts anew on each page.
type markStage int

const (
	markUnplaced markStage = iota // a click moves the mark
	markPlaced                    // it was clicked into place, and has no name yet
	markNamed                     // it was named after that, so a click beside it begins the next
)

func (pb *rowPages) marks() listing {
	const middle = 500
	all := &pb.editor.buffer.Edition.Content.Marks
	return listingOf("marks", all, signage.MaxMarks, signage.Mark{X: middle, Y: middle}, pb.markRow, pb.markForm)
}

// markMeaning says whether a mark is a plain place, which has no screen, or "you are here".
func (pb *rowPages) markMeaning(id signage.ScreenID) phrase.Text {
	if id == "" {
		return phrase.T("editor.plain_mark")
	}
	return phrase.T("editor.here_on", "Screen", pb.office.screenName(signage.Screen{ID: id}))
}

func (pb *rowPages) markRow(m signage.Mark) page.Row {
	label := m.Label.Own(pb.editor.mainVariant())
	if label == "" {
		return page.Row{Text: pb.markMeaning(m.Screen)}
	}
	return page.Row{Text: joinDetails(m.Room, label), Detail: pb.markMeaning(m.Screen)}
}

// markForm adds the fields of the open mark, and the map on which it is placed.
func (pb *rowPages) markForm(m *signage.Mark) {
	w := pb.editor.buffer
	pb.fields.field("label", m.Label.Own(pb.editor.mainVariant()), func(text string) phrase.Text {
		if pb.route.markStage == markPlaced {
			pb.route.markStage = markNamed
		}
		return setText(pb.editor.mainText(&m.Label), text, signage.MaxCell)
	})
	if m.Screen == "" {
		pb.fields.text("door", &m.Room, signage.MaxRoom).Hint = phrase.T("editor.door_hint")
	}

	meanings := []signage.ScreenID{""}
	for _, screen := range pb.office.screensOf(w.Edition.Audience) {
		meanings = append(meanings, screen.ID)
	}
	pb.dropDown("mark", pb.editor.bufferOptions(m.Screen, builder.Setter(&m.Screen), pb.markMeaning, meanings...))
	pb.SmallPrint(phrase.T("editor.mark_hint"))

	const formShare = 0.36 // of the page's width; the map gets the rest
	pb.Page.LeftShare = formShare
	pb.Page.Right = []page.Block{{
		Kind:   page.PointPicker,
		ID:     "spot",
		Text:   phrase.T("editor.mark_hint"),
		Image:  pb.preview.previewImage(),
		Point:  pointOf(*m),
		Points: slices.Delete(builder.Map(w.Edition.Content.Marks, pointOf), w.Row, w.Row+1), // the other marks
	}}
	pb.On("spot", pb.onPointed)
}

func pointOf(m signage.Mark) image.Point { return image.Pt(m.X, m.Y) }

// onPointed moves the open mark to a click or a drag, or begins the next mark there.
func (pb *rowPages) onPointed(p page.Pointed) {
	w := pb.editor.buffer
	if pb.route.markStage == markNamed && isBeside(p, w.Edition.Content.Marks[w.Row]) {
		l := pb.marks()
		if l.count == l.maxCount {
			return
		}
		if isFinished := pb.editor.finishRow(l); !isFinished {
			return
		}
		pb.editor.addRow(l)
	}

	m := &w.Edition.Content.Marks[w.Row]
	m.X, m.Y = p.Point.X, p.Point.Y
	pb.editor.markChanged()
	if m.Label.Own(pb.editor.mainVariant()) == "" {
		pb.route.markStage = markPlaced
	}
}

// isBeside reports whether the user has clicked somewhere other than on a mark.
func isBeside(p page.Pointed, m signage.Mark) bool {
	const grip = 25 // a click this near is on the mark
	offset := p.Point.Sub(pointOf(m))
	return !p.Dragged && !offset.In(image.Rect(-grip, -grip, grip, grip))
}
