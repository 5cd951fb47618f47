package audit

import (
	"strings"
	"testing"

	"okienko/internal/text/i18n"
	"okienko/office/audittrail"
	"okienko/office/history"
	"okienko/office/officetest"
)

func TestServingWithoutACallLeavesNoCallInTheHistory(t *testing.T) {
	for _, c := range []struct{ lines, action, phases string }{
		{"kiosk issues tax;desk 3 calls next;desk 3 starts;desk 3 undoes", "A call", "waiting called serving called"},
		{"kiosk issues tax;desk 3 serves B001 now;desk 3 undoes", "The visit began without a call", "waiting serving waiting"},
		{"desk 3 serves tax without a ticket", "The visit began without a ticket", "waiting serving"},
	} {
		s := officetest.NewScript()
		run(t, s, strings.ReplaceAll("the office opens;at 9:00;"+c.lines, ";", "\n"))
		entries := audittrail.OfTicket(history.TicketOf(s.State.Queue.Tickets[0]))
		var phases []string
		for _, e := range entries {
			phases = append(phases, e.To)
		}
		if action := i18n.Localize("en", actionText(entries[1])); action != c.action || strings.Join(phases, " ") != c.phases {
			t.Errorf("%s: got %q and %v, want %q and %s", c.lines, action, phases, c.action, c.phases)
		}
	}
}
