package mail_test

import (
	"strings"
	"testing"

	"okienko/office/booking"
	"okienko/office/plan"
)

func TestNoMailToAnUnconfirmedAddressNamesTheService(t *testing.T) {
	for _, kind := range []booking.MailKind{
		booking.BookedMail, booking.MovedMail, booking.CancelledMail, booking.ReminderMail,
		booking.WithdrawnMail, booking.RestoredMail, booking.RelocatedMail, booking.RoomMail,
	} {
		for _, unverified := range []bool{false, true} {
			draft := letter(t, kind, "en")
			draft.Booking.Unverified = unverified
			draft.Booking.ByOffice = true
			draft.Booking.Reason = "No photograph can be taken"
			draft.Reason = plan.Names{EN: "The Identity card system is down"}

			message := draft.Compose(holder)
			whole := message.Subject + message.Text
			for _, file := range message.Attachments {
				whole += strings.ReplaceAll(string(file.Content), "\r\n ", "")
			}

			names := strings.Contains(whole, "Identity card") || strings.Contains(whole, "photograph")
			if names == unverified || !strings.Contains(message.Text, "9:15") {
				t.Errorf("%s, unverified %v: names the service %v:\n%s", kind, unverified, names, whole)
			}
		}
	}
}
