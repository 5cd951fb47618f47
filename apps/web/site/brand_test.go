package site

import (
	"image/color"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"okienko/internal/brand"
	"okienko/internal/brand/brandtest"
	"okienko/office/plan"
	"okienko/office/public"
)

func TestPagesHaveTheirContrastInAnyColour(t *testing.T) {
	for _, colour := range brandtest.Colours(200) {
		for scheme := range strings.SplitSeq(brandStyle(brand.ParseColour(colour)), "@media") {
			of := map[string]color.RGBA{}
			for _, found := range colourVariable.FindAllStringSubmatch(scheme, -1) {
				of[found[1]] = color.RGBA(brand.ParseColour(found[2]))
			}
			check := func(least float64, ground string, inks ...string) {
				for _, ink := range inks {
					if got := brand.Contrast(of[ground], of[ink]); got < least {
						t.Fatalf("%s: %s on %s has %.2f, want at least %v", colour, ink, ground, got, least)
					}
				}
			}
			for _, ground := range []string{"ground", "surface", "wash"} {
				check(7, ground, "ink", "soft", "action", "good", "alert")
				check(3, ground, "line", "focus")
			}
			check(7, "on-action", "action", "pressed")
			check(7, "call", "on-call")
			if of["call"] != brand.RGB(0xFFC845) || brand.ResemblesCallColour(of["action"]) {
				t.Fatalf("%s: amber is not the call's alone", colour)
			}
		}
	}
}

func TestTheTownsLookIsServedAsFilesThatBrowsersKeep(t *testing.T) {
	s, addresses := New(Config{}), map[string]bool{}
	get := func(path string) *httptest.ResponseRecorder {
		w := httptest.NewRecorder()
		s.ServeHTTP(w, httptest.NewRequest(http.MethodGet, path, nil))
		return w
	}
	own := regexp.MustCompile(`/kolejka/assets/\w+/(brand\.css|[a-z-]+\.png)`)
	for _, look := range []brand.Identity{brandtest.Identities()["tall"], brandtest.Identities()["white"], {}} {
		n := snapshot{live: &public.Live{}}
		n.setSetup(&public.Setup{Office: public.Office{WebAddress: "https://gmina.example/kolejka/", Colour: plan.Colour(look.Colour), Crest: plan.Crest(look.Crest)}})
		n.office.Days.Plan = new(plan.Plan)
		s.publish(n)
		for _, address := range own.FindAllString(get("/kolejka/t/").Body.String(), -1) {
			addresses[address] = true
			if w := get(address); w.Code != http.StatusOK || !strings.Contains(w.Header().Get("Cache-Control"), "immutable") {
				t.Errorf("%s: %d %v, want 200 and immutable", address, w.Code, w.Header())
			}
		}
	}
	if len(addresses) != 8 {
		t.Errorf("each look should have four files at addresses of its own, and no look none: %v, want 8 of them", addresses)
	}
}
