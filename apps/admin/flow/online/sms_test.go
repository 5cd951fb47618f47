package online

import (
	"reflect"
	"testing"

	"okienko/internal/ui/page"
	"okienko/office/booking"
)

var gateway = booking.SMSAccount{Token: relay.Password, Sender: "Urzad", Country: "48", Daily: 200}

func atSMS(t *testing.T, a booking.SMSAccount) *manager {
	g := open(t)
	g.give(booking.SetSMSAccount{Account: a})
	g.tell(page.Picked{ID: stepsID, Row: string(smsStep)})
	g.sent = nil
	return g
}

func TestSMSAreOffUntilATestMessageHasGoneOut(t *testing.T) {
	g := atSMS(t, booking.SMSAccount{})
	g.write(smsSenderID, "Urząd")
	g.write(smsCountryID, "+4")
	g.write(smsDailyID, "dużo")
	for _, f := range [][3]string{
		{"Paste the token", smsTokenID, "token "}, {"Up to 11", smsSenderID, "Urzad"}, {"Enter one code", smsCountryID, "0048"},
		{"from 1 to 5000", smsDailyID, "200"}, {"Enter a mobile number", smsTestID, "22 123 45 67"}, {"Enter a mobile number", smsTestID, "601234567"},
	} {
		g.press(nextID)
		g.shows(f[0])
		g.write(f[1], f[2])
	}
	g.press(nextID)
	g.press(nextID)
	want := CheckSMS{Tag: 1, Account: booking.SMSAccount{Sender: "Urzad", Country: "48", Daily: 200}, Token: "token", TestTo: "601 234 567", Lang: "en"}
	if !reflect.DeepEqual(g.sent, []any{want}) {
		t.Fatalf("got the intents %+v, want %+v", g.sent, want)
	}
	g.tell(SMSChecked{Tag: 1, Reason: "mail.problem.sms_credit"})
	g.runIntents()
	g.shows("has no credit")
	if g.s.Bookings.SMS.On() {
		t.Fatal("an account whose test failed is saved")
	}
	g.press(nextID)
	g.tell(SMSChecked{Tag: 2, Account: gateway})
	g.runIntents()
	g.shows("Sent today: 0 of 200")
	if field, _ := g.page().Block(smsTokenID); field.Value != "" {
		t.Error("the token is still in its field")
	}
}

func TestTheLimitChangesWithoutATestAndAnotherSiteGetsNoToken(t *testing.T) {
	g := atSMS(t, gateway)
	g.write(smsDailyID, "1 000")
	g.does(nextID)
	g.shows("0 of 1000")
	g.tell(page.Chose{ID: smsSiteID, Option: 1})
	g.press(nextID)
	g.shows("Paste the token")
	g.write(smsTokenID, "token")
	g.m = g.m.WithoutSecrets()
	if g.m.typed[smsTokenID] != "" {
		t.Error("a locked window keeps the token")
	}
	for _, want := range []bool{true, false} {
		g.does(smsOffID)
		if g.s.Bookings.SMS.On() != want {
			t.Fatalf("SMS are on: %v", !want)
		}
	}
}

func TestTheManagerIsToldWhySMSDoNotGoOut(t *testing.T) {
	for want, record := range map[string]booking.SMSRecord{
		"IP filter":      {Problem: "sms_address"},
		"daily limit: 3": {Skipped: booking.DayCount{Date: "2026-11-23", Count: 3}},
		"SMS work":       {Skipped: booking.DayCount{Date: "2026-11-22", Count: 3}},
	} {
		g := atSMS(t, gateway)
		g.s.Bookings.Texts = record
		g.news()
		g.shows(want)
		if (g.m.Warnings(g.w) == nil) != (want == "SMS work") {
			t.Errorf("%s: alarms %v", want, g.m.Warnings(g.w))
		}
	}
}

func TestAProviderGetsOnlyWhatWasTypedForIt(t *testing.T) {
	g := atMail(t, relay)
	g.write(passwordID, "of the server")
	g.tell(page.Chose{ID: providerID, Option: 1})
	for _, f := range [][3]string{
		{"overview", tenantID, "gmina.pl"}, {"overview", applicationID, "app"}, {"secret’s value.", passwordID, "secret"}, {"one e-mail address", testToID, "it@example.pl"},
	} {
		g.press(nextID)
		g.shows(f[0])
		g.write(f[1], f[2])
	}
	g.press(bySMTPID)
	g.press(nextID)
	microsoft := booking.MailServer{From: relay.From, OAuth: booking.OAuth{Provider: booking.MicrosoftSMTP, Tenant: "gmina.pl", Client: "app"}}
	if c := g.last().(CheckMail); !reflect.DeepEqual(c.Server, microsoft) || c.Password != "secret" {
		t.Errorf("got the check %+v, want Microsoft's server with the typed secret", c)
	}
	g.tell(page.Chose{ID: providerID, Option: 2})
	g.write(keyFileID, `"C:\key.json"`)
	g.press(nextID)
	c := g.last().(CheckMail)
	if c.Password != "" || c.KeyFile != `C:\key.json` || c.Server.OAuth != (booking.OAuth{Provider: booking.Google}) {
		t.Errorf("got the check %+v, want Google's key file and no password", c)
	}
	google := booking.MailServer{Address: "google:443", From: relay.From, User: relay.From, Password: relay.Password, OAuth: booking.OAuth{Provider: booking.Google, Client: "account"}}
	g.tell(MailChecked{Tag: c.Tag, Server: google})
	g.runIntents()
	g.press(nextID)
	if c := g.last().(CheckMail); !reflect.DeepEqual(c.Server, google) || c.KeyFile != "" {
		t.Errorf("the saved key is tried as %+v, want the saved server without a file", c)
	}
}
