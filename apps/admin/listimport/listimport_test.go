package listimport

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/unicode/norm"

	"okienko/internal/sheets/table"
	"okienko/internal/text/i18n"
	"okienko/office/calendar"
	"okienko/office/plan"
)

func office() plan.Plan {
	hours := calendar.Span{From: 8 * 60, To: 16 * 60}
	return plan.Plan{
		Revision: 1, Name: plan.Names{PL: "Urząd"}, Zone: "Europe/Warsaw", StatusAddress: "https://queue.example.pl/t/",
		Hours:       calendar.Calendar{Week: calendar.Week{1: hours, 2: hours, 3: hours, 4: hours, 5: hours}},
		Sites:       []plan.Site{{ID: "main", Name: plan.Names{PL: "Urząd"}}},
		Departments: []plan.Department{{ID: "help", Site: "main", Name: plan.Names{PL: "Sprawy obywatelskie"}}},
		Series:      []plan.Series{{Letters: "A", First: 1, Last: 999}},
		Services:    []plan.Service{{ID: "ask", Department: "help", Name: plan.Names{PL: "Zapytać"}, Series: "A", Minutes: 5}},
		Halls:       []plan.Hall{{ID: "main", Site: "main", Name: plan.Names{PL: "Hol"}}},
		Desks:       []plan.Desk{{ID: "desk-3", Number: 3, Department: "help", Halls: []plan.HallID{"main"}, Services: []plan.ServiceID{"ask"}}},
		Kiosks:      []plan.Kiosk{{ID: "door", Site: "main"}},
		Menu:        []plan.MenuItem{{Service: "ask"}},
	}
}

const matters = `Wykaz spraw;;;;;
Stan na grudzień;;;;;
Referat;Nazwa sprawy;Czas (min);Co przynieść;Godziny;Stanowisko;L.p.;Uwagi
Podatki i opłaty;Podatek od gruntu;12;"Akt notarialny; ostatnia decyzja";pn–pt 8.00–15.00;6
;Opłata za śmieci;ok. 10 min;;;6, 7

sprawy obywatelskie;Dowód osobisty;kwadrans;Zdjęcie, stary dowód;co drugi wtorek;3
Sprawy obywatelskie;Zapytać;5;;;
;Razem:;17;;;
`

// outcomes formats the outcome of each line for comparison.
func outcomes(lines []RowResult) string {
	var b strings.Builder
	for _, l := range lines {
		fmt.Fprintf(&b, "%d %s %s|%s %s\n", l.Line, l.Outcome, l.Name, l.Department, i18n.LocalizeAll("pl", l.Remarks))
	}
	return b.String()
}

func read(t *testing.T, data []byte) (plan.Plan, []RowResult) {
	t.Helper()
	all, err := Read(data)
	if err != nil {
		t.Fatal(err)
	}
	p, lines := Merge(office(), all)
	if problems := p.Check(); len(problems) > 0 {
		t.Errorf("the imported plan has problems %v, want none", problems)
	}
	return p, lines
}

func TestServices(t *testing.T) {
	p, lines := read(t, []byte(matters))
	want := `0 left Uwagi| Te kolumny zostały pominięte.
4 added Podatek od gruntu|Podatki i opłaty Powstanie nowy referat „Podatki i opłaty”.
5 added Opłata za śmieci|Podatki i opłaty 
7 added Dowód osobisty|sprawy obywatelskie Nie można odczytać czasu „kwadrans”. Wpisz liczbę minut, na przykład 15. Nie można odczytać godzin „co drugi wtorek”.
8 same Zapytać|Sprawy obywatelskie 
9 left Razem:|Sprawy obywatelskie Brakuje nazwy.
`
	if got := outcomes(lines); got != want {
		t.Errorf("got:\n%swant:\n%s", got, want)
	}
	tax, waste, card := p.Services[1], p.Services[2], p.Services[3]
	open := calendar.Span{From: 8 * 60, To: 15 * 60}
	if tax.Minutes != 12 || tax.Series != "B" || len(tax.Bring) != 2 || tax.Hours != (calendar.Week{1: open, 2: open, 3: open, 4: open, 5: open}) {
		t.Errorf("tax: got %+v, want 12 minutes, series B, two things to bring and its own hours", tax)
	}
	if waste.Department != tax.Department || waste.Series != "B" || waste.Minutes != 10 || waste.Hours != (calendar.Week{}) {
		t.Errorf("waste: got %+v, want the department and series of tax, 10 minutes and the office's hours", waste)
	}
	if card.Department != "help" || card.Series != "A" || len(card.Bring) != 1 {
		t.Errorf("card: got %+v, want department help, series A and one thing to bring", card)
	}
	served := make(map[int]int)
	for _, d := range p.Desks {
		served[d.Number] = len(d.Services)
	}
	if len(served) != 3 || served[3] != 2 || served[6] != 2 || served[7] != 1 {
		t.Errorf("services of each desk: got %v, want map[3:2 6:2 7:1]", served)
	}
}

