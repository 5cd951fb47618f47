package site

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/office/signage"
)

// noticeBoard is a site that the test tells what the office answers, and what time it is.
type noticeBoard struct {
	Client
	t     *testing.T
	site  *Site
	known cluster.Public
	clock queue.Moment
}

func newNoticeBoard(t *testing.T, units ...public.UnitNotices) *noticeBoard {
	b := &noticeBoard{t: t, clock: closedOnFriday().At}
	b.site = New(Config{Client: b})
	b.hear(func(p *cluster.Public) {
		*p = closedOnFriday()
		p.Notices = &public.Notices{Units: units}
	})
	return b
}

func (b *noticeBoard) Now() queue.Moment { return b.clock }

func (b *noticeBoard) LastKnownPublic(context.Context, cluster.Public) (cluster.Public, error) {
	return b.known, nil
}

// hear gives the site the office's next answer.
func (b *noticeBoard) hear(change func(*cluster.Public)) {
	latest := b.known
	latest.At = b.clock
	change(&latest)
	b.site.onPublic(b.known, latest)
	b.known = latest
}

// silence lets some time pass, and then does what Run does without an answer.
func (b *noticeBoard) silence(d time.Duration) {
	b.clock = b.clock.Add(d)
	b.site.onContactLost(errors.New("no answer"))
	b.site.useLastKnown(b.t.Context(), b.known)
}

func (b *noticeBoard) get(path string) served {
	return recorded(b.t, b.site, httptest.NewRequest(http.MethodGet, path, nil))
}

// hasMarkup looks for HTML as it is sent, which served.has does not.
func (p served) hasMarkup(all ...string) {
	p.t.Helper()
	for _, markup := range all {
		if !strings.Contains(p.body, markup) {
			p.t.Errorf("%s lacks %s:\n%s", p.Request.URL, markup, p.body)
		}
	}
}

func plainNotice(title, text string) public.Notice {
	return public.Notice{Content: signage.Content{Kind: signage.Notice, Title: signage.Text{PL: title}, Text: signage.Text{PL: text}}}
}

func tableNotice(title string, header []string, rows ...[]string) public.Notice {
	n := plainNotice(title, "")
	n.Content.Kind = signage.Table
	n.Content.Data.Table = signage.Grid{Typed: true, Header: header, Rows: rows}
	return n
}

func ofTownHall(items ...public.Notice) public.UnitNotices {
	return public.UnitNotices{Name: plan.Names{PL: "Urząd Gminy"}, Phone: "22 100 20 30", Items: items}
}

func ofLibrary(items ...public.Notice) public.UnitNotices {
	return public.UnitNotices{Unit: "library", Name: plan.Names{PL: "Biblioteka"}, Items: items}
}

