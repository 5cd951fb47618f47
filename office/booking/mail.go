package booking

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/feature"
	"okienko/office/queue"
)

// The rules send nothing themselves. They add a Mail to State.Outbox, and any computer that can
// read the contact may send it. To keep two computers from sending the same message, the sender
// first claims it (ClaimMail), and then reports the result (EndMail). The text is written at that
// time, from the current state of the booking. An SMS takes the same path; see sms.go. A message
// that has failed can leave a [Trouble] on its booking, for staff to see.

// MailServer is the office's SMTP server or its mail provider. The zero value means that the office sends no mail.
type MailServer struct {
	Address  string `json:"address"` // host:port
	From     string `json:"from"`    // the sender's mail address
	User     string `json:"user,omitempty"`
	Password Sealed `json:"password,omitzero"`
	Trust    string `json:"trust,omitempty"` // SHA-256 of a certificate that no authority signed, hexadecimal

	OAuth OAuth `json:"oauth,omitzero" level:"12"`
}

// MailKind is the occasion of a mail.
type MailKind string

// The kinds of mail.
const (
	ConfirmMail   MailKind = "confirm"
	BookedMail    MailKind = "booked"
	MovedMail     MailKind = "moved"
	CancelledMail MailKind = "cancelled"
	ReminderMail  MailKind = "reminder"
	EarlierMail   MailKind = "earlier" // offers the booking's Proposal

	WithdrawnMail MailKind = "withdrawn" // the office can no longer serve the appointment
	RestoredMail  MailKind = "restored"  // a withdrawn appointment is valid again
	RelocatedMail MailKind = "relocated" // the visit is in another building
	RoomMail      MailKind = "room"      // the visit is in another room of the same building

	AlertMail    MailKind = "alert"     // an alert halts the calls in the visit's building
	AllClearMail MailKind = "all_clear" // that alert is over
)

// Mail is a mail or an SMS in the outbox. It has no text: the sender writes that from the booking.
type Mail struct {
	No      uint64       `json:"no"` // a serial number; see State.LastMail
	Booking ID           `json:"booking"`
	Kind    MailKind     `json:"kind"`
	Due     queue.Moment `json:"due"`
	Tries   int          `json:"tries,omitempty"`   // how often it has been postponed
	By      string       `json:"by,omitempty"`      // the machine that has claimed it
	Claimed queue.Moment `json:"claimed,omitempty"` // when it was claimed

	SMS     bool         `json:"sms,omitempty"`     // it goes to a telephone
	First   queue.Moment `json:"first,omitempty"`   // of an SMS: when it first fell due
	Asked   queue.Moment `json:"asked,omitempty"`   // of an SMS: the first claim under which it may have gone out
	Changes int          `json:"changes,omitempty"` // of an SMS: Booking.Changes when it was queued
}

// isWaitingFor reports whether m is about the given booking, and no machine has claimed it.
func (m Mail) isWaitingFor(id ID) bool { return m.Booking == id && m.By == "" }

// reportsChange reports whether m has news of its booking, unlike a reminder, a proposal or a mail
// about an alert.
func (m Mail) reportsChange() bool {
	return m.Kind != ReminderMail && m.Kind != EarlierMail && !m.Kind.IsAboutAlert()
}

// IsAboutAlert reports whether k is the warning of an alert, or its all-clear.
func (k MailKind) IsAboutAlert() bool { return k == AlertMail || k == AllClearMail }

// SetMailServer replaces the mail server. Without an address, unsent mail is dropped.
type SetMailServer struct {
	Server MailServer `json:"server"`
}

// ClaimMail gives its sender the sole right to send a due mail. A computer sends this command just
// before it transmits the end of the message, when the mail server has the rest. If the claim is
// never ended, nobody knows whether the mail went out; see [MailDoubtful].
type ClaimMail struct {
	Mail uint64 `json:"mail"`
}

// EndMail ends a claim: the mail was sent or has failed, or is to be tried again.
type EndMail struct {
	Mail  uint64 `json:"mail"`
	Again bool   `json:"again,omitempty"`

	Trouble Trouble `json:"trouble,omitempty"` // why it has failed

	Problem string `json:"problem,omitempty" level:"12"` // what is wrong with the SMS account: the code of a mail.Problem
}

// ClaimFor is how long a claim keeps other machines from sending.
const ClaimFor = 2 * time.Minute

// maxTries covers about 17 hours, with pauses that double from a minute.
const (
	maxTries        = 10
	firstRetryDelay = time.Minute
)

// maxSetting is the most bytes in each of the server's settings. It also limits the IDs of
// services, desks and machines in commands.
const maxSetting = 254