// However a program saves the list, the same comes out.
func TestAsProgramsSaveThem(t *testing.T) {
	want, _ := read(t, []byte(matters))
	in := func(e interface{ String(string) (string, error) }, text string) string {
		out, err := e.String(text)
		if err != nil {
			t.Fatal(err)
		}
		return out
	}
	dashes := strings.ReplaceAll(matters, "–", "-") // the legacy encoding has no en dash
	cells, _ := Read([]byte(matters))
	book := excelize.NewFile()
	for _, r := range cells[0].Rows {
		at, _ := excelize.CoordinatesToCellName(1, r.Line)
		if err := book.SetSheetRow("Sheet1", at, &r.Cells); err != nil {
			t.Fatal(err)
		}
	}
	workbook, _ := book.WriteToBuffer()
	chosen := func(saved *charmap.Charmap, name, text string) string {
		return string(table.ToUTF8([]byte(in(saved.NewEncoder(), text)), name))
	}
	for name, text := range map[string]string{
		"mark": "\ufeff" + matters, "accents apart": norm.NFD.String(matters), "Windows": strings.ReplaceAll(matters, "\n", "\r\n"), "Mac": strings.ReplaceAll(matters, "\n", "\r"),
		"copied": strings.ReplaceAll(strings.ReplaceAll(matters, "; ", "\n"), ";", "\t"), "separator named": "sep=;\r\n" + matters,
		"coloured to the edge": strings.ReplaceAll(matters, "\n", strings.Repeat(";", 300)+"\n"),
		"Windows-1250":         chosen(charmap.Windows1250, "Windows-1250", matters), "ISO 8859-2": chosen(charmap.ISO8859_2, "ISO-8859-2", dashes),
		"DOS": chosen(charmap.CodePage852, "IBM852", dashes), "Unicode": in(unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder(), matters),
		"XLSX": workbook.String(),
	} {
		if got, _ := read(t, []byte(text)); fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("%s:\n got %+v\nwant %+v", name, got, want)
		}
	}
}

func TestPeople(t *testing.T) {
	p, lines := read(t, []byte("Nazwisko,Imię,Stanowisko,Referat\nLis,Ewa,Zarządzający,\nKowalska,Anna,Kierownik,Podatki\nNowak,Jan,inspektor,\nnowak,jan,,podatki\n"))
	want := "2 added Ewa Lis| \n3 added Anna Kowalska|Podatki Powstanie nowy referat „Podatki”.\n4 added Jan Nowak|Podatki Nie ma roli „inspektor”. Ta osoba dostanie rolę pracownika.\n5 same jan nowak|podatki \n"
	if got := outcomes(lines); got != want {
		t.Errorf("got:\n%swant:\n%s", got, want)
	}
	var got []string
	for _, one := range p.People {
		for _, g := range one.Grants {
			got = append(got, fmt.Sprint(one.Name, " ", g.Role, " ", len(g.Departments)))
		}
	}
	if !slices.Equal(got, []string{"Ewa Lis manager 0", "Anna Kowalska supervisor 1", "Jan Nowak clerk 1"}) {
		t.Errorf("got the people %q, want Ewa as manager, Anna as supervisor and Jan as clerk", got)
	}
}

func TestAJobTitleGivesNoRoleForScreens(t *testing.T) {
	p, _ := read(t, []byte("Imię i nazwisko;Referat;Rola\nJan Nowak;USC;opiekun\nOla Kot;USC;Redaktor\nEwa Lis;-;Zarządzający\n"))
	if a, b := p.People[0].Grants[0].Role, p.People[1].Grants[0].Role; a != plan.Clerk || b != plan.Clerk {
		t.Errorf("got the roles %s and %s, want clerk for both", a, b)
	}
}