func TestNoticesHaveTheirStructure(t *testing.T) {
	t.Parallel()
	water := plainNotice("Brak wody", "Prosimy:\n- nabrać wody\n- zakręcić krany\n\n1. Zadzwoń\n2. Czekaj")
	water.Urgent = true
	water.Content.Kind = signage.Outage
	water.Content.Text.Easy = "Nie będzie wody."
	water.Content.Link = "https://town.example/woda"
	concert := plainNotice("Koncert", "Wstęp wolny.\nZapraszamy.")
	concert.Cancelled = true
	unit := ofTownHall(water, concert, tableNotice("Odpady", []string{"", "Szkło"}, []string{"Mysiadło", "3 XII"}))
	unit.LeftOut = 2
	b := newNoticeBoard(t, unit)
	p := b.get("/notices?lang=pl").is(http.StatusOK, "Odwołane: Koncert</h2>", "nie zmieściły się jeszcze 2 ogłoszenia")
	p.hasMarkup(
		"<h1>Ogłoszenia</h1>", " open><summary>3 ogłoszenia</summary>", `<a href="#notice-3">Odpady</a>`, "Utrudnienia:</strong> Brak wody</h2>",
		"<ul><li>nabrać wody</li><li>zakręcić krany</li></ul>", "<ol><li>Zadzwoń</li><li>Czekaj</li></ol>",
		"<h3>Tekst łatwy</h3>\n<p>Nie będzie wody.</p>", `<a href="https://town.example/woda"`, "<p>Wstęp wolny.<br>Zapraszamy.</p>",
		`<h2 id="notice-3"`, `<table lang="pl" aria-labelledby="notice-3">`, `<td></td><th scope="col">Szkło</th>`,
		`<th scope="row">Mysiadło</th><td>3 XII</td>`,
	)
	if strings.Contains(p.body, "<bdi") || strings.Contains(p.body, "<script") {
		t.Errorf("the Polish page of Polish notices has a language mark or a script:\n%s", p.body)
	}
	b.get("/notices?lang=en").hasMarkup(
		`Disruption:</strong> <bdi lang="pl">Brak wody</bdi></h2>`, `<li><bdi lang="pl">Czekaj</bdi></li>`,
		`Cancelled: <bdi lang="pl">Koncert</bdi></h2>`, "<h3>Easy read (in Polish)</h3>",
	)
}

func TestFewNoticesNeedNoListOfTitles(t *testing.T) {
	t.Parallel()
	b := newNoticeBoard(t, ofTownHall(), ofLibrary(plainNotice("Spotkanie", "")))
	b.get("/notices?lang=en").is(http.StatusOK, "There are no notices today.").lacks("<summary", "Spotkanie")
	b.get("/notices/library?lang=en").is(http.StatusOK, "Spotkanie").lacks("<summary", "no notices", "did not fit", "Urgent", "not been updated")
}

func TestWhatAnEditorTypedStaysText(t *testing.T) {
	t.Parallel()
	const typed = `<b onclick="x">&amp;{{.}}</b>`
	n := tableNotice(typed, []string{typed}, []string{typed})
	n.Content.Text = signage.Text{PL: typed + "\n- " + typed + "\n\ufdd1marked\ufdef", Easy: typed}
	n.Content.Link = "javascript:alert(1)"
	unit := ofLibrary(n, n)
	unit.Name.PL = typed
	b := newNoticeBoard(t, unit)
	for _, lang := range languages {
		p := b.get("/notices/library?lang="+lang).is(http.StatusOK, "<li>"+typed+"</li>", "<td>"+typed+"</td>")
		for _, markup := range []string{"<b ", `href="javascript`, `<bdi lang="en">marked`} {
			if strings.Contains(p.body, markup) {
				t.Errorf("%s has %s:\n%s", p.Request.URL, markup, p.body)
			}
		}
	}
}

func TestOnlyUnitsThatAreOnHaveNotices(t *testing.T) {
	t.Parallel()
	const shortcoming = "The page of notices has no pictures"
	b := newNoticeBoard(t, ofTownHall(), ofLibrary())
	b.get("/?lang=en").hasMarkup(`href="/notices?lang=en">Notices</a>`)
	b.get("/notices?lang=en").is(http.StatusOK, `<a href="/notices/library?lang=en">Biblioteka</a>`)
	b.get("/notices/library?lang=en").is(http.StatusOK, "<h1>Notices: Biblioteka</h1>", `<a href="/notices?lang=en">Urząd Gminy</a>`)
	b.get("/notices/school?lang=en").is(http.StatusNotFound, "There is no such page")
	b.get("/accessibility?lang=en").is(http.StatusOK, shortcoming)

	b.hear(func(p *cluster.Public) { p.Notices = &public.Notices{Units: []public.UnitNotices{ofLibrary()}} })
	b.get("/?lang=en").hasMarkup(`href="/notices/library?lang=en">Notices</a>`)
	b.get("/notices").is(http.StatusNotFound)
	b.get("/notices/library?lang=en").is(http.StatusOK).lacks("Other notices")

	for _, none := range []*public.Notices{{}, nil} {
		b.hear(func(p *cluster.Public) { p.Notices = none })
		b.get("/").is(http.StatusOK).lacks("/notices")
		b.get("/notices/library").is(http.StatusNotFound)
		b.get("/accessibility?lang=en").lacks(shortcoming)
	}
}

