package noticetext

import (
	"slices"
	"strings"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/periodtext"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/signage"
)

// maxTitleWords is how many of its text's words name an item that has no title.
const maxTitleWords = 10

// formatter formats one notice for one reader. Each [Text] that it makes records its language, so
// that a screen reader pronounces untranslated parts correctly.
type formatter struct {
	public.Notice
	unit public.UnitNotices
	lang string
	now  time.Time
}

func (w formatter) item() Item {
	c := w.Content
	item := Item{ID: w.ID, Title: w.title(), Urgent: w.Urgent, Label: w.label()}
	item.Blocks = slices.Concat(
		paragraph(Line{w.inItemLanguage(w.Remark)}),
		w.details(),
		w.streets(),
		prose(w.translated(c.Text)),
		w.data(),
		prose(w.translated(c.Footnote)),
		w.pictures(),
		link(c.Link),
	)
	if c.Title.Easy+c.Text.Easy != "" {
		item.Easy = slices.Concat(paragraph(Line{w.inItemLanguage(c.Title.Easy)}), prose(w.inItemLanguage(c.Text.Easy)))
	}
	return item
}

// localize returns a text of the catalogue, in the reader's language.
func (w formatter) localize(key string, pairs ...string) Text {
	return w.inReaderLanguage(i18n.Localize(w.lang, phrase.T(key, pairs...)))
}

// inReaderLanguage returns words that are in the reader's language already.
func (w formatter) inReaderLanguage(words string) Text { return Text{words, w.lang} }

// inItemLanguage returns words that exist only in the item's own language.
func (w formatter) inItemLanguage(words string) Text { return Text{words, string(w.Content.Main())} }

// translated returns words in the reader's language if the editor wrote them, and otherwise in the item's.
func (w formatter) translated(text signage.Text) Text {
	if own := strings.TrimSpace(text.Own(signage.Variant(w.lang))); own != "" {
		return w.inReaderLanguage(own)
	}
	return w.inItemLanguage(strings.TrimSpace(text.Own(w.Content.Main())))
}

// named returns the name of the office or a unit, in the reader's language if it has one there.
func (w formatter) named(n plan.Names) Text { return Text{n.In(w.lang), n.LangIn(w.lang)} }

// label returns the word that says why a notice is listed first, or nothing for an ordinary notice.
// Only a notice that its editor has marked is called urgent.
func (w formatter) label() Text {
	switch {
	case !w.Urgent:
		return Text{}
	case w.IsMarked:
		return w.localize("notices.label.urgent")
	case w.Content.Kind == signage.Outage:
		return w.localize("notices.label.outage")
	}
	return w.localize("notices.label.attention") // a warning or a closure
}

func (w formatter) title() Line {
	switch {
	case w.Cancelled:
		return w.labelled("notices.cancelled_title", w.name())
	case w.NewDate:
		return w.labelled("notices.new_date_title", w.name())
	}
	return Line{w.name()}
}

// name returns the title of the item or of its only warning. Without a title, it returns the
// beginning of the item's text or of a picture's description, or else the name of the item's kind.
func (w formatter) name() Text {
	c := w.Content
	switch warnings := c.Data.Warnings; {
	case len(warnings) == 1:
		c.Title = warnings[0].Title
	case len(warnings) > 1: // their text is only a footnote
		return w.localize("editor.kind." + string(c.Kind))
	}
	if title := w.translated(c.Title); title.Value != "" {
		return title
	}

	candidates := []signage.Text{c.Text}
	for _, m := range c.Media {
		candidates = append(candidates, m.Description, m.Caption)
	}
	for _, words := range candidates {
		if text := w.translated(words); text.Value != "" {
			return Text{beginningOf(text.Value), text.Lang}
		}
	}
	return w.localize("editor.kind." + string(c.Kind))
}

// beginningOf returns the first line of text, shortened to maxTitleWords.
func beginningOf(text string) string {
	firstLine, _, _ := strings.Cut(text, "\n")
	words := strings.Fields(firstLine)
	if len(words) <= maxTitleWords {
		return strings.Join(words, " ")
	}
	return strings.Join(words[:maxTitleWords], " ") + "…"
}

// details says when and where something happens, and what an outage's pictogram shows.
func (w formatter) details() []Block {
	when := w.inReaderLanguage(w.period(w.Content))
	if w.Content.Timing.AsTyped != "" {
		when = w.inItemLanguage(w.Content.Timing.AsTyped)
	}
	var topic Text
	if w.Content.Topic != signage.OtherTopic {
		topic = w.localize("editor.topic." + string(w.Content.Topic))
	}
	return paragraph(
		w.labelled("notices.topic", topic),
		w.labelled("notices.when", when),
		w.labelled("notices.where", w.inItemLanguage(w.Content.Place)),
	)
}

// period names each day plainly. "Today" would become false on a page that stays open.
func (w formatter) period(c signage.Content) string {
	return periodtext.FormatForResidents(c, w.lang, w.now.Location(), periodtext.DayNames{Weekday: w.weekday, Date: w.date})
}

func (w formatter) weekday(t time.Time) string { return i18n.Weekday(w.lang, t.Weekday()) }

func (w formatter) date(t time.Time) string {
	if t.Year() == w.now.Year() {
		return i18n.DayOfMonth(w.lang, t)
	}
	return i18n.DayOfMonth(w.lang, t) + " " + t.Format("2006")
}

// labelled returns a value after its label, or nothing for an empty value.
func (w formatter) labelled(key string, value Text) Line {
	if value.Value == "" {
		return nil
	}
	return Line{w.localize(key), w.inReaderLanguage(" "), value}
}

func (w formatter) streets() []Block {
	var streets []Line
	for street := range strings.Lines(w.Content.Streets) {
		streets = append(streets, Line{w.inItemLanguage(strings.TrimSpace(street))})
	}
	return block(Bullets, streets...)
}

// block returns one block with the lines that are not blank, or nil if there are none.
func block(kind Kind, lines ...Line) []Block {
	lines = slices.DeleteFunc(lines, func(l Line) bool { return strings.TrimSpace(l.String()) == "" })
	if len(lines) == 0 {
		return nil
	}
	return []Block{{Kind: kind, Lines: lines}}
}

func paragraph(lines ...Line) []Block { return block(Paragraph, lines...) }

func link(address string) []Block {
	if address == "" {
		return nil
	}
	return []Block{{Kind: Link, Address: address}}
}

// joinTexts puts a separator between the texts that have words.
func joinTexts(separator string, texts ...Text) (line Line) {
	for _, t := range texts {
		if t.Value == "" {
			continue
		}
		if line != nil {
			line = append(line, Text{separator, t.Lang})
		}
		line = append(line, t)
	}
	return line
}
