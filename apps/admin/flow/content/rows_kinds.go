package content

import (
	"image"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/queue"
	"okienko/office/signage"
)

// This file defines the listing of each kind of item: its pictures, contacts, news, warnings,
// pollutants, or the marks on its map. rows.go builds the pages from them.

// listings returns the lists of the edited item's kind.
func (pb *rowPages) listings() []listing {
	c := &pb.editor.buffer.Edition.Content
	switch c.Kind {
	case signage.Notice, signage.Outage, signage.Picture, signage.Gallery, signage.Document:
		return []listing{pb.media()}
	case signage.Table, signage.Chart:
		return []listing{pb.columns()}
	case signage.Contacts:
		return []listing{pb.contacts()}
	case signage.News:
		return []listing{pb.news()}
	case signage.Warnings:
		return []listing{pb.warnings()}
	}
	switch {
	case c.Kind == signage.Map && len(c.Media) > 0:
		return []listing{pb.marks()}
	case c.Kind == signage.Air && c.Data.Air != nil:
		return []listing{pb.pollutants()}
	}
	return nil
}

const mediaList = "media"

// mediaGrid shows the pictures of a gallery, or the pages of a document, to be opened and put in order.
func (pb *rowPages) mediaGrid(l listing) {
	all := pb.editor.buffer.Edition.Content.Media
	copies := map[signage.File]int{}
	rows := make([]page.Row, len(all))
	for i, m := range all {
		rows[i] = pb.thumbs.withPicture(l.row(i), pictureOf(m.File, ""))
		// The ID names the picture and not its position, so that the keyboard's focus follows it
		// when it moves.
		rows[i].ID = m.File.Sum + strconv.Itoa(copies[m.File])
		copies[m.File]++
	}

	hint := phrase.T("editor.gallery_hint")
	if pb.editor.buffer.Edition.Content.Kind != signage.Gallery {
		hint = phrase.T("editor.document_hint")
	}
	pb.Rows(page.Block{
		Kind: page.Thumbs, ID: l.id, Rows: rows, Size: page.SmallThumbs, FullHeight: true, Movable: true, Hint: hint,
	}, func(i int) { pb.editor.openRow(l, i) })

	pb.On(l.id, func(to page.Moved) {
		from := slices.IndexFunc(rows, func(r page.Row) bool { return r.ID == to.Row })
		if from >= 0 && 0 <= to.To && to.To < len(all) {
			rearrange(&pb.editor.buffer.Edition.Content, func() { move(all, from, to.To) })
			// The fields of translations are numbered by position, so their typed texts would now
			// be at the wrong pictures.
			maps.DeleteFunc(pb.editor.buffer.Typed, func(id string, _ TypedText) bool { return strings.HasPrefix(id, "translated") })
			pb.editor.markChanged()
		}
	})
}

func (pb *rowPages) media() listing {
	all := &pb.editor.buffer.Edition.Content.Media
	l := listingOf(mediaList, all, signage.MaxMedia, signage.Media{}, nil, func(m *signage.Media) {
		pb.fields.text("caption", pb.editor.mainText(&m.Caption), signage.MaxCell)
		pb.fields.description(m)
		pb.Actions("picture", pb.files.rotateButton(m.File))
	})

	c := &pb.editor.buffer.Edition.Content
	remove := l.remove
	swap := l.swap
	l.remove = func(i int) { rearrange(c, func() { remove(i) }) }
	l.swap = func(i, j int) { rearrange(c, func() { swap(i, j) }) }
	l.add = nil // pictures come from files
	l.row = func(i int) page.Row {
		row := mediaRow(pb.editor.buffer.Edition.Content, i)
		if row.Detail.Empty() {
			row.Detail = phrase.T("editor.no_caption")
		}
		return row
	}
	return l
}

// mediaRow names a picture of a gallery, or a page of a document.
func mediaRow(c signage.Content, i int) page.Row {
	n := strconv.Itoa(i + 1)
	row := page.Row{Text: phrase.T("editor.picture_number", "Number", n), Detail: phrase.Literal(c.Media[i].Caption.Own(c.Main()))}
	if c.Kind == signage.Document {
		row.Text = phrase.T("editor.page_of", "Page", n, "Pages", strconv.Itoa(len(c.Media)))
	}
	return row
}

