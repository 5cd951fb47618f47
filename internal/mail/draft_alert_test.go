package mail_test

import (
	"strings"
	"testing"
	"time"

	"okienko/office/booking"
)

func TestAMailAboutAnAlertIsSentOnlyWhileItIsTrue(t *testing.T) {
	for name, c := range map[string]struct {
		kind      booking.MailKind
		isWarned  bool
		after     time.Duration // since the booked time
		wantStale bool
	}{
		"a warning after the booked slot":    {booking.AlertMail, true, time.Hour, false},
		"a warning after the alert":          {booking.AlertMail, false, 0, true},
		"an all-clear after the booked slot": {booking.AllClearMail, false, time.Hour, false},
		"an all-clear during the next alert": {booking.AllClearMail, true, 0, true},
		"an all-clear on the next day":       {booking.AllClearMail, false, 20 * time.Hour, true},
	} {
		draft := letter(t, c.kind, "en")
		draft.Now = draft.Booking.At.Add(c.after)
		if c.isWarned {
			draft.Booking.WarnedFor = draft.Booking.At
		}
		if got := draft.IsStale(); got != c.wantStale {
			t.Errorf("%s: stale is %v, want %v", name, got, c.wantStale)
		}
	}
}

func TestTheAllClearInvitesNobodyWhoCannotArriveInTime(t *testing.T) {
	for left, want := range map[time.Duration]string{time.Hour: "at the kiosk by 11:15", 2 * time.Minute: "Choose another time", -time.Hour: "Choose another time"} {
		draft := letter(t, booking.AllClearMail, "en")
		draft.Now = draft.Booking.At.Add(time.Hour)
		draft.CheckInBy = draft.Now.Add(left)
		if text := draft.Compose(holder).Text; !strings.Contains(text, want) {
			t.Errorf("with %v left the mail lacks %q:\n%s", left, want, text)
		}
	}
}
