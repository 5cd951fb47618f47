// Package statisticstest invents a town hall's autumn, for tests and pictures of the statistics.
package statisticstest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/stats"
)

var departments = []plan.Names{
	{PL: "Sprawy obywatelskie", EN: "Citizens’ affairs", UK: "Громадянські справи"},
	{PL: "Podatki i opłaty", EN: "Taxes and fees", UK: "Податки та збори"},
	{PL: "Ewidencja ludności", EN: "Population register", UK: "Облік населення"},
	{PL: "Urząd Stanu Cywilnego", EN: "Civil registry", UK: "Реєстрація цивільного стану"},
	{PL: "Ochrona środowiska", EN: "Environment", UK: "Охорона довкілля"},
	{PL: "Geodezja", EN: "Land survey", UK: "Геодезія"},
	{
		PL: "Referat Urbanistyki, Planowania Przestrzennego, Gospodarki Nieruchomościami i Ochrony Zabytków",
		EN: "Department of Town Planning, Spatial Development, Municipal Property and Heritage Protection",
		UK: "Відділ містобудування, просторового планування, комунального майна та охорони пам’яток",
	},
}

var services = []plan.Names{
	{PL: "Dowód osobisty", EN: "Identity card", UK: "Посвідчення особи"},
	{PL: "Podatek od nieruchomości", EN: "Property tax", UK: "Податок на нерухомість"},
	{PL: "Wniosek o wydanie zaświadczenia o zameldowaniu", EN: "Request for a certificate of residence", UK: "Заява про довідку про місце проживання"},
	{PL: "Urodzenia, małżeństwa, zgony", EN: "Births, marriages, deaths", UK: "Народження, шлюби, смерті"},
	{PL: "Gospodarka odpadami", EN: "Waste", UK: "Поводження з відходами"},
	{PL: "Numer porządkowy budynku", EN: "House numbers", UK: "Номер будинку"},
	{PL: "Warunki zabudowy", EN: "Planning permission", UK: "Умови забудови"},
	{PL: "Numer PESEL", EN: "PESEL number", UK: "Номер PESEL"},
	{PL: "Kasa", EN: "Cash desk", UK: "Каса"},
}

// Town is an invented office that has worked on weekdays since 14 September 2026, except on 11
// November. The same date always gets the same visits.
type Town struct {
	Departments, Services int
	Records               bool      // it has appointments and requests for support, and its first department records outcomes
	Now                   time.Time // local, on an open day
	Begins                string    // the date on which its statistics begin, if it has chosen one
}

// Fill gives an office the town's departments, services and business days.
func (t Town) Fill(s *office.State) {
	p := &s.Queue.Plan
	p.Departments, p.Services = nil, nil
	s.History.Sealed = nil
	s.History.StatisticsBegin = t.Begins
	for i := range t.Departments {
		p.Departments = append(p.Departments, plan.Department{ID: plan.DepartmentID(fmt.Sprint("d", i)), Name: departments[i%len(departments)]})
	}
	for i := range t.Services {
		p.Services = append(p.Services, plan.Service{
			ID: plan.ServiceID(fmt.Sprint("s", i)), Department: p.Departments[i%t.Departments].ID, Name: services[i%len(services)],
		})
	}

	days := t.days()
	for _, d := range days[:len(days)-1] {
		s.History.Sealed = append(s.History.Sealed, history.Seal{Date: d.Format(time.DateOnly)})
	}
	s.Queue.Day = queue.Day{Date: t.Now.Format(time.DateOnly), Open: true}
}

func (t Town) days() (all []time.Time) {
	for d := time.Date(2026, 9, 14, 0, 0, 0, 0, time.UTC); d.Before(t.Now); d = d.AddDate(0, 0, 1) {
		if d.Weekday() != time.Saturday && d.Weekday() != time.Sunday && (d.Month() != time.November || d.Day() != 11) {
			all = append(all, d)
		}
	}
	return all
}

// Figures answers a query as a member does.
func (t Town) Figures(q stats.Query) (stats.Report, error) {
	fold := stats.NewFold(q)
	for _, d := range t.days() {
		if date := d.Format(time.DateOnly); q.Covers(date) && date >= t.Begins {
			fold.Add(t.day(d))
		}
	}
	r := fold.Report()
	r.Today = q.Covers(t.Now.Format(time.DateOnly))
	r.Support = fold.Support(calendar.DateOf(t.Now, time.UTC))
	return r, nil
}

// needs lists the kinds of support, the most frequent first.
var needs = []queue.Need{
	queue.TimeToWalk, queue.GroundFloor, queue.WriteAndSpeakSlowly, queue.LargePrint, queue.HearingLoop, queue.FetchMe, queue.WithoutVoice, queue.SignLanguage,
}

