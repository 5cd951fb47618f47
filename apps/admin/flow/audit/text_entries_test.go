package audit

import (
	"strings"
	"testing"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/queue"
)

// warsaw is the zone of the office, as it is in winter.
var warsaw = time.FixedZone("CET", 3600)

// knowing is the pages of an office that knows its people.
func knowing() Model {
	s := office.New()
	s.Queue.Plan = officetest.Plan(officetest.WithPeople)
	s.Machines.Machines = []machines.Machine{{ID: "pc1", Name: "Pokój 12"}, {ID: "www", Name: "Strony", Role: machines.Web}}
	m, _ := Update(New(warsaw), feed.Update{State: s, Now: queue.At(time.Date(2026, 11, 23, 9, 42, 0, 0, time.UTC))}, window)
	return m
}

// Every command that leaves an entry, and every move of a ticket, has its words.
func TestEverythingThatIsTracedHasWords(t *testing.T) {
	kinds := []string{
		"ticket_issued", "ticket_late", "ticket_called", "call_replayed", "serving_started", "ticket_finished", "finish_corrected",
		"visit_continued", "ticket_sent_back", "ticket_waits_again", "ticket_given_back", "ticket_kept", "ticket_renumbered", "ticket_absent",
		"ticket_missed", "ticket_parked", "parked_returned", "ticket_transferred", "ticket_cancelled", "ticket_left", "ticket_noted", "ticket_favoured", "favour_ended",
		"move_undone", "day_opened", "ticket_postponed", "copy_requested",
		queue.ServiceCorrected, queue.PlaceCorrected, queue.AppointmentJoined, queue.AppointmentDetached, queue.VisitGivenAway, queue.VisitTakenOver,
	}
	for _, r := range audittrail.Rules() {
		if r.Because == "" {
			kinds = append(kinds, r.Command)
		}
	}
	for _, kind := range kinds {
		if text := actionText(queue.Traced{What: kind}); i18n.Localize("en", text) == text.Key {
			t.Errorf("%s has no words: add %s to the three languages of internal/text/i18n/catalogue", kind, text.Key)
		}
	}
	for _, k := range audittrail.Kinds() {
		if text := knowing().kindText(k); i18n.Localize("en", text) == text.Key {
			t.Errorf("the kind %s has no words", k)
		}
	}
}