// Kind names the command in the log.
func (SetMailServer) Kind() string { return "set_mail_server" }

// Kind names the command in the log.
func (ClaimMail) Kind() string { return "claim_mail" }

// Kind names the command in the log.
func (EndMail) Kind() string { return "end_mail" }

func (c SetMailServer) apply(s *State, _ *queue.State, _ queue.Moment) ([]queue.Event, *queue.Refusal) {
	switch server := c.Server; {
	case server.Address == "":
		s.Server = MailServer{}
		s.dropMailAndIdleContacts(func(m Mail) bool { return !m.SMS })
	case !server.valid():
		return nil, wrongField("server")
	default:
		s.Server = server
	}
	return nil, nil
}

// DueMail returns the mail that may be claimed now, oldest first.
func (s *State) DueMail(now queue.Moment) []Mail {
	var due []Mail
	for _, m := range s.Outbox {
		if !m.SMS && m.By == "" && m.Due <= now {
			due = append(due, m)
		}
	}
	return due
}

// TooLateFor reports whether a kind of mail has become useless: the appointment is over or, for a
// reminder, has begun. An alert postpones an appointment, so a mail about it is useful for longer.
func (b Booking) TooLateFor(kind MailKind, now queue.Moment) bool {
	if kind.IsAboutAlert() {
		return now >= b.At.Add(day)
	}
	return now >= b.Ends() || (kind == ReminderMail && now >= b.At)
}

// Outdated reports whether it is too late for a mail or SMS. Senders hold such a message back until
// they can trust the clock, and then drop it, so it says nothing about whether sending works.
func (s *State) Outdated(m Mail, now queue.Moment) bool {
	b := s.booking(m.Booking)
	return b != nil && b.TooLateFor(m.Kind, now)
}

func (c ClaimMail) apply(s *State, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	m := s.mail(c.Mail)
	switch {
	case m == nil || m.Due > now || s.isOverSMSLimit(*m, now):
		return nil, refuse(UnknownMail)
	case m.By != "", !m.SMS && s.OtherSending(q.By.Machine, now): // only one machine sends mail at a time
		return nil, refuse(MailClaimed)
	}

	m.By = q.By.Machine
	m.Claimed = now
	s.countSMS(m, now)

	// b.Unsent means that the booking waits for its confirmation link to go out, and b.Until is
	// when it gives up waiting. On the first try that deadline is extended beyond the claim, so
	// that another machine can send the link if this one dies.
	if b := s.booking(m.Booking); b != nil && b.Unsent && m.Tries == 0 {
		b.Until = m.claimEnds().Add(MailLate)
	}

	// In older logs, a claim that has run out is dropped here with its mail. From
	// feature.MailOutcomes on this finds nothing, since a timer has ended such claims already.
	s.dropMailAndIdleContacts(func(other Mail) bool { return other.isAbandoned(now) })
	return nil, nil
}

// OtherSending reports whether another machine has a claim on a mail, which keeps the given machine
// from sending any mail.
func (s *State) OtherSending(machine string, now queue.Moment) bool {
	return slices.ContainsFunc(s.Outbox, func(m Mail) bool {
		isClaimedByOther := m.By != "" && m.By != machine
		return !m.SMS && isClaimedByOther && !m.isAbandoned(now)
	})
}

// isAbandoned reports whether m was claimed, and the claim has run out without an [EndMail].
func (m Mail) isAbandoned(now queue.Moment) bool { return m.By != "" && now >= m.claimEnds() }

func (m Mail) claimEnds() queue.Moment { return m.Claimed.Add(ClaimFor) }

// postpone ends a claim so that the mail is tried again, each time after a longer pause.
func (m *Mail) postpone(now queue.Moment) {
	m.By = ""
	m.Claimed = 0
	m.Due = now.Add(firstRetryDelay << m.Tries)
	m.Tries++
}

func (c EndMail) apply(s *State, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	m := s.mail(c.Mail)
	switch {
	case m == nil:
		return nil, refuse(UnknownMail)
	case m.By != q.By.Machine:
		return nil, refuse(MailClaimed)
	case len(c.Problem) > maxProblem:
		return nil, wrongField("problem")
	case m.SMS: // not a refusal: the daily count of SMS is updated, and the claim is then ended as for a mail
		s.endSMS(m, c, now)
	}

	switch {
	case c.Again && m.Tries < maxTries && !s.isSuperseded(*m):
		m.postpone(now)
	case !q.AtLevel(feature.MailOutcomes): // older logs record no result
		s.dropMailAndIdleContacts(func(other Mail) bool { return other.No == c.Mail })
	case c.Again: // but its tries are used up, or it is superseded
		s.finishMail(*m, cmp.Or(c.Trouble, MailRefused), now)
	case c.Trouble == MailDoubtful: // it may have gone out, so it is repeated only if a duplicate does no harm
		s.endDoubtfulClaim(m, now)
	default: // it was sent, or has failed for good
		if c.Trouble == "" {
			s.recordMessageSent(q, *m, now)
		}
		s.finishMail(*m, c.Trouble, now)
	}
	return nil, nil
}