// arrivals are the typical numbers of visits in each hour from 8:00. Only Mondays have the last two
// hours.
var arrivals = []int{13, 22, 29, 26, 18, 15, 17, 9, 21, 14}

// day invents a day's visits, the clerks' presence and the requests for support.
func (t Town) day(date time.Time) *stats.Summary {
	s := &stats.Summary{Date: date.Format(time.DateOnly), Words: []string{""}}
	random := rand.New(rand.NewPCG(uint64(date.YearDay()), 1))
	for i, usual := range arrivals {
		hour := 8 + i
		isClosed := hour >= 16 && date.Weekday() != time.Monday
		isStillToCome := s.Date == t.Now.Format(time.DateOnly) && hour >= t.Now.Hour()
		if isClosed || isStillToCome {
			break
		}

		// The number of visits is the usual number times a factor in sixteenths. The factor grows
		// with the month, falls from Monday to Friday, and has some noise. The numbers are
		// arbitrary, but the tests' pictures depend on them and on the order of the random draws.
		for range usual * (int(date.Month()) + 6 - int(date.Weekday()) + random.IntN(8)) / 16 {
			t.visit(s, hour, usual*240/int(date.Month()), random)
		}
		for d := range t.Departments {
			busy := 2800 / (d + 1)
			s.Presence = append(s.Presence, stats.Presence{
				Desk:       word(s, "desk", d),
				Clerk:      word(s, "Anna ", d),
				Department: word(s, "d", d),
				Hour:       hour,
				Busy:       busy,
				Idle:       150,
				Break:      250,
				Empty:      3200 - busy,
			})
		}
	}

	for d := range t.Departments {
		s.Desks = append(s.Desks, stats.Name{ID: word(s, "desk", d), Name: word(s, d+1)})
	}
	for i, need := range needs {
		if t.Records && date.YearDay()%(1+3*i) == 0 {
			s.Needs = append(s.Needs, history.Needed{Need: need, Count: 1})
		}
	}
	return s
}

// visit adds a random visit that begins in the given hour. All its times are in seconds, and its
// wait grows with the argument wait. Of 100 visits, about 3 are missed, 1 leaves before the call, 4
// are preferential and 4 are overtaken. If t.Records is set, 15 more come with an appointment.
func (t Town) visit(s *stats.Summary, hour, wait int, random *rand.Rand) {
	service := random.IntN(1 + random.IntN(t.Services)) // the first services are the most frequent
	d := service % t.Departments
	v := stats.Visit{
		Service:    word(s, "s", service),
		Department: word(s, "d", d),
		Desk:       word(s, "desk", d),
		Clerk:      word(s, "Anna ", d),
		Class:      word(s, queue.Ordinary),
		Source:     word(s, queue.FromKiosk),
		First:      true,
		Called:     true,
		End:        stats.Served,
		Began:      3600*hour + random.IntN(3600),
		Wait:       wait/2 + random.IntN(1+random.IntN(12*wait/(2+d%7))),
		Way:        20 + random.IntN(40),
		Serving:    200 + random.IntN(400+90*(service%7)),
		Told:       true,
		From:       5,
		To:         15,
	}
	v.Stay = v.Wait + v.Way + v.Serving

	switch percentile := random.IntN(100); {
	case percentile < 3:
		v.End, v.Stay = stats.Missed, -1
	case percentile < 4:
		v.End, v.Stay, v.Called = stats.Left, -1, false
	case percentile < 8:
		v.Class, v.Wait = word(s, queue.Preferential), v.Wait/3
	case percentile < 12:
		s.Overs = append(s.Overs, stats.Over{
			Visit:   len(s.Visits),
			Seconds: v.Wait / 2,
			Number:  word(s, "A031"),
			By:      word(s, "A038"),
			Class:   word(s, queue.Preferential),
			Rail:    word(s, "score"),
		})
	case t.Records && percentile < 27:
		s.Appointments = append(s.Appointments, stats.Appointment{
			Service: v.Service, Department: v.Department, Source: v.Source, Hour: hour, Turnout: stats.Turnout(max(0, percentile-24)),
		})
	case t.Records && d == 0:
		v.Result = stats.CouldBeDone + stats.Outcome(percentile/95)
	}
	s.Visits = append(s.Visits, v)
}

// word returns the index of a text among the words of a summary, and adds it if it is new.
func word(s *stats.Summary, parts ...any) int {
	w := fmt.Sprint(parts...)
	if !slices.Contains(s.Words, w) {
		s.Words = append(s.Words, w)
	}
	return slices.Index(s.Words, w)
}