func TestDepartments(t *testing.T) {
	p, _ := read(t, []byte("Назва підрозділу\tКабінет\tНазва англійською\nПодатки\t12\tTaxes\n"))
	if d := p.Departments[1]; d.Name != (plan.Names{PL: "Податки", EN: "Taxes"}) || d.Room != "12" || d.Site != "main" {
		t.Errorf("got the department %+v, want both its names, room 12 and the main site", d)
	}
}

// If the kind of list is known, a single pasted column needs no heading.
func TestNamesAlone(t *testing.T) {
	for text, want := range map[string]struct {
		about Subject
		names string
	}{
		"Zapytać o sprawę\nPodatek\n":                        {Services, "Zapytać o sprawę|Podatek"},
		"1. Akt urodzenia, małżeństwa, zgonu\n2. Meldunek":   {Services, "Akt urodzenia, małżeństwa, zgonu|Meldunek"},
		"Nazwa sprawy\nDowód osobisty\n":                     {Services, "Dowód osobisty"},
		"1\tAnna\tKowalska\n2\tJan\tNowak\n":                 {People, "Anna Kowalska|Jan Nowak"},
		"Kowalska Anna\nNowak Jan\n":                         {People, "Kowalska Anna|Nowak Jan"},
		"Wydział Geodezji\nReferat Podatków":                 {Departments, "Wydział Geodezji|Referat Podatków"},
		"Imię i nazwisko\tReferat\nAnna Kowalska\tPodatki\n": {People, "Anna Kowalska"},
	} {
		all, err := Read([]byte(text))
		if err != nil {
			t.Fatal(err)
		}
		all[0].Subject, all[0].DefaultDepartment = want.about, "help"
		_, lines := Merge(office(), all)
		var names []string
		for _, l := range lines {
			names = append(names, l.Name)
		}
		if got := strings.Join(names, "|"); got != want.names {
			t.Errorf("%q: got %s, want %s", text, got, want.names)
		}
	}
}

func TestHeadings(t *testing.T) {
	for text, want := range map[string]column{
		"Referat": department, "Komórka organizacyjna": department, "Nazwa sprawy": service, "Rodzaj usługi": service, "Średni czas obsługi (min)": minutes,
		"Wymagane dokumenty": bring, "Dokumenty do sprawy": bring, "Nr okienka": desk, "Imię i nazwisko": person, "Прізвище та ім’я": person,
		"Opening hours": hours, "Department": department, "Service": service, "Pokój": room, "Litera": series, "Name in English": english, "Lp.": nothing, "Uwagi": nothing,
	} {
		if got := headingKind(text); got != want {
			t.Errorf("%q is %d, want %d", text, got, want)
		}
	}
}

func TestInputThatIsNotAList(t *testing.T) {
	for want, data := range map[FileError][]byte{
		TooLarge: bytes.Repeat([]byte("a;b\n"), MaxRows+1), Empty: []byte(" \n;;\n"), NoText: []byte("a;b\x00"), NoWorkbook: []byte("PK\x03\x04 torn"),
	} {
		if _, err := Read(data); err != want {
			t.Errorf("%v, want %v", err, want)
		}
	}
	if _, err := Read(make([]byte, MaxBytes+1)); err != TooLarge {
		t.Errorf("a large file: got %v, want %v", err, TooLarge)
	}
	if _, lines := read(t, []byte("Ala;ma\nkota;i psa\n")); len(lines) != 1 || lines[0].Outcome != Skipped {
		t.Errorf("without headings: got %+v, want one line that is left out", lines)
	}
}

func TestLooksLikeList(t *testing.T) {
	for text, want := range map[string]bool{
		matters: true, "PK\x03\x04": true, "Sprawa\tMinuty\n": true, "revision: 1\nname: A, B\n": false, "# Urząd; plik\nrevision: 1": false, "": false,
	} {
		if LooksLikeList([]byte(text)) != want {
			t.Errorf("LooksLikeList(%.20q): want %v, got the opposite", text, want)
		}
	}
}