// finishMail records the result of a mail or SMS, and removes it from the outbox. An empty trouble means that it was
// sent.
func (s *State) finishMail(m Mail, trouble Trouble, now queue.Moment) {
	if m.SMS {
		s.recordSMSResult(m, trouble)
	} else {
		s.recordMailResult(m, trouble, now)
	}
	s.dropMailAndIdleContacts(func(other Mail) bool { return other.No == m.No })
}

// isSuperseded reports whether m's booking has changed, or its holder has arrived, since m was
// queued. An SMS records the booking's count of changes. A mail does not, so it is superseded by a
// later mail in the outbox that has news of the same booking.
func (s *State) isSuperseded(m Mail) bool {
	b, _ := s.Booking(m.Booking)
	if m.SMS {
		return b.Phase == Arrived || b.Changes != m.Changes
	}

	return b.Phase == Arrived || slices.ContainsFunc(s.Outbox, func(other Mail) bool {
		isLaterMail := !other.SMS && other.Booking == m.Booking && other.No > m.No
		return isLaterMail && other.reportsChange()
	})
}

// mail returns the message in the outbox with the given number, or nil.
func (s *State) mail(no uint64) *Mail {
	if i := slices.IndexFunc(s.Outbox, func(m Mail) bool { return m.No == no }); i >= 0 {
		return &s.Outbox[i]
	}
	return nil
}

// canMailHolder reports whether the holder of a booking gets mail.
func (s *State) canMailHolder(b Booking) bool {
	return s.Server.Address != "" && b.Contact.HasMail && !b.Lost
}

// queueMail adds a mail to the outbox, unless b's holder gets no mail.
func (s *State) queueMail(b Booking, kind MailKind, due queue.Moment) {
	if s.canMailHolder(b) {
		s.LastMail++
		s.Outbox = append(s.Outbox, Mail{No: s.LastMail, Booking: b.ID, Kind: kind, Due: due})
	}
}

// notifyHolder replaces b's unsent mail and SMS with a message of the given kind, unless kind is
// empty, and with a reminder if one is needed.
func (s *State) notifyHolder(b *Booking, kind MailKind, by Channel, now queue.Moment) {
	s.dropMail(func(m Mail) bool { return m.isWaitingFor(b.ID) })

	if kind != "" {
		s.queueMail(*b, kind, now)
		s.notifyBySMS(b, kind, by, now)
	}

	if remindAt, needsReminder := b.reminderAt(now); needsReminder {
		s.queueMail(*b, ReminderMail, remindAt)
		s.queueSMS(*b, ReminderMail, remindAt, by, now)
	}
}

// reminderAt returns when the holder is reminded, or false if there is no reminder. A reminder that
// would be due within the hour is left out.
func (b *Booking) reminderAt(now queue.Moment) (queue.Moment, bool) {
	at := b.At.Add(-RemindAhead)
	return at, b.Phase == Booked && !b.Withdrawn && at.Since(now) > time.Hour
}

func (s *State) dropMail(match func(Mail) bool) { s.Outbox = slices.DeleteFunc(s.Outbox, match) }

// dropMailAndIdleContacts drops mail, and the contacts that were kept only for it.
func (s *State) dropMailAndIdleContacts(match func(Mail) bool) {
	s.dropMail(match)
	for i := range s.Bookings {
		s.dropIdleContact(&s.Bookings[i])
	}
}

// dropIdleContact erases the contact of a cancelled booking once its holder needs no further
// message or call.
func (s *State) dropIdleContact(b *Booking) {
	if b.Phase != Cancelled || b.Contact.IsZero() {
		return
	}

	// Staff need the contact if a message has failed (and the contact is still readable), or if
	// they must telephone about the cancellation.
	staffMustTell := b.Trouble != "" && !b.Lost
	if staffMustTell || b.awaitsCall() {
		return
	}

	if !slices.ContainsFunc(s.Outbox, func(m Mail) bool { return m.Booking == b.ID }) {
		b.Contact = Sealed{}
	}
}
