package public

import (
	"strings"

	"okienko/office"
	"okienko/office/booking"
	"okienko/office/plan"
)

// Privacy is what the privacy notice must know about the office.
type Privacy struct {
	plan.Privacy
	MailBy string `json:"mail_by,omitempty"` // "Microsoft" or "Google", if one of them sends the office's mail

	HoldsSurnames bool `json:"holds_surnames,omitempty"` // Surnames is off, but earlier appointments still have some
}

// PrivacyOf returns the facts for the privacy notice of an office.
func PrivacyOf(s *office.State) Privacy {
	p := Privacy{Privacy: s.Queue.Plan.Notice(), MailBy: mailCompany(s.Bookings.Server)}
	p.Surnames = booking.TakesNames(&s.Queue)
	p.HoldsSurnames = !p.Surnames && s.Bookings.HoldsNames()
	return p
}

// mailCompany returns "Microsoft" or "Google" if that company runs the mail server, and otherwise
// "". It goes by the OAuth provider or, without one, by the server's domain.
func mailCompany(server booking.MailServer) string {
	switch server.OAuth.Provider {
	case booking.Microsoft, booking.MicrosoftSMTP:
		return "Microsoft"
	case booking.Google:
		return "Google"
	}

	host, _, _ := strings.Cut(strings.ToLower(server.Address), ":")
	labels := strings.Split(strings.TrimSuffix(host, "."), ".")
	domain := strings.Join(labels[max(0, len(labels)-2):], ".") // "gmail.com" of "smtp.gmail.com"
	switch domain {
	case "office365.com", "outlook.com", "microsoft.com":
		return "Microsoft"
	case "gmail.com", "google.com", "googlemail.com":
		return "Google"
	}
	return ""
}
