package online

import (
	"cmp"
	"maps"
	"regexp"
	"strconv"
	"strings"

	"okienko/internal/text/contact"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/queue"
)

// The office can also send residents text messages, through the SMSAPI gateway. This step sets the
// account, after a member has sent a test message with it.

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

// smsState is the office's account, and how sending goes. It is tested only on request, since a test costs money.
type smsState struct {
	account   booking.SMSAccount
	record    booking.SMSRecord
	zone      booking.Zone
	oldestDue queue.Moment // when the first SMS that could go out fell due; zero if there is none

	lastTag   int         // numbers the checks
	checkTag  int         // tag of the check whose answer counts; zero if there is none
	submitted page.Fields // the form's texts when it was last submitted
	failed    SMSChecked  // the last result; a failure only if it has a Reason
}

// The fields of the step.
const (
	smsSiteID    = "sms_site"
	smsTokenID   = "sms_token"
	smsSenderID  = "sms_sender"
	smsCountryID = "sms_country"
	smsDailyID   = "sms_daily"
	smsTestID    = "sms_test"
)

// defaultDailyLimit is the limit of a new account.
const defaultDailyLimit = 200

func (s smsState) updated(b *booking.State, now queue.Moment) smsState {
	s.account = b.SMS
	s.record = b.Texts
	s.zone = b.Zone
	s.oldestDue = 0
	for _, message := range b.DueSMS(now) {
		if !b.Outdated(message, now) {
			s.oldestDue = message.Due
			break
		}
	}
	return s
}

func (m Model) smsVerdict() verdict {
	s := m.sms
	now := m.env.Now
	switch {
	case !s.account.On():
		return optional.because("online.sms_is_off")
	case s.record.Problem != "":
		return failing.because("mail.problem." + s.record.Problem)
	case s.oldestDue != 0 && now.Since(s.oldestDue) > maxMailDelay:
		return failing.because("online.sms_is_stuck")
	case s.record.Skipped.On(s.zone, now) > 0:
		return failing.because("online.sms_at_limit", "Skipped", strconv.Itoa(s.record.Skipped.Count))
	}
	return working.because("online.sms_is_on", "Sent", strconv.Itoa(s.record.Sent.On(s.zone, now)), "Limit", strconv.Itoa(s.account.Daily))
}

// The gateway's two sites, which are the options of smsSiteID.
const (
	polishSite  = "smsapi.pl"
	foreignSite = "smsapi.com"
)

func (m Model) smsSite() string {
	if m.sms.account.Abroad {
		return m.value(smsSiteID, foreignSite)
	}
	return m.value(smsSiteID, polishSite)
}

// savedSMS returns the initial texts of the fields.
func (m Model) savedSMS() page.Fields {
	a := m.sms.account
	return page.Fields{
		smsSenderID:  a.Sender,
		smsCountryID: "+" + cmp.Or(a.Country, m.plan.CallingCode()),
		smsDailyID:   strconv.Itoa(cmp.Or(a.Daily, defaultDailyLimit)),
	}
}

func (pb *pageBuilder) smsForm() {
	account := pb.sms.account
	saved := pb.savedSMS()
	chooseSite := func(site string) { pb.setField(smsSiteID, site) }
	pb.Choice(smsSiteID, "online.field.sms_site", builder.OneOf(pb.smsSite(), chooseSite, phrase.Literal, polishSite, foreignSite))

	token := pb.field(smsTokenID, "")
	token.HalfWidth = true
	token.Secret = true
	isSavedSite := account.Abroad == (pb.smsSite() == foreignSite)
	if account.On() && isSavedSite {
		token.Empty = phrase.T("online.mail_password_kept")
	}

	for _, id := range []string{smsSenderID, smsCountryID, smsDailyID} {
		pb.field(id, saved[id]).HalfWidth = true
	}
	pb.field(smsTestID, "")
	pb.SmallPrint(phrase.T("online.sms_how"))

	if account.On() {
		pb.restrictedButton("sms_off", "online.do_sms_off", pb.turnSMSOff)
	}
	pb.restrictedNext("online.do_mail_save", pb.saveSMS)
}

// turnSMSOff warns at the first press, and turns text messages off at the second.
func (m *Model) turnSMSOff() {
	if m.sms.checkTag != 0 {
		return
	}
	isConfirmed := m.confirm("online.line_sms_off_again")
	if isConfirmed {
		m.sms.failed = SMSChecked{}
		m.send(job{notice: phrase.T("online.line_sms_off")}, booking.SetSMSAccount{})
	}
}

// senderName matches a valid sender, such as "Urzad Gminy": printable ASCII, from the space to the
// tilde.
var senderName = regexp.MustCompile(`^[ -~]{0,` + strconv.Itoa(booking.MaxSMSSender) + `}$`)

// saveSMS validates the form and saves the account. It has the account tested first, unless only
// the daily limit has changed.
func (m *Model) saveSMS() {
	if m.sms.checkTag != 0 {
		return
	}
	m.isWarned = false

	typed := func(id string) string { return strings.TrimSpace(m.value(id, m.savedSMS()[id])) }
	saved := m.sms.account
	account := booking.SMSAccount{
		Abroad:  m.smsSite() == foreignSite,
		Sender:  typed(smsSenderID),
		Country: strings.TrimLeft(typed(smsCountryID), "+0 "),
	}
	if account.Abroad == saved.Abroad { // the saved token is only for the saved site
		account.Token = saved.Token
	}
	account.Daily, _ = strconv.Atoi(strings.ReplaceAll(typed(smsDailyID), " ", "")) // no number gives 0, rejected below

	number, _ := contact.ParsePhoneIn(typed(smsTestID), m.plan.CallingCode())
	hasTokenOrRecipient := typed(smsTokenID) != "" || typed(smsTestID) != ""
	needsTest := hasTokenOrRecipient || account.Sender != saved.Sender || account.Country != saved.Country

	switch {
	case !account.On() && typed(smsTokenID) == "":
		m.reject(smsTokenID, "online.want_sms_token")
	case !senderName.MatchString(account.Sender):
		m.reject(smsSenderID, "online.want_sms_sender")
	case !booking.IsCallingCode(account.Country):
		m.reject(smsCountryID, "online.want_sms_country")
	case account.Daily < 1 || account.Daily > booking.MaxDailySMS:
		m.reject(smsDailyID, "online.want_sms_daily")
	case needsTest && contact.MobileDigits(number, account.Country) == "":
		m.reject(smsTestID, "online.want_sms_test")
	case needsTest:
		m.sms.submit(m.typed)
		m.sms.lastTag++
		m.sms.checkTag = m.sms.lastTag
		m.nav.ClearNotice()
		m.request(CheckSMS{Tag: m.sms.checkTag, Account: account, Token: typed(smsTokenID), TestTo: number, Lang: m.env.Lang})
	default:
		m.sms.submit(m.typed)
		m.setSMS(account, phrase.T("online.line_sms_saved"))
	}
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