func TestNobodyKeepsANoticeThatWasTakenDown(t *testing.T) {
	t.Parallel()
	b := newNoticeBoard(t, ofTownHall(plainNotice("Pomyłka", "")))
	p := b.get("/notices").is(http.StatusOK, "Pomyłka", `<meta name="robots" content="noindex">`)
	if got := p.Header.Get("Cache-Control"); got != "no-store" {
		t.Errorf("Cache-Control is %q, want no-store", got)
	}
	b.get("/robots.txt").is(http.StatusOK, "Disallow: /notices\n")
	b.hear(func(p *cluster.Public) { p.Notices = &public.Notices{Units: []public.UnitNotices{ofTownHall()}} })
	b.get("/notices").is(http.StatusOK).lacks("Pomyłka")
}

func TestNoticesLastAnHourWithoutTheOffice(t *testing.T) {
	t.Parallel()
	const since = "not been updated since 6 November, 18:30."
	ending := plainNotice("Zbiórka", "")
	ending.Until = closedOnFriday().At.Add(30 * time.Minute)
	unit := ofTownHall(plainNotice("Podatek", ""), ending)
	unit.LeftOut = 1
	b := newNoticeBoard(t, unit)
	page := func() served { return b.get("/notices?lang=en") }

	b.silence(time.Minute)
	page().is(http.StatusOK, since, "Podatek", "Zbiórka")
	b.silence(58 * time.Minute)
	page().is(http.StatusOK, since, "Podatek").lacks("Zbiórka", "do not show them")
	b.silence(time.Minute)
	page().is(http.StatusOK, since, "do not show them", "22 100 20 30").lacks("Podatek", "no notices today", "did not fit")

	b.hear(func(*cluster.Public) {})
	page().is(http.StatusOK, "Podatek").lacks("not been updated")
	b.clock = b.clock.Add(5 * time.Hour)
	b.hear(func(*cluster.Public) {})
	page().is(http.StatusOK, "Podatek")
}

func TestARestartDoesNotBringOldNoticesBack(t *testing.T) {
	t.Parallel()
	for age, isShown := range map[time.Duration]bool{10 * time.Minute: true, 2 * time.Hour: false} {
		b := newNoticeBoard(t, ofTownHall(plainNotice("Podatek", "")))
		b.site = New(Config{Client: b})
		b.silence(age)
		p := b.get("/notices?lang=en").is(http.StatusOK, "not been updated since")
		if p.has("Podatek") != isShown {
			t.Errorf("after %s the notice is shown: %t, want %t", age, !isShown, isShown)
		}
	}
}

func TestACallDoesNotMakeTheNoticesAnew(t *testing.T) {
	t.Parallel()
	unit := ofTownHall()
	for i := range public.MaxNotices {
		unit.Items = append(unit.Items, plainNotice(fmt.Sprint("Ogłoszenie ", i), strings.Repeat("Urząd przypomina o terminie.\n", 70)))
	}
	b := newNoticeBoard(t, unit)
	first := b.get("/notices?lang=en")
	first.is(http.StatusOK, `<details class="titles"><summary>200 notices`, "Ogłoszenie 199")

	unit.Items[0].Content.Title.PL = "Read again" // behind the site's back, so that only a page that is made anew has it
	b.hear(func(p *cluster.Public) { p.Version.Live, p.Live = "after a call", closedOnFriday().Live })
	if b.get("/notices?lang=en&from=poster").body != first.body {
		t.Error("the page was made anew, although only the queues have changed")
	}
}