// The cost per line does not grow with the list. The test measures allocations, which do not depend
// on load.
func TestALongList(t *testing.T) {
	each := func(lines int) float64 {
		text := strings.Builder{}
		text.WriteString("Sprawa;Referat;Stanowisko\n")
		for n := range lines {
			fmt.Fprintf(&text, "Sprawa %d;Referat %d;%d\n", n, n%10, n%20+1)
		}
		all, err := Read([]byte(text.String()))
		if err != nil {
			t.Fatal(err)
		}
		return testing.AllocsPerRun(1, func() { Merge(office(), all) }) / float64(lines)
	}
	if short, long := each(50), each(400); long > 2*short {
		t.Errorf("a row takes %.0f allocations in a list of 400 and %.0f in one of 50, want at most twice as many", long, short)
	}
}

func TestNoGuessAboutPeopleIsSilent(t *testing.T) {
	p, lines := read(t, []byte(`Imię i nazwisko;Referat;Rola
Jan Nowak;USC
Jan Nowak;Sprawy obywatelskie
Nowak Jan;USC
Ola Kot;USC, sprawy obywatelskie
Iza Rak;-
Ada Bąk;Drogi, mosty i zieleń
Ewa Lis;-;Zarządzający
`))
	for i, want := range []string{"new_department", "same_person", "similar_person", "", "no_department", "new_department", ""} {
		got := ""
		for _, says := range lines[i].Remarks {
			got += strings.TrimPrefix(says.Key, "lists.")
		}
		if got != want {
			t.Errorf("line %d says %q, want %q", lines[i].Line, got, want)
		}
	}
	if len(p.Departments) != 3 || len(p.People[2].Grants[0].Departments) != 2 {
		t.Errorf("got departments %+v and people %+v, want three departments and the third person in two", p.Departments, p.People)
	}
}

func TestWordsForNoneAreNotThingsToBring(t *testing.T) {
	if got := SplitItems("Brak; nie dotyczy;-"); len(got) > 0 {
		t.Errorf("got things to bring %q, want none", got)
	}
}

// layoutOf writes a sheet's subject, and the meaning of each column.
func layoutOf(s Sheet) string {
	l := s.Layout()
	all := string(l.Subject) + ":"
	for _, c := range l.Columns {
		all += " " + strings.Replace(string(c.Meaning), "nothing", "-", 1)
	}
	return all
}

func TestHeadingsSayWhatAListIsOf(t *testing.T) {
	for text, want := range map[string]string{
		"Kod sprawy;Opis sprawy;Nazwa usługi;Czas realizacji (dni)\nA-1;długi;Meldunek;30":                  "services: - - service -",
		"Sprawa;Czas realizacji;Czas obsługi\nUlga;30;15":                                                   "services: service - minutes",
		"Sprawa;Czas;Czas (godz.)\nUlga;30 dni;1\nZwrot;2 tygodnie;1\nAkcyza;7;2":                           "services: service - -",
		"Pracownik;Telefon komórkowy;Komórka;Kierownik referatu;Referat\nJan Lis;1;600 700 800;Ewa Kot;USC": "people: person - - - department",

		"Name,Job title,Department\nA B,Registrar,Registry":            "people: person role department",
		"Full name,Position,Team,Room\nA B,Registrar,Registry,4":       "people: person role department -",
		"Name,Surname,Post,Service\nA,B,Registrar,Registry":            "people: first_name last_name role department",
		"Title,First Name,Last Name,Directorate\nMs,A,B,Place":         "people: - first_name last_name department",
		"Name,Dept.,E-mail\nA B,Registry,a@example.org":                "people: person department -",
		"Name,Department\nPermits,Parking":                             "services: service department",
		"Service,Officer,Mins,Last updated\nPermits,A B,10,May":        "services: service - minutes -",
		"Service name,Opening times,Counter\nPermits,Mon 9-12,2":       "services: service hours desk",
		"ПІБ;Посада;Відділ\nА Б;начальник;Земля":                       "people: person role department",
		"№ з/п;П.І.Б.;Назва посади;Управління\n1;А Б;начальник;Земля":  "people: - person role department",
		"Прізвище;Імʼя;По батькові\nА;Б;В":                             "people: last_name first_name -",
		"Прізвище, ім’я, по батькові;Структурний підрозділ\nА Б;Земля": "people: person department",
		"Найменування послуги;Час прийому;Вікно\nДовідка;пн 9-12;2":    "services: service hours desk",
		"Найменування;Кабінет;Поверх\nЗемля;2;перший":                  "departments: department room floor",
	} {
		if all, _ := Read([]byte(text)); layoutOf(all[0]) != want {
			t.Errorf("%q is read as %s, want %s", text, layoutOf(all[0]), want)
		}
	}
}

