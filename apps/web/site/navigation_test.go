package site

import (
	"html"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"okienko/test/kit/virtual"
)

var (
	backLink        = regexp.MustCompile(`<p class="back"><a href="([^"]*)"`)
	ukrainianButton = regexp.MustCompile(`<button form="typed" formmethod="post" formaction="([^"]*)" name="do" value="translate" lang="uk"`)
)

func TestBackLeadsToTheFirstPage(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		r := newTown(t, 1).resident()
		for _, page := range []seen{r.hold("24 09:00").send("do", "back"), r.open("/book"), r.open(fundsPath), r.open("/b/")} {
			var way []string
			for link := backLink.FindStringSubmatch(page.body); link != nil && len(way) < 5; link = backLink.FindStringSubmatch(page.body) {
				page = r.open(html.UnescapeString(link[1]))
				way = append(way, page.Request.URL.Path)
			}
			if page.Request.URL.Path != "/" {
				t.Errorf("Back leads along %q, want it to end at the first page", way)
			}
		}
	})
}

func TestAnotherLanguageKeepsWhatWasTyped(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1).withMail().askingSurnames(true)
		r := w.resident()
		for _, c := range []struct {
			page  seen
			typed url.Values
		}{
			{r.hold("24 09:00"), url.Values{"surname": {"Nowak"}, "mail": {"half@"}, "phone": {"60123"}}},
			{r.open("/b/"), url.Values{"code": {"12345"}, "day": {"jutro"}, "contact": {"half@"}}},
			{r.open("/t/"), url.Values{"code": {"BKDF"}}},
		} {
			form := url.Values{"do": {"translate"}}
			maps.Copy(form, c.typed)
			got := r.request(http.MethodPost, html.UnescapeString(ukrainianButton.FindStringSubmatch(c.page.body)[1]), form)
			got.says(200, `<html lang="uk"`).lacks("error-summary")
			for _, values := range c.typed {
				got.says(200, `value="`+values[0]+`"`)
				if strings.Contains(got.Request.URL.String(), values[0]) {
					t.Errorf("the address %s has the typed %q", got.Request.URL, values[0])
				}
			}
		}
		w.calendarIs("24 09:00 held")
	})
}

func TestAnotherNumberOfPeopleKeepsTheLaterDays(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		later := newTown(t, 1).takingUpTo(5).resident().open(cardPath + "?from=2026-12-03")
		later.send("people", "2").says(200, "<summary>Thursday, 3 December", `value="2" aria-pressed="true"`).lacks("<summary>Tuesday, 24 November")
	})
}

func TestATrailingSlashIsDropped(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		r := newTown(t, 1).resident()
		for from, want := range map[string]string{"/book/?lang=uk": "/book?lang=uk", cardPath + "/": cardPath, "/%5Cexample.org/": "/example.org"} {
			if got := r.open(from).Request.URL.String(); got != want {
				t.Errorf("%s leads to %s, want %s", from, got, want)
			}
		}
	})
}