// linesField adds the box in which events or a table are typed as text. See listBox.
func (pb *rowPages) linesField() {
	box := pb.editor.listBox()
	id, text := box.id(), box.text()
	b := page.Block{
		Kind:      page.Field,
		ID:        id,
		Text:      phrase.T("editor.field." + id),
		Value:     text,
		Hint:      phrase.T("lines.table_hint"),
		Form:      true,
		Multiline: true,
	}
	if id == eventLines {
		b.Hint = phrase.T("lines.events_hint")
	}
	if id != pb.route.editedField {
		b.Error = pb.editor.buffer.Typed[id].Error
	}
	pb.Add(b)

	if all := pb.editor.buffer.Edition.Content.Data.Events; len(all) > 1 { // shows which years were understood
		first := pb.office.dateOf(all[0].From)
		last := pb.office.dateOf(all[len(all)-1].From)
		pb.SmallPrint(phrase.T("lines.span", "First", pb.office.dayInFull(first), "Last", pb.office.dayInFull(last)))
	}

	pb.On(id, func(t page.Typed) {
		whole := t.Text
		var isCut bool
		t.Text, isCut = pb.editor.buffer.mailCut.withoutNewMailLines(text, whole)
		if isCut {
			defer pb.editor.recordMailCut(id, whole)
		}

		isEmptyTable := id == tableLines && strings.TrimSpace(text) == ""
		if isEmptyTable && isCells(t.Text) {
			// Copied cells are read as a file is, since they may have a title, merged headings and
			// footnotes.
			if pb.importer.pasteCells(t.Text) != pasteRefused {
				return
			}
		}

		box.set(t.Text)
		pb.route.editedField = id
		if strings.Count(t.Text, "\n") > strings.Count(text, "\n") { // a line was finished or pasted
			pb.route.editedField = ""
		}
		pb.editor.markChanged()
	})
}

func (pb *rowPages) contacts() listing {
	return listingOf("contacts", &pb.editor.buffer.Edition.Content.Data.Contacts, signage.MaxEntries, signage.Contact{},
		func(c signage.Contact) page.Row {
			return page.Row{Text: orUntitled(c.Name), Detail: joinDetails(c.Role, c.Phone, c.Room)}
		},
		func(c *signage.Contact) {
			pb.fields.text("person", &c.Name, signage.MaxCell)
			pb.fields.text("role", &c.Role, signage.MaxCell).HalfWidth = true
			pb.fields.text("room", &c.Room, signage.MaxCell).HalfWidth = true
			pb.fields.text("phone", &c.Phone, signage.MaxCell).HalfWidth = true
			pb.fields.text("mail", &c.Mail, signage.MaxCell).HalfWidth = true
		})
}

func (pb *rowPages) news() listing {
	all := &pb.editor.buffer.Edition.Content.Data.News
	return listingOf("news", all, signage.MaxEntries, signage.Story{At: pb.office.momentOn(pb.office.dateOf(pb.office.now), 0)},
		func(n signage.Story) page.Row {
			return page.Row{Text: orUntitled(n.Title), Detail: phrase.Literal(pb.office.typedMoment(n.At, dayStart))}
		},
		func(n *signage.Story) {
			pb.fields.text("title:row", &n.Title, signage.MaxTitle)
			pb.fields.paragraph("text:row", &n.Text)
			pb.fields.date("day", n.At, dayStart, builder.Setter(&n.At))
			pb.fields.link("link:row", &n.Link)
		})
}

func (pb *rowPages) warnings() listing {
	l := listingOf("warnings", &pb.editor.buffer.Edition.Content.Data.Warnings, signage.MaxEntries, pb.office.newWarning(),
		func(w signage.Warning) page.Row {
			return page.Row{Text: orUntitled(w.Title.Own(pb.editor.mainVariant())), Detail: levelName(w.Level)}
		},
		func(w *signage.Warning) {
			pb.fields.text("title:row", pb.editor.mainText(&w.Title), signage.MaxTitle)
			pb.fields.firstLineOffer()
			pb.fields.paragraph("text:row", pb.editor.mainText(&w.Text))
			pb.fields.warningDetails(*w, func(change func(*signage.Warning)) { change(w) })
		})

	remove := l.remove
	l.remove = func(i int) {
		remove(i)
		if isOneWarning(&pb.editor.buffer.Edition.Content) {
			pb.editor.returnToOneWarning()
		}
	}
	return l
}

// warningEnd returns a warning's end. A time without a day is read as today's, and is moved here to
// its first occurrence after the start. For a warning that begins at 22:00, "6:00" means the next
// morning. timed reports whether a time was typed.
func warningEnd(from, until queue.Moment, timed bool, now time.Time) queue.Moment {
	zone := now.Location()
	if !timed || until > from || calendar.DateOf(until.Time(), zone) != calendar.DateOf(now, zone) {
		return until
	}

	day := calendar.DateOf(from.Time(), zone)
	clock := until.Time().In(zone)
	end := time.Date(day.Year, day.Month, day.Day, clock.Hour(), clock.Minute(), 0, 0, zone)
	if queue.At(end) <= from {
		end = end.AddDate(0, 0, 1)
	}
	return queue.At(end)
}

