package source

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"okienko/office/signage"
	"okienko/test/kit/suite"
)

func TestAStoryKeepsItsMeaningWithoutItsMarkup(t *testing.T) {
	for markup, want := range map[string]string{
		`Od 7<sup>30</sup>–16.<sup><u>00 </u></sup>w sali`:                                                         "Od 7:30–16:00 w sali",
		`o 9 <span style="vertical-align: super">15</span>.`:                                                       "o 9:15.",
		`40 m<sup>2</sup>, art.&nbsp;18<sup>30</sup>, 5<sup>o</sup>C`:                                              "40 m², art. 18³⁰, 5°C",
		"Leśna 2a\n1 Maja 5\nw Łazach":                                                                             "Leśna 2a; 1 Maja 5 w Łazach",
		`[vc_row full="1"]Bilet [ulgowy] 12<sup>50</sup> zł[/vc_row]`:                                              "Bilet [ulgowy] 12,50 zł",
		`O 12<sup>50</sup> złożymy kwiaty`:                                                                         "O 12:50 złożymy kwiaty",
		`Bilet <s>20 <b>zł</b></s> 15 zł`:                                                                          "Bilet 15 zł",
		`Sala <span style="text-decoration:line-through"><span>1</span>2</span>4`:                                  "Sala 4",
		"Ulice:<ol>\n<li><p>Leśna 2</p><li>11 Listopada 5</ol>Przepraszamy":                                        "Ulice: Leśna 2; 11 Listopada 5. Przepraszamy",
		`Leśna 2<br>1 Maja 5<br/>zapraszamy do<br>Biblioteki`:                                                      "Leśna 2; 1 Maja 5 zapraszamy do Biblioteki",
		`<table><tr><td>Łazy</td><td>8</td></tr><tr><td>Mroków</td><td>12</td></tr></table>`:                       "…",
		`<p>Dyżury:</p><table><tr><th>Wieś<th>Dzień<tr><td>Łazy<td>8</table>Zapraszamy`:                            "Dyżury…",
		`<table><tr><td><img src="a.jpg"></td><td>Gramy.</td></tr><tr><td></td><td>Wstęp wolny.</td></tr></table>`: "Gramy. Wstęp wolny.",
		`<h3>Uwaga</h3><figcaption>Fot. UG</figcaption><p>Gdy a<b`:                                                 "Uwaga. Gdy a<b",
		`<p>Artykuł 5 mówi, że [&#8230;]</p><p>Artykuł <a>Bal</a> pochodzi z serwisu <a>GOK</a>.</p>`:              "Artykuł 5 mówi, że…",
		`<p>Gramy.</p>The post Bal first appeared on GOK.`:                                                         "Gramy.",
		`Gramy. <a href="/a">Czytaj więcej »</a>`:                                                                  "Gramy…",
		`Gramy <a class="more-link">Dalej</a>`:                                                                     "Gramy…",
		`Zapłacimy więcej. Więcej w pokoju 5.`:                                                                     "Zapłacimy więcej. Więcej w pokoju 5.",
	} {
		wantRead(t, signage.Feed, rss("<title>A</title><description><![CDATA["+markup+"]]></description>"), "- A: "+want)
	}
}

func TestASummaryOfALongerStoryIsMarked(t *testing.T) {
	for content, want := range map[string]string{"Gramy w sobotę.": "Gramy w sobotę.", "Gramy w sobotę. Wstęp wolny.": "Gramy w sobotę…", "Gramy w sobotę. Mecz odwołano.": "…"} {
		item := `<title>A</title><description>Gramy w sobotę.</description><content:encoded xmlns:content="http://purl.org/rss/1.0/modules/content/">`
		wantRead(t, signage.Feed, rss(item+content+"</content:encoded>"), "- A: "+want)
	}
}

func TestAnExcerptWithoutItsLineBreaksGivesWayToTheStory(t *testing.T) {
	for _, c := range []struct{ excerpt, content, want string }{
		{"Kiedy: 20.12.2026Gdzie: rynek", "<p>Kiedy: 20.12.2026<br>Gdzie: rynek</p>", "Kiedy: 20.12.2026; Gdzie: rynek"},
		{"Sala 1Godz. 730 [&#8230;]", "<figcaption>Fot. UG</figcaption>Sala 1<br>Godz. 7<sup>30</sup> rano", "Sala 1; Godz. 7:30 rano"},
		{"Bilet 2015 zł", "Bilet <s>20</s>15 zł", "Bilet 15 zł"},

		// These descriptions are not garbled.
		{"Gramy w [&#8230;]", "Gramy w sobotę.<br>Wstęp wolny.", "Gramy w…"},
		{"Gramy, śpiewamy.", "<b>Gramy</b>, śpiewamy. Wstęp wolny.", "Gramy, śpiewamy…"},
		{"Natalia zaprasza.", "Na targu<br>gramy.", "Natalia zaprasza…"},
		{"Wstęp wolny.", "Gramy.<br>Wstęp wolny.", "Wstęp wolny…"},
		{"Gramy na YouTube.", `<img src="a.jpg">`, "Gramy na YouTube."},
	} {
		item := `<title>A</title><description>` + c.excerpt + `</description>` +
			`<content:encoded xmlns:content="http://purl.org/rss/1.0/modules/content/"><![CDATA[` + c.content + `]]></content:encoded>`
		wantRead(t, signage.Feed, rss(item), "- A: "+c.want)
	}
}

