package computers

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

func (f fleet) runsTwiceText() phrase.Text {
	if name := f.contact.Twice.There.Name; name != "" {
		return phrase.T("twice.runs", "Name", name)
	}
	return phrase.T("trouble.apart")
}

// runsTwiceConcern is the only concern while the office runs twice. Every other would be about computers of the other side.
func (f fleet) runsTwiceConcern() []section.Concern {
	return []section.Concern{section.NewConcern("twice", section.Broken, f.runsTwiceText(), remedy("attention.do_computers", ""))}
}

// runsTwiceNote says what each side has done, beside the buttons that end one of them.
func (f fleet) runsTwiceNote() []page.Block {
	t, texts := f.contact.Twice, []phrase.Text{f.runsTwiceText()}
	if t != (feed.Twice{}) {
		here, there := f.lastServedText(t.Here), f.lastServedText(t.There)
		texts = append(texts, phrase.T("twice.here", "Facts", here), phrase.T("twice.there", "Facts", there), runsTwiceAdvice(t))
	}
	return []page.Block{{Kind: page.Note, ID: "twice", Weight: page.Alarm, Glyph: "warning", Text: phrase.Words(i18n.SayAll(f.w.Lang, texts))}}
}

// lastServedText says what a side has last done for residents.
func (f fleet) lastServedText(s feed.Side) string {
	ticket, booked := phrase.T("twice.no_ticket"), phrase.T("twice.no_booking")
	if s.Unknown {
		return i18n.Say(f.w.Lang, phrase.T("twice.unknown"))
	}
	if s.Ticket != "" {
		ticket = phrase.T("twice.ticket", "Number", s.Ticket, "When", f.dateTime(s.TicketAt))
	}
	if s.BookedAt != 0 {
		booked = phrase.T("twice.booked", "When", f.dateTime(s.BookedAt))
	}
	return i18n.Say(f.w.Lang, ticket) + "; " + i18n.Say(f.w.Lang, booked)
}

// runsTwiceAdvice advises giving up a side only if it has served nobody.
func runsTwiceAdvice(t feed.Twice) phrase.Text {
	switch {
	case !t.Here.Used:
		return phrase.T("twice.unused_here")
	case !t.There.Used:
		return phrase.T("twice.unused_there")
	}
	return phrase.T("twice.both_used")
}

func (pb *pageBuilder) runsTwiceButtons() []screen.Item {
	all := pb.RescueButton()
	if pb.contact.IsSpareCopy() {
		all = append(all, pb.Bind(page.Primary("stop_copy", phrase.T("restore.do_stop_copy"), "warning"), func() { pb.request(SwitchOff{}) }))
	}
	return all
}
