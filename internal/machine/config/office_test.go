package config

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/unicode/norm"

	"okienko/internal/sys/disk"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// The shortest office is completed with what has one sensible answer.
func TestDefaults(t *testing.T) {
	got, err := ReadOffice("testdata/office/ok.yaml")
	if err != nil {
		t.Fatal(err)
	}
	want := plan.Plan{
		Revision: 1, Name: plan.Names{PL: "Urząd"}, Zone: "Europe/Warsaw",
		StatusAddress: "https://queue.example.pl/t/",
		Hours:         calendar.Calendar{Week: calendar.Week{time.Monday: {From: 8 * 60, To: 16 * 60}}},
		Sites:         []plan.Site{{ID: "main", Name: plan.Names{PL: "Urząd"}}},
		Departments:   []plan.Department{{ID: "help", Site: "main", Name: plan.Names{PL: "Pomoc"}}},
		Series:        []plan.Series{{Letters: "A", First: 1, Last: 999}},
		Services:      []plan.Service{{ID: "ask", Department: "help", Name: plan.Names{PL: "Zapytać"}, Series: "A", Minutes: 5}},
		Halls:         []plan.Hall{{ID: "main", Site: "main", Name: plan.Names{PL: "Hol"}}},
		Desks: []plan.Desk{{ID: "desk-1", Number: 1, Department: "help",
			Halls: []plan.HallID{"main"}, Services: []plan.ServiceID{"ask"}}},
		Kiosks: []plan.Kiosk{{ID: "door", Site: "main"}},
		Menu:   []plan.MenuItem{{Service: "ask"}},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got  %+v\nwant %+v", got, want)
	}
}

