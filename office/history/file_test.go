package history_test

import (
	"bytes"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"testing"

	"okienko/office/audittrail"
	"okienko/office/history"
	"okienko/office/queue"
)

func TestTheChangesOfADayNeedOnlyItsHead(t *testing.T) {
	day := history.Day{Count: 1, Tickets: make([]history.Ticket, 1), Traced: []queue.Traced{{At: 1, What: "adopt_plan", To: "two\nlines"}}}
	file, err := day.Encode()
	if err != nil {
		t.Fatal(err)
	}

	head := bytes.Join(bytes.SplitAfter(file, []byte("\n"))[:history.HeadLines], nil)
	if got, err := history.DecodeChanges(head); err != nil || !slices.Equal(got.Traced, day.Traced) {
		t.Errorf("got %v (%v), want %v", got.Traced, err, day.Traced)
	}
	if _, err := history.DecodeChanges(head[:len(head)-1]); err == nil {
		t.Error("a head without its end is accepted")
	}
}

func TestATicketIsFoundByItsNumberInEveryFormat(t *testing.T) {
	lookalikes := history.Day{
		Traced: []queue.Traced{{At: 1, What: "print_failed", About: "ticket/A012"}, {At: 2, What: "print_failed", About: "ticket/<003"}},
		Tickets: []history.Ticket{
			{Series: "A", No: 2}, {Series: "A", No: 12}, {Series: "AA", No: 12}, {Series: "A", No: 120}, {Series: "A", No: 1012},
			{Series: "A", No: 12, ID: `,"no":7,`}, {Series: "A1", No: 12}, {Series: "<", No: 3}, {Series: "A"},
		},
	}
	lookalikes.Count = len(lookalikes.Tickets)
	file, err := lookalikes.Encode()
	if err != nil {
		t.Fatal(err)
	}
	checkNumbers(t, file)

	samples, _ := filepath.Glob("../erasure/testdata/*.day")
	for _, path := range append(samples, "testdata/day-1.txt") {
		file, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		checkNumbers(t, file)
	}
}

// checkNumbers checks that a search for each ticket of a file finds the same as in the whole day.
func checkNumbers(t *testing.T, file []byte) {
	t.Helper()
	whole, err := history.Decode(file)
	if err != nil {
		t.Fatal(err)
	}

	for _, ticket := range whole.Tickets {
		filter := audittrail.Filter{Ticket: ticket.Number()}
		part, err := history.DecodeNumber(file, filter.Ticket)
		if err != nil {
			t.Fatal(err)
		}

		isOther := func(other history.Ticket) bool { return other.Number() != filter.Ticket }
		if want := slices.DeleteFunc(slices.Clone(whole.Tickets), isOther); !reflect.DeepEqual(part.Tickets, want) {
			t.Errorf("%s: got the tickets %v, want %v", filter.Ticket, part.Tickets, want)
		}
		if got, want := audittrail.Search(filter, part), audittrail.Search(filter, whole); !slices.Equal(got, want) {
			t.Errorf("%s: got the entries %v, want %v", filter.Ticket, got, want)
		}
	}
}

func TestASearchForAPersonOrDeskNeedsOnlyTheTicketsThatMentionThem(t *testing.T) {
	day := history.Day{Traced: []queue.Traced{{At: 1, What: "sign_in", Person: "anna"}}}
	for _, move := range []queue.Move{
		{Clerk: "Anna", Desk: "d1", Machine: "m1"},
		{Clerk: "anna", Desk: "d10"},
		{Clerk: `Żaneta "<Z>" & \`, Desk: "d2", Machine: "m2"},
		{Machine: "kiosk"},
	} {
		day.Tickets = append(day.Tickets, history.Ticket{Series: "A", No: len(day.Tickets), Moves: []queue.Move{move}})
	}
	day.Count = len(day.Tickets)
	file, err := day.Encode()
	if err != nil {
		t.Fatal(err)
	}

	for filter, tickets := range map[audittrail.Filter]int{
		{Person: "anna", Name: "Anna"}: 2,
		{Person: "anna"}:               1,
		{Name: `Żaneta "<Z>" & \`}:     1,
		{Desk: "d1"}:                   1,
		{Machine: "m2"}:                1,
	} {
		part, err := history.DecodeMentions(file, filter.TicketMentions()...)
		if err != nil || len(part.Tickets) != tickets {
			t.Errorf("%s: got %d tickets and the error %v, want %d tickets", filter, len(part.Tickets), err, tickets)
		}
		if got, want := audittrail.Search(filter, part), audittrail.Search(filter, day); !slices.Equal(got, want) {
			t.Errorf("%s: got the entries %v, want %v", filter, got, want)
		}
	}
}
