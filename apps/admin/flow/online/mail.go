package online

import (
	"bytes"
	"net"
	"strings"
	"time"

	"okienko/internal/text/contact"
	"okienko/internal/text/hostport"
	"okienko/office/booking"
	"okienko/office/queue"
)

// The office sends residents e-mail about their appointments, and this step sets the mail server.
// This file holds the step's state: the saved server, how sending goes, and the typed settings.
// mail_form.go draws the form, and mail_check.go has a server tried. A tag numbers such a check, and
// is zero if there is none.

// mailState is the office's mail server, the state of its queue, and the form that changes it.
type mailState struct {
	server    booking.MailServer
	oldestDue queue.Moment // when the first unclaimed mail is due; zero if there is none
	isFailing bool         // a mail has been tried several times
	backlog   booking.MailBacklog
	problem   MailProblem
	form      mailForm

	lastTag       int         // numbers the checks, so that a late result is not taken for a newer one's
	savedCheckTag int         // tag of the check of the saved server, while it runs
	savedCheck    MailChecked // its result
}

// mailForm is the step's form. Pressing Save sets checkTag, and the result or any edit clears it. A
// failed check stays in failed, and a successful check saves the server.
type mailForm struct {
	address, from, user, password, testTo string

	provider                     booking.MailProvider
	tenant, application, keyFile string

	trust    string // the fingerprint that the manager has accepted for this address
	checkTag int    // tag of the check whose answer counts; zero if there is none
	failed   MailChecked
}

// The fields of the step.
const (
	addressID  = "address"
	senderID   = "sender"
	userID     = "user"
	passwordID = "password"
	testToID   = "test_to"
)

// Mail is stuck once it is this late, or has failed this often.
const (
	maxMailDelay = 15 * time.Minute
	maxMailTries = 3
)

// submissionPort is where servers take mail unless the address names another port.
const submissionPort = "587"

func sameServer(a, b booking.MailServer) bool {
	return a.Address == b.Address && a.From == b.From && a.User == b.User &&
		a.Trust == b.Trust && a.OAuth == b.OAuth && bytes.Equal(a.Password.Box, b.Password.Box)
}

// updated returns the state after an update from the office. A change of the saved server resets
// the form.
func (s mailState) updated(b *booking.State, now queue.Moment) mailState {
	if server := b.Server; !sameServer(s.server, server) {
		s.savedCheckTag = 0
		s.savedCheck = MailChecked{}
		testTo := s.form.testTo
		s.form = mailFormOf(server)
		s.form.testTo = testTo
	}

	s.server = b.Server
	s.backlog = b.MailBacklog(now)

	// Look through the mail that waits to be sent, leaving out text messages and mail that is due
	// but no longer worth sending. By is empty until a member has claimed the message for sending.
	s.oldestDue = 0
	s.isFailing = false
	for _, message := range b.Outbox {
		if message.SMS || message.Due <= now && b.Outdated(message, now) {
			continue
		}
		s.isFailing = s.isFailing || message.Tries >= maxMailTries
		if message.By == "" && (s.oldestDue == 0 || message.Due < s.oldestDue) {
			s.oldestDue = message.Due
		}
	}
	return s
}

func (m Model) isMailStuck() bool {
	return m.mail.isFailing || m.mail.oldestDue != 0 && m.env.Now.Since(m.mail.oldestDue) > maxMailDelay
}

// typedServer returns the server of the form. The stored password is never sent to another server or user.
func (s mailState) typedServer() booking.MailServer {
	form := s.form
	if form.provider != "" {
		return s.typedProviderServer()
	}

	server := booking.MailServer{
		Address: strings.TrimSpace(form.address),
		From:    strings.TrimSpace(form.from),
		User:    strings.TrimSpace(form.user),
		Trust:   form.trust,
	}
	if _, _, err := net.SplitHostPort(server.Address); err != nil && server.Address != "" {
		server.Address = net.JoinHostPort(server.Address, submissionPort)
	}
	if server.Address == s.server.Address && server.User == s.server.User && server.OAuth == s.server.OAuth {
		server.Password = s.server.Password
	}
	return server
}

// validate returns the ID of the first invalid field and the catalogue key of its error, or empty
// strings.
func (s mailState) validate() (id, why string) {
	server := s.typedServer()
	_, fromOK := contact.ParseMail(server.From)
	_, testOK := contact.ParseMail(s.form.testTo)
	_, addressProblem := hostport.Parse(s.form.address)

	switch {
	case server.Address == "" && s.form.provider == "":
		return addressID, "online.want_server"
	case !addressProblem.Empty() && s.form.provider == "":
		return addressID, addressProblem.Key
	case server.From == "" || !fromOK:
		return senderID, mailboxErrorKey(server.From)
	case server.User != "" && server.Password.IsZero() && s.form.password == "":
		return passwordID, "online.want_password"
	case !testOK:
		return testToID, mailboxErrorKey(s.form.testTo)
	case s.form.provider != "":
		return s.validateProvider()
	}
	return "", ""
}

func (m Model) mailVerdict() verdict {
	switch s := m.mail; {
	case s.server.Address == "":
		return optional.because("online.mail_is_off")
	case s.savedCheck.Reason != "":
		return s.savedCheck.verdict()
	case s.savedCheckTag != 0:
		return underWay.because("online.testing")
	case m.isMailStuck():
		return m.stuckMailVerdict()
	case s.savedCheck.Tag == 0:
		return waiting.because("online.mail_untested", "Sender", s.server.From)
	case s.server.OAuth.Provider != "": // it gives a token also to an application that may not send
		return working.because("online.mail_signs_in", "Sender", s.server.From)
	}
	return working.because("online.mail_is_on", "Sender", m.mail.server.From)
}
