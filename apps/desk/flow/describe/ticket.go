// Package describe builds the texts and badges that several parts of the desk show: a ticket's
// holder, needs and notes, and the confirmation of a command.
package describe

import (
	"slices"
	"strconv"

	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/card"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Person returns the details that a clerk needs before meeting a ticket's holder.
func Person(w part.Env, t queue.Ticket) viewmodel.Person {
	p := viewmodel.Person{
		Number:  t.Number(),
		Letter:  t.Series,
		Service: w.ServiceName(t.Service),
		Waited:  phrase.Plural("desk.waited", w.MinutesSince(t.Reference)), // the wait counts from Reference
		Badges:  Badges(w, t),
		Notes:   Notes(w, t),
	}
	if t.IsEarly(w.Now) {
		p.Waited = phrase.T("desk.early")
	}
	return p
}

// AllNeeds lists the assistance needs, with the same digits as on an appointment's card.
var AllNeeds = card.AllNeeds

// NeedGlyphs are the icons of the needs.
var NeedGlyphs = map[queue.Need]string{
	queue.WriteAndSpeakSlowly: "document",
	queue.SignLanguage:        "sign-language",
	queue.HearingLoop:         "hearing-loop",
	queue.TimeToWalk:          "clock",
	queue.GroundFloor:         "wheelchair",
	queue.FetchMe:             "people",
	queue.LargePrint:          "text-size",
	queue.WithoutVoice:        "screen",
}

// Need returns the name of an assistance need.
func Need(n queue.Need) phrase.Text { return phrase.T("desk.need." + string(n)) }

// Badges returns all of a ticket's badges for a list row.
func Badges(w part.Env, t queue.Ticket) []viewmodel.Badge {
	badges := append(parkBadges(w, t), NeedBadges(w, t)...)
	if len(t.Notes) > 0 {
		badges = append(badges, viewmodel.Badge{Glyph: "document", Text: phrase.T("desk.mark_note")})
	}
	return badges
}

// NeedBadges returns the badges about a ticket's place in the queue, followed by its assistance
// needs.
func NeedBadges(w part.Env, t queue.Ticket) []viewmodel.Badge {
	badges := queueBadges(w, t)
	for _, n := range visibleNeeds(w, t) {
		badges = append(badges, viewmodel.Badge{Glyph: NeedGlyphs[n], Text: phrase.T("desk.need." + string(n))})
	}
	return badges
}

// queueBadges returns the badges about a ticket's people, services and position in the queue, and
// its language if that is not the office's.
func queueBadges(w part.Env, t queue.Ticket) []viewmodel.Badge {
	badges := draftBadges(w, t)
	add := func(glyph string, text phrase.Text) {
		badges = append(badges, viewmodel.Badge{Glyph: glyph, Text: text})
	}

	if people := t.PeopleFor(t.Service); people > 1 {
		add("people", phrase.Plural("common.people", people))
	}
	for _, id := range w.Office.FurtherServices(&t) {
		add("plus", phrase.T("paper.also", "Service", w.ServiceName(id).Literal))
	}
	// Legs are the ticket's earlier stages, so a ticket without any is still in its first queue.
	if length := w.Office.BookedLength(&t); length > 0 && len(t.Legs) == 0 {
		add("calendar", phrase.T("paper.booked_length", "Length", i18n.Localize(w.Lang, Minutes(MinutesUp(length)))))
	}

	switch t.Class {
	case queue.Preferential:
		add("star", phrase.T("desk.mark_preferential"))
	case queue.Booked:
		if t.Booked == 0 {
			add("clock", phrase.T("desk.mark_booked"))
		} else {
			add("clock", phrase.T("desk.mark_booked_at", "Time", w.FormatTime(t.Booked)))
		}
	}
	if cameTooLate(w, t) {
		add("clock", phrase.T("deskhints.mark_late", "Time", w.FormatTime(t.Booked)))
	}

	// The ticket was transferred to this queue, other than by coming back to an earlier clerk,
	// which gets its own badge below.
	if n := len(t.Legs); n > 0 && t.Legs[n-1].How == queue.LegTransferred && !t.BackFirst {
		add("people", phrase.T("deskhints.mark_passed_on"))
	}

	if t.Lang != "" && t.Lang != w.OfficeLang() {
		add("globe", phrase.Literal(LanguageName(t.Lang)))
	}
	if t.BackFirst {
		add("undo", phrase.T("desk.mark_back"))
	}
	if t.Phase == queue.Waiting && t.PostponedUntil() > w.Now {
		add("globe", phrase.T("desk.mark_postponed", "Time", w.FormatTime(t.PostponedUntil())))
	}
	if t.Phase == queue.Waiting && t.AbsentAt != 0 {
		add("pause", absenceText(w, t))
	}
	return badges
}

// cameTooLate reports whether the holder lost an appointment's place by coming late, and is still in the first queue.
func cameTooLate(w part.Env, t queue.Ticket) bool {
	lostPlace := t.Booked != 0 && t.Class != queue.Booked
	if !lostPlace || len(t.Legs) > 0 {
		return false
	}

	return t.Issued > t.Booked && !w.Office.OnTime(t.Booked, t.Issued)
}

// draftBadges returns a warning if the ticket's card has unsaved edits.
func draftBadges(w part.Env, t queue.Ticket) []viewmodel.Badge {
	if _, has := w.CardDraft(t.ID); has {
		return []viewmodel.Badge{{Glyph: "warning", Text: phrase.T("ticketcard.mark_unsaved")}}
	}
	return nil
}

// absenceText returns a text stating when a no-show is offered again.
func absenceText(w part.Env, t queue.Ticket) phrase.Text {
	if again := w.Office.OfferedAgain(t); again > w.Now {
		return phrase.Plural("desk.mark_absent_again", MinutesUp(again.Since(w.Now)))
	}
	return phrase.T("desk.mark_absent")
}

// parkBadges returns the badge with the reason for which a ticket is parked, if it has one.
func parkBadges(w part.Env, t queue.Ticket) []viewmodel.Badge {
	text, known := ParkReason(w, t.ParkedReason)
	if t.Phase != queue.Parked || !known {
		return nil
	}
	return []viewmodel.Badge{{Glyph: "pause", Text: text}}
}

// ParkReason returns the text of a parking reason, or false if the plan does not know the ID. The
// default reasons have no name in the plan, and are translated in the catalogue.
func ParkReason(w part.Env, id string) (phrase.Text, bool) {
	r, known := w.Office.Plan.ParkReason(plan.ReasonID(id))
	if known && r.Name == (plan.Names{}) {
		return phrase.T("desk.why." + id), true
	}
	return phrase.Literal(r.Name.In(w.Lang)), known
}

// outcomeGlyphs maps outcomes to icons.
var outcomeGlyphs = map[queue.Outcome]string{queue.CouldBeDone: "check", queue.NotPossible: "cross"}

// RecordBadges returns the badges of a finished visit: its outcome and any additional services.
func RecordBadges(w part.Env, t queue.Ticket) []viewmodel.Badge {
	badges := draftBadges(w, t)
	if t.Outcome != queue.NotRecorded {
		badges = append(badges, viewmodel.Badge{Glyph: outcomeGlyphs[t.Outcome], Text: phrase.T("desk.outcome." + string(t.Outcome))})
	}

	for _, d := range t.Done {
		if d.Service == t.Service && d.Count == 1 { // the usual visit needs no badge
			continue
		}
		text := w.ServiceName(d.Service).Literal
		if d.Count > 1 {
			text = strconv.Itoa(d.Count) + " × " + text
		}
		badges = append(badges, viewmodel.Badge{Glyph: "plus", Text: phrase.Literal(text)})
	}
	return badges
}

// noteText formats a note with its author and time.
func noteText(w part.Env, n queue.Note) phrase.Text {
	if len(n.Text) == 0 { // this computer could not decrypt it
		return phrase.T("desk.note_closed", "Clerk", n.By, "Time", w.FormatTime(n.At))
	}
	return phrase.T("desk.note", "Clerk", n.By, "Time", w.FormatTime(n.At), "Text", string(n.Text))
}

// Notes returns a ticket's notes, newest first, or nil if the clerk may not read them.
func Notes(w part.Env, t queue.Ticket) []phrase.Text {
	if len(t.Notes) == 0 || !SeesNotes(w, t) {
		return nil
	}

	var all []phrase.Text
	for _, note := range slices.Backward(t.Notes) {
		all = append(all, noteText(w, note))
	}
	return all
}

// HasNeedsOrNotes reports whether a ticket has needs or notes to read before calling it.
func HasNeedsOrNotes(t queue.Ticket) bool { return len(t.Needs) > 0 || len(t.Notes) > 0 }
