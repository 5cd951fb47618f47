package ical_test

import (
	"bytes"
	"strings"
	"testing"
	"time"
	_ "time/tzdata"

	reader "github.com/emersion/go-ical"

	"okienko/internal/mail/ical"
)

func entry() ical.Event {
	return ical.Event{
		Booking: "0123456789abcdef", Start: time.Date(2027, 3, 1, 9, 0, 0, 0, time.UTC), Minutes: 20, Written: time.Date(2027, 2, 1, 0, 0, 0, 0, time.UTC),
		Title: "Wizyta: Urząd Gminy", Location: "pokój 5; parter, wejście \\ B", Link: "https://office.example/b/X",
		Details: strings.Repeat("Візьміть із собою паспорт, ", 9) + "\r\nEND:VEVENT",
	}
}

// read parses a file with another library, and returns its method and its only event.
func read(t *testing.T, e ical.Event) (string, reader.Event) {
	t.Helper()
	file, err := reader.NewDecoder(bytes.NewReader(e.File())).Decode()
	if err != nil || len(file.Events()) != 1 {
		t.Fatalf("%v in\n%s", err, e.File())
	}
	method, _ := file.Props.Text(reader.PropMethod)
	return method, file.Events()[0]
}

func TestTextsSurvive(t *testing.T) {
	e := entry()
	_, event := read(t, e)
	for name, want := range map[string]string{
		reader.PropSummary: e.Title, reader.PropLocation: e.Location, reader.PropDescription: strings.ReplaceAll(e.Details, "\r", ""),
	} {
		if got, err := event.Props.Text(name); got != want {
			t.Errorf("%s is %q (%v), not %q", name, got, err, want)
		}
	}
	for line := range strings.Lines(string(e.File())) {
		if len(line) > 77 || !strings.HasSuffix(line, "\r\n") || strings.Contains(line, e.Booking) {
			t.Errorf("the line %q", line)
		}
	}
}

func TestEveryFileOfABookingIsTheSameEntry(t *testing.T) {
	downloaded, moved, other := entry(), entry(), entry()
	moved.From, moved.To, moved.Changes, moved.Start = "office@office.example", "a@home.example", 1, moved.Start.Add(time.Hour)
	cancelled := moved
	cancelled.Changes, cancelled.Cancelled = 2, true
	other.Booking = "another"
	uid := func(e ical.Event) string { _, event := read(t, e); return event.Props.Get(reader.PropUID).Value }
	for want, e := range map[string]ical.Event{" 0 CONFIRMED": downloaded, "REQUEST 1 CONFIRMED": moved, "CANCEL 2 CANCELLED": cancelled} {
		method, event := read(t, e)
		got := method + " " + event.Props.Get(reader.PropSequence).Value + " " + event.Props.Get(reader.PropStatus).Value
		if got != want || uid(e) != uid(downloaded) || strings.Contains(e.ContentType(), "method="+method) != (method != "") {
			t.Errorf("%s: got %s, %s as %s", want, got, uid(e), e.ContentType())
		}
	}
	if uid(other) == uid(downloaded) {
		t.Error("two bookings share an entry")
	}
}

func TestTimesOnTheDaysWhenClocksChange(t *testing.T) {
	warsaw, err := time.LoadLocation("Europe/Warsaw")
	if err != nil {
		t.Fatal(err)
	}
	for start, end := range map[string]string{
		"2027-03-28 01:50 +0100": "2027-03-28 03:10 +0200", "2027-03-28 09:00 +0200": "2027-03-28 09:20 +0200",
		"2027-10-31 02:50 +0200": "2027-10-31 02:10 +0100", "2027-10-31 09:00 +0100": "2027-10-31 09:20 +0100",
	} {
		const layout = "2006-01-02 15:04 -0700"
		e := entry()
		e.Start, _ = time.ParseInLocation(layout, start, warsaw)
		_, event := read(t, e)
		from, _ := event.DateTimeStart(warsaw)
		to, _ := event.DateTimeEnd(warsaw)
		if from.In(warsaw).Format(layout) != start || to.In(warsaw).Format(layout) != end {
			t.Errorf("%s to %s was read as %v to %v", start, end, from, to)
		}
	}
}