func TestAJobTitleMakesNobodyTheOfficesManager(t *testing.T) {
	for text, want := range map[string]plan.RoleID{
		"ПІБ;Посада\nА Б;адміністратор": plan.Clerk, "Name,Job title\nA B,Manager": plan.Clerk,
		"ПІБ;Роль\nА Б;адміністратор": plan.Manager, "Name,Role\nA B,Manager": plan.Manager,
	} {
		all, _ := Read([]byte(text))
		if _, lines := Merge(office(), all); lines[0].Role != want {
			t.Errorf("%q gives the role %s, want %s", text, lines[0].Role, want)
		}
	}
}

func TestAnyListCanBeCorrected(t *testing.T) {
	for text, correct := range map[string]func(Sheet) Sheet{
		"Name;Department\nEwa Lis;Podatki": func(s Sheet) Sheet { return s.WithSubject(People) },
		"Name;Team\nEwa Lis;Podatki":       func(s Sheet) Sheet { s.OpenedFrom = People; return s },
		"Pracownik;Referat\nPodatki;Ewa Lis": func(s Sheet) Sheet {
			return s.WithMeaning(0, "department").WithMeaning(1, "person")
		},
		"Sprawa;Referat\nEwa Lis;Podatki": func(s Sheet) Sheet { return s.WithSubject(People) },
		"Wer;Wo\nEwa Lis;Podatki":         func(s Sheet) Sheet { return s.WithSubject(People).WithFirstRow(true).WithMeaning(1, "department") },
		"1;Ewa Lis;Podatki":               func(s Sheet) Sheet { return s.WithSubject(People).WithMeaning(2, "department") },
	} {
		all, _ := Read([]byte(text))
		p, lines := Merge(office(), []Sheet{correct(all[0])})
		if len(lines) != 1 || lines[0].Outcome != Added || lines[0].Department != "Podatki" || len(p.People) == 0 || p.People[len(p.People)-1].Name != "Ewa Lis" {
			t.Errorf("%q gives %s, want Ewa Lis of Podatki", text, outcomes(lines))
		}
	}
}

func TestRowsThatAreNoServices(t *testing.T) {
	book := excelize.NewFile()
	var errs []error
	for i, line := range []string{"Sprawa;Minuty", "II. WYDZIAŁ DRÓG", "Zjazd;25", "Reklama", "Dawna;5", "POZOSTAŁE", "Inne", "* latem dłużej", "Opracował: Jan Lis"} {
		cells := strings.Split(line, ";")
		errs = append(errs, book.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), &cells))
	}
	var file bytes.Buffer
	if err := errors.Join(append(errs, book.MergeCell("Sheet1", "B3", "B4"), book.SetRowVisible("Sheet1", 5, false), book.Write(&file))...); err != nil {
		t.Fatal(err)
	}
	all, _ := Read(file.Bytes())
	p, lines := Merge(office(), all)
	var got []string
	for _, l := range lines {
		got = append(got, fmt.Sprint(l.Outcome, len(l.Remarks)))
	}
	if strings.Join(got, " ") != "left1 added1 added0 left1 left1 added1 left1 left1" || p.Services[2].Minutes != 25 || lines[2].Department != "Wydział dróg" {
		t.Errorf("got services %+v and outcomes\n%swant three rows added, the last of 25 minutes, and the rest left out", p.Services, outcomes(lines))
	}
}

func TestAsAboveIsNeitherADepartmentNorAThingToBring(t *testing.T) {
	p, lines := read(t, []byte("Referat;Sprawa;Dokumenty;Stanowisko\nPodatki;Ulga;Wniosek;4\njw.;Zwrot;j.w.;4\n-\"-;Akcyza;jak wyżej;4"))
	if last := p.Services[3]; len(p.Departments) != 2 || lines[2].Department != "Podatki" || last.Bring[0].PL != "Wniosek" {
		t.Errorf("got the service %+v and outcomes\n%swant the department and the thing to bring from the row above", last, outcomes(lines))
	}
}
