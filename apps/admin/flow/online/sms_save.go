package online

import (
	"maps"
	"regexp"
	"strconv"
	"strings"

	"okienko/internal/text/contact"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/booking"
)

// Saving the form for text messages first has a member (a process that stores the office's data)
// send a test message with the typed account. The account is saved only if that works. A test costs
// money, so it is skipped if nothing but the daily limit has changed.

// CheckSMS asks a member to send a test message, and to encrypt a new token. The result is SMSChecked.
type CheckSMS struct {
	Tag     int
	Account booking.SMSAccount
	Token   string
	TestTo  string
	Lang    string
}

// SMSChecked is the result of CheckSMS. If Reason is empty, Account is ready to be saved.
type SMSChecked struct {
	Tag     int
	Account booking.SMSAccount
	Reason  string // a catalogue key
	Detail  string // the gateway's own words
}

// smsInput is the form, as it was read from its fields.
type smsInput struct {
	account   booking.SMSAccount // with the saved token, if that still applies
	newToken  string
	testTo    string // empty unless a valid number is typed
	needsTest bool
}

func (m Model) readSMSForm() smsInput {
	initial := m.savedSMS()
	typed := func(id string) string { return strings.TrimSpace(m.value(id, initial[id])) }

	saved := m.sms.account
	account := booking.SMSAccount{
		Abroad:  m.smsSite() == foreignSite,
		Sender:  typed(smsSenderID),
		Country: strings.TrimLeft(typed(smsCountryID), "+0 "),
	}
	if account.Abroad == saved.Abroad { // the saved token is only for the saved site
		account.Token = saved.Token
	}
	account.Daily, _ = strconv.Atoi(strings.ReplaceAll(typed(smsDailyID), " ", "")) // no number gives 0, which validate rejects

	testTo, _ := contact.ParsePhoneIn(typed(smsTestID), m.plan.CallingCode())
	isChanged := typed(smsTokenID) != "" || account.Sender != saved.Sender || account.Country != saved.Country
	return smsInput{account: account, newToken: typed(smsTokenID), testTo: testTo, needsTest: isChanged || typed(smsTestID) != ""}
}

// senderName matches a valid sender, such as "Urzad Gminy": printable ASCII, from the space to the
// tilde.
var senderName = regexp.MustCompile(`^[ -~]{0,` + strconv.Itoa(booking.MaxSMSSender) + `}$`)

// validate returns the ID of the first invalid field and the catalogue key of its error, or empty
// strings.
func (in smsInput) validate() (id, why string) {
	switch {
	case !in.account.On() && in.newToken == "":
		return smsTokenID, "online.want_sms_token"
	case !senderName.MatchString(in.account.Sender):
		return smsSenderID, "online.want_sms_sender"
	case !booking.IsCallingCode(in.account.Country):
		return smsCountryID, "online.want_sms_country"
	case in.account.Daily < 1 || in.account.Daily > booking.MaxDailySMS:
		return smsDailyID, "online.want_sms_daily"
	case in.needsTest && contact.MobileDigits(in.testTo, in.account.Country) == "":
		return smsTestID, "online.want_sms_test"
	}
	return "", ""
}

// saveSMS validates the form, and has the account tested or saves it. It does nothing while a test
// is running.
func (m *Model) saveSMS() {
	if m.sms.checkTag != 0 {
		return
	}
	m.cancelSecondPress()

	in := m.readSMSForm()
	if id, why := in.validate(); id != "" {
		m.reject(id, why)
		return
	}

	m.sms.submit(m.typed)
	if !in.needsTest {
		m.setSMS(in.account, phrase.T("online.line_sms_saved"))
		return
	}

	m.sms.lastTag++
	m.sms.checkTag = m.sms.lastTag
	m.nav.ClearNotice()
	m.request(CheckSMS{Tag: m.sms.checkTag, Account: in.account, Token: in.newToken, TestTo: in.testTo, Lang: m.env.Lang})
}

// submit remembers the SMS fields as they are sent. Saving clears only these texts, and not what is typed meanwhile.
func (s *smsState) submit(typed page.Fields) {
	s.failed = SMSChecked{}
	s.submitted = maps.Clone(typed)
	maps.DeleteFunc(s.submitted, func(id, _ string) bool { return !strings.HasPrefix(id, "sms_") })
}

func (m *Model) setSMS(a booking.SMSAccount, done phrase.Text) {
	saved := m.sms.submitted
	m.sms.submitted = nil
	m.send(job{notice: done, saved: saved}, booking.SetSMSAccount{Account: a})
}

// onSMSChecked saves an account that works, and otherwise shows what is wrong.
func (m *Model) onSMSChecked(c SMSChecked) {
	s := &m.sms
	if c.Tag != s.checkTag {
		return
	}

	s.checkTag = 0
	s.failed = c
	if c.Reason != "" {
		s.submitted = nil
		m.nav.Warn(phrase.T("online.line_sms_not_saved"))
		return
	}
	m.setSMS(c.Account, phrase.T("online.line_sms_tested", "To", strings.TrimSpace(s.submitted[smsTestID])))
}

// forgetSMSToken empties the token's field, and stops waiting for a check whose success would save the token.
func (m *Model) forgetSMSToken() {
	m.sms.checkTag = 0
	m.sms.submitted = nil
	if m.typed[smsTokenID] != "" {
		m.typed = m.typed.With(page.Typed{ID: smsTokenID})
	}
}

// turnSMSOff warns at the first press, and turns text messages off at the second.
func (m *Model) turnSMSOff() {
	switch {
	case m.sms.checkTag != 0: // a test is running, so the press is ignored
	case m.isSecondPress():
		m.sms.failed = SMSChecked{}
		m.send(job{notice: phrase.T("online.line_sms_off")}, booking.SetSMSAccount{})
	default:
		m.askForSecondPress("online.line_sms_off_again")
	}
}
