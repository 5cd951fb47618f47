package view_test

import (
	"slices"
	"time"

	"okienko/apps/admin/flow"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// demoted is an office whose display has just been declared public, with every step still open.
func demoted() *office.State {
	s := town()
	m := &s.Machines
	m.Recovery, m.Confirmed = "age1paper", morning
	m.Exposure = machines.Exposure{Count: 1, At: morning.Add(-time.Minute), MailKey: "k"}
	m.Authorities = []machines.Authority{{}, {Since: morning, Exposure: 1}}
	m.Machines[2].Place, m.Machines[2].Exposed, m.Machines[2].Recipient = machines.PublicPlace, "age1", "age1"
	s.People.Pepper = people.Secret{ID: "new", Exposure: 1, Former: []people.Former{{Salts: [][]byte{nil}}}}
	s.People.PINs = make([]people.PIN, 12)
	s.Bookings.Server.Password.Key = "k"
	s.Signage.Sources = []signage.Source{{Origin: signage.Origin{
		ID: "s", Name: "Kalendarz wójta", Format: signage.ICalendar, Address: "https://calendar.example/…basic.ics",
	}}}
	return s
}

// placeScenes returns the questions where a computer stands, and the change of secrets.
func placeScenes() map[string]flow.Model {
	unsaid, held := town(), health()
	unsaid.Machines.Machines[2].Place, unsaid.People.SwitchedOff = "", morning.Add(-time.Hour)
	held.Machines[0].FileHeld = "people"
	open := town()
	open.Machines.Machines[0].Keys, open.Machines.Machines[0].Recipient = machines.Keys{Open: true, Windows: "age2"}, "age1"
	stolen, replaced, planted := demoted(), town(), health()
	stolen.Machines.Machines[2].Place, stolen.Machines.Machines[2].Revoked = machines.StaffRoom, morning
	replaced.Queue.FromFile = queue.FromFile{Machine: string(replaced.Machines.Machines[0].ID), At: morning}
	planted.Machines[2].FileHeld = "public"
	adrift := health()
	adrift.Machines[2].OutOfSyncFor, adrift.Machines[2].IsVoter = time.Hour, false
	oneBuilding := example()
	oneBuilding.Sites, oneBuilding.Halls, oneBuilding.Kiosks = oneBuilding.Sites[:1], oneBuilding.Halls[:1], oneBuilding.Kiosks[:1]
	own := func(name, service string) []flow.Msg {
		return []flow.Msg{write("name.pl", name), write("first_service.pl", service), press("next")}
	}
	fromScratch := slices.Concat(
		[]flow.Msg{pickIn("ways", "guide"), write("name", "Powiatowy Urząd Pracy"), page.Chose{ID: "kind", Option: 2}, press("next")},
		own("Rejestracja bezrobotnych", "Zarejestrować się"), []flow.Msg{press("add departments")}, own("Informacja", "Zadać pytanie"),
	)
	return map[string]flow.Model{
		"places-one":    openIn(oneBuilding, "places"),
		"guide-own":     setting(plan.Plan{}, fromScratch...),
		"adrift":        window(town(), adrift, pick("m-3")),
		"secrets-known": window(stolen, health(), press("secrets")),
		"office-files":  window(replaced, planted, pick("m-3")),
		"accounts-read": window(open, health()),
		"add-editor":    window(town(), health(), press("add"), choose("role", 5)),
		"add-display":   window(town(), health(), press("add"), write("name", "Ekran na piętrze"), choose("role", 2)),
		"add-info":      window(town(), health(), press("add"), choose("role", 2), choose("purpose", 1)),
		"roll-displays": window(town(), health(), press("roll_out"), choose("role", 2), choose("stands", 1)),
		"place-alarms":  window(unsaid, held, pick("m-3")),
		"stands":        window(unsaid, health(), pick("m-3"), press("stands")),
		"secrets":       window(demoted(), health(), press("secrets"), press("next")),
		"link-hidden":   window(demoted(), health(), press("tab_screens"), press("sources"), page.Picked{ID: "source_list", Row: "s"}, press("source_form")),

		"holder-alone":    withOneHolder(press("tab_attention")),
		"holder-proposed": withOneHolder(press("add"), write("name", "Pokój 7, ewidencja ludności"), choose("role", 1), press("next")),
		"holder-choice":   choosingAHolder(),
		"holder-rejoin":   rejoiningAsAHolder(),
		"holder-none":     withOneHolder(press("tab_attention"), press("one_holder:0")),
		"holder-review":   reviewingTheFirstOffer(),
	}
}
