package online

import (
	"cmp"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/queue"
)

// The office can also send residents text messages, through the SMSAPI gateway. This file has that
// step's state, its verdict and its form. sms_save.go tests and saves the form.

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