func TestEntriesAreToldInPlainWords(t *testing.T) {
	m := knowing()
	for _, c := range []struct {
		e    queue.Traced
		want string
	}{
		{queue.Traced{What: "sign_in", About: "person/anna/sign_in", Machine: "pc1", To: audittrail.WrongPIN}, "A wrong PIN|Anna|not known|Pokój 12||wrong PIN"},
		{queue.Traced{What: "sign_in", About: "person/anna/sign_in", Machine: "pc1", Person: "anna", To: audittrail.SignedIn}, "Sign-in|Anna|Anna|Pokój 12||signed in"},
		{queue.Traced{What: "adopt_plan", About: "plan/rules/lock_minutes", Person: "zofia", From: "10", To: "5"},
			"The settings were changed|Queue rules, Idle minutes before a window locks|Zofia||10|5"},
		{queue.Traced{What: "ticket_cancelled", About: "ticket/A012", Person: "Anna", Desk: "d1", Machine: "pc1", From: "waiting", To: "cancelled"},
			"The ticket was cancelled|Ticket A012|Anna|Desk 1, Pokój 12|waits|cancelled"},
		{queue.Traced{What: "change_hours", About: "day/hours", Person: "zofia", To: "2026-11-23T07:00:00Z/2026-11-23T13:00:00Z"},
			"Today’s hours were changed|Business day, hours|Zofia|||8:00–14:00"},
		{queue.Traced{What: "share_secret", About: "secret/notes", Machine: "pc1", To: "0123abcd 3 9f2c"},
			"A key was shared with computers|The key for the day’s notes|the computer “Pokój 12”|Pokój 12||"},
		{queue.Traced{What: "record_export", About: "export/figures", Machine: "pc1", Person: "zofia"}, "A file was saved|Figures, a file|Zofia|Pokój 12||"},
		{queue.Traced{What: "record_export", About: "export/figures/tax", Machine: "pc1", Person: "zofia"}, "A file was saved|Figures, a file: Podatki|Zofia|Pokój 12||"},
		{queue.Traced{What: "record_export", About: "export/persons/*", Machine: "pc1", Person: "zofia"}, "A file was saved|Figures of staff, a file: All departments|Zofia|Pokój 12||"},
		{queue.Traced{What: "record_audit_view", About: "trace", Person: "zofia", To: audittrail.Filter{
			Person: "anna", Desk: "d1", Ticket: "A012", Kind: audittrail.OfLooks, From: queue.At(day(23)), To: queue.At(day(24)),
		}.String()}, "The history was searched|History of changes|Zofia|||" +
			"Who: Anna · Desk: Desk 1 · Ticket number: A012 · Category: Searches and exports · From: 23.11.2026 · To: 23.11.2026"},
		{queue.Traced{What: "record_audit_view", About: "trace", Person: "zofia", To: audittrail.Filter{Name: "Jan Maria=A Rokita", What: "open_day"}.String()},
			"The history was searched|History of changes|Zofia|||Who: Jan Maria=A Rokita · What happened: The day was opened"},
		{queue.Traced{What: "rename_machine", About: "machine/pc1/name", Person: "zofia", From: "a", To: "b"},
			"A computer was renamed|Pokój 12, name|Zofia||a|b"},
		{queue.Traced{What: "adopt_plan", About: "plan/services/tax/name/en", Person: "zofia", From: "yes", To: "Permit to open a shop of your own"},
			"The settings were changed|Service: Podatek, name, in English|Zofia||yes|Permit to open a shop of your own"},
		{queue.Traced{What: "show_message", About: "hall/h1/message", Person: "zofia", From: "closed", To: "break at 2026-11-23T07:00:00Z yes 2026-11-23T13:00:00Z"},
			"A message in the hall|“h1” (no longer exists)|Zofia||closed|break at 2026-11-23T07:00:00Z yes (until 14:00)"},
		{queue.Traced{What: "stop_service", About: "service/tax/stopped", Person: "zofia", To: "yes the printer is closed 2026-11-23T13:00:00Z"},
			"Issuing of tickets was stopped|Podatek|Zofia|||stopped: the printer is closed (until 14:00)"},
		{queue.Traced{What: "open_overflow", About: "department/cash/helps/civil", Person: "zofia", From: "Paszport 2026-11-23T12:00:00Z", To: "yes 2026-11-23T13:00:00Z"},
			"Departments help each other|Kasa, help for “Sprawy obywatelskie”|Zofia||Paszport (until 13:00)|yes (until 14:00)"},
		{queue.Traced{What: "move_booking", About: "booking/1a2b", Person: "zofia", From: "2026-11-24 09:00 tax", To: "2026-11-25 10:15 tax"},
			"An appointment was moved|An appointment|Zofia||24.11.2026 9:00, Podatek|25.11.2026 10:15, Podatek"},
		{queue.Traced{What: "record_contact_view", About: "contact/1a2b", Person: "zofia", To: "2026-11-24 09:00 tax"},
			"A resident’s contact was shown|An appointment|Zofia|||24.11.2026 9:00, Podatek"},
		{queue.Traced{What: "record_contact_view", About: "contact/search/1a2b", Person: "zofia", To: "2026-11-24 09:00 tax"},
			"A search found a resident’s appointment|An appointment|Zofia|||24.11.2026 9:00, Podatek"},
		{queue.Traced{What: "record_contact_view", About: "contact/week/roads/2026-11-23", Person: "zofia", To: "2026-11-23"},
			"A week’s surnames were shown|“roads” (no longer exists), the week from 23.11.2026|Zofia|||"},
		{queue.Traced{What: "record_contact_view", About: "contact/print//2026-11-24", Person: "zofia", To: "2026-11-24"},
			"A list of appointments went to print|An appointment, 24.11.2026|Zofia|||"},
		{queue.Traced{What: "set_mail_server", About: "mail/user", Person: "zofia", To: "open"}, "The mail server was changed|Mail, user|Zofia|||open"},
		{queue.Traced{What: "set_mail_server", About: "mail/password", Person: "zofia", To: "0123"}, "The mail server was changed|Mail, password|Zofia|||"},
		{queue.Traced{What: "set_sms_account", About: "mail/sms_token", Person: "zofia", To: "0123"}, "The SMS settings were changed|Token for SMS|Zofia|||"},
		{queue.Traced{What: "ticket_postponed", About: "ticket/A012", Machine: "www", From: "waiting", To: "waiting"},
			"More time was asked for|Ticket A012|the resident, on-line|Strony|waits|waits"},
		{queue.Traced{What: "begin_break", About: "desk/d1/break", Person: "zofia", To: "back_office left for the open day"},
			"A break began|Desk 1|Zofia|||work without residents: left for the open day"},
	} {
		got := strings.Join([]string{
			m.localize(actionText(c.e)), m.localize(m.subjectText(c.e)), m.localize(m.authorText(c.e)), m.localize(m.locationText(c.e)), m.localize(m.valueText(c.e, c.e.From)), m.localize(m.valueText(c.e, c.e.To)),
		}, "|")
		if got != c.want {
			t.Errorf("%+v is told as\n%s\nand not\n%s", c.e, got, c.want)
		}
	}
}

// day is when a day of November begins in the office.
func day(n int) time.Time {
	warsaw, err := time.LoadLocation("Europe/Warsaw")
	if err != nil {
		panic(err)
	}
	return time.Date(2026, time.November, n, 0, 0, 0, 0, warsaw)
}

func TestTicketNumbersAreReadAsPeopleTypeThem(t *testing.T) {
	for typed, want := range map[string]string{"a12": "A012", " A 012 ": "A012", "B7": "B007", "": "", "abc": "ABC"} {
		if got := ticketNumber(typed); got != want {
			t.Errorf("%q is %q, not %q", typed, got, want)
		}
	}
}

func TestAKioskHasItsComputersName(t *testing.T) {
	m, s := knowing(), office.New()
	s.Machines.Machines = []machines.Machine{{ID: "pc2", Name: "Przy windzie"}}
	s.Machines.Setups = []machines.Setup{{Machine: "pc2", Kiosk: "k"}}
	m.tell(feed.Update{State: s})
	if got := m.subjectText(queue.Traced{About: "printer/k"}).Literal; got != "Przy windzie" {
		t.Errorf("it is called %q", got)
	}
}

func TestUpkeepNamesItsComputerAndFolder(t *testing.T) {
	m := knowing()
	certificate := queue.Traced{What: "record_web_change", About: "web_certificate", To: "Strony"}
	if got, value := m.subjectOf(certificate), m.valueText(certificate, certificate.To); got.field != "Strony" || !value.Empty() {
		t.Errorf("got %q with the value %v, want the computer in the subject and no value", got, value)
	}
	const folder = "Z:/own open backups"
	if got := m.localize(m.valueText(queue.Traced{What: "set_backup_folder", About: "backup_folder"}, folder)); got != folder {
		t.Errorf("got the folder %q, want %q", got, folder)
	}
}
