package content

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Some kinds of item hold a list, such as contacts, news or warnings. A [listing] describes such a
// list: how a row is named in the form, and which fields the row's own page has. This file says
// which kind has which listing, and defines the simple ones.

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
			pb.fields.firstLineButton()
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
