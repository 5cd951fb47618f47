package mail_test

import (
	"slices"
	"strings"
	"testing"

	"okienko/office/booking"
	"okienko/office/plan"
)

func TestAnUnconfirmedAddressGetsOnlyTheTimeTheNumberAndALinkToConfirm(t *testing.T) {
	for _, kind := range append(slices.Clone(kinds),
		booking.WithdrawnMail, booking.RestoredMail, booking.RelocatedMail, booking.RoomMail, booking.AlertMail, booking.AllClearMail,
	) {
		draft := letter(t, kind, "en")
		draft.Plan.StatusAddress = "https://queue.example/t/"
		draft.Booking.Unverified = true
		draft.Booking.Code = "042137"
		draft.Booking.ByOffice = true
		draft.Booking.Reason = "No photograph can be taken"

		message := draft.Compose(holder)
		whole := message.Subject + message.Text + message.HTML
		for _, private := range []string{"042", "Identity card", "id-card", "photograph", "Rynek", "TOKEN", string(draft.Booking.ID)} {
			if strings.Contains(whole, private) {
				t.Errorf("%s has %q:\n%s", kind, private, message.Text)
			}
		}

		hasFacts := strings.Contains(message.Text, "9:15") && strings.Contains(message.Text, "22 000 00 00")
		hasLink := strings.Contains(message.Text, "https://queue.example/confirm/SECRET")
		if !hasFacts || hasLink == (kind == booking.CancelledMail) || len(message.Attachments) > 0 {
			t.Errorf("%s has %d attachments and this text:\n%s", kind, len(message.Attachments), message.Text)
		}
	}
}

func TestBelowThatLevelNoMailToAnUnconfirmedAddressNamesTheService(t *testing.T) {
	for _, kind := range []booking.MailKind{
		booking.BookedMail, booking.MovedMail, booking.CancelledMail, booking.ReminderMail,
		booking.WithdrawnMail, booking.RestoredMail, booking.RelocatedMail, booking.RoomMail,
	} {
		for _, unverified := range []bool{false, true} {
			draft := letter(t, kind, "en")
			draft.HasOldLinks = true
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
