package flow_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/kiosk/flow"
	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/devices/speech"
	"okienko/internal/status/feed"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/suite"
)

// withNotices returns a kiosk with the items of kiosktest, after some touches.
func withNotices(ids ...string) *kiosktest.Kiosk {
	k := newKiosk()
	k.PublishNotices()
	touchAll(k, ids...)
	return k
}

// hearingNotices is withNotices for somebody with headphones, who chooses by keys.
func hearingNotices(ids ...string) *kiosktest.Kiosk {
	k := withNotices()
	k.InstallVoices(languages...)
	k.PlugHeadphones(true)
	for _, id := range ids {
		k.Focus(id)
		k.Utterances = nil
		k.Press(flow.Select)
	}
	return k
}

func wantAll(t *testing.T, got string, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if !strings.Contains(got, text) {
			t.Errorf("got %q, want %q in it", got, text)
		}
	}
}

func TestNoticesChangeNeitherTheFirstPageNorATicketByEar(t *testing.T) {
	var screens, heard []any
	for _, k := range []*kiosktest.Kiosk{newKiosk(), withNotices()} {
		screens = append(screens, k.Screen())
		k.InstallVoices(languages...)
		k.PlugHeadphones(true)
		k.Press(flow.Select)
		k.Press(flow.Select)
		k.Settle()
		shows(t, k, "ticket")
		// Only the last sentence of the greeting differs.
		heard = append(heard, strings.Replace(k.Heard(), "Klawisz pomocy powie więcej i przeczyta ogłoszenia.", "Więcej powie klawisz pomocy.", 1))
	}
	if !reflect.DeepEqual(screens[0], screens[1]) || heard[0] != heard[1] {
		t.Errorf("without and with notices, the first pages are %v, and the speech is %q", screens, heard)
	}
}

func TestHelpIsAsEverWithoutAPublishedItem(t *testing.T) {
	plain, k := newKiosk(), newKiosk()
	k.Publish("", "water", kiosktest.WaterOutage())
	k.Withdraw("water")
	corridor := kiosktest.Allowance()
	corridor.Audience.Everywhere = true
	k.SendEvents(kiosktest.Do(k.Office, signage.SaveItem{Ref: signage.Ref{Item: "corridor"}, Edition: corridor, Phase: signage.Published}, k.Now)...)
	plain.Touch("help")
	k.Touch("help")
	if !reflect.DeepEqual(plain.Screen(), k.Screen()) {
		t.Errorf("got %s, want %s", screenText(k), screenText(plain))
	}
}

func TestUrgentTitlesComeFirstAndThenTheOfficesOwn(t *testing.T) {
	k := withNotices("help", "titles")
	heating := kiosktest.WaterOutage()
	heating.Content.Title = signage.Text{PL: "Awaria ogrzewania"}
	k.Publish(kiosktest.Library, "heating", heating)
	for at, want := range []string{"Przerwa w dostawie", "Awaria ogrzewania", "Odbiór odpadów", "Nabór wniosków", "Klub książki"} {
		it, _ := k.Screen().Item(fmt.Sprint("posting:", at))
		wantAll(t, it.Label.Literal, want)
	}
	wantAll(t, screenText(k), "Utrudnienia! Gminna Biblioteka Publiczna")
}

