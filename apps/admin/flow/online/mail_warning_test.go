package online

import (
	"strings"
	"testing"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/booking"
)

// withStuckMail is a window whose check of the server passed before two messages got stuck.
func withStuckMail(t *testing.T) *manager {
	g := atMail(t, relay)
	g.tell(MailChecked{Tag: 1, Server: relay})
	g.s.Bookings.Outbox = []booking.Mail{
		{Due: noon.Add(-time.Hour)},
		{Due: noon.Add(-time.Minute)},
		{Due: noon.Add(time.Hour)},
		{Due: noon.Add(-2 * time.Hour), SMS: true},
	}
	g.news()
	return g
}

func TestTheMailAlarmGivesItsStartCountAndReason(t *testing.T) {
	g := withStuckMail(t)
	g.tell(MailProblem{Code: "login", At: noon})

	alarm := g.m.Warnings(g.w)[0]
	want := "since " + phrase.Clock(noon.Add(-time.Hour).Time().In(g.w.Zone)) + ". 2 messages are waiting."
	if got := i18n.Localize("en", alarm.Text); !strings.HasSuffix(got, want) || alarm.Detail.Key != "mail.problem.login" {
		t.Errorf("got %q with the reason %q, want %q and the password", got, alarm.Detail.Key, want)
	}

	g.tell(MailProblem{Code: "busy", At: noon.Add(-24 * time.Hour)})
	if got := g.m.Warnings(g.w)[0].Detail; !got.Empty() {
		t.Errorf("got yesterday's reason %+v, want none", got)
	}
}

func TestTheMailAlarmsButtonChecksTheServer(t *testing.T) {
	for _, c := range []struct{ reported, found, want string }{
		{"", "mail.problem.login", "refused the account"},
		{"login", "", "The server works now."},
		{"key_away", "", "Only a computer that is off"},
	} {
		g := withStuckMail(t)
		g.tell(MailProblem{Code: c.reported, At: noon})
		g.tell(g.m.Warnings(g.w)[0].Remedies[0].Open)
		check, isSent := g.last().(CheckMail)
		if !isSent {
			t.Fatalf("got %+v, want a check of the server", g.sent)
		}
		g.tell(MailChecked{Tag: check.Tag, Reason: c.found})
		g.shows(c.want)
	}
}

func TestOpeningTheStepDoesNotSignInAgainWhileMailWorks(t *testing.T) {
	g := withStuckMail(t)
	open := g.m.Warnings(g.w)[0].Remedies[0].Open
	g.s.Bookings.Outbox = nil
	g.news()

	g.tell(open)
	if _, isSent := g.last().(CheckMail); isSent {
		t.Errorf("got %+v, want no check of the server", g.sent)
	}
}

func TestTheMailAlarmsButtonSelectsThePasswordWhateverTheMembersReport(t *testing.T) {
	for _, problem := range []MailProblem{{Code: "login", At: noon}, {Code: "login", At: noon.Add(-24 * time.Hour)}, {}} {
		g := withStuckMail(t)
		g.tell(problem)
		g.tell(g.m.Warnings(g.w)[0].Remedies[0].Open)
		if got := g.page().Focus; got != passwordID {
			t.Errorf("after the problem %+v, got the focus on %q, want %q", problem, got, passwordID)
		}
	}
}
