package flow_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/kiosk/kiosktest"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

func itemsWith(k *kiosktest.Kiosk, prefix string) (labels []string) {
	for _, it := range k.Screen().Items {
		if strings.HasPrefix(it.ID, prefix) {
			labels = append(labels, it.Label.Literal)
		}
	}
	return labels
}

func TestTheKioskSaysWhatDiffersTodayFirst(t *testing.T) {
	for tile, want := range map[string][]string{
		"":       {"Today: open 8:00–13:00", "Friday, 27 November: closed"},
		"tile:0": {"25 November – 26 November: Identity card and residence – closed"},
		"tile:1": nil,
	} {
		k := newKiosk()
		k.Touch("lang:en")
		k.AddWeekOfClosures()
		if tile != "" {
			k.Touch(tile)
		}
		if got := itemsWith(k, "news:"); !slices.Equal(got, want) {
			t.Errorf("%q: got %q, want %q", tile, got, want)
		}
	}
}

func TestNewsPushesNoTileAwayAndIsAlwaysHeard(t *testing.T) {
	for _, machine := range kiosktest.Machines() {
		for _, modes := range combinations {
			k := kiosktest.Scenes()[0].Play(machine.Config, "en", modes...)
			tiles := itemsWith(k, "tile:")
			k.AddWeekOfClosures()
			if !slices.Equal(itemsWith(k, "tile:"), tiles) {
				t.Errorf("%s %v: got %s, want the tiles %q", machine.Name, modes, screenText(k), tiles)
			}
			listener, seen := *k, screenText(k)
			for k.Touch("tile:0"); offers(k, "more"); k.Touch("more") {
				seen += screenText(k)
			}
			seen += screenText(k)
			if strings.Count(seen, "Today: open") != 1 || strings.Count(seen, "Friday") != 1 || !strings.Contains(seen, "residence – closed") {
				t.Errorf("%s %v: got %s, want today and Friday once, and the service's closure", machine.Name, modes, seen)
			}
			listener.InstallVoices(languages...)
			listener.PlugHeadphones(true)
			if heard := listener.Heard(); strings.Count(heard, "Today: open") != 1 || !strings.Contains(heard, "Friday") {
				t.Errorf("%s %v: heard %s, want today once, and Friday", machine.Name, modes, heard)
			}
		}
	}
}

func TestARangeOfDaysIsHeardAsOne(t *testing.T) {
	for lang, want := range map[string]string{"pl": "listopada do ", "en": "November to ", "uk": "листопада до "} {
		k := listening()
		k.AddWeekOfClosures()
		k.Choose("lang:" + lang)
		k.Choose("tile:0")
		if heard := k.Heard(); !strings.Contains(heard, want) {
			t.Errorf("heard %s, want %q", heard, want)
		}
	}
}

func TestAnOrdinaryDayHasNoNews(t *testing.T) {
	for name, change := range map[string]func(*plan.Plan){
		"a service's own week": func(p *plan.Plan) { p.Services[1].Hours[time.Tuesday] = p.Hours.Week[time.Tuesday] },
		"a past day off":       func(p *plan.Plan) { p.Hours.Closures = []calendar.Closure{{Date: kiosktest.Date(-1)}} },
		"a distant day off":    func(p *plan.Plan) { p.Hours.Closures = []calendar.Closure{{Date: kiosktest.Date(21)}} },
		"another's leave":      kiosktest.RegistrarLeave(0, 9),
		"one of two clerks is away": func(p *plan.Plan) {
			p.Absences = []plan.Absence{{Desk: "d2", From: kiosktest.Date(0), To: kiosktest.Date(3)}}
		},
	} {
		k := newKiosk()
		k.AdoptPlan(change)
		got := itemsWith(k, "news:")
		k.Touch("tile:0")
		got = append(got, itemsWith(k, "news:")...)
		if len(got) > 0 {
			t.Errorf("%s: got %q, want no news", name, got)
		}
	}
}

func TestNobodyIsInvitedForATimeWithoutTickets(t *testing.T) {
	at := kiosktest.At
	for name, c := range map[string]struct {
		opens, stopEnds queue.Moment
		want            string
	}{
		"a short stop":                {at(8, 0), at(11, 0), "again at 11:00"},
		"it ends in the break":        {at(8, 0), at(12, 30), "again at 13:00"},
		"it ends after closing":       {at(8, 0), at(15, 0), "Wednesday"},
		"it ends tomorrow night":      {at(8, 0), at(24+20, 0), "Thursday"},
		"it ends before opening":      {at(10, 30), at(10, 0), "open today 10:30"},
		"it ends after opening":       {at(10, 30), at(11, 0), "again at 11:00"},
		"all day, set before opening": {at(10, 30), 0, "Wednesday"},
	} {
		t.Run(name, func(t *testing.T) {
			k := newKiosk()
			day := k.Office.Queue.Day.Again()
			day.Hours = []queue.Opening{{Service: "usc", Opens: c.opens, Closes: at(14, 0), Break: queue.Interval{From: at(12, 0), To: at(13, 0)}}}
			kiosktest.Do(k.Office, queue.ChangeHours(day), k.Now)
			k.SendEvents(kiosktest.Do(k.Office, queue.StopService{Service: "usc", Until: c.stopEnds}, k.Now)...)
			k.Touch("tile:1")
			reads(t, k, "why", c.want)
		})
	}
}

func TestAnUnservedTicketIsAskedBackOnItsServicesNextDay(t *testing.T) {
	for closed, want := range map[int]string{1: "Come on Thursday", 2: "We open tomorrow"} {
		k := newKiosk()
		k.AdoptPlan(func(p *plan.Plan) {
			p.Services[0].Exceptions = []plan.Exception{{From: kiosktest.Date(closed), To: kiosktest.Date(closed)}}
		})
		kiosktest.Do(k.Office, queue.LeaveDesk{Desk: "d1"}, k.Now)
		jumpTo(k, kiosktest.At(16, 5))
		k.ScanTicket(kiosktest.ID(1001))
		reads(t, k, "place", want)
	}
}

func TestAnotherBuildingsDayOffNamesThatBuilding(t *testing.T) {
	k := newKiosk()
	k.Touch("lang:en")
	k.AdoptPlan(kiosktest.RoadsInAnnex, func(p *plan.Plan) {
		p.Kiosks[0].AlsoFor, p.Menu[0].Service = []plan.SiteID{"annex"}, "drogi"
		p.Menu[5].Items[1].Service = "dowody"
		p.Sites[1].Hours = calendar.Calendar{Week: p.Hours.Week, Closures: []calendar.Closure{{Date: kiosktest.Date(3)}}}
	})
	k.Touch("tile:0")
	if got, want := itemsWith(k, "news:"), []string{"Friday, 27 November: Annex – closed"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