// Every key that an office file may have arrives where it belongs.
func TestFullOffice(t *testing.T) {
	got, err := ReadOffice("testdata/office/ok-full.yaml")
	if err != nil {
		t.Fatal(err)
	}

	december := func(day int) calendar.Date { return calendar.Date{Year: 2026, Month: 12, Day: day} }
	name := func(pl string) plan.Names { return plan.Names{PL: pl, EN: pl + " en", UK: pl + " uk"} }
	want := plan.Plan{
		Revision: 7, Name: name("Urząd"), Zone: "Europe/London", StatusAddress: "http://10.0.0.5/t/", FrontOffice: "help",
		Hours: calendar.Calendar{
			Week: calendar.Week{time.Monday: {From: 570, To: 1050}, time.Sunday: {From: 0, To: 1440}},
			Closures: []calendar.Closure{
				{Date: calendar.Date{Year: 2026, Month: 12, Day: 31}, Reason: "Inwentaryzacja"}},
			Special: []calendar.Special{
				{Date: calendar.Date{Year: 2026, Month: 12, Day: 19}, Hours: calendar.Span{From: 480, To: 720}, Reason: "Sobota"}},
		},
		Privacy: plan.Privacy{
			Controller: "Wójt Gminy Próbna", Address: "Rynek 2, 00-001 Próbna", Email: "urzad@probna.example", Officer: "Inspektor", OfficerEmail: "iod@probna.example",
			Link: "https://probna.example/rodo", Basis: name("Ustawa"), Recipients: name("Hosting"), Transfers: name("Kanada"), Authority: "Organ", Surnames: true,
		},
		Sites: []plan.Site{{ID: "west", Name: name("Zachód"), Address: "ul. Próbna 1, 00-001 Próbna", Phone: "+48 22 000 00 00 wew. 4", Map: "https://map.example/?q=1#z=17", Hours: calendar.Calendar{
			Week: calendar.Week{time.Monday: {From: 600, To: 1080}},
			Closures: []calendar.Closure{
				{Date: calendar.Date{Year: 2026, Month: 12, Day: 30}, Reason: "Remont"}},
			Special: []calendar.Special{
				{Date: calendar.Date{Year: 2026, Month: 12, Day: 20}, Hours: calendar.Span{From: 540, To: 600}, Reason: "Niedziela"}},
		}}, {ID: "east", Name: name("Wschód")}},
		Departments: []plan.Department{
			{ID: "help", Site: "east", Name: name("Pomoc"), Short: name("P"), Floor: name("parter"), Room: "1A", Hours: calendar.Week{time.Monday: {From: 600, To: 900}},
				CallsBeforeMissed: plan.None, Helps: []plan.Help{{Department: "pay", After: 20}}, CanHelp: []plan.DepartmentID{"pay"}},
			{ID: "pay", Site: "east", Name: plan.Names{PL: "Kasa"}},
		},
		Series: []plan.Series{{Letters: "A", First: 1, Last: 499}, {Letters: "ZZ", First: 1, Last: 999}},
		Services: []plan.Service{{ID: "ask", Department: "help", Name: name("Zapytać"), Series: "ZZ", Minutes: 5,
			Bring: []plan.Names{{PL: "Dowód."}, name("Pismo.")}, Quota: 20, LongestWait: 30,
			Pictogram: "question", Displaces: "ask",
			Exceptions: []plan.Exception{{From: december(7), To: december(18)}, {From: december(14), To: december(14), Hours: calendar.Span{From: 540, To: 840}}},
			Hours:      calendar.Week{time.Monday: {From: 540, To: 720}}, Overnight: true, Resting: true, ByAppointment: true, Keywords: plan.Names{PL: "pytanie", EN: "question, help", UK: "питання"}}},
		Halls: []plan.Hall{{ID: "one", Site: "east", Name: name("Jeden"),
			QuietHours: calendar.Span{From: 360, To: 1320}, QuietOutside: true}, {ID: "two", Site: "west", Name: name("Dwa"),
			Announce: plan.SpokenTwice, Volume: 60, QuietHours: calendar.Span{From: 720, To: 780}, QuietOutside: true}},
		Pronunciations: []plan.Pronunciation{{Written: "USC", Said: name("Urząd")}},
		Desks: []plan.Desk{{ID: "desk-12", Number: 12, Department: "help", Room: "012", Floor: name("parter"),
			Halls: []plan.HallID{"two"}, Services: []plan.ServiceID{"ask"},
			Spoken:  plan.Names{PL: "okienko dwanaście", EN: "window twelve", UK: "вікно дванадцять"},
			Weights: []plan.Weight{{Service: "ask", Percent: 150}}},
			{ID: "desk-3", Number: 13, Department: "help", Halls: []plan.HallID{"one"}, Services: []plan.ServiceID{"ask"}}},
		Kiosks: []plan.Kiosk{{ID: "door", Site: "east", AlsoFor: []plan.SiteID{"west"}, Name: name("Drzwi")}},
		Colour: "#00843d", Crest: tinyCrest,
		Units: []plan.Unit{{ID: "library", Name: name("Biblioteka"), Colour: "green", Crest: tinyCrest, Site: "west", Hours: calendar.Calendar{
			Week:     calendar.Week{time.Tuesday: {From: 12 * 60, To: 19 * 60}},
			Closures: []calendar.Closure{{Date: december(29), Reason: "Spis"}},
			Special:  []calendar.Special{{Date: december(28), Hours: calendar.Span{From: 10 * 60, To: 12 * 60}, Reason: "Kiermasz"}},
		}}},
		Menu: []plan.MenuItem{{Name: name("Inne"), Pictogram: "other", Items: []plan.MenuItem{{Service: "ask"}}}, {Service: "ask"}},
		Appointments: []plan.Offer{{ID: "mornings", Services: []plan.ServiceID{"ask"}, Desks: []plan.DeskID{"desk-12", "desk-3"},
			Hours: calendar.Week{time.Monday: {From: 600, To: 720}}, Minutes: 10, Places: 2, Online: 1, Notice: plan.None, NoticeDays: 2, Horizon: 14, WalkIn: 40, People: 3,
			From: december(14), Before: plan.OfferTimes{Hours: calendar.Week{time.Tuesday: {From: 540, To: 660}}, Minutes: 15}},
			{ID: "all-day", Services: []plan.ServiceID{"ask"}, Minutes: 20, WhenOpen: true, From: december(21), Before: plan.OfferTimes{WhenOpen: true, Minutes: 30}}},
		Absences: []plan.Absence{{Desk: "desk-3", From: december(28), To: december(30)}, {Desk: "desk-12", From: december(21), To: december(21)}},
		Calendar: fullCalendar(december, name), CalendarVersion: 4, Priority: name("Seniorzy"),
		Rules: plan.Rules{TicketsBefore: 15, TicketsEndBefore: 20, WeightBooked: 110, WeightPreferential: 120, LongestWait: 31, FavouredInARow: 3,
			AbsentPause: 4, AbsentPauseSlow: 6, CallsBeforeMissed: 1, UndoSeconds: 20, GraceMinutes: 15, Order: plan.Strict, EarlyMinutes: 30, LimitEarly: true, LateMinutes: plan.None, LockMinutes: 5, AssumeArrival: true, PhoneTickets: true, NoComeBack: true, KeepNamesMonths: 12},
		ParkReasons: []plan.Reason{{ID: "forms", Name: plan.Names{PL: "Po wniosek", EN: "For the form", UK: "По заяву"}}},
		BreakReasons: []plan.BreakReason{
			{ID: "training", Name: plan.Names{PL: "Szkolenie", EN: "Training", UK: "Навчання"}, Work: true}, {ID: "lunch", Name: plan.Names{PL: "Obiad"}},
		},
		Roles: []plan.Role{{ID: "hostess", Name: plan.Names{PL: "Hostessa", EN: "Hostess", UK: "Адміністраторка"},
			Rights: []plan.Right{plan.Issue, plan.CherryPick}}},
		People: []plan.Person{{
			ID: "jan", Name: "Jan Nowak", Grants: []plan.Grant{{Role: plan.Clerk}}, LastDay: calendar.Date{Year: 2027, Month: time.March, Day: 31},
		}, {ID: "anna", Name: "Anna Kowalska",
			Grants: []plan.Grant{
				{Role: plan.Clerk, Departments: []plan.DepartmentID{"help"}, Books: true}, {Role: "hostess"},
				{Role: plan.Editor, Units: []plan.UnitID{"library"}, Outages: true}, {Role: plan.Manager},
			},
			Serves: []plan.ServiceID{"ask"}, Weights: []plan.Weight{{Service: "ask", Percent: 200}}}},
	}
	if !reflect.DeepEqual(got, want) {
		lines := func(p plan.Plan) string { text, _ := json.MarshalIndent(p, "", " "); return string(text) }
		t.Errorf("ok-full.yaml and the plan in this test differ in %s", firstDifference(lines(got), lines(want)))
	}
}

