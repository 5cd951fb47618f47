package audit

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/office/account"
	"okienko/office/history"
	"okienko/office/machines"
	"okienko/office/officetest"
)

func shelfOf(s *officetest.Script) account.Shelf {
	days := account.Unsealed(&s.State.Queue)
	shelf := account.Shelf{Zone: time.UTC, Read: func(i int) (history.Day, bool) { return days[i], true }}
	for _, d := range days {
		shelf.Dates = append(shelf.Dates, d.Date)
	}
	return shelf
}

// complain returns what the page says about a ticket of a day in November.
func complain(s *officetest.Script, day, number string) string {
	m, shelf := knowing(), shelfOf(s)
	asked := m.tell(section.Open{Item: section.ComplaintItem + number}, page.Typed{ID: fromID, Text: day + ".11.2026"}, page.Pressed{ID: "next"}).(Explain)
	m.tell(feed.Answered{Tag: m.tell(Explained{Tag: asked.Tag, Answer: shelf.Find(asked.Query)}).(feed.Send).Tag})
	var texts []string
	for _, b := range m.Page(window).Top {
		if b.Kind == page.Lead || b.Kind == page.Body {
			texts = append(texts, m.localize(b.Text))
		}
	}
	return strings.Join(texts, " ")
}

func TestAfterARestoreALostTicketIsSaidToBeLost(t *testing.T) {
	const (
		morning = "the office opens\nat 8:30\nkiosk issues id-card\nkiosk issues id-card\n" +
			"desk 1 calls next\ndesk 1 starts\nat 8:45\ndesk 1 finishes\n"
		lost = "Ticket A004 was probably lost in a failure. Tickets issued from "
	)
	for name, c := range map[string]struct{ before, restored, day, number, want string }{
		"issued after the backup": {morning, "at 8:52", "23", "A4", lost + "9:45 to 9:52 may"},
		"waiting at the backup":   {morning, "at 8:52", "23", "A2", "After a failure, the record from 9:45 to 9:52 may be incomplete. No later ticket"},
		"served before it":        {morning, "at 8:52", "23", "A1", "No later ticket"},
		"on another day":          {morning, "at 8:52", "20", "A4", "There was no ticket A004"},
		"on a day that is lost":   {morning, "at 33:00", "24", "A4", lost + "23.11.2026, 9:45 to 24.11.2026"},
		"restored after hours":    {morning + "at 20:00\nclose the day\n", "at 21:00", "23", "A4", "There was no ticket A004"},
	} {
		s := officetest.NewScript()
		run(t, s, c.before+c.restored)
		if r := s.Do(machines.BeginIncarnation{Incarnation: 1, Proof: []byte("proof")}).Answer.Refusal; r != nil {
			t.Fatal(r)
		}
		if got := complain(s, c.day, c.number); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
