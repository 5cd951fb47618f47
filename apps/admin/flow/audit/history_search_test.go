package audit

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/saving"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/office/audittrail"
	"okienko/office/queue"
)

var window = section.Env{
	Lang: "en", Now: queue.At(time.Date(2026, 11, 24, 9, 42, 0, 0, time.UTC)),
	Forbids: func(interface{ Kind() string }) *queue.Refusal { return nil },
}

// tell returns the last intent of some messages, or nil.
func (m *Model) tell(msgs ...Msg) (last Intent) {
	for _, msg := range msgs {
		var intents []Intent
		*m, intents = Update(*m, msg, window)
		if len(intents) > 0 {
			last = intents[0]
		}
	}
	return last
}

func (m *Model) between(from, to string) Intent {
	return m.tell(page.Typed{ID: fromID, Text: from}, page.Typed{ID: toID, Text: to}, page.FocusLost{ID: toID})
}

// finds answers a search, and returns the command that records it.
func (m *Model) finds(search Intent, f SearchResult) feed.Send {
	f.Tag = search.(Search).Tag
	return m.tell(f).(feed.Send)
}

func (m *Model) lists(t *testing.T, rows int, under string) {
	t.Helper()
	p := m.Page(window)
	if b, _ := p.Block("found"); len(b.Rows) != rows || i18n.Localize("en", p.Subtitle) != under {
		t.Errorf("%d rows under %q, want %d under %q", len(b.Rows), i18n.Localize("en", p.Subtitle), rows, under)
	}
}

func some(n int) SearchResult { return SearchResult{Entries: make([]queue.Traced, n), Total: n} }

func TestItOpensOnThirtyDays(t *testing.T) {
	m := knowing()
	q := m.tell(section.Open{}).(Search).Query
	if q.From.Time() != time.Date(2026, 10, 25, 23, 0, 0, 0, time.UTC) || q.To.Since(q.From) != 30*24*time.Hour {
		t.Errorf("from %v to %v", q.From.Time(), q.To.Time())
	}
	if again := m.tell(page.FocusLost{ID: toID}); again != nil {
		t.Errorf("passing through a field asks for %v, want no search", again)
	}
	q = m.tell(page.Typed{ID: wordsID, Text: "a12"}, page.Pressed{ID: "next"}).(Search).Query
	if q.To.Since(q.From) != 24*time.Hour {
		t.Errorf("a ticket is looked for from %v, want only today", q.From.Time())
	}
}

func TestDaysThatMakeNoSenseAreNotSearched(t *testing.T) {
	m := knowing()
	asked := m.between("24.11.2026", "23.11.2026")
	if to, _ := m.Page(window).Block(toID); asked != nil || to.Error.Empty() {
		t.Errorf("got the intents %v and the fault %v, want none and a fault at the last day", asked, to.Error)
	}
}

func TestOnlyTheLastSearchIsShownHoweverLate(t *testing.T) {
	m := knowing()
	first := m.finds(m.tell(section.Open{}), some(5))
	second := m.tell(page.Picked{ID: "person", Row: "=anna"})
	third := m.tell(page.Picked{ID: "kind", Row: "=pins"})
	m.tell(feed.Answered{Tag: first.Tag}, SearchResult{Tag: second.(Search).Tag})
	m.lists(t, 0, "Searching…")
	record := m.finds(third, some(2))
	m.tell(feed.Answered{Tag: record.Tag, TimedOut: true})
	m.lists(t, 0, "")
	m.tell(feed.Answered{Tag: record.Tag})
	m.lists(t, 2, "2 entries")
}

// A file is called after what was looked for, and is written only once that is recorded.
func TestAFileSaysWhatIsNotInIt(t *testing.T) {
	m := knowing()
	record := m.finds(m.between("23.11.2026", "24.11.2026"), SearchResult{Entries: make([]queue.Traced, 3), Total: 4200, MissingDays: 2, Older: &audittrail.Cursor{To: window.Now}})
	dialog := m.tell(feed.Answered{Tag: record.Tag}, page.Typed{ID: fromID, Text: "1.11.2026"}, page.Pressed{ID: saveID}).(page.ChooseFile)
	if dialog.Name != "changes-2026-11-23-2026-11-24.csv" || m.moment(window.Now) != "24.11.2026, 10:42" {
		t.Errorf("the file is called %q, and times read %q", dialog.Name, m.moment(window.Now))
	}
	record = m.tell(page.FileChosen{ID: dialog.ID, Path: "a.csv"}).(feed.Send)
	save := m.tell(page.FocusLost{ID: fromID}, feed.Answered{Tag: record.Tag}).(saving.Save)
	if said := i18n.LocalizeAll("en", save.Document.Gaps); !strings.Contains(said, "older entries") || !strings.Contains(said, "2 days") || !record.Command.(audittrail.RecordAuditView).Exported {
		t.Errorf("after %+v the file says %q", record, said)
	}
	m.found = some(3)
	if len(m.document().Gaps) > 0 {
		t.Errorf("with nothing missing: got the gaps %v, want none", m.document().Gaps)
	}
}

func TestOlderEntriesArePagesOfTheirOwn(t *testing.T) {
	m, at := knowing(), queue.At(time.Date(2026, 10, 5, 12, 0, 0, 0, warsaw))
	newest := m.between("1.9.2026", "24.11.2026").(Search)
	record := m.finds(newest, SearchResult{Entries: make([]queue.Traced, 2), Total: 7, Older: &audittrail.Cursor{To: at, Skip: 2}})
	older := m.tell(feed.Answered{Tag: record.Tag}, page.Pressed{ID: "older"}).(Search)
	record = m.finds(older, some(1))
	if q := older.Query; q.To != at || q.Skip != 2 || q.From != newest.Query.From || record.Command.(audittrail.RecordAuditView).Filter.To != at {
		t.Errorf("asked is %+v, recorded %+v", q, record)
	}
	m.lists(t, 2, "2 newest entries")
	m.tell(feed.Answered{Tag: record.Tag})
	m.lists(t, 1, "1 older entry")
	if got := m.fileName(); got != "changes-2026-09-01-2026-10-05" {
		t.Errorf("the file is called %q", got)
	}
	if q := m.tell(page.Pressed{ID: "newer"}).(Search).Query; q != newest.Query {
		t.Errorf("asked is %+v", q)
	}
}

func TestTheNoteAboutErasedNamesOutlastsASignIn(t *testing.T) {
	m := knowing()
	m.namesErasedUntil = "2026-03-31"

	m = m.ForReader("anna", window.Forbids)

	for _, b := range m.Page(window).Right {
		if b.Text.Key == "names.erased_until" {
			return
		}
	}
	t.Error("got no note about erased names after a sign-in, want one")
}