func TestFilesThatCannotBeRead(t *testing.T) {
	folder := t.TempDir()
	large := filepath.Join(folder, "large.yaml")
	if err := os.WriteFile(large, make([]byte, maxFileSize+1), 0o600); err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]string{
		filepath.Join(folder, "none.yaml"): "none.yaml: There is no such file.",
		folder:                             ": This is a folder, not a file.",
		large:                              "large.yaml: The file has more than 4 MiB. Is it the right one?",
	} {
		_, err := ReadOffice(path)
		if err == nil || !strings.HasSuffix(err.Error(), want) {
			t.Errorf("%s: got %v", path, err)
		}
		if path == folder && disk.Classify(err) != disk.Other {
			t.Errorf("a folder will not be a file soon: %v", err)
		}
		if _, again := ReadMachine(path); again == nil || again.Error() != err.Error() {
			t.Errorf("as a machine file: %v", again)
		}
	}
}

// Editors on Windows begin a file with a mark and end lines in their own way.
func TestFilesFromWindows(t *testing.T) {
	text, err := os.ReadFile("testdata/office/ok.yaml")
	if err != nil {
		t.Fatal(err)
	}
	windows := "\ufeff" + strings.ReplaceAll(string(text), "\n", "\r\n")
	if _, err := readOffice("office.yaml", []byte(windows)); err != nil {
		t.Error(err)
	}
	_, err = readOffice("office.yaml", []byte(strings.Replace(windows, "revision: 1", "revision: x", 1)))
	if err == nil || err.Error() != `office.yaml:2:11: Here it says “x”. Write a whole number.` {
		t.Errorf("got %v", err)
	}
}

func TestApostrophesAreOfOneKind(t *testing.T) {
	for text, want := range map[string]string{
		"Сім\u02bcя": "Сім\u2019я", "Сім'я": "Сім\u2019я", "Сім\u2019я": "Сім\u2019я",
		"п'ять п'яних": "п\u2019ять п\u2019яних", "Café 'Róg'": "Café 'Róg'",
	} {
		p, err := readOffice("office.yaml", []byte(strings.Replace(docs(t, "testdata/office/ok.yaml"), "name: Urząd\n", "name: {pl: \""+text+"\"}\n", 1)))
		if err != nil {
			t.Fatal(err)
		}
		if p.Name.PL != want {
			t.Errorf("%q is kept as %q, want %q", text, p.Name.PL, want)
		}
	}
}

