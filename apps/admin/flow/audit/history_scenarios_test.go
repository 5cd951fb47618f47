package audit

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/queue"
)

// playAll calls see after each accepted command of the scenarios and of playRareCommands. idle is what the state
// would be if only time had passed.
func playAll(t *testing.T, see func(c office.Command, s, idle *office.State)) {
	t.Helper()
	newScript := func() *officetest.Script {
		script, idle := officetest.NewScript(), office.New()
		script.Heard = func(e office.Envelope, step office.Step) {
			if c := e.Command; c != nil && step.Answer.Refusal == nil && !step.Repeat {
				e.Command = queue.PassTime{}
				idle.Apply(e)
				see(c, script.State, idle)
			}
			idle = officetest.Copy(withoutSessions(script.State))
		}
		return script
	}

	paths, _ := filepath.Glob("../../../../office/officetest/testdata/*.txt")
	for _, path := range paths {
		scenario, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		run(t, newScript(), string(scenario))
	}
	playRareCommands(t, newScript())
}

func withoutSessions(s *office.State) *office.State {
	copied := *s
	copied.Sessions = nil
	return &copied
}

// newEntries returns the entries of s that idle lacks, the moves of tickets among them, newest first.
func newEntries(s, idle *office.State) []queue.Traced {
	all := func(s *office.State) (entries []queue.Traced) {
		for _, day := range append(slices.Clone(s.Queue.Past), s.Queue.Today()) {
			entries = append(entries, day.Traced...)
		}
		for _, ticket := range s.Queue.Tickets {
			for _, move := range ticket.Moves {
				entries = append(entries, queue.Traced{At: move.At, What: move.What, About: "ticket/" + ticket.Number(), To: string(move.Phase)})
			}
		}
		return entries
	}

	had := make(map[queue.Traced]int)
	for _, e := range all(idle) {
		had[e]++
	}
	entries := slices.DeleteFunc(all(s), func(e queue.Traced) bool {
		had[e]--
		return had[e] >= 0
	})
	slices.Reverse(entries)
	return entries
}

// mayGoUnrecorded reports whether a traced command changes nothing that a manager could ask about.
func mayGoUnrecorded(c office.Command, before *office.State) bool {
	switch c := c.(type) {
	case queue.TakeDesk:
		desk, _ := before.Queue.Desk(c.Desk)
		return c.Still || desk.Clerk == c.Clerk
	case queue.BeginBreak: // the trail has a break's real end, and not the clerk's estimates of it
		desk, _ := before.Queue.Desk(c.Desk)
		return desk.OnBreak() && desk.Break.Until != c.Until
	case queue.PrintAgain:
		ticket, _ := before.Queue.Ticket(c.Ticket)
		return ticket.Print.State == queue.PrintQueued
	case booking.EndFlood:
		return before.Bookings.Flood == 0
	case machines.SeeProcess, machines.ReportKeys: // a computer's own upkeep, unless it shows a copy or an exposed key
		return true
	}
	return false
}

func TestEveryChangeIsInTheHistory(t *testing.T) {
	because, isSeen := make(map[string]string), make(map[string]bool)
	for _, r := range audittrail.Rules() {
		because[r.Command] = r.Because
	}
	encode := func(s *office.State) string {
		text, err := json.Marshal(withoutSessions(s))
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	playAll(t, func(c office.Command, s, idle *office.State) {
		switch kind := c.Kind(); {
		case because[kind] != "":
		case len(newEntries(s, idle)) > 0:
			isSeen[kind] = true
		case !mayGoUnrecorded(c, idle) && encode(s) != encode(idle):
			t.Errorf("%s %+v changed the office: got no entry, want one: see office/audittrail/rules.go", kind, c)
		}
	})
	for _, c := range office.Commands() {
		if because[c.Kind()] == "" && !isSeen[c.Kind()] {
			t.Errorf("got no entry of %s, want one: give it in a scenario or in playRareCommands", c.Kind())
		}
	}
}

// rawText matches what is left of the log in a Ukrainian text: keys, fingerprints, timestamps, paths and JSON.
var rawText = regexp.MustCompile(`[a-z]_[a-z]|trace\.|[0-9a-f]{8}|\d{4}-\d\d-\d\d|desk/|[{\[]"|уже не існує`)

func TestEveryCommandIsOneRowInWords(t *testing.T) {
	ukrainian := window
	ukrainian.Lang = "uk"
	told := make(map[string]bool)
	playAll(t, func(c office.Command, s, idle *office.State) {
		entries := newEntries(s, idle)
		m, _ := Update(New(warsaw), feed.Update{State: s, Now: s.Queue.Now}, ukrainian)
		m.found.Entries = entries
		m.describeActs()
		rows := 0
		for _, a := range m.acts {
			if a.first.What == c.Kind() && !audittrail.IsOfTicket(a.first) {
				rows++
			}
			texts := []string{m.localize(actionText(a.first)), m.localize(m.authorText(a.first))}
			for _, one := range a.changes {
				texts = append(texts, one.subject.String(), one.from, one.to)
			}
			text := strings.Join(texts, " | ")
			if raw := rawText.FindString(text) + planID(s, texts[2:]); raw != "" && !told[a.first.What+raw] {
				told[a.first.What+raw] = true
				t.Errorf("%s: got %q in %q, want names and words", a.first.What, raw, text)
			}
		}
		if rows > 1 {
			t.Errorf("%s: got %d rows, want one", c.Kind(), rows)
		}
	})
}

// planID returns the ID of an item of the plan that stands for its name in one of the texts, or "".
func planID(s *office.State, texts []string) string {
	p := &s.Queue.Plan
	var ids []string
	for _, v := range p.Services {
		if v.Name.PL != string(v.ID) {
			ids = append(ids, string(v.ID))
		}
	}
	for _, v := range p.Departments {
		ids = append(ids, string(v.ID))
	}
	for _, v := range p.Desks {
		ids = append(ids, string(v.ID))
	}
	for _, v := range p.Halls {
		ids = append(ids, string(v.ID))
	}
	for _, v := range p.People {
		if !strings.Contains(v.Name, string(v.ID)) {
			ids = append(ids, string(v.ID))
		}
	}

	for _, word := range strings.FieldsFunc(strings.Join(texts, " "), func(r rune) bool { return strings.ContainsRune(" ,;:", r) }) {
		if slices.Contains(ids, word) {
			return word
		}
	}
	return ""
}
