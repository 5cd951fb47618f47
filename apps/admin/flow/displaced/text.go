package displaced

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// DayText names a date with its weekday.
func DayText(lang string, d calendar.Date) string {
	return i18n.ShortDate(lang, time.Date(d.Year, d.Month, d.Day, 12, 0, 0, 0, time.UTC))
}

// ClockText returns the time of day.
func (c Calendar) ClockText(at queue.Moment) string {
	return calendartext.FormatTime(c.bookings.Zone.TimeOfDay(at))
}

// WhenText returns the day and the time.
func (c Calendar) WhenText(at queue.Moment, lang string) string {
	return DayText(lang, c.bookings.Zone.Date(at)) + ", " + c.ClockText(at)
}

// ShortWhenText is like [Calendar.WhenText], with the date in figures.
func (c Calendar) ShortWhenText(at queue.Moment) string {
	return calendartext.FormatDate(c.bookings.Zone.Date(at)) + " " + c.ClockText(at)
}

// ServiceText names an appointment's service. For a group, the number of people comes first.
func (c Calendar) ServiceText(b booking.Booking, lang string) string {
	return session.Session{Office: &c.queue, Lang: lang}.ServiceNames(b)
}

func codeText(b booking.Booking) phrase.Text {
	if b.Phase == booking.Unconfirmed {
		return phrase.T("displaced.unconfirmed")
	}
	return phrase.T("displaced.code", "Code", phrase.GroupDigits(b.Code))
}

// maxNamed is how many appointments Summary lists.
const maxNamed = 4

// Summary returns a warning that today's appointments in list will lose their time, with the first
// few that the person who may see. It returns nil for an empty list.
func (c Calendar) Summary(list []booking.Booking, who plan.PersonID, lang string) []page.Block {
	if len(list) == 0 {
		return nil
	}

	details := page.Block{Kind: page.LabelValues, ID: "displaced"}
	visible := c.VisibleTo(who, list)
	for _, b := range visible[:min(len(visible), maxNamed)] {
		row := page.Row{Text: phrase.T("appointments.time"), End: phrase.Literal(c.ClockText(b.At) + " " + c.ServiceText(b, lang))}
		if c.Visibility(who, b) == booking.InFull {
			row.Text = codeText(b)
		}
		details.Rows = append(details.Rows, row)
	}

	blocks := []page.Block{WarningText(list)}
	if len(visible) > 0 {
		blocks = append(blocks, details)
	}
	return append(blocks, page.Block{Kind: page.SecondaryText, Text: phrase.T(notificationKey(list))})
}

// notificationKey returns the catalogue key of the text that says whether all, some or none of the
// residents in list will be notified of a change.
func notificationKey(list []booking.Booking) string {
	reachable := slices.DeleteFunc(slices.Clone(list), func(b booking.Booking) bool { return b.Lost || !b.Contact.CanReach() })
	switch {
	case len(reachable) == 0:
		return "displaced.will_tell_nobody"
	case len(reachable) < len(list), slices.ContainsFunc(list, session.MayHaveOnlyMail):
		return "displaced.will_tell_some"
	}
	return "displaced.will_tell"
}

// WarningText returns a note that says how many appointments a change affects. If all of them are
// marked Withdrawn, it says that the change calls them off.
func WarningText(list []booking.Booking) page.Block {
	text := phrase.Plural("diary.hits", len(list))
	if slices.ContainsFunc(list, func(b booking.Booking) bool { return !b.Withdrawn }) {
		text = phrase.Plural("displaced.will", len(list))
	}
	return page.Block{Kind: page.Note, ID: "displaces", Severity: page.Warning, Text: text}
}

// RoomNotes returns a note that says how many appointments the plan p sends to another room, or nil
// if there are none.
func (c Calendar) RoomNotes(p *plan.Plan, now queue.Moment) []page.Block {
	_, moved := c.moves(p, now)
	if len(moved) == 0 {
		return nil
	}
	return []page.Block{{
		Kind:     page.Note,
		ID:       "new_room",
		Severity: page.Info,
		Text:     phrase.T("dates.new_room", "Number", strconv.Itoa(len(moved))),
	}}
}

// ContactText says how a person can be reached, as far as that is known.
func (m Model) ContactText(b booking.Booking) phrase.Text {
	c, asked := m.contacts[b.ID]
	given := slices.DeleteFunc([]string{session.GroupPhone(c.Phone), c.Mail}, func(s string) bool { return s == "" })
	switch {
	case b.Lost:
		return phrase.T("displaced.lost_contact")
	case !b.Contact.CanReach():
		return phrase.T("displaced.no_contact")
	case !asked:
		return phrase.T("displaced.has_contact")
	case len(given) == 0: // the contact is encrypted, and its key may be on a computer that is off
		return phrase.T("unreached.unreadable")
	}
	return phrase.Literal(strings.Join(given, " · "))
}
