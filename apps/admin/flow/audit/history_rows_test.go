package audit

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/history"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/queue"
)

// showing returns the page after a search has found entries.
func showing(m Model, entries ...queue.Traced) Model {
	record := m.finds(m.tell(section.Open{}), SearchResult{Total: len(entries), Entries: entries})
	m.tell(feed.Answered{Tag: record.Tag})
	return m
}

func applied(at queue.Moment, about, from, to string) queue.Traced {
	return queue.Traced{At: at, What: "adopt_plan", Person: "zofia", About: "plan/" + about, From: from, To: to}
}

// facts returns the values in the details that have a label.
func (m Model) facts(label string) (values []string) {
	for _, b := range m.Page(window).Right {
		for _, fact := range b.Rows {
			if m.localize(fact.Text) == label {
				values = append(values, m.localize(fact.End))
			}
		}
	}
	return values
}

func TestOneApplyIsOneRow(t *testing.T) {
	entries := []queue.Traced{applied(2, "revision", "2", "3")}
	for i := range 100 {
		entries = append(entries, applied(2, "series/"+itoa(i)+"/last", "99", "999"))
	}
	m := showing(knowing(), append(entries, applied(1, "desks/d1/room", "32", "33"))...)
	m.lists(t, 2, "2 entries")
	if got := len(m.facts("After")); got != 100 {
		t.Errorf("got %d changes in the details, want 100", got)
	}
	if got := len(m.document().Tables[0].Rows); got != 102 {
		t.Errorf("got %d lines in the file, want 102", got)
	}
}

func TestTheDetailsAreNeverOfAHiddenRow(t *testing.T) {
	m := showing(knowing(), applied(3, "services/tax/minutes", "20", "31"), applied(2, "desks/d1/room", "5", "Żółty"), applied(1, "desks/d2/room", "6", "7"))
	for _, step := range []struct {
		input Msg
		rows  int
		want  []string
	}{
		{page.Typed{ID: wordsID, Text: "room"}, 2, []string{"Żółty"}},
		{page.Picked{ID: "found", Row: "2"}, 2, []string{"7"}},
		{page.Typed{ID: wordsID, Text: "zolty"}, 1, []string{"Żółty"}},
		{page.Typed{ID: wordsID, Text: "nothing"}, 0, nil},
		{page.Typed{ID: wordsID}, 3, []string{"7"}},
	} {
		m.tell(step.input)
		table, _ := m.Page(window).Block("found")
		if got := m.facts("After"); !slices.Equal(got, step.want) || len(table.Rows) != step.rows {
			t.Errorf("after %+v: got %d rows and the details %q, want %d and %q", step.input, len(table.Rows), got, step.rows, step.want)
		}
	}
}

func TestOnlyWhatPeopleChangedIsListedAtFirst(t *testing.T) {
	day := history.Day{
		Tickets: []history.Ticket{{Series: "A", No: 12, Moves: []queue.Move{{At: window.Now, What: "ticket_issued"}}}},
		Traced:  []queue.Traced{applied(window.Now, "desks/d1/room", "5", "6"), {At: window.Now, What: "print_failed", About: "ticket/A013"}},
	}
	for what, about := range map[string]string{
		"begin_break": "desk/d1/break", "take_desk": "desk/d1", "sign_in": "person/anna/sign_in", "record_audit_view": "trace",
		"open_day": "day", "seal_day": "history/2026-11-23", "report_printer": "printer/front",
		"stop_service": "service/tax/stopped", // somebody's change, although an office without PINs names nobody
	} {
		day.Traced = append(day.Traced, queue.Traced{At: window.Now, Machine: "pc1", What: what, About: about})
	}
	day.Traced = append(day.Traced, queue.Traced{At: window.Now, Person: "anna", What: "close_day", About: "day"})
	for name, c := range map[string]struct {
		input []Msg
		want  int
	}{
		"at first":   {[]Msg{section.Open{}}, 3},
		"of a desk":  {[]Msg{page.Picked{ID: "desk", Row: "=d1"}}, 2},
		"everything": {[]Msg{page.Picked{ID: "kind", Row: "=all"}}, 12},
		"tickets":    {[]Msg{page.Picked{ID: "kind", Row: "=tickets"}}, 2},
		"by number":  {[]Msg{page.Typed{ID: wordsID, Text: "a12"}, page.Pressed{ID: "next"}}, 1},
	} {
		m := knowing()
		search := m.tell(c.input...)
		entries := audittrail.Search(search.(Search).Query.Filter, day)
		m.tell(feed.Answered{Tag: m.finds(search, SearchResult{Entries: entries, Total: len(entries)}).Tag})
		if table, _ := m.Page(window).Block("found"); len(entries) != c.want || len(table.Rows) != c.want {
			t.Errorf("%s: got %d entries in %d rows, want %d", name, len(entries), len(table.Rows), c.want)
		}
	}
}

func TestANewComputerIsByWhoeverInvitedIt(t *testing.T) {
	for level, want := range map[int]string{13: "the computer “boss”", 14: "Zofia"} {
		s, id := officetest.NewScript(), strings.Repeat("a", 32)
		run(t, s, "people work here")
		now := s.State.Queue.Now
		for i, c := range []office.Command{
			machines.InviteMachine{Invitation: machines.Invitation{ID: id, Secret: id + id, Name: "Kasa", Role: machines.Desk, By: "boss", Person: "zofia", Expires: now.Add(time.Minute)}},
			machines.AdmitMachine{Invitation: id, Machine: machines.Machine{ID: "m-7", Role: machines.Desk, Key: id + id, Version: "0.3"}},
		} {
			s.State.Queue.Traced = nil
			if r := s.State.Apply(office.Envelope{At: now, Origin: "boss", Client: "member", Seq: uint64(i + 1), Level: level, Own: true, Command: c}).Answer.Refusal; r != nil {
				t.Fatal(r)
			}
		}
		m := knowing()
		m.tell(feed.Update{State: s.State})
		m = showing(m, audittrail.Search(audittrail.Filter{}, history.Day{Traced: s.State.Queue.Traced})...)
		m.lists(t, 1, "1 entry")
		got := slices.Concat(m.facts("Who"), m.facts("Subject"), m.facts("Role"))
		if want := []string{want, "Kasa", m.localize(phrase.T("role.desk"))}; !slices.Equal(got, want) {
			t.Errorf("at level %d: got %q, want %q", level, got, want)
		}
	}
}

func TestARemovedItemKeepsItsName(t *testing.T) {
	m := showing(knowing(),
		applied(2, "people/ola", `{"grants":[{"role":"clerk"}],"id":"ola","name":"Aleksandra Wójcik"}`, ""),
		queue.Traced{At: 1, What: "stop_service", Person: "ola", About: "service/tax/stopped"},
	)
	m.tell(page.Picked{ID: "found", Row: "1"})
	if got := m.facts("Who"); !slices.Equal(got, []string{"Aleksandra Wójcik"}) {
		t.Errorf("got the author %q, want her name", got)
	}
}

func TestAnOffersLimitIsNotTakenForStaff(t *testing.T) {
	m := knowing()
	if got, want := m.labelled("people", m.formatScalar("people", "3")), m.localize(phrase.T("setup.field.family"))+": 3"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
