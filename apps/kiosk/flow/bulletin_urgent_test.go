package flow_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/kiosk/flow"
	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
	"okienko/office/signage"
)

func urgentBand(k *kiosktest.Kiosk) string {
	band, _ := k.Screen().Item("urgent")
	return band.Label.Literal
}

func controlsOf(k *kiosktest.Kiosk) []screen.Item {
	return slices.DeleteFunc(k.Screen().Items, func(it screen.Item) bool { return !it.Role.IsOperable() })
}

func TestUrgentTitlesMoveNoControlOfTheFirstPage(t *testing.T) {
	isSame := func(a, b screen.Item) bool { return a.ID == b.ID && a.Rect == b.Rect }
	for _, mode := range []string{"contrast", "large", "low"} {
		k := withNotices(mode)
		before := controlsOf(k)
		if got := urgentBand(k); got != "" {
			t.Errorf("%s: without a marked notice the band says %q", mode, got)
		}

		k.PublishUrgent(kiosktest.UrgentTitles...)
		wantAll(t, urgentBand(k), "Pilne! Woda")
		if after := controlsOf(k); !slices.EqualFunc(before, after, isSame) {
			t.Errorf("%s: the controls were %v, and are %v", mode, before, after)
		}
	}
}

func TestEachOfSeveralUrgentTitlesBeginsWithABullet(t *testing.T) {
	for name, titles := range map[string][]string{
		"two short titles": {"Most zamknięty", "Brak wody"},
		"two long titles":  {"Zakaz picia wody z wodociągu w Zalesiu do odwołania", "Zamknięty most na ul. Młyńskiej"},
		"three titles":     kiosktest.UrgentTitles[:3],
	} {
		for _, mode := range []string{"contrast", "large"} {
			k := withNotices(mode)
			k.PublishUrgent(titles...)

			lines := strings.Split(urgentBand(k), "\n")
			if len(lines) != len(titles) {
				t.Errorf("%s, %s: got %q, want %d titles", name, mode, lines, len(titles))
			}
			for _, line := range lines {
				if !strings.HasPrefix(line, "•") {
					t.Errorf("%s, %s: %q has no bullet", name, mode, line)
				}
			}
		}
	}
}

func TestASingleUrgentTitleHasNoBullet(t *testing.T) {
	k := withNotices("large")
	k.PublishUrgent("Most zamknięty")
	if got, want := urgentBand(k), "Pilne! Most zamknięty"; got != want {
		t.Errorf("the band says %q, want %q", got, want)
	}
}

func TestATouchOnTheBandOpensTheNoticeUntilItIsTakenDown(t *testing.T) {
	k := withNotices()
	k.PublishUrgent("Most zamknięty")
	k.Touch("urgent")
	shows(t, k, "text")
	touchAll(k, "back", "back")
	shows(t, k, "start")

	touchAll(k, "help", "titles", "back")
	shows(t, k, "help")

	k.Touch("back")
	k.Withdraw("urgent-0")
	if got := urgentBand(k); got != "" {
		t.Errorf("after the notice was taken down, the band says %q", got)
	}
}

func TestAClosedKioskListsUrgentTitlesAndLeadsToTheNotices(t *testing.T) {
	k := withNotices()
	k.PublishUrgent("Most zamknięty")
	k.SendEvents(kiosktest.Do(k.Office, queue.CloseDay{}, k.Now)...)
	shows(t, k, "closed")
	wantAll(t, urgentBand(k), "Most zamknięty")

	touchAll(k, "titles", "posting:0")
	shows(t, k, "text")
	touchAll(k, "back", "back")
	shows(t, k, "closed")
}

func TestTheGreetingNamesTheKeyThatReadsTheNotices(t *testing.T) {
	k := withNotices()
	k.PublishUrgent("Most zamknięty")
	k.InstallVoices(languages...)
	k.PlugHeadphones(true)
	greeting := k.Heard()
	wantAll(t, greeting, "Most zamknięty", "Klawisz pomocy powie więcej i przeczyta ogłoszenia")
	if strings.Index(greeting, "Most") < strings.Index(greeting, "Dowód") {
		t.Errorf("the urgent title delays the first service: %q", greeting)
	}

	k.Utterances = nil
	k.Press(flow.Help)
	wantAll(t, k.Heard(), "Most zamknięty", "Odbiór odpadów", "naciśnij klawisz pomocy jeszcze raz")
	shows(t, k, "start")

	k.Press(flow.Next)
	k.Press(flow.Help)
	shows(t, k, "start")

	k.Press(flow.Help)
	shows(t, k, "titles")
	k.Press(flow.Select)
	shows(t, k, "text")
}

func TestAnUrgentNoticeAddsNoKeyToATicket(t *testing.T) {
	k := newKiosk()
	k.PublishUrgent(kiosktest.UrgentTitles...)
	k.InstallVoices(languages...)
	k.PlugHeadphones(true)
	k.Press(flow.Select)
	k.Press(flow.Select)
	k.Settle()
	shows(t, k, "ticket")
}

func TestTheListCallsOnlyAMarkedNoticeUrgent(t *testing.T) {
	k := withNotices("help", "titles")
	closure := signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Nieczynne"}, Closes: true, At: k.Now, Until: k.Now.Add(time.Hour)}
	k.Publish("", "closure", signage.Edition{Content: closure})
	wantAll(t, screenText(k), "Utrudnienia! Urząd", "Uwaga! Urząd")
	if text := screenText(k); strings.Contains(text, "Pilne") {
		t.Errorf("no notice is marked, but the list says %q", text)
	}

	outage := kiosktest.WaterOutage()
	outage.Urgent = true
	k.Publish(kiosktest.Library, "marked", outage)
	wantAll(t, screenText(k), "Pilne! Gminna Biblioteka")
}
