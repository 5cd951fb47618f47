package noticetext_test

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/internal/text/noticetext"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/office/signage"
)

var update = flag.Bool("update", false, "rewrite the files in testdata")

func pl(words string) signage.Text { return signage.Text{PL: words} }

var (
	concert = signage.Event{Title: "Koncert", Place: "Sala", From: november(23, 8), Until: november(23, 11)}
	fair    = signage.Event{Title: "Jarmark" + signage.TentativeMark, From: november(28, 0), Until: november(30, 0), AllDay: true}
	chess   = signage.Event{Title: "Szachy", From: november(24, 17), Until: november(24, 17)}
	frost   = signage.Warning{Title: pl("Mróz"), Text: pl("Do −20°C."), Level: signage.Orange, From: november(22, 20), Until: november(23, 9), Issuer: "Wójt"}
	sirens  = signage.Warning{Title: pl("Syreny"), From: november(25, 12), Drill: true}
)

// samples returns a content of each kind that may appear on the web.
func samples() []signage.Content {
	described := signage.Media{Caption: pl("Fot. archiwum"), Description: signage.Text{PL: "Chór na scenie.", EN: "A choir on the stage."}}
	celsius, wind, rain := -3.4, 5.0, 1.5
	budget := signage.Grid{
		Typed: true, Header: []string{"Dział", "Uwagi", "Kwota"}, Rows: [][]string{{"Drogi", "not drawn", "1.200,50 zł"}},
		Columns: []signage.Column{{Role: signage.LabelColumn}, {}, {Role: signage.SeriesColumn}},
	}

	return []signage.Content{
		{
			Kind: signage.Notice, Title: signage.Text{PL: "Zebranie", EN: "Meeting", Easy: "Spotkanie"}, At: november(25, 17), Place: "Remiza",
			Text: signage.Text{PL: "Porządek:\n1. Budżet\n2. Drogi", UK: "Бюджет і дороги.", Easy: "Przyjdź.\n- Weź dowód."}, Link: "https://example.org/z",
		},
		{Kind: signage.Outage, Title: pl("Awaria"), Topic: signage.Water, Streets: "Polna 1–9\n\nLeśna", At: november(23, 8), Until: november(23, 14)},
		{Kind: signage.Picture, Title: pl("IMG_2041"), Untitled: true, Media: []signage.Media{{}}},
		{Kind: signage.Gallery, Title: pl("Dożynki"), Timing: signage.Timing{AsTyped: "po żniwach"}, Media: []signage.Media{described, {}}},
		{Kind: signage.Document, Title: signage.Text{EN: "Rules"}, Language: signage.English, Media: []signage.Media{{Description: signage.Text{EN: "Be quiet."}}}},
		{Kind: signage.Film, Title: pl("Spot"), Media: []signage.Media{{}, {}}, Subtitles: []signage.Cue{{Text: "Segreguj\nodpady."}, {Text: "To proste."}}},
		{Kind: signage.Table, Title: pl("Opłaty"), Footnote: pl("Ceny brutto."), Data: signage.Data{Table: signage.Grid{
			Header: []string{"Pokój", "Opłata"}, Rows: [][]string{{"1.10", "17.5"}, {"kasa", "-"}, {"hol", "2026"}}, Omitted: signage.Omitted{Rows: "a – b"},
		}}},
		{Kind: signage.Chart, Title: pl("Budżet"), Data: signage.Data{Table: budget}},
		{Kind: signage.Events, Title: pl("Program"), Data: signage.Data{Events: []signage.Event{concert, chess, fair}}},
		{Kind: signage.Hours, Title: pl("Godziny")},
		{Kind: signage.Map, Title: pl("Parter"), Media: []signage.Media{{}}, Marks: []signage.Mark{{Room: "4", Label: pl("Kasa")}, {Screen: "hall", Label: pl("Tu jesteś")}}},
		{Kind: signage.Countdown, Title: pl("Wybory"), At: queue.At(time.Date(2027, time.May, 9, 7, 0, 0, 0, warsaw))},
		{Kind: signage.News, Title: pl("Wieści"), Data: signage.Data{News: []signage.Story{{Title: "Nowy most", Text: "Już otwarty.", Link: "https://example.org/m"}}}},
		{Kind: signage.Warnings, Title: pl("Ostrzeżenia"), Data: signage.Data{Warnings: []signage.Warning{frost, sirens}}},
		{Kind: signage.Weather, Title: pl("Pogoda"), Data: signage.Data{Weather: &signage.WeatherReport{
			Station: "Rynek", At: november(23, 6), Celsius: &celsius, Wind: &wind, Rain: &rain, Sky: signage.Snow,
		}}},
		{Kind: signage.Air, Title: pl("Powietrze"), Data: signage.Data{Air: &signage.AirReport{Index: 3, Pollutants: []signage.Pollutant{{Name: "PM10", Index: 3}}}}},
	}
}

