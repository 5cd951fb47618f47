package content

import (
	"cmp"
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// view shows an item as it hangs, with what can be done to it.
func (m *Model) view(id signage.ItemID) {
	if id != m.chosen {
		m.note = ""
	}
	m.chosen = id
	m.open(viewing)
}

func (s *sheet) itemPage() {
	item := s.item()
	p := item.Post()
	s.Page.Title, s.Page.Under, s.Page.Share, s.Page.Focus = titleOf(p), phrase.Words(s.unitName(item.Unit)), 0.46, "back"
	if item.Phase == signage.Returned {
		s.caution(phrase.T("editor.returned_with", "Note", item.Note))
	}
	s.facts(item)
	if item.Live != nil && item.Draft != nil {
		s.differences(item.Live, item.Draft)
	}
	s.actions("item_actions", s.itemActions(item)...)
	s.right()
	s.previewColumn(item)
	s.backButton()
	s.itemButtons(item)
}

func (s *sheet) facts(item signage.Item) {
	p := item.Post()
	b := page.Block{Kind: page.Facts, ID: "facts"}
	fact := func(holds bool, key string, says phrase.Text) {
		if holds {
			b.Rows = append(b.Rows, page.Row{Text: phrase.T(key), End: says})
		}
	}
	fact(true, "editor.fact.status", s.status(item))
	fact(true, "editor.part.where", s.whereText(p.Audience))
	fact(true, "editor.part.when", s.whenText(withinConsent(p)))
	fact(p.Class != signage.Ordinary, "editor.field.class", className(p.Class))
	fact(p.Priority > 0 && p.Class != signage.Fallback, "editor.field.priority", priorityName(p.Priority))
	fact(p.Content.Kind == signage.Film && len(p.Content.Media) > 0, "editor.fact.length", lengthText(p.Content.Media))
	fact(p.Content.Link != "", "editor.fact.link", phrase.Words(p.Content.Link))
	fact(p.Consent.Until != 0, "editor.fact.consent", s.consentText(p.Consent))
	fact(true, "editor.fact.changed", phrase.Words(s.changeText(item)))
	s.add(b)
}

// lengthText says how long a film plays, in minutes and seconds.
func lengthText(media []signage.Media) phrase.Text {
	var length time.Duration
	for _, one := range media {
		length += one.Length()
	}
	return phrase.Words(phrase.Stopwatch(length))
}

func (m *Model) changeText(item signage.Item) string {
	return dotted(m.saidMoment(item.Changed, dayStart), m.personName(item.By)).Words
}

// command returns a button that sends a command about an item, if the user may give it.
func (s *sheet) command(id, glyph string, item signage.Item, c signage.Command) []screen.Item {
	if s.user.Forbids(c) != nil {
		return nil
	}
	return []screen.Item{s.button(id, glyph, func() { s.send(c, item.Ref(), s.doneText(id, item.Post())) })}
}

func (s *sheet) itemActions(item signage.Item) (all []screen.Item) {
	p, ref := item.Post(), item.Ref()
	all = append(all, s.button("why", "info", func() { s.askAbout(item) }))
	if len(s.writable()) > 0 {
		all = append(all, s.button("copy", "plus", func() { s.duplicate(item.Unit, *p) }))
		if days := s.daysToNextYear(p); days > 0 {
			all = append(all, s.button("copy_year", "calendar", func() {
				s.duplicate(item.Unit, s.notTooEarly(p.Shifted(days, s.zone)))
				s.tell(phrase.T("editor.line_shifted"))
			}))
		}
	}
	if reverts(item) {
		all = append(all, s.command("revert", "undo", item, signage.UndoItem{Ref: ref})...)
	}
	if item.Phase != signage.Deleted {
		all = append(all, s.command("delete", "cross", item, signage.DeleteItem{Ref: ref})...)
	}
	if consented(item) && s.user.Forbids(signage.EndConsent{Item: item.ID}) == nil {
		all = append(all, s.button("consent_withdrawn", "warning", s.askToErase))
	}
	return all
}

// itemButtons offers the usual next steps, the likeliest last.
func (s *sheet) itemButtons(item signage.Item) {
	var all []screen.Item
	ref := item.Ref()
	if item.Live != nil && !s.ended(item.Live) {
		all = s.command("withdraw", "pause", item, signage.WithdrawItem{Ref: ref})
	}
	if s.may(plan.WriteContent, item.Unit) {
		edit := s.button("edit", "document", func() { s.edit(item) })
		edit.Value, edit.Primary = newKey, item.Phase == signage.Returned
		all = append(all, edit)
	}
	var approve []screen.Item
	switch {
	case item.Phase == signage.Submitted && s.user.Forbids(signage.ReturnItem{Ref: ref}) == nil:
		all = append(all, s.button("return", "undo", func() { s.open(returning) }))
		if approve = s.command("approve", "check", item, signage.ApproveItem{Ref: ref}); approve == nil {
			s.caution(phrase.T("editor.beyond_unit"))
		}
	case item.Phase == signage.Withdrawn && item.Draft.Missing() == "" && !s.ended(item.Draft):
		approve = s.command("hang_again", "check", item, signage.ApproveItem{Ref: ref})
	}
	s.Page.Buttons = append(s.Page.Buttons, all...)
	for _, it := range approve {
		s.lead(it, doKey)
	}
}

// daysToNextYear returns by how many days a post's dates must move to be whole years later and
// still ahead, or zero if it has no dates.
func (m *Model) daysToNextYear(p *signage.Post) int {
	last := cmp.Or(p.Content.At, p.Schedule.Until, p.Schedule.From)
	for _, e := range slices.Backward(p.Content.Data.Events) {
		last = cmp.Or(last, e.From)
	}
	if last == 0 {
		return 0
	}
	was := m.local(last)
	next := was.AddDate(1, 0, 0)
	for years := 2; next.Before(m.local(m.now)); years++ {
		next = was.AddDate(years, 0, 0)
	}
	return m.daysBetween(last, queue.At(next))
}

// notTooEarly keeps an invitation without a beginning from hanging for months before its event.
func (m *Model) notTooEarly(p signage.Post) signage.Post {
	const daysAhead = 30
	if p.Content.Kind != signage.Notice || p.Content.At == 0 || p.Schedule.From != 0 {
		return p
	}
	if from := m.momentOn(m.dateOf(p.Content.At).AddDays(-daysAhead), 0); from > m.now && (p.Schedule.Until == 0 || from < p.Schedule.Until) {
		p.Schedule.From = from
	}
	return p
}

func (s *sheet) returnPage() {
	item := s.item()
	s.add(page.Block{Kind: page.Lead, Text: titleOf(item.Post())})
	s.query("note", &s.note).Long = true
	s.backButton()
	s.lead(s.button("return", "undo", func() {
		c := signage.ReturnItem{Ref: item.Ref()}
		switch fault := setText(&c.Note, tidyLines(s.note), signage.MaxText); {
		case !fault.Empty():
			s.warn(fault)
		case c.Note == "":
			s.line = page.Warn("editor.line_no_note")
		default:
			s.send(c, c.Ref, s.doneText("return", item.Post()))
		}
	}), doKey)
}