// TestHoursAsPeopleWriteThem: a file takes the hours and dates that a form takes.
func TestHoursAsPeopleWriteThem(t *testing.T) {
	short, err := os.ReadFile("testdata/office/ok.yaml")
	if err != nil {
		t.Fatal(err)
	}
	read := func(hours string) (plan.Plan, error) {
		return ReadOfficeText("office.yaml", regexp.MustCompile(`(?m)^hours:.*$`).ReplaceAllLiteral(short, []byte(hours)))
	}
	day := func(d int) calendar.Date { return calendar.Date{Year: 2026, Month: 12, Day: d} }
	got, err := read("hours: {mon: 8-16, tue: 8.00–16.00, wed: od 8 do 16, thu: nieczynne," +
		" closures: [{date: 24.12.2026 r.}, {date: 28–30.12.2026, reason: Remont}, {date: 31/12/2026}]," +
		" special: [{date: 19-20.12.2026, hours: 9-12}]}")
	if err != nil {
		t.Fatal(err)
	}
	all := calendar.Span{From: 8 * 60, To: 16 * 60}
	want := calendar.Calendar{
		Week: calendar.Week{time.Monday: all, time.Tuesday: all, time.Wednesday: all},
		Closures: []calendar.Closure{{Date: day(24)}, {Date: day(28), Reason: "Remont"}, {Date: day(29), Reason: "Remont"},
			{Date: day(30), Reason: "Remont"}, {Date: day(31)}},
		Special: []calendar.Special{{Date: day(19), Hours: calendar.Span{From: 540, To: 720}}, {Date: day(20), Hours: calendar.Span{From: 540, To: 720}}},
	}
	if !reflect.DeepEqual(got.Hours, want) {
		t.Errorf("got  %+v\nwant %+v", got.Hours, want)
	}

	twice := "hours: {mon: 8-16, closures: [{date: 28-30.12.2026}, {date: 1.12.2026}, {date: 29.12.2026}]}"
	_, err = read(twice)
	if at := fmt.Sprintf("office.yaml:5:%d:", 1+strings.LastIndex(twice, "{")); err == nil || !strings.HasPrefix(err.Error(), at) {
		t.Errorf("want a mistake at %s, got %v", at, err)
	}
}

// The same office comes out however an editor has saved it, or a web page shown it.
func TestAsOthersSaveIt(t *testing.T) {
	want, err := ReadOffice("testdata/office/ok.yaml")
	if err != nil {
		t.Fatal(err)
	}
	text := docs(t, "testdata/office/ok.yaml")
	if got, err := readOffice("office.yaml", []byte(norm.NFD.String(text))); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("with accents apart: got %+v, %v; want %+v", got, err, want)
	}
	if got, err := readOffice("office.yaml", []byte("```yaml\n"+text+"```\n")); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("copied from a chat: got %+v, %v; want %+v", got, err, want)
	}
	for _, saved := range []string{"mac", "nbsp", "utf16"} {
		if got, err := ReadOffice("testdata/office/ok-" + saved + ".yaml"); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %+v, %v; want %+v", saved, got, err, want)
		}
	}
}

func TestRoomInQuotesOfWordProcessors(t *testing.T) {
	for written, want := range map[string]string{"„12”": "12", "'„12”'": "„12”", "sala „Pod Lipą”": "sala „Pod Lipą”"} {
		text := strings.Replace(docs(t, "testdata/office/ok.yaml"), "{name: Pomoc}", "{name: Pomoc, room: "+written+"}", 1)
		if p, err := readOffice("office.yaml", []byte(text)); err != nil || p.Departments[0].Room != want {
			t.Errorf("%s is %q, want %q: %v", written, p.Departments[0].Room, want, err)
		}
	}
}

func TestABareWebAddressGetsThePathOfTickets(t *testing.T) {
	p, err := readOffice("office.yaml", []byte(strings.Replace(docs(t, "testdata/office/ok.yaml"), "/t/\n", "\n", 1)))
	if err != nil || p.StatusAddress != "https://queue.example.pl/t/" {
		t.Errorf("the address is %q: %v; want %q", p.StatusAddress, err, "https://queue.example.pl/t/")
	}
}

const tinyCrest = "iVBORw0KGgoAAAANSUhEUgAAAAMAAAAEBAMAAAC5A5g0AAAAGFBMVEUZT5Beh7dHcaE5bqlGd65Ne61sl8eJrNF1fk" +
	"+SAAAABnRSTlPn9oXq6/TbO4YLAAAAGElEQVR4nGJgZWAQF2BwM2BQVgAEAAD//wPvAObfFTO/AAAAAElFTkSuQmCC"
