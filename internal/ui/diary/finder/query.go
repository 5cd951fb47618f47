package finder

import (
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/contact"
	"okienko/internal/text/textmatch"
	"okienko/internal/ui/diary/session"
	"okienko/office/booking"
)

const (
	minCodeDigits  = 3 // so many digits begin a search by code
	minPhoneDigits = 6 // no country's numbers are shorter
)

// Query is a typed text, and what it stands for. At most one of the fields after Text is set.
type Query struct {
	Text  string
	Phone string // a whole telephone number
	Mail  string // a mail address, which may be unfinished
	Code  string // an appointment's code, or its beginning

	IsTicket bool // a series and digits, such as A12
}

// ParseQuery classifies a typed or scanned text.
func ParseQuery(s session.Session, typed string) Query {
	q := Query{Text: strings.TrimSpace(typed)}
	switch phone, code := typedPhone(s, typed), typedCode(typed); {
	case phone != "":
		q.Phone = phone
	case len(code) >= minCodeDigits:
		q.Code = code
	case strings.Contains(typed, "@"):
		q.Mail = q.Text
	default:
		q.IsTicket = s.AtDesk() && isTicketNumber(&s.Office.Plan, q.Text)
	}
	return q
}

// HasText reports whether there is anything to search for.
func (q Query) HasText() bool { return strings.ContainsFunc(q.Text, textmatch.IsWordRune) }

// IsIdentifier reports whether the text is a ticket's number, a code, a telephone number or a mail
// address, as opposed to words.
func (q Query) IsIdentifier() bool {
	return q.IsTicket || q.Code != "" || q.Phone != "" || q.Mail != ""
}

// IsCodeOf reports whether the text is an appointment's whole code.
func (q Query) IsCodeOf(b *booking.Booking) bool { return q.Code != "" && q.Code == b.Code }

// ShowsCode reports whether the viewer may see an appointment's code: she has the right, or has just typed all of it herself.
func (q Query) ShowsCode(s session.Session, b *booking.Booking) bool {
	return q.IsCodeOf(b) || s.Sees(*b) == booking.InFull
}

// HasNames reports whether the office takes surnames with appointments, or still has some from when it did.
func HasNames(s session.Session) bool { return booking.TakesNames(s.Office) || s.Bookings.HoldsNames() }

// OffersContacts reports whether the contacts can be searched for the text.
func (q Query) OffersContacts(s session.Session) bool { return q.contact(s) != "" }

// contact returns the typed surname, mail address or telephone number, or "" if there is none to search for.
func (q Query) contact(s session.Session) string {
	if s.AwaitsUpgrade() {
		return ""
	}
	if q.Phone != "" {
		return q.Phone
	}

	isName := q.Mail == "" && countDigits(q.Text) == 0 && HasNames(s)
	if (isName || q.Mail != "") && contact.IsSearchable(q.Text) {
		return q.Text
	}
	return ""
}

// typedCode returns the digits of a whole or partial code, as typed or scanned, or "" if the text
// is not a code.
func typedCode(typed string) string {
	if code, scanned := booking.CodeOfScan(typed); scanned {
		return code
	}
	if digits := strings.Join(strings.Fields(typed), ""); countDigits(digits) == len(digits) {
		return digits
	}
	return ""
}

// typedPhone returns the text as a formatted telephone number, or "" if it is not a whole number.
func typedPhone(s session.Session, typed string) string {
	if countDigits(typed) < minPhoneDigits {
		return ""
	}
	if day, _, timed := session.CutHour(typed); timed { // "24.11.2026 9" has nine digits, too
		if _, dated := calendartext.ParseDate(day, s.Today()); dated {
			return ""
		}
	}

	number, _ := contact.ParsePhoneIn(typed, s.CallingCode())
	return s.FormatPhone(number)
}

func countDigits(text string) (count int) {
	for _, r := range text {
		if '0' <= r && r <= '9' {
			count++
		}
	}
	return count
}
