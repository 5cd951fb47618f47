package view_test

import (
	"slices"
	"strings"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/audit"
	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/staff"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/internal/ui/page"
	"okienko/internal/ui/signin"
	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/officetest"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// staffed returns an office with staff but no PINs.
func staffed() *office.State {
	s := town()
	p := &s.Queue.Plan
	p.Departments = []plan.Department{{ID: "people", Name: plan.Names{PL: "Referat Spraw Obywatelskich", EN: "Citizens' Affairs", UK: "Відділ у справах громадян"}}}
	p.Services = []plan.Service{{ID: "tax", Department: "people", Name: plan.Names{PL: "Podatek od nieruchomości", EN: "Property tax", UK: "Податок на нерухомість"}}}
	p.Desks = []plan.Desk{{ID: "d1", Number: 1, Department: "people", Room: "12"}, {ID: "d2", Number: 2, Department: "people", Room: "12"}}
	p.People = []plan.Person{
		{ID: "zofia", Name: "Zofia Maj", Grants: []plan.Grant{{Role: plan.Manager}}},
		{ID: "anna", Name: "Anna Kowalska", Grants: []plan.Grant{{Role: plan.Clerk}}},
		{ID: "jan", Name: "Jan Nowak", Grants: []plan.Grant{{Role: plan.Clerk}}},
		{ID: "ewa", Name: "Ewa Lis", Grants: []plan.Grant{{Role: plan.Supervisor}}},
	}
	p.Rules = p.Rules.Filled()
	return s
}

// withPINs adds PINs for everybody except Ewa. Anna's is locked after too many wrong tries.
func withPINs() *office.State {
	s := staffed()
	for _, id := range []plan.PersonID{"zofia", "anna", "jan"} {
		c := officetest.SetPIN(id, strings.Repeat("a", 32), "735281")
		s.People.PINs = append(s.People.PINs, people.PIN{Person: id, Salt: c.Salt, Verifier: c.Verifier, Since: morning, Given: id == "jan"})
	}
	s.People.PINs[1].LockedUntil, s.People.PINs[1].Locks = morning.Add(4*time.Minute), 3
	return s
}

// signedIn returns a window in which a person has signed in with a PIN. It also records the sign-in
// in s.
func signedIn(s *office.State, who plan.PersonID, msgs ...flow.Msg) flow.Model {
	m := window(s, health(), flow.ClientNamed{Client: "w"}, page.Picked{ID: "names", Row: string(who)}, write("pin", "735281"))
	m, intents := flow.Update(m, press("next"))
	for _, i := range intents {
		if p, ok := i.(signin.Prove); ok {
			m, _ = flow.Update(m, feed.Answered{Tag: p.Tag, Answer: office.Answer{Events: []queue.Event{people.SignedIn{Person: who}}}})
		}
	}
	s.People.SignedIn = append(s.People.SignedIn, people.Presence{Person: who, Machine: "m-1", Client: "w", Since: morning})
	for _, msg := range append([]flow.Msg{feed.Update{State: s, Now: morning}}, msgs...) {
		m, _ = flow.Update(m, msg)
	}
	return m
}

// entries are sample results of an audit search.
var entries = []queue.Traced{
	{At: morning.Add(-2 * time.Minute), Machine: "m-1", Person: "zofia", What: "record_audit_view", About: "trace", To: "person=anna"},
	{At: morning.Add(-3 * time.Minute), Machine: "m-4", What: "sign_in", About: "person/anna/sign_in", To: audittrail.Locked},
	{At: morning.Add(-4 * time.Minute), Machine: "m-4", What: "sign_in", About: "person/anna/sign_in", To: audittrail.WrongPIN},
	{At: morning.Add(-10 * time.Minute), Machine: "m-1", Person: "zofia", What: "adopt_plan", About: "plan/services/tax/minutes", From: "20", To: "30"},
	{At: morning.Add(-10 * time.Minute), Machine: "m-1", Person: "zofia", What: "adopt_plan", About: "plan/desks/d1/room", From: "12", To: "14"},
	{At: morning.Add(-12 * time.Minute), Machine: "m-1", Person: "zofia", What: "admit_machine", About: "machine/m-4/certificate", To: "7f3a9c01"},
	{At: morning.Add(-12 * time.Minute), Machine: "m-1", Person: "zofia", What: "admit_machine", About: "machine/m-4/addresses", To: "192.168.10.24:7420"},
	{At: morning.Add(-12 * time.Minute), Machine: "m-1", Person: "zofia", What: "admit_machine", About: "machine/m-4/version", To: "0.3.1467"},
	{At: morning.Add(-12 * time.Minute), Machine: "m-1", Person: "zofia", What: "admit_machine", About: "machine/m-4/role", To: "desk"},
	{At: morning.Add(-12 * time.Minute), Machine: "m-1", Person: "zofia", What: "admit_machine", About: "machine/m-4/name", To: "Stanowisko 1"},
	{At: morning.Add(-12 * time.Minute), Machine: "m-1", Person: "zofia", What: "admit_machine", About: "machine/m-4", To: "belongs"},
	{At: morning.Add(-12 * time.Minute), Machine: "m-1", Person: "zofia", What: "admit_machine", About: "invitation/Stanowisko 1", To: "used"},
	{At: morning.Add(-40 * time.Minute), Machine: "m-1", Person: "zofia", What: "change_hours", About: "day/hours", From: "2026-11-23T07:00:00Z/2026-11-23T15:00:00Z", To: "2026-11-23T07:00:00Z/2026-11-23T13:00:00Z"},
	{At: morning.Add(-42 * time.Minute), Machine: "m-4", Person: "anna", What: "take_desk", About: "desk/d1", To: "Anna Kowalska"},
	{At: morning.Add(-43 * time.Minute), Machine: "m-1", Person: "zofia", What: "set_pin", About: "person/jan/pin", To: "given"},
	{At: morning.Add(-50 * time.Minute), Machine: "m-1", What: "share_secret", About: "secret/notes", To: "0123abcd 3 9f2c11d0"},
}

// searched returns a window with search results.
func searched(found []queue.Traced, n int, msgs ...flow.Msg) flow.Model {
	m := signedIn(withPINs(), "zofia", press("tab_trace"))
	m, intents := flow.Update(m, page.Picked{ID: "kind", Row: "=all"})
	tag := intents[0].(audit.Search).Tag
	m, intents = flow.Update(m, audit.SearchResult{Tag: tag, Entries: found, Total: n})
	m, _ = flow.Update(m, feed.Answered{Tag: intents[0].(feed.Send).Tag})
	for _, msg := range msgs {
		m, _ = flow.Update(m, msg)
	}
	return m
}

// older returns the second page of results, with a third available.
func older() flow.Model {
	m := signedIn(withPINs(), "zofia", press("tab_trace"))
	m, intents := flow.Update(m, press("next"))
	changes := slices.DeleteFunc(slices.Clone(entries), func(e queue.Traced) bool { return !audittrail.IsChange(e) })
	for _, id := range []string{"older", ""} {
		tag := intents[0].(audit.Search).Tag
		m, intents = flow.Update(m, audit.SearchResult{Tag: tag, Entries: changes, Total: 4218, Older: &audittrail.Cursor{To: morning.Add(-50 * time.Minute)}})
		m, _ = flow.Update(m, feed.Answered{Tag: intents[0].(feed.Send).Tag})
		m, intents = flow.Update(m, press(id))
	}
	return m
}

// withNewPIN returns a window that has just generated a PIN.
func withNewPIN(m flow.Model, who plan.PersonID, msgs ...flow.Msg) flow.Model {
	for _, msg := range []flow.Msg{press("tab_staff"), page.Picked{ID: "people", Row: string(who)}, press("give_pin")} {
		m, _ = flow.Update(m, msg)
	}
	m, intents := flow.Update(m, press("next"))
	c := officetest.SetPIN(who, strings.Repeat("a", 32), "830194")
	m, intents = flow.Update(m, staff.Drawn{Tag: intents[0].(staff.Draw).Tag, Digits: "830194", Command: c})
	for _, i := range intents {
		m, _ = flow.Update(m, feed.Answered{Tag: i.(feed.Send).Tag})
	}
	for _, msg := range msgs {
		m, _ = flow.Update(m, msg)
	}
	return m
}

// working is an office in which Anna and Ewa sit at desks.
func working(s *office.State) *office.State {
	s.Queue.Desks = []queue.Desk{{ID: "d1", Clerk: "Anna Kowalska"}, {ID: "d2", Clerk: "Ewa Lis"}}
	return s
}

// prepared is an office in which the manager and Jan have prepared PINs, and somebody works who is not listed.
func prepared(from queue.Moment) *office.State {
	s := working(staffed())
	s.Machines.Level, s.People.RequiredFrom = office.Level, from
	s.Queue.Desks[1].Clerk = "Małgorzata Brzęczyszczykiewicz"
	for _, one := range s.Machines.Machines {
		s.People.Pepper.To = append(s.People.Pepper.To, one.Recipient)
	}
	s.People.PINs = []people.PIN{{Person: "zofia", Given: true, Prepared: true}, {Person: "jan", Given: true, Prepared: true}}
	return s
}

// wrongPIN returns a window just after a wrong PIN was entered.
func wrongPIN(left int) flow.Model {
	m := window(withPINs(), health(), page.Picked{ID: "names", Row: "zofia"}, write("pin", "111222"))
	m, intents := flow.Update(m, press("next"))
	m, _ = flow.Update(m, feed.Answered{
		Tag: intents[0].(signin.Prove).Tag, Answer: office.Answer{Events: []queue.Event{people.SignInFailed{Person: "zofia", Left: left}}},
	})
	return m
}

// staffScenes returns the pages about signing in, staff PINs and the audit trail.
func staffScenes() map[string]flow.Model {
	withoutPIN := computers.Programs{Running: []remote.Status{{Machine: "m-2", Program: "kiosk", StaffPIN: remote.NoPIN}}}
	all := map[string]flow.Model{
		"door-names":     window(withPINs(), health()),
		"door-pin":       window(withPINs(), health(), page.Picked{ID: "names", Row: "zofia"}, write("pin", "735")),
		"door-pin-alarm": window(withPINs(), health(), computers.Programs{Running: []remote.Status{{Machine: "m-2", Program: remote.Watchdog, GaveUp: true}}}, page.Picked{ID: "names", Row: "zofia"}),
		"door-wrong":     wrongPIN(3),
		"door-locked":    window(withPINs(), health(), page.Picked{ID: "names", Row: "anna"}),
		"door-lost":      window(withPINs(), health(), contact(feed.Contact{Since: morning.Add(-time.Minute)})),
		"machines-clerk": signedIn(withPINs(), "jan", press("tab_machines")),
		"office-clerk":   signedIn(withPINs(), "jan", press("tab_office")),
		"staff-none":     window(staffed(), health(), press("tab_staff")),
		"staff":          signedIn(withPINs(), "zofia", press("tab_staff"), page.Picked{ID: "people", Row: "anna"}),
		"staff-clerk":    signedIn(withPINs(), "jan", press("tab_staff")),
		"staff-give":     signedIn(withPINs(), "zofia", press("tab_staff"), page.Picked{ID: "people", Row: "jan"}, press("give_pin")),
		"staff-given":    withNewPIN(signedIn(withPINs(), "zofia"), "jan"),
		"staff-needed":   signedIn(working(withPINs()), "zofia", press("tab_staff"), page.Picked{ID: "people", Row: "ewa"}),
		"staff-nobody":   window(town(), health(), press("tab_staff")),
		"staff-planned":  window(prepared(morning.Add(15*time.Hour)), health(), press("tab_staff")),
		"staff-require":  window(prepared(0), health(), press("tab_staff"), press("require_pins")),
		"kiosk-pin":      window(town(), health(), withoutPIN, pick("m-2"), press(string(remote.NewStaffPIN)), computers.KioskPINGiven{Machine: "m-2", Digits: "830194"}),
		"kiosk-no-pin":   window(town(), health(), withoutPIN),
		"staff-copy":     withNewPIN(window(staffed(), health()), "zofia"),
		"staff-prove":    withNewPIN(window(staffed(), health()), "zofia", press("next"), write("digits", "830195"), press("next")),
		"staff-given-up": withNewPIN(window(staffed(), health()), "zofia", press("back")),
		"staff-take":     signedIn(withPINs(), "zofia", press("tab_staff"), page.Picked{ID: "people", Row: "anna"}, press("take_pin")),
		"trace":          signedIn(withPINs(), "zofia", press("tab_trace")),
		"trace-clerk":    signedIn(withPINs(), "jan", press("tab_trace")),
		"trace-found":    searched(entries, len(entries), page.Picked{ID: "found", Row: "3"}),
		"trace-many":     searched(entries, 4218, page.Picked{ID: "found", Row: "4"}),
		"trace-older":    older(),
		"trace-nothing":  searched(nil, 0),
	}

	return all
}