func TestAStoryFromTheFutureDoesNotStayFirst(t *testing.T) {
	for name, want := range map[string][]string{
		"a mistyped year":     {"2026-10-22T08:00", "2025-10-12T08:00", "2036-01-14T08:00"},
		"a wrong time zone":   {"2026-10-23T13:50", "2026-10-23T12:30", "2026-10-23T11:59"},
		"dated for tomorrow":  {"2026-10-24T08:00", "2026-10-23T11:00", "2026-10-22T08:00"},
		"dated by the events": {"2026-10-30T18:00", "2026-11-20T18:00", "2026-06-01T18:00"},
	} {
		var items []string
		for _, date := range slices.Backward(want) {
			items = append(items, "<title>"+date+"</title><pubDate>"+date+":00+02:00</pubDate>")
		}

		d, err := read(signage.Feed, lesznowola, rss(items...))
		if err != nil || !slices.EqualFunc(d.News, want, func(s signage.Story, date string) bool { return s.Title == date }) {
			t.Errorf("%s: got %v, %v, want %v", name, lines(d), err, want)
		}
	}
}

func TestADamagedStorySpoilsNoOther(t *testing.T) {
	wantRead(t, signage.Feed, rss("<title>Dochód < 900 & wiek <18</title>", "<title><![CDATA[1 <2]]></title>"), "- Dochód < 900 & wiek <18", "- 1 <2")
	d, err := read(signage.Feed, lesznowola, rss("<title>A</title>", `<title>B <a href="x</title>`, "<title>C</title>"))
	wantLines(t, d, "- A", "- C")
	if err != nil || len(d.Notes) != 1 {
		t.Errorf("got %v, %v, want one note and no error", d.Notes, err)
	}
}

func TestWhatAPageLeadsTo(t *testing.T) {
	page, _ := url.Parse("https://gok.example/kino/")
	link := func(to string) string { return `<link rel="alternate" type="application/rss+xml" href="` + to + `">` }
	for _, c := range []struct {
		format       signage.Format
		markup, want string
	}{
		{signage.Feed, link("/comments/feed/") + link("http://gok.example/feed/"), "https://gok.example/feed/"},
		{signage.Feed, link("/feed/") + link("feed/"), "https://gok.example/kino/feed/"},
		{signage.Feed, `<base href="/"><a href="https://other.example/rss"><a href="feedback"><a href="rss.xml">`, "https://gok.example/rss.xml"},
		{signage.ICalendar, link("/feed/") + `<a href="1.ics"><a href="webcal://gok.example/all">`, "https://gok.example/all"},
		{signage.ICalendar, `<a href="1.ics"><a href="2.ics">`, ""},
		{signage.ICalendar, `<iframe src="https://calendar.google.com/calendar/embed?src=a%40b">`, "https://calendar.google.com/calendar/ical/a%40b/public/basic.ics"},
	} {
		if got := strings.Join(dataLinks(c.markup, page, c.format), " "); got != c.want {
			t.Errorf("%s leads to %q, want %q", c.markup, got, c.want)
		}
	}
}

func TestASitesAddressIsEnough(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	site := http.NewServeMux()
	site.Handle("/", http.RedirectHandler("/pl/", http.StatusFound))
	site.Handle("/pl/", saying(200, `<!-- cached --><!DOCTYPE html><link type="application/atom+xml" href="news"><a href="plan.ics">`))
	site.Handle("/pl/news", saying(200, examples[signage.Feed].body))
	site.Handle("/pl/plan.ics", saying(200, examples[signage.ICalendar].body))
	for _, format := range []signage.Format{signage.Feed, signage.ICalendar} {
		wantLines(t, ask(t, NewFetcher(true), format, serve(t, site.ServeHTTP), "").Data, examples[format].want...)
	}
}

func TestAStoryIsNotCutBeforeItsCorrection(t *testing.T) {
	for _, cut := range []string{strings.Repeat("Wstęp wolny. ", 200), "<table><tr><td>Łazy<td>8<tr><td>Mroków<td>12</table>"} {
		for _, end := range []string{"<b>AKTUALIZACJA</b>: 22 stycznia.", "Mecz nie&nbsp;odbędzie się.", "The match is cancelled.", "Матч перенесено."} {
			d, err := read(signage.Feed, lesznowola, rss("<title>A</title><description><![CDATA[<p>Gramy 8 stycznia.</p>"+cut+"<p>"+end+"</p>]]></description>"))
			if err != nil || d.News[0].Text != "…" {
				t.Errorf("before %q got %+v (%v), want only the headline", end, d.News, err)
			}
		}
	}
}
