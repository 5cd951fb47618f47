package online

import (
	"net"
	"strings"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/contact"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/booking"
	"okienko/office/queue"
)

// CheckMail asks a member to try a mail server, and to seal a new password. The result is
// MailChecked.
type CheckMail struct {
	Tag      int
	Server   booking.MailServer
	Password string
	TestTo   string
	Lang     string
}

// MailChecked is the result of CheckMail. Without Why, Server is ready to be set.
type MailChecked struct {
	Tag     int
	Server  booking.MailServer
	Why     string // a catalogue key
	Detail  string // the server's own words
	Offered string // fingerprint of a certificate that is not trusted
}

// mailState is the office's mail server, the state of its queue, and the form that changes it.
type mailState struct {
	server  booking.MailServer
	oldest  queue.Moment // when the first unclaimed mail is due; zero if there is none
	failing bool         // a mail has been tried several times
	form    mailForm
}

type mailForm struct {
	address, from, user, password, testTo string

	trust    string // the fingerprint that the manager has accepted for this address
	checking int    // tag of the check whose answer counts; zero if there is none
	failed   MailChecked
	warned   bool // the next press turns mail off
}

// The fields and buttons of the page.
const (
	addressID  = "address"
	senderID   = "sender"
	userID     = "user"
	passwordID = "password"
	testToID   = "test_to"
	mailOffID  = "mail_off"
	trustID    = "trust"
)

// Mail is stuck once it is this late, or has failed this often.
const (
	mailLate  = 15 * time.Minute
	mailTries = 3
)

// submissionPort is where servers take mail unless the address names another port.
const submissionPort = "587"

func (s mailState) hear(b *booking.State) mailState {
	if old, v := s.server, b.Server; old.Address != v.Address || old.From != v.From || old.User != v.User || old.Trust != v.Trust {
		s.form = mailForm{address: v.Address, from: v.From, user: v.User, trust: v.Trust, testTo: s.form.testTo}
	}
	s.server, s.oldest, s.failing = b.Server, 0, false
	for _, one := range b.Outbox {
		s.failing = s.failing || one.Tries >= mailTries
		if one.By == "" && (s.oldest == 0 || one.Due < s.oldest) {
			s.oldest = one.Due
		}
	}
	return s
}

// Alarms returns a warning while mail to residents is stuck.
func (m Model) Alarms(w section.Window) []page.Block {
	if m.w = w; !w.Current || !m.mailIsStuck() {
		return nil
	}
	return []page.Block{{Kind: page.Note, ID: "mail_alarm", Weight: page.Warning, Glyph: "warning", Text: phrase.T("admin.alarm_mail")}}
}

func (m Model) mailIsStuck() bool {
	return m.mail.failing || m.mail.oldest != 0 && m.w.Now.Since(m.mail.oldest) > mailLate
}

func (s mailState) write(t page.Typed) mailState {
	f := &s.form
	f.warned, f.checking = false, 0 // an answer would be about other settings
	switch t.ID {
	case addressID:
		f.address, f.trust = t.Text, ""
		if s.typed().Address == s.server.Address {
			f.trust = s.server.Trust
		}
	case senderID:
		f.from = t.Text
	case userID:
		f.user = t.Text
	case passwordID:
		f.password = t.Text
	case testToID:
		f.testTo = t.Text
	}
	return s
}

// typed returns the server of the form. The stored password is never sent to another server or user.
func (s mailState) typed() booking.MailServer {
	f := s.form
	v := booking.MailServer{Address: strings.TrimSpace(f.address), From: strings.TrimSpace(f.from), User: strings.TrimSpace(f.user), Trust: f.trust}
	if _, _, err := net.SplitHostPort(v.Address); err != nil && v.Address != "" {
		v.Address = net.JoinHostPort(v.Address, submissionPort)
	}
	if v.Address == s.server.Address && v.User == s.server.User {
		v.Password = s.server.Password
	}
	return v
}

// fault returns the catalogue key of what is wrong in the form, or "".
func (s mailState) fault() string {
	v := s.typed()
	_, fromOK := contact.Mail(v.From)
	_, testOK := contact.Mail(s.form.testTo)
	switch {
	case v.Address == "":
		return "online.line_mail_address"
	case v.From == "" || !fromOK:
		return "online.line_mail_sender"
	case v.User != "" && v.Password.IsZero() && s.form.password == "":
		return "online.line_mail_password"
	case !testOK:
		return "online.line_mail_test_to"
	}
	return ""
}

func (m Model) mailPage() page.Page {
	f := m.mail.form
	field := func(id, label, value string, half bool) page.Block {
		return page.Block{Kind: page.Field, ID: id, Text: phrase.T(label), Value: value, Half: half, Secret: id == passwordID}
	}
	save, why := m.w.Forbids.Allow(page.Forward(nextID, phrase.T("online.do_mail_save"), "check"), booking.SetMailServer{})
	p := page.Page{
		Title: phrase.T("online.way_mail"), Share: 0.58,
		Left: []page.Block{
			field(addressID, "online.field_mail_address", f.address, false), field(senderID, "online.field_mail_sender", f.from, false),
			field(userID, "online.field_mail_user", f.user, true), field(passwordID, "online.field_mail_password", f.password, true),
			field(testToID, "online.field_mail_test_to", f.testTo, false),
		},
		Right: m.aboutMail(why),
	}
	if f.password != "" { // back from the certificate: a password typed again must not replace the address
		p.Focus = passwordID
	}
	if m.mail.server.Address != "" {
		off, _ := m.w.Forbids.Allow(page.Button(mailOffID, phrase.T("online.do_mail_off"), "cross"), booking.SetMailServer{})
		p.Buttons = append(p.Buttons, off)
	}
	p.Buttons = append(p.Buttons, save)
	return p
}