func (pb *rowPages) pollutants() listing {
	return listingOf("pollutants", &pb.editor.buffer.Edition.Content.Data.Air.Pollutants, signage.MaxColumns, signage.Pollutant{},
		func(p signage.Pollutant) page.Row {
			return page.Row{Text: orUntitled(p.Name), Detail: airName(p.Index)}
		},
		func(p *signage.Pollutant) {
			pb.fields.text("name", &p.Name, signage.MaxCell).HalfWidth = true
			pb.dropDown("air", pb.fields.airOptions(p.Index, builder.Setter(&p.Index))).HalfWidth = true
		})
}

// marks returns the listing of a map's marks. A mark is a named place, or "you are here" for one
// screen.
func (pb *rowPages) marks() listing {
	const middle = 500 // marks are placed in thousandths of the map's width and height
	meaning := func(id signage.ScreenID) phrase.Text {
		if id == "" {
			return phrase.T("editor.plain_mark")
		}
		return phrase.T("editor.here_on", "Screen", pb.office.screenName(signage.Screen{ID: id}))
	}

	ids := []signage.ScreenID{""}
	for _, screen := range pb.office.screensOf(pb.editor.buffer.Edition.Audience) {
		ids = append(ids, screen.ID)
	}
	return listingOf("marks", &pb.editor.buffer.Edition.Content.Marks, signage.MaxMarks, signage.Mark{X: middle, Y: middle},
		func(m signage.Mark) page.Row {
			if m.Label.Own(pb.editor.mainVariant()) == "" {
				return page.Row{Text: meaning(m.Screen)}
			}
			return page.Row{Text: joinDetails(m.Room, m.Label.Own(pb.editor.mainVariant())), Detail: meaning(m.Screen)}
		},
		func(m *signage.Mark) {
			pb.fields.field("label", m.Label.Own(pb.editor.mainVariant()), func(text string) phrase.Text {
				if pb.route.markStage == markPlaced {
					pb.route.markStage = markNamed
				}
				return setText(pb.editor.mainText(&m.Label), text, signage.MaxCell)
			})
			if m.Screen == "" {
				pb.fields.text("door", &m.Room, signage.MaxRoom).Hint = phrase.T("editor.door_hint")
			}
			pb.dropDown("mark", pb.editor.bufferOptions(m.Screen, builder.Setter(&m.Screen), meaning, ids...))
			pb.SmallPrint(phrase.T("editor.mark_hint"))
			pb.On("spot", func(p page.Pointed) { pb.placeMark(p) })

			const formShare = 0.36 // of the page's width; the map gets the rest
			others := slices.Delete(builder.Map(pb.editor.buffer.Edition.Content.Marks, pointOf), pb.editor.buffer.Row, pb.editor.buffer.Row+1)
			pb.Page.LeftShare = formShare
			pb.Page.Right = []page.Block{{
				Kind: page.PointPicker, ID: "spot", Text: phrase.T("editor.mark_hint"), Image: pb.preview.previewImage(), Point: pointOf(*m), Points: others,
			}}
		})
}

// markStage is the progress of the open mark of a map. A click places the mark, and typing a label
// after that names it. See placeMark.
type markStage int

const (
	markUnplaced markStage = iota
	markPlaced
	markNamed // after it was placed
)

func pointOf(m signage.Mark) image.Point { return image.Pt(m.X, m.Y) }

// placeMark moves the open mark. Once that is placed and named, a click beside it begins the next,
// so that a room takes one click.
func (pb *rowPages) placeMark(p page.Pointed) {
	const grip = 25 // in thousandths of the map; a click this near is on the mark
	marks := &pb.editor.buffer.Edition.Content.Marks
	l := pb.marks()
	offset := p.Point.Sub(pointOf((*marks)[pb.editor.buffer.Row]))
	beside := !p.Dragged && !offset.In(image.Rect(-grip, -grip, grip, grip))
	if pb.route.markStage == markNamed && beside {
		if l.count == l.maxCount {
			return
		}
		isFinished := pb.editor.finishRow(l)
		if !isFinished {
			return
		}
		pb.editor.addRow(l)
	}

	m := &(*marks)[pb.editor.buffer.Row]
	m.X = p.Point.X
	m.Y = p.Point.Y
	pb.editor.markChanged()
	if m.Label.Own(pb.editor.mainVariant()) == "" {
		pb.route.markStage = markPlaced
	}
}
