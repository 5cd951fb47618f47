package flow_test

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/kiosk/kiosktest"
	"okienko/office/plan"
	"okienko/office/signage"
)

const screensShowMore = "Ekrany pokazują też inne ogłoszenia."

func TestTheListSaysOnlyIfTheScreensShowMore(t *testing.T) {
	type change func(k *kiosktest.Kiosk, screen *signage.Settings, edition *signage.Edition)
	for name, c := range map[string]struct {
		change change
		want   bool
	}{
		"an item for the screens alone": {func(*kiosktest.Kiosk, *signage.Settings, *signage.Edition) {}, true},
		"an item that is listed too": {func(_ *kiosktest.Kiosk, _ *signage.Settings, e *signage.Edition) {
			e.Audience.Web = []plan.UnitID{""}
		}, false},
		"an item that begins later": {func(k *kiosktest.Kiosk, _ *signage.Settings, e *signage.Edition) {
			e.Schedule.From = k.Now.Add(time.Hour)
		}, false},
		"an item that has just ended": {func(k *kiosktest.Kiosk, _ *signage.Settings, e *signage.Edition) {
			e.Schedule.Until = k.Now.Add(time.Second)
		}, false},
		"the weather": {func(_ *kiosktest.Kiosk, _ *signage.Settings, e *signage.Edition) {
			e.Content = signage.Content{Kind: signage.Weather, Title: e.Content.Title, Data: signage.Data{Weather: &signage.WeatherReport{Celsius: new(4.0)}}}
		}, false},
		"a screen of another unit": {func(_ *kiosktest.Kiosk, s *signage.Settings, _ *signage.Edition) { s.Unit = kiosktest.Library }, false},
		"a screen of the queue alone": {func(_ *kiosktest.Kiosk, s *signage.Settings, _ *signage.Edition) {
			s.Layout = signage.QueueAlone
		}, false},
	} {
		k := withNotices()
		settings, edition := signage.Settings{Layout: signage.Beside}, kiosktest.Interpreter()
		c.change(k, &settings, &edition)
		k.ShowOnScreen(settings, edition)
		touchAll(k, "help", "titles")
		if got := strings.Contains(screenText(k), screensShowMore); got != c.want || !offers(k, "posting:0") {
			t.Errorf("%s: the list is %s, want it to speak of the screens: %t", name, screenText(k), c.want)
		}
	}
}

func TestAListenerHearsThatTheScreensShowMore(t *testing.T) {
	k := hearingNotices("help")
	k.ShowOnScreen(signage.Settings{Layout: signage.Beside}, kiosktest.Interpreter())
	k.Choose("titles")
	wantAll(t, k.Heard(), screensShowMore)
}

func TestTheListSpeaksOnlyOfTheScreensInItsBuilding(t *testing.T) {
	for site, want := range map[plan.SiteID]bool{"palace": true, kiosktest.Plan().Sites[0].ID: false} {
		cfg := panel
		cfg.Kiosk, cfg.Place = "k2", "k2" // in the palace
		k := kiosktest.NewKiosk(cfg, annexed())
		k.PublishNotices()
		k.ShowOnScreen(signage.Settings{Layout: signage.ContentAlone, Site: site}, kiosktest.Interpreter())
		touchAll(k, "help", "titles")
		if got := strings.Contains(screenText(k), screensShowMore); got != want {
			t.Errorf("with a screen in %q the list is %s, want it to speak of the screens: %t", site, screenText(k), want)
		}
	}
}
