package mail

import (
	"time"

	qrcode "github.com/skip2/go-qrcode"

	"okienko/internal/mail/ical"
	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Draft holds everything that is needed to compose a mail or SMS about a booking. It is copied from
// the office's state, and stays valid when that state changes.
type Draft struct {
	Kind     booking.MailKind
	Booking  booking.Booking
	Proposal booking.Booking // the earlier time that is offered; zero if there is none
	Reason   plan.Names      // why its time was withdrawn, if staff said so
	Replaced bool            // it is cancelled, and staff have booked another appointment in its place
	Plan     plan.Plan
	Today    plan.Today // what staff have changed about the day on which the mail is written
	Zone     booking.Zone
	From     string
	Now      queue.Moment

	CheckInBy queue.Moment // see booking.State.CheckInBy; set for an all-clear

	// HasOldLinks means that the office is below feature.ConfirmedAddresses. The web program may then
	// know only the links that begin with the token, and a confirmation brings no further mail.
	HasOldLinks bool
}

// DraftOf collects what a mail needs from the state.
func DraftOf(m booking.Mail, s *booking.State, q *queue.State, now queue.Moment) Draft {
	d := Draft{Kind: m.Kind, Plan: q.Plan, Zone: s.Zone, From: s.Server.From, Now: now}
	d.HasOldLinks = !q.AtLevel(feature.ConfirmedAddresses)

	// local gives the office's wall clock, in whole minutes, as if it were UTC. So the difference is the zone's offset.
	offset := d.local(now).Sub(now.Time().Truncate(time.Minute))
	d.Today = q.Days(now, time.FixedZone("", int(offset.Seconds()))).Today

	d.Booking, _ = s.Booking(m.Booking)
	d.Reason = s.WhyWithdrawn(q, d.Booking)
	_, d.Replaced = s.Replacement(d.Booking, now)
	if m.Kind == booking.EarlierMail {
		d.Proposal, _ = s.Proposal(m.Booking)
	}
	if m.Kind == booking.AllClearMail {
		d.CheckInBy = s.CheckInBy(q, d.Booking)
	}
	return d
}

// IsStale reports whether the message would no longer be true, or would come too late to be of use.
// A message waits in a queue, and its booking may change meanwhile. For example, the office may
// withdraw the appointment's time, because it can no longer serve it then.
func (d Draft) IsStale() bool {
	b := d.Booking
	switch {
	case b.TooLateFor(d.Kind, d.Now):
		return true
	case d.Kind.IsAboutAlert():
		return d.isAlertStale()
	case d.Kind == booking.ConfirmMail:
		return b.Phase != booking.Unconfirmed || d.Now >= b.ConfirmBy(d.Now) || d.Plan.WebAddress() == ""
	case d.Kind == booking.CancelledMail:
		return b.Phase != booking.Cancelled
	case d.Kind == booking.EarlierMail && d.Now >= d.Proposal.Until:
		return true
	}

	// The other messages need a booked appointment, and must be right about whether its time is
	// withdrawn. Only the offer of an earlier time applies either way.
	saysWithdrawn := d.Kind == booking.WithdrawnMail
	isWrongAboutWithdrawal := d.Kind != booking.EarlierMail && b.Withdrawn != saysWithdrawn
	return b.Phase != booking.Booked || isWrongAboutWithdrawal
}

// isCalledOff reports whether the message tells its reader not to come.
func (d Draft) isCalledOff() bool {
	return d.Kind == booking.CancelledMail || d.Kind == booking.WithdrawnMail
}

// Compose returns the message to a contact, in the language of the booking.
func (d Draft) Compose(to booking.Contact) Message {
	w := writer{Draft: d, to: to, lang: language(d.Booking.Lang, &d.Plan)}
	m := Message{
		Office:  w.office(),
		To:      to.Mail,
		Lang:    w.lang,
		Subject: w.subject(),
		Written: d.Now.Time(),
	}
	if d.asksToConfirm() {
		m.Text = w.unconfirmedText()
		return w.withLetterhead(m)
	}

	m.Text = w.text()
	switch d.Kind {
	case booking.BookedMail, booking.MovedMail, booking.RestoredMail, booking.RelocatedMail, booking.RoomMail:
		m.Attachments = append(w.calendarFile(), w.codePicture()...)
	case booking.CancelledMail, booking.WithdrawnMail:
		m.Attachments = w.calendarFile()
	case booking.ReminderMail:
		m.Attachments = w.codePicture()
	}
	return w.withLetterhead(m)
}

// TestMessage returns the message with which a manager tries a server.
func TestMessage(p *plan.Plan, to, lang string, now time.Time) Message {
	w := writer{Draft: Draft{Plan: *p}, lang: language(lang, p)}
	return w.withLetterhead(Message{
		Office:  w.office(),
		To:      to,
		Lang:    w.lang,
		Written: now,
		Subject: w.translate("mail.test_subject"),
		Text:    paragraphs(w.translate("mail.test_text"), w.office()) + "\n",
	})
}

// calendarFile returns the attachment that enters, moves or cancels the appointment in the reader's
// calendar.
func (w writer) calendarFile() []Attachment {
	b := w.Booking
	e := ical.Event{
		Booking:   string(b.ID),
		Changes:   b.Changes,
		Cancelled: w.isCalledOff(),
		Start:     b.At.Time(),
		Minutes:   b.Minutes,
		Written:   w.Now.Time(),
		Title:     w.withPeople(w.translate("mail.entry", "Office", w.office())),
		Location:  w.location(),
		From:      w.From,
		To:        w.to.Mail,
	}
	if !e.Cancelled {
		codeAndPlace := lines(w.code(), w.whereText())
		e.Details = paragraphs(codeAndPlace, w.arrivalText(), w.bringText(), w.changeText(), w.phone())
		e.Link = w.ownLink()
	}
	return []Attachment{{w.translate("mail.file") + ".ics", e.ContentType(), e.File()}}
}

// qrPixels is the width of a square of the QR code.
const qrPixels = 12

// codePicture returns the booking's code as an attached QR code, or nil if it cannot be drawn.
func (w writer) codePicture() []Attachment {
	// The library takes a negative size as that of one square, and not of the whole picture.
	picture, err := qrcode.Encode(booking.ScanText(w.Booking.Code), qrcode.High, -qrPixels)
	if err != nil {
		return nil // the text has the digits
	}
	return []Attachment{{w.translate("mail.file") + "-qr.png", "image/png", picture}}
}
