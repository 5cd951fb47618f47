package public

import (
	"testing"

	"okienko/office"
	"okienko/office/booking"
)

func TestTheMailCompanyIsKnownByItsServer(t *testing.T) {
	for server, want := range map[string]string{
		"": "", "poczta:25": "", "smtp.notgmail.com:587": "", "SMTP.Office365.com:587": "Microsoft",
		"gmina-pl.mail.protection.outlook.com:25": "Microsoft", "smtp-relay.gmail.com:465": "Google",
	} {
		if got := mailCompany(booking.MailServer{Address: server}); got != want {
			t.Errorf("%q is run by %q, not %q", server, got, want)
		}
	}
}

func TestTheMailCompanyIsKnownByTheWayOfSigningIn(t *testing.T) {
	for provider, want := range map[booking.MailProvider]string{booking.Microsoft: "Microsoft", booking.MicrosoftSMTP: "Microsoft", booking.Google: "Google"} {
		if got := mailCompany(booking.MailServer{Address: "poczta:587", OAuth: booking.OAuth{Provider: provider}}); got != want {
			t.Errorf("%q is run by %q, not %q", provider, got, want)
		}
	}
}

func TestTheNoticeKnowsOfSurnamesThatOutlastTheConsent(t *testing.T) {
	for _, c := range []struct {
		consent, want bool
		box           booking.Sealed
	}{
		{consent: true, box: booking.Sealed{HasName: true}}, {box: booking.Sealed{HasMail: true}},
		{box: booking.Sealed{HasName: true}, want: true}, {box: booking.Sealed{HasRemark: true}, want: true},
	} {
		s := office.New()
		s.Queue.Plan.Privacy.Surnames, s.Bookings.Bookings = c.consent, []booking.Booking{{Contact: c.box}}
		if got := PrivacyOf(s); got.Surnames != c.consent || got.HoldsSurnames != c.want {
			t.Errorf("%+v: got %+v", c, got)
		}
	}
}
