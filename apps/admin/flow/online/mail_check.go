package online

import (
	"strings"

	"okienko/internal/text/phrase"
	"okienko/office/booking"
)

// A check has a member (a process that stores the office's data) sign in at a mail server. The step
// runs two kinds. The form's check tries the typed settings, which are saved only if they work. The
// saved server's check provides the step's verdict.
//
// Each check gets the next tag, beginning at 1, and its result repeats that tag. So a result can be
// matched with its kind of check, and a late one is dropped.

// CheckMail asks a member to try a mail server, and to encrypt a new password. The result is
// MailChecked.
type CheckMail struct {
	Tag      int
	Server   booking.MailServer
	Password string
	KeyFile  string // the path of Google's key, in place of Password
	TestTo   string
	Lang     string
}

// MailChecked is the result of CheckMail. If Reason is empty, Server is ready to be saved.
type MailChecked struct {
	Tag                  int
	Server               booking.MailServer
	Reason               string // a catalogue key
	Detail               string // the server's own words
	UntrustedFingerprint string // fingerprint of a certificate that is not trusted
}

func (c MailChecked) verdict() verdict { return verdict{failing, phrase.T(c.Reason), c.Detail} }

// tryMailIfDue signs in at the saved server once, and again only on request, because servers lock
// out a client that keeps failing.
func (m *Model) tryMailIfDue() {
	s := &m.mail
	if s.server.Address == "" || s.savedCheck.Tag != 0 || s.savedCheckTag != 0 || m.refusal() != nil {
		return
	}

	s.lastTag++
	s.savedCheckTag = s.lastTag
	m.request(CheckMail{Tag: s.savedCheckTag, Server: s.server, Lang: m.env.Lang})
}

// checkMail validates the form and has a member try its server, unless a check is running.
func (m *Model) checkMail() {
	form := &m.mail.form
	m.cancelSecondPress()
	if form.checkTag != 0 {
		return
	}

	if id, why := m.mail.validate(); id != "" {
		m.reject(id, why)
		return
	}

	m.mail.lastTag++
	form.checkTag = m.mail.lastTag
	form.failed = MailChecked{}
	m.nav.ClearNotice()
	m.request(CheckMail{
		Tag:      form.checkTag,
		Server:   m.mail.typedServer(),
		Password: form.password,
		KeyFile:  form.keyPath(),
		TestTo:   strings.TrimSpace(form.testTo),
		Lang:     m.env.Lang,
	})
}

// onMailChecked passes a result to whichever check awaits it.
func (m *Model) onMailChecked(result MailChecked) {
	switch result.Tag {
	case m.mail.savedCheckTag:
		m.mail.savedCheckTag = 0
		m.mail.savedCheck = result
	case m.mail.form.checkTag:
		m.onMailFormChecked(result)
	}
}

// onMailFormChecked saves a server that works, and otherwise shows what is wrong.
func (m *Model) onMailFormChecked(result MailChecked) {
	m.mail.form.checkTag = 0
	m.mail.form.failed = result
	switch {
	case result.UntrustedFingerprint != "" && m.current == mailStep:
		m.nav.Open(trustPageID)
	case result.Reason != "":
		m.nav.Warn(phrase.T("online.line_mail_not_saved"))
	default:
		m.saveMailServer(result)
	}
}

// saveMailServer saves the server of a check that has passed. The member has encrypted its secret,
// so the form forgets what was typed for that.
func (m *Model) saveMailServer(passed MailChecked) {
	form := &m.mail.form
	form.password = ""
	form.keyFile = ""

	// If the settings are unchanged, this check also counts as a check of the saved server.
	if sameServer(passed.Server, m.mail.server) {
		m.mail.savedCheck = passed
	}

	done := phrase.T("online.line_mail_saved")
	if to := strings.TrimSpace(form.testTo); to != "" {
		done = phrase.T("online.line_mail_tested", "To", to)
	}
	m.send(job{notice: done}, booking.SetMailServer{Server: passed.Server})
}
