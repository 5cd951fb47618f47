package diaryio

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"testing"

	"okienko/cluster"
	"okienko/internal/ui/diary/session"
	"okienko/office/booking"
)

// member notes which question it was asked.
type member struct {
	asked  string
	err    error
	health []cluster.MachineHealth
}

func reply[T any](m *member, question string) (none T, _ error) {
	m.asked = question
	return none, m.err
}

type names = map[booking.ID]string

func (m *member) SealContact(context.Context, booking.Contact) (booking.Sealed, error) {
	return reply[booking.Sealed](m, "seal")
}

func (m *member) ResealContact(context.Context, booking.ID, booking.Contact) (booking.Sealed, error) {
	return reply[booking.Sealed](m, "reseal")
}

func (m *member) OpenContacts(context.Context, []booking.ID) (map[booking.ID]booking.Contact, error) {
	return reply[map[booking.ID]booking.Contact](m, "open")
}

func (m *member) WeekNames(context.Context, []booking.ID) (names, error) {
	return reply[names](m, "week")
}

func (m *member) NamesToPrint(context.Context, []booking.ID) (names, error) {
	return reply[names](m, "print")
}

func (m *member) SearchContacts(context.Context, string) (names, error) {
	return reply[names](m, "search")
}

func TestEachRequestAsksItsQuestionAndGetsAnAnswer(t *testing.T) {
	refused := &cluster.RefusedError{Code: "long_name"}
	for want, r := range map[string]session.Request{
		"seal": session.Seal{Tag: "t"}, "reseal": session.Seal{Tag: "t", Booking: "b"}, "open": session.OpenContacts{Tag: "t"},
		"week": session.OpenNames{Tag: "t"}, "print": session.OpenNames{Tag: "t", ToPrint: true},
		"search": session.Find{Tag: "t", Text: "Nowak"},
	} {
		for _, err := range []error{nil, context.DeadlineExceeded, refused} {
			m := &member{err: err}
			var log strings.Builder
			a := Executor{Client: m, Log: slog.New(slog.NewTextHandler(&log, nil))}.Do(context.Background(), r)
			if got := log.String(); strings.Contains(got, "error=") != (err != nil) || strings.Contains(got, "Nowak") {
				t.Errorf("%s with the error %v logs %q", want, err, got)
			}
			if m.asked != want || a.Tag != "t" || a.Failure.Empty() != (err == nil) || (a.Failure.Key == "refusal.long_name") != errors.Is(err, refused) {
				t.Errorf("%s with the error %v: asked %q, got %+v", want, err, m.asked, a)
			}
		}
	}
}
