// Package kiosktest helps to test the kiosk's flow and view. [Office] returns a test office,
// [Kiosk] drives a flow against an office, and [Scenes] lists every screen with the steps that
// lead to it.
package kiosktest

import (
	"fmt"
	"sync"
	"time"

	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Zone is the office's time zone. Fixed winter time suffices for the scenes and needs no zone
// database.
var Zone = time.FixedZone("CET", 3600)

// Morning is when the scenes begin: Tuesday, 9:41.
var Morning = queue.At(time.Date(2026, time.November, 24, 9, 41, 0, 0, Zone))

func names(pl, en, uk string) plan.Names { return plan.Names{PL: pl, EN: en, UK: uk} }

// pictograms holds the services' pictograms. Town planning has none, so its tile shows its letter.
var pictograms = map[string]string{
	"usc": "certificate", "dowody": "identity-card", "podatki": "property-tax", "kancelaria": "hand-in", "geodezja": "map",
	"srodowisko": "tree", "drogi": "road", "fundusze": "grant",
}

// Plan returns a plan with long and short names, two menu levels, a quota, a service with long
// visits, and two floors.
func Plan() plan.Plan {
	ground, first := names("parter", "ground floor", "перший поверх"), names("I piętro", "first floor", "другий поверх")
	week, _ := calendar.ParseWeek(map[time.Weekday]string{
		time.Monday: "9:30-17:30", time.Tuesday: "8:00-16:00", time.Wednesday: "8:00-16:00",
		time.Thursday: "8:00-16:00", time.Friday: "8:00-16:00",
	})

	p := plan.Plan{
		Revision: 1, Name: names("Urząd Gminy Lesznowola", "Lesznowola Commune Office", "Управа ґміни Лешноволя"),
		Zone: "Europe/Warsaw", StatusAddress: "https://kolejka.lesznowola.pl/t/",
		Hours:  calendar.Calendar{Week: week},
		Sites:  []plan.Site{{ID: "ug", Name: names("Urząd", "Office", "Управа")}},
		Halls:  []plan.Hall{{ID: "h1", Site: "ug", Name: names("Parter", "Ground floor", "Перший поверх")}},
		Kiosks: []plan.Kiosk{{ID: "k1", Site: "ug", Name: names("Wejście", "Entrance", "Вхід")}},
	}

	// add adds a service with its own department and series, and a desk in each of its rooms.
	desk := 0
	add := func(id, letter string, minutes, quota int, floor plan.Names, rooms []string, name plan.Names, bring ...plan.Names) {
		p.Departments = append(p.Departments, plan.Department{ID: plan.DepartmentID(id), Site: "ug", Name: name, Short: name})
		p.Series = append(p.Series, plan.Series{Letters: letter, First: 1, Last: 999})
		p.Services = append(p.Services, plan.Service{
			ID: plan.ServiceID(id), Department: plan.DepartmentID(id), Name: name, Series: letter, Minutes: minutes, Quota: quota, Bring: bring,
			Pictogram: pictograms[id],
		})
		for _, room := range rooms {
			desk++
			p.Desks = append(p.Desks, plan.Desk{
				ID: plan.DeskID(fmt.Sprint("d", desk)), Number: desk, Department: plan.DepartmentID(id), Room: room, Floor: floor,
				Halls: []plan.HallID{"h1"}, Services: []plan.ServiceID{plan.ServiceID(id)},
			})
		}
	}

	add("usc", "A", 15, 0, ground, []string{"1"}, names("Urząd Stanu Cywilnego", "Civil registry", "Відділ реєстрації актів"),
		names("dowód osobisty", "identity card", "посвідчення особи"))
	add("dowody", "B", 10, 0, ground, []string{"2", "3"}, names("Dowód osobisty i meldunek", "Identity card and residence", "Посвідчення особи та реєстрація"),
		names("dotychczasowy dowód", "your present card", "старе посвідчення"), names("zdjęcie 35 na 45 mm", "a photo, 35 by 45 mm", "фото 35 на 45 мм"))
	add("podatki", "C", 12, 0, first, []string{"11"}, names("Podatki i opłaty lokalne", "Taxes and local fees", "Податки та місцеві збори"))
	add("geodezja", "D", 20, 2, first, []string{"14"}, names("Geodezja i gospodarka nieruchomościami", "Land survey and real estate",
		"Геодезія та управління нерухомістю"))
	add("srodowisko", "E", 15, 0, first, []string{"15"}, names("Ochrona środowiska i rolnictwo", "Environment and farming",
		"Охорона довкілля та сільське господарство"))
	add("urbanistyka", "F", 20, 0, first, []string{"16"}, names("Urbanistyka i planowanie przestrzenne", "Town planning", "Містобудування та планування"))
	add("drogi", "G", 15, 0, first, []string{"17"}, names("Drogi i mosty", "Roads and bridges", "Дороги та мости"))
	add("fundusze", "H", 15, 0, first, []string{"18"}, names("Innowacje, rozwój i fundusze zewnętrzne", "Innovation, development, external funds",
		"Інновації, розвиток і зовнішні кошти"))
	add("kancelaria", "K", 5, 0, ground, []string{"Kancelaria"}, names("Kancelaria: złożenie pisma",
		"Front office: hand in a letter", "Канцелярія: подати лист"))

	p.Menu = []plan.MenuItem{
		{Service: "dowody"}, {Service: "usc"}, {Service: "podatki"}, {Service: "kancelaria"}, {Service: "geodezja"},
		{Name: names("Budowa, drogi i środowisko", "Building, roads and environment", "Будівництво, дороги та довкілля"), Items: []plan.MenuItem{
			{Service: "urbanistyka"}, {Service: "drogi"}, {Service: "srodowisko"},
		}},
		{Service: "fundusze"},
	}
	return p
}

// Office returns the test office on an ordinary morning, with clerks at work and people waiting.
func Office() *office.State { return ordinary() }

// Issuing a ticket runs a forecast, so the offices that thousands of scenes begin with are built once.
var (
	ordinary = buildOnce(busy)
	crowded  = buildOnce(func() *office.State {
		s := busy()
		for no := range 40 {
			Do(s, queue.IssueTicket{Ticket: ID(3000 + no), Service: "dowody", Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl", Place: "k1"}, Morning)
		}
		return s
	})
)

// buildOnce builds an office once, and returns a function that copies it.
func buildOnce(build func() *office.State) func() *office.State {
	original := sync.OnceValue(build)
	return func() *office.State { return officetest.Copy(original()) }
}

func busy() *office.State { return crowd(EmptyOffice()) }

// crowd lets people take tickets.
func crowd(s *office.State) *office.State {
	wait := map[plan.ServiceID]int{"dowody": 5, "usc": 2, "podatki": 7, "geodezja": 2, "drogi": 1}
	no := 0
	for _, service := range s.Queue.Plan.Services {
		for range wait[service.ID] {
			no++
			Do(s, queue.IssueTicket{
				Ticket: ID(1000 + no), Service: service.ID, Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl",
				Place: "k1",
			}, Morning-60_000)
		}
	}
	return s
}

// EmptyOffice returns the test office with clerks but nobody waiting.
func EmptyOffice() *office.State { return EmptyOfficeWithPlan(Plan()) }

// EmptyOfficeWithPlan is like [EmptyOffice] for the given plan.
func EmptyOfficeWithPlan(p plan.Plan) *office.State {
	s := office.New()
	Do(s, queue.AdoptPlan{Plan: p}, Morning-3_600_000)
	return openIn(s)
}

// openIn opens the day, and seats the clerks.
func openIn(s *office.State) *office.State {
	Do(s, queue.OpenDay{Date: "2026-11-24", Opens: At(8, 0), Closes: At(16, 0)}, Morning-3_500_000)
	for _, d := range s.Queue.Plan.Desks {
		Do(s, queue.TakeDesk{Desk: d.ID, Clerk: "clerk " + string(d.ID)}, Morning-3_000_000)
	}
	return s
}

// seq numbers the commands of all test offices.
var seq uint64

// Do applies a command and returns its events. It panics on a refusal.
func Do(s *office.State, c office.Command, at queue.Moment) []queue.Event {
	answer := Try(s, c, at)
	if answer.Refusal != nil {
		panic(answer.Refusal.Error())
	}
	return answer.Events
}

// Try applies a command and returns its answer.
func Try(s *office.State, c office.Command, at queue.Moment) office.Answer {
	seq++
	return s.Apply(office.Envelope{At: at, Client: "test", Seq: seq, Level: office.Level, Command: c}).Answer
}

// ID returns the ticket ID for a number.
func ID(no int) queue.TicketID { return queue.TicketID(fmt.Sprintf("%032x", no)) }