func TestEachKindIsWordedInEachLanguage(t *testing.T) {
	o := newTown()
	missing := signage.Kinds()
	for _, c := range samples() {
		o.publish("", c)
		missing = slices.DeleteFunc(missing, func(k signage.Kind) bool { return k == c.Kind })
	}
	if !slices.Equal(missing, []signage.Kind{signage.Contacts}) {
		t.Errorf("got no sample of %q, want only contacts to be missing", missing)
	}
	office, _ := o.sent()
	for _, lang := range []string{"pl", "en", "uk"} {
		path, got := "testdata/kinds."+lang+".txt", told(noticetext.Items(office, lang, monday), lang)+"\n"
		if *update {
			if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if want, err := os.ReadFile(path); got != string(want) {
			t.Errorf("got\n%s\nwant what %s has (%v)", got, path, err)
		}
	}
}

// tells checks the Polish words of a unit's notices.
func tells(t *testing.T, unit public.UnitNotices, now time.Time, want string) {
	t.Helper()
	if got := told(noticetext.Items(unit, "pl", now), "pl"); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func wordsAlone(t *testing.T, c signage.Content, want string) {
	t.Helper()
	o := newTown()
	o.publish("library", c)
	_, library := o.sent()
	tells(t, library, monday, want)
}

func TestTypedListsBecomeListsAndKeepTheirNumbers(t *testing.T) {
	for text, want := range map[string]string{
		"Weź:\n- dowód\n• zdjęcie\nDziękujemy.": "¶ Weź:\n• dowód / zdjęcie\n¶ Dziękujemy.",
		"1) Wniosek\n2) Opłata\n4) Odbiór":      "№ Wniosek / Opłata\n¶ 4) Odbiór",
		"3. maja nieczynne\n-5 stopni":          "¶ 3. maja nieczynne / -5 stopni",
		"Raz\n \nDwa":                           "¶ Raz\n¶ Dwa",
		"<b>{{.Title}}</b> &amp;":               "¶ <b>{{.Title}}</b> &amp;",
	} {
		wordsAlone(t, signage.Content{Kind: signage.Notice, Title: pl("T"), Text: pl(text)}, "# T\n"+want)
	}
}

func TestAPictureIsGivenByItsWordsOrByWhomToAsk(t *testing.T) {
	const ask = " Informacji udziela: Biblioteka"
	bare, blank, described := signage.Media{}, signage.Media{Description: pl(" \n")}, signage.Media{Description: pl("Bal w sobotę.\nWstęp wolny.")}
	long := pl("Raz dwa trzy cztery pięć sześć siedem osiem dziewięć dziesięć jedenaście")
	for _, c := range []struct {
		kind       signage.Kind
		text       signage.Text
		media      []signage.Media
		needsWords bool
		want       string
	}{
		{signage.Picture, pl(" "), []signage.Media{blank}, true, "# Plakat lub zdjęcie\n¶ Obraz nie ma opisu." + ask},
		{signage.Film, pl(""), []signage.Media{bare}, true, "# Film\n¶ Film nie ma opisu." + ask},
		{signage.Picture, pl(""), []signage.Media{described}, false, "# Bal w sobotę.\n¶ Bal w sobotę. / Wstęp wolny."},
		{signage.Film, pl("Spot"), []signage.Media{bare}, false, "# Spot\n¶ Spot\n¶ Film nie ma opisu." + ask},
		{signage.Film, pl(""), []signage.Media{described, bare}, false, "# Bal w sobotę.\n¶ Bal w sobotę. / Wstęp wolny."},
		{signage.Notice, long, []signage.Media{bare}, false,
			"# " + strings.TrimSuffix(long.PL, " jedenaście") + "…\n¶ " + long.PL + "\n¶ Obraz nie ma opisu." + ask},
	} {
		content := signage.Content{Kind: c.kind, Title: pl("skan.pdf"), Untitled: true, Text: c.text, Media: c.media}
		wordsAlone(t, content, c.want)
		if got := noticetext.NeedsTextAlternative(content); got != c.needsWords {
			t.Errorf("%+v needs words: %t, want %t", content, got, c.needsWords)
		}
	}
}

func TestAWarningsNameInTheListIsNotPublic(t *testing.T) {
	for _, warnings := range [][]signage.Warning{{frost}, {frost, frost}} {
		o := newTown()
		o.publish("", signage.Content{Kind: signage.Warnings, Title: pl("Od pani Ewy"), Data: signage.Data{Warnings: warnings}})
		office, _ := o.sent()
		if strings.Contains(encoded(office), "Od pani Ewy") {
			t.Errorf("the name of %d warnings, which no screen shows, is sent to the web", len(warnings))
		}
		got := told(noticetext.Items(office, "pl", monday), "pl")
		if strings.Count(got, frost.Title.PL) != len(warnings) {
			t.Errorf("got\n%s\nwant each warning's title once", got)
		}
	}
}

func TestACancellationIsSaidFirst(t *testing.T) {
	o := newTown()
	remark := signage.Remark{Text: "Zwrot w kasie.", Approved: signage.ListOf[plan.UnitID]("library")}
	ball := o.publish("library", signage.Content{Kind: signage.Notice, Title: pl("Bal"), Text: pl("Zapraszamy."), Link: "https://example.org/bilety"})
	ball.Cancelled = signage.Cancelled{At: november(22, 12), Remarks: signage.ListOf(remark)}
	remark.Rows = signage.ListOf(chess)
	programme := o.publish("library", signage.Content{Kind: signage.Events, Title: pl("Program"), Data: signage.Data{Events: []signage.Event{chess}}})
	programme.Cancelled = signage.Cancelled{Rows: remark.Rows, Remarks: signage.ListOf(remark)}
	_, library := o.sent()
	tells(t, library, monday, "# Odwołane: Bal\n¶ Zwrot w kasie.\n¶ Zapraszamy.\n"+
		"# Program\n• Odwołane – wtorek, 24 listopada, 17:00 – Szachy – Zwrot w kasie.")
	if got := marked(noticetext.Items(library, "uk", monday)[0].Title, "uk"); got != "Скасовано: [pl:Bal]" {
		t.Errorf("a Ukrainian reader gets the title %q, want it called cancelled in Ukrainian", got)
	}
}

func TestANewDateIsSaidFirst(t *testing.T) {
	o := newTown()
	o.publish("library", signage.Content{Kind: signage.Notice, Title: pl("Bal")}).Live.NewDate = true
	_, library := o.sent()
	tells(t, library, monday, "# Nowy termin: Bal")
}

func TestWhatHasEndedLeavesAViewThatIsNoLongerRenewed(t *testing.T) {
	o := newTown()
	o.publish("", signage.Content{Kind: signage.Notice, Title: pl("Ogłoszenie")}).Live.Schedule.Until = november(23, 8)
	o.publish("", signage.Content{Kind: signage.Events, Title: pl("Program"), Data: signage.Data{Events: []signage.Event{concert, chess}}})
	o.publish("", signage.Content{Kind: signage.Warnings, Title: pl("Uwaga"), Data: signage.Data{Warnings: []signage.Warning{frost}}})
	office, _ := o.sent()
	before := encoded(office)
	for word, end := range map[string]queue.Moment{"Ogłoszenie": november(23, 8), "Mróz": frost.Until, "Koncert": concert.Until, "Program": november(24, 18)} {
		isTold := func(at queue.Moment) bool {
			return strings.Contains(told(noticetext.Items(office, "pl", at.Time().In(warsaw)), "pl"), word)
		}
		if !isTold(end-1) || isTold(end) {
			t.Errorf("%q is told before its end: %t, and at its end: %t", word, isTold(end-1), isTold(end))
		}
	}
	if encoded(office) != before {
		t.Error("wording has changed the view")
	}
}

func TestHoursAreToldOnlyWhereTheyAreKnownAndUnderTheirKeepersName(t *testing.T) {
	o := newTown()
	o.publish("library", signage.Content{Kind: signage.Hours, Title: pl("Godziny")})
	begins := func(want string) {
		t.Helper()
		_, library := o.sent()
		if got := told(noticetext.Items(library, "pl", monday), "pl"); !strings.HasPrefix(got, want) {
			t.Errorf("got\n%s\nwant it to begin\n%s", got, want)
		}
	}
	o.queue.Plan.Hours.Week = calendar.Week{}
	begins("# Godziny\n¶ Godziny otwarcia nie są tu podane.")
	o.queue.Plan.Hours.Week[time.Monday] = calendar.Span{From: 8 * 60, To: 15 * 60}
	begins("# Godziny\n¶ Urząd Gminy Próbna\n• poniedziałek, 23 listopada: 8:00–15:00")
	o.queue.Plan.Units[0].Hours.Week[time.Tuesday] = calendar.Span{From: 10 * 60, To: 18 * 60}
	begins("# Godziny\n• poniedziałek, 23 listopada: nieczynne / wtorek, 24 listopada: 10:00–18:00")
}

func TestAUnitsClosedDaysAreAnnouncedAsOnItsScreens(t *testing.T) {
	o := newTown()
	friday := calendar.Date{Year: 2026, Month: time.November, Day: 27}
	o.queue.Plan.Calendar = []plan.CalendarEntry{{
		ID: "stock", What: plan.Closed, Who: plan.Subjects{Units: []plan.UnitID{"library"}}, When: calendar.Between(friday, friday),
	}}
	office, library := o.sent()
	if len(office.Items) != 0 || len(library.Items) != 1 || !library.Items[0].Urgent || library.Items[0].Until != november(28, 0) {
		t.Errorf("got %+v and %+v, want one urgent notice of the library, until Saturday", office.Items, library.Items)
	}
	if _, until := noticetext.Today(&newTown().screens, &o.queue, november(2, 7).Time().In(warsaw)); until != november(3, 0) {
		t.Errorf("without items the notices hold until %v, want midnight, when a closure may be announced", until.Time())
	}
}

func TestTheLimitsLeaveOutTheLeastUrgentAndOldest(t *testing.T) {
	o := newTown()
	o.publish("", signage.Content{Kind: signage.Outage, Title: pl("Awaria")})
	for n := 1; n < public.MaxNotices; n++ {
		o.publish("", signage.Content{Kind: signage.Notice, Title: pl(fmt.Sprint(n)), Text: pl(strings.Repeat("ż", signage.MaxText))}).Switched = queue.Moment(n)
	}
	if office, _ := o.sent(); len(office.Items) != public.MaxNotices || office.LeftOut != 0 {
		t.Fatalf("got %d items and %d left out, want all", len(office.Items), office.LeftOut)
	}
	o.publish("", signage.Content{Kind: signage.Notice, Title: pl("newest")}).Switched = november(1, 0)
	office, _ := o.sent()
	first, last := office.Items[0].Content.Title.PL, office.Items[len(office.Items)-1].Content.Title.PL
	if office.LeftOut != 1 || first != "Awaria" || last != "2" {
		t.Errorf("got %q to %q and %d left out, want the outage to \"2\", and one", first, last, office.LeftOut)
	}

	o.publish("library", signage.Content{Kind: signage.Notice, Title: pl("small")})
	rows := slices.Repeat([][]string{slices.Repeat([]string{strings.Repeat("ż", signage.MaxLongCell)}, 3)}, signage.MaxRows)
	for range 3 {
		large := signage.Grid{Typed: true, Header: make([]string, 3), Rows: rows}
		o.publish("library", signage.Content{Kind: signage.Table, Title: pl("large"), Data: signage.Data{Table: large}}).Switched = 1
	}
	_, library := o.sent()
	size := len(encoded(library.Items))
	if size > public.MaxNoticeBytes || library.LeftOut != 1 || library.Items[2].Content.Title.PL != "small" {
		t.Errorf("got %d bytes and %d left out, want one table left out and the small notice kept", size, library.LeftOut)
	}
}

func BenchmarkToday(b *testing.B) {
	for _, count := range []int{200, signage.MaxItems} {
		o := newTown()
		for n := range 50 {
			o.queue.Plan.Units = append(o.queue.Plan.Units, plan.Unit{ID: plan.UnitID(fmt.Sprint("unit", n))})
		}
		o.screens.WebUnits = o.queue.Plan.UnitIDs()
		contents := samples()
		for n := range count {
			o.publish(o.screens.WebUnits[n%len(o.screens.WebUnits)], contents[n%len(contents)])
		}
		b.Run(fmt.Sprint(count), func(b *testing.B) {
			for b.Loop() {
				noticetext.Today(&o.screens, &o.queue, monday)
			}
		})
	}
}