// aboutMail says whether mail works, and why the last check failed or none is allowed.
func (m Model) aboutMail(forbidden phrase.Text) []page.Block {
	state := page.Block{Kind: page.Note, ID: "mail_state", Text: phrase.T("online.mail_is_off")}
	switch failed := m.mail.form.failed; {
	case !forbidden.Empty():
		state.Weight, state.Glyph, state.Text = page.Warning, "key", forbidden
	case m.mail.form.checking != 0:
		state.Text = phrase.T("online.line_mail_checking")
	case failed.Why != "":
		state.Weight, state.Text = page.Warning, phrase.T(failed.Why)
		if failed.Detail != "" {
			return []page.Block{state, {Kind: page.Quiet, ID: "detail", Text: phrase.T("online.mail_detail", "Detail", failed.Detail)}}
		}
	case m.mailIsStuck():
		state.Weight, state.Text = page.Warning, phrase.T("online.mail_is_stuck")
	case m.mail.server.Address != "":
		state.Glyph, state.Text = "check", phrase.T("online.mail_is_on", "Sender", m.mail.server.From)
	}
	blocks := []page.Block{state, {Kind: page.Body, Text: phrase.T("online.mail_how")}}
	if !m.mail.typed().Password.IsZero() {
		blocks = append(blocks, page.Block{Kind: page.Quiet, Text: phrase.T("online.mail_password_kept")})
	}
	return blocks
}

func (m *Model) mailDoes(id string) []any {
	f := &m.mail.form
	again := f.warned
	f.warned = false
	switch {
	case id == backID:
		m.nav.Back()
	case f.checking != 0 || m.w.Forbids(booking.SetMailServer{}) != nil:
	case m.nav.At() == trusting:
		if id == trustID {
			f.trust = f.failed.Offered
			m.nav.Back()
			return m.checkMail()
		}
	case id == mailOffID && !again:
		f.warned = true
		m.nav.Warn(phrase.T("online.line_mail_off_again"))
	case id == mailOffID:
		return m.nav.Send(phrase.T("online.line_mail_off"), booking.SetMailServer{})
	case id == nextID:
		return m.checkMail()
	}
	return nil
}

func (m *Model) checkMail() []any {
	if fault := m.mail.fault(); fault != "" {
		m.nav.Warn(phrase.T(fault))
		return nil
	}
	f := &m.mail.form
	m.asked++
	f.checking, f.failed = m.asked, MailChecked{}
	m.nav.Clear()
	return []any{CheckMail{Tag: f.checking, Server: m.mail.typed(), Password: f.password, TestTo: strings.TrimSpace(f.testTo), Lang: m.w.Lang}}
}

// mailChecked saves a server that works, and otherwise shows what is wrong.
func (m *Model) mailChecked(c MailChecked) []any {
	f := &m.mail.form
	if c.Tag != f.checking {
		return nil
	}
	f.checking, f.failed = 0, c
	switch {
	case c.Offered != "":
		m.nav.Open(trusting)
		return nil
	case c.Why != "":
		m.nav.Warn(phrase.T("online.line_mail_not_saved"))
		return nil
	}
	done := phrase.T("online.line_mail_saved")
	if to := strings.TrimSpace(f.testTo); to != "" {
		done = phrase.T("online.line_mail_tested", "To", to)
	}
	f.password = ""
	return m.nav.Send(done, booking.SetMailServer{Server: c.Server})
}

// trustPage shows the fingerprint of a certificate that no authority has signed. Neither button is
// the default: Enter must not answer for the user.
func (m Model) trustPage() page.Page {
	lead := "online.trust_lead"
	if m.mail.form.trust != "" {
		lead = "online.trust_changed"
	}
	return page.Page{
		Title: phrase.T("online.title_trust"), Under: phrase.Words(m.mail.typed().Address), Focus: backID,
		Left: []page.Block{
			{Kind: page.Note, Weight: page.Warning, Text: phrase.T(lead)},
			{Kind: page.Body, Text: phrase.T("online.trust_how")},
			{Kind: page.Lead, ID: "fingerprint", Text: phrase.Words(fingerprint(m.mail.form.failed.Offered))},
		},
		Buttons: []screen.Item{page.Back(backID, phrase.T("online.cancel"), ""), page.Button(trustID, phrase.T("online.do_trust"), "check")},
	}
}

// fingerprint writes hexadecimal digits in pairs, as servers show them, sixteen to a line.
func fingerprint(digits string) string {
	var b strings.Builder
	for i, r := range strings.ToUpper(digits) {
		switch {
		case i > 0 && i%32 == 0:
			b.WriteByte('\n')
		case i > 0 && i%2 == 0:
			b.WriteByte(':')
		}
		b.WriteRune(r)
	}
	return b.String()
}