func TestACancellationIsToldOnceInTheReadersLanguage(t *testing.T) {
	k := newKiosk()
	k.Publish("", "ball", signage.Edition{Content: signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Bal"}}})
	items := slices.Clone(k.Office.Signage.Items)
	items[0].Cancelled.At = k.Now
	k.Office.Signage.Items = items
	k.SendEvents()
	touchAll(k, "lang:uk", "help", "titles")
	wantAll(t, screenText(k), "Скасовано: Bal")
	k.Touch("posting:0")
	if got := screenText(k); strings.Count(got, "Скасовано") != 1 || strings.Contains(got, "Odwołane") {
		t.Errorf("got %s, want it called cancelled once, in Ukrainian", got)
	}
}

func TestAnOfficeThatPublishesAloneIsNotNamed(t *testing.T) {
	k := newKiosk()
	k.Publish("", "allowance", kiosktest.Allowance())
	touchAll(k, "help", "titles")
	if it, there := k.Screen().Item("posting:0"); !there || len(it.Detail) > 0 {
		t.Errorf("got %+v, want a title alone", it)
	}
}

func TestPagesLoseNoWordAndKeepInReach(t *testing.T) {
	content := kiosktest.Allowance().Content
	want := strings.Fields(content.Title.PL + " " + content.Text.PL + " Więcej w internecie: " + content.Link)
	for _, machine := range slices.Concat(kiosktest.Machines(), kiosktest.SmallMachines()) {
		for _, modes := range combinations {
			k := kiosktest.NewKiosk(machine.Config, kiosktest.Office())
			k.Publish("", "allowance", kiosktest.Allowance())
			touchAll(k, append(slices.Clone(modes), "help", "titles", "posting:0")...)
			var got []string
			for hasMore := true; hasMore; k.Touch("more") {
				for _, it := range k.Screen().Items {
					if strings.HasPrefix(it.ID, "passage:") {
						got = append(got, strings.Fields(it.Label.Literal)...)
					}
					if k.Style().Low && it.Role.IsOperable() && it.Rect.Y < yOf(k.Config(), 1100)-0.5 {
						t.Errorf("%s %v: %s cannot be reached", machine.Name, modes, it.ID)
					}
				}
				if label(k, "to-ticket") == "" {
					t.Errorf("%s %v: a page has no way to a ticket", machine.Name, modes)
				}
				hasMore = offers(k, "more")
			}
			if !slices.Equal(got, want) {
				t.Errorf("%s %v: got %q, want %q", machine.Name, modes, got, want)
			}
		}
	}
}

func TestTakeATicketReturnsToTheChosenService(t *testing.T) {
	shows(t, withNotices("help", "titles", "to-ticket"), "start")
	shows(t, withNotices("tile:4", "help", "titles", "to-ticket"), "start") // sold out
	k := withNotices("tile:0", "help", "titles", "posting:0", "to-ticket", "take")
	k.Settle()
	shows(t, k, "ticket")
}

func TestAnAlertInterruptsANotice(t *testing.T) {
	k := hearingNotices("help", "titles", "posting:0")
	k.Utterances = nil
	k.RaiseAlert(kiosktest.Evacuation())
	shows(t, k, "alert")
	if len(k.Utterances) == 0 || k.Utterances[0].After {
		t.Errorf("got %+v, want speech that interrupts", k.Utterances)
	}
}

func TestAnOpenItemGoesWithASentence(t *testing.T) {
	for name, end := range map[string]func(*kiosktest.Kiosk){
		"taken down": func(k *kiosktest.Kiosk) { k.Withdraw("water") },
		"ended":      func(k *kiosktest.Kiosk) { k.Wait(time.Minute) },
		"turned off": func(k *kiosktest.Kiosk) {
			kiosktest.Do(k.Office, signage.SetWeb{Unit: kiosktest.Library}, k.Now)
			k.SendEvents(kiosktest.Do(k.Office, signage.SetWeb{}, k.Now)...)
		},
	} {
		t.Run(name, func(t *testing.T) {
			k := hearingNotices("help", "titles", "posting:0")
			brief := kiosktest.WaterOutage()
			brief.Schedule.Until = k.Now.Add(30 * time.Second)
			k.Publish("", "water", brief)
			k.Withdraw("club")
			shows(t, k, "text")
			k.Heard()
			end(k)
			shows(t, k, "titles")
			wantAll(t, k.Heard(), "nie jest już aktualne")
			wantAll(t, screenText(k), "nie jest już aktualne")
			if strings.Contains(screenText(k), "wody") {
				t.Errorf("the item is still there: %s", screenText(k))
			}
		})
	}
}

func TestOnlyACorrectionStartsTheTextAgain(t *testing.T) {
	k := hearingNotices("help", "titles", "posting:0")
	k.Heard()
	k.Withdraw("waste")
	k.Wait(2 * time.Minute)
	if heard := k.Heard(); heard != "" {
		t.Errorf("got %q, want silence", heard)
	}
	corrected := kiosktest.WaterOutage()
	corrected.Content.Streets = "ul. Leśna"
	k.Publish("", "water", corrected)
	wantAll(t, k.Heard(), "właśnie się zmieniło", "Leśna")
}

func TestAnItemIsOfferedWhenItsTimeComes(t *testing.T) {
	k := newKiosk()
	later := kiosktest.Allowance()
	later.Schedule.From = k.Now.Add(30 * time.Second)
	k.Publish("", "later", later)
	k.Touch("help")
	wasOffered := offers(k, "titles")
	k.Wait(30 * time.Second)
	if wasOffered || !offers(k, "titles") {
		t.Errorf("offered before its time: %t, and after it: %t", wasOffered, offers(k, "titles"))
	}
}

func TestNoItemIsOfferedAfterAnHourWithoutTheOffice(t *testing.T) {
	k := withNotices()
	k.GrantOfflineNumbers(5, "A", "B", "C")
	k.Send(feed.Contact{Since: k.Now})
	k.Wait(59 * time.Minute)
	touchAll(k, "help", "titles", "posting:0")
	shows(t, k, "text")
	k.Wait(time.Minute)
	wantAll(t, screenText(k), "nie może teraz sprawdzić")
	k.Touch("back")
	if offers(k, "titles") {
		t.Error("Help still offers the items")
	}
	k.Send(feed.Contact{Current: true})
	if !offers(k, "titles") {
		t.Error("Help offers no items although the office is back")
	}
}

func TestAListenerHearsNoticesWhileTheOfficeIsClosed(t *testing.T) {
	k := withNotices()
	k.SendEvents(kiosktest.Do(k.Office, queue.CloseDay{}, k.Now)...)
	k.InstallVoices(languages...)
	k.PlugHeadphones(true)
	shows(t, k, "closed")
	for _, id := range []string{"help", "titles", "posting:0"} {
		k.Choose(id)
	}
	wantAll(t, k.Heard(), "Beczkowóz")
	wantAll(t, screenText(k), "Close the notices")
	k.Choose("to-ticket")
	shows(t, k, "closed")
}

func TestAListenerKeepsHerPlace(t *testing.T) {
	k := hearingNotices("large", "help", "titles", "posting:1", "more")
	page := k.Heard()
	k.Press(flow.Help)
	if again := k.Heard(); again != page {
		t.Errorf("repeated %q, want %q", again, page)
	}
	k.Choose("help")
	k.Choose("voice:" + string(flow.Slower))
	k.Heard()
	k.Press(flow.Back)
	if again := k.Heard(); again != page {
		t.Errorf("after the speech's settings got %q, want %q", again, page)
	}
	k.Press(flow.Back)
	k.Press(flow.Back)
	if focus := k.Screen().Focus; focus != "posting:1" {
		t.Errorf("the focus is on %s, want it on the item that was read", focus)
	}
	k.Withdraw("water")
	wantAll(t, textOf(k, k.Screen().Focus), "Odbiór odpadów")
	k.PlugHeadphones(false)
	shows(t, k, "start")
}

func TestAmountsAndAddressesAreSaidAsPeopleSayThem(t *testing.T) {
	for text, want := range map[string]string{
		"Dotacja do 12 000 zł":                     "do dwunastu tysięcy złotych",
		"Koszt: 2 250 040,00 zł":                   "dwa miliony dwieście pięćdziesiąt tysięcy czterdzieści złotych",
		"Telefon 600 100 200.":                     "sześćset sto dwieście.",
		"Telefon 22 757 93 40.":                    "dwadzieścia dwa siedemset pięćdziesiąt siedem dziewięćdziesiąt trzy",
		"Domy 12, 140 i 150.":                      "dwanaście, sto czterdzieści",
		"Zobacz https://www.gmina.example/a?x=7 i": "Zobacz gmina.example i",
	} {
		k := hearingNotices("help", "titles", "posting:2")
		edition := kiosktest.Allowance()
		edition.Content.Text.PL = text
		k.Utterances = nil
		k.Publish("", "allowance", edition)
		wantAll(t, k.Heard(), want)
	}
}

func TestNoticesAsTheyAreHeard(t *testing.T) {
	c := &transcript{Kiosk: hearingNotices("lang:en")}
	c.Utterances = nil
	c.press(flow.Help)
	c.Focus("help")
	c.Utterances = nil
	c.press(flow.Select)
	c.press(flow.Select)
	c.press(flow.Select)
	c.choose(t, "easy", flow.Prev)
	c.press(flow.Back)
	for _, id := range []string{"posting:1", "posting:2"} {
		c.choose(t, id, flow.Next)
		for c.Screen().Name == "text" {
			c.press(flow.Select)
		}
	}
	compareText(t, "testdata/notices-en.txt", c.String())
}

func TestTheIdleTimerOutlastsTheSlowestRealSpeech(t *testing.T) {
	suite.Slow(t)
	voices := speech.Installed("espeak-ng")
	if len(voices.Languages(t.Context(), "pl")) == 0 {
		t.Skip("no Polish voice is installed")
	}
	slower := "voice:" + string(flow.Slower)
	for _, id := range []string{"posting:1", "posting:2"} {
		k := hearingNotices("help", slower, slower, "titles", id)
		var spoken time.Duration
		for _, s := range k.Utterances[0].Sentences {
			sound, err := voices.Render(t.Context(), speech.Sentence{Lang: s.Lang, Text: s.Text, Rate: k.Utterances[0].Rate})
			if err != nil {
				t.Fatal(err)
			}
			spoken += sound.Duration()
		}
		var quiet time.Duration
		for ; !warned(k) && quiet < time.Hour; quiet += time.Second {
			k.Wait(time.Second)
		}
		t.Logf("%s takes %v to say, and the warning comes after %v", id, spoken, quiet)
		if spoken < 30*time.Second || quiet < spoken+time.Minute {
			t.Errorf("%s: want a long speech, and a minute after it", id)
		}
		k.Wait(time.Minute)
		shows(t, k, "start")
	}
}

func TestNewsOfATicketDoesNotReadTheItemsAgain(t *testing.T) {
	allocationsWith := func(items int) float64 {
		k := newKiosk()
		for i := range items {
			k.Publish("", signage.ItemID(fmt.Sprint("item-", i)), kiosktest.Allowance())
		}
		touchAll(k, "tile:0", "take")
		before := k.Model
		events := kiosktest.Do(k.Office, k.Sent[0].Command, k.Now)
		return testing.AllocsPerRun(3, func() { flow.Update(before, feed.Update{State: k.Office, Events: events, Now: k.Now}) })
	}
	const items = 100
	if few, many := allocationsWith(1), allocationsWith(items); many > few+items {
		t.Errorf("got %v allocations with %d items, and %v with one", many, items, few)
	}
}
