package flow_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/apps/kiosk/flow"
	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/spoken"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
	"okienko/test/kit/property"
	"okienko/test/kit/suite"
)

var fiveKeys = []flow.Key{flow.Next, flow.Prev, flow.Select, flow.Back, flow.Help}

// speaking returns a kiosk that has voices.
func speaking() *kiosktest.Kiosk {
	k := newKiosk()
	k.InstallVoices(languages...)
	return k
}

// listening returns a kiosk with headphones in, whose welcome is over.
func listening() *kiosktest.Kiosk {
	k := speaking()
	k.PlugHeadphones(true)
	k.Heard()
	return k
}

// aloud returns a catalogue text as it is said, without its final mark.
func aloud(lang string, t phrase.Text) string {
	return strings.TrimRight(spoken.Text(lang, i18n.Localize(lang, t), nil), ".:")
}

// says checks that the catalogue's text for each key was said since the last call of Heard.
func says(t *testing.T, k *kiosktest.Kiosk, keys ...string) {
	t.Helper()
	heard := k.Heard()
	for _, key := range keys {
		if want := aloud(k.Lang(), phrase.T(key)); !strings.Contains(heard, want) {
			t.Errorf("%q is not in %q", want, heard)
		}
	}
}

func centre(k *kiosktest.Kiosk, id string) (x, y float32) {
	it, _ := k.Screen().Item(id)
	return it.Rect.X + it.Rect.W/2, it.Rect.Y + it.Rect.H/2
}

// hold rests a finger on an item until speech begins.
func hold(k *kiosktest.Kiosk, id string) {
	x, y := centre(k, id)
	k.SendFinger(flow.FingerDown, x, y)
	k.Wait(3 * time.Second)
	k.SendFinger(flow.FingerUp, x, y)
	k.Tap(id)
}

// R18
func TestSpeechBeginsWithoutSight(t *testing.T) {
	ways := map[string]func(*kiosktest.Kiosk){
		"headphones":       func(k *kiosktest.Kiosk) { k.PlugHeadphones(true) },
		"a keypad's jack":  func(k *kiosktest.Kiosk) { k.PressStroke("F15") },
		"a resting finger": func(k *kiosktest.Kiosk) { hold(k, "tile:0") },
	}
	for _, key := range append(fiveKeys, flow.Louder, flow.Slower) {
		ways[string(key)] = func(k *kiosktest.Kiosk) { k.Press(key) }
	}
	for name, begin := range ways {
		t.Run(name, func(t *testing.T) {
			k := speaking()
			begin(k)
			if heard := k.Heard(); !strings.HasPrefix(heard, "Tu biletomat.") || !strings.Contains(heard, "Dowód osobisty") {
				t.Errorf("it says %q, want the welcome and the first service", heard)
			}
			shows(t, k, "start")
		})
	}
}

func TestWhoOnlyTouchesIsNeverSpokenTo(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		k := speaking()
		for range 20 {
			r := rapid.SampledFrom(k.Screen().Items).Draw(t, "item").Rect
			k.TapAt(r.X+r.W/2, r.Y+r.H/2)
			k.Wait(time.Duration(rapid.IntRange(0, 30).Draw(t, "seconds")) * time.Second)
			k.Settle()
		}
		if heard := k.Heard(); heard != "" {
			t.Fatal(heard)
		}
	})
}

// unspeakable matches what the tables for the ear should have rewritten.
var unspeakable = regexp.MustCompile(`[0-9{}_<>]|\b[a-z]+\.[a-z]+\b`)

// R14, R23, R42: whatever happens, every key gets an answer in the screen's language, which names
// the screen if that is new and the focus if that has moved.
func TestEveryKeyIsAnswered(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		k := listening()
		if rapid.Bool().Draw(t, "appointment") {
			k.Office = kiosktest.OfficeWithBookings()
			k.SendEvents()
			k.Choose("arrive")
		}
		for range rapid.IntRange(1, 40).Draw(t, "steps") {
			if rapid.IntRange(0, 4).Draw(t, "office") == 0 {
				k.Settle()
			}
			k.Heard()
			before := k.Screen()
			k.Press(rapid.SampledFrom(fiveKeys).Draw(t, "key"))
			if len(k.Utterances) == 0 {
				t.Fatalf("silence after a key on %s at %s", before.Name, before.Focus)
			}
			last := k.Utterances[len(k.Utterances)-1].Sentences
			heard, s := k.Heard(), k.Screen()
			if strings.Contains(heard, aloud(last[0].Lang, phrase.T("speech.goodbye"))) {
				return
			}
			if unspeakable.MatchString(heard) || last[len(last)-1].Lang != k.Lang() {
				t.Fatalf("in %s it says %q", k.Lang(), heard)
			}
			isWelcome := strings.HasPrefix(heard, aloud(k.Lang(), phrase.T("kiosk.say_welcome"))) // it replaces the first title
			if s.Name != before.Name && !isWelcome && !strings.Contains(heard, aloud(k.Lang(), s.Title)) {
				t.Fatalf("%s appears with %q", s.Name, heard)
			}
			it, _ := s.Item(s.Focus)
			if name := aloud(k.Lang(), it.Label); s.Focus != before.Focus && !strings.HasPrefix(it.ID, "lang:") && !strings.Contains(heard, name) {
				t.Fatalf("%q gets the focus with %q", name, heard)
			}
		}
	})
}

func TestAButtonThatWaitsForTheOfficeIsAnsweredAtOnce(t *testing.T) {
	for button, way := range map[string][]string{
		"unbook":    {"tile:0", "come-back"},
		"give-back": {"tile:0", "take", "wrong-ticket"},
	} {
		k := queuedKiosk(kiosktest.OfficeWithLongQueue())
		k.InstallVoices(languages...)
		k.PlugHeadphones(true)
		for _, id := range way {
			k.Choose(id)
			k.Settle()
			k.Wait(2 * time.Second)
		}

		k.Choose(button)
		says(t, k, "kiosk.moment")
	}
}

// R16, R24: on each screen for residents, the Help key reads every message, and Next every control.
func TestEveryScreenIsReadOut(t *testing.T) {
	suite.Slow(t)
	for _, scene := range kiosktest.Scenes() {
		for _, lang := range languages {
			if !suite.OneIn(3, scene.Name, lang) {
				continue
			}
			k := scene.Play(panel, lang)
			if scene.Page == "ticket" { // speech that begins at a ticket does not read it
				k = scene.Listening().Play(panel, lang)
			}
			if _, warns := k.Screen().Item("stay"); warns || slices.Contains(append(staffPages, "mute"), scene.Page) {
				continue
			}
			k.InstallVoices(languages...)
			k.PlugHeadphones(true)
			k.Heard()
			k.Press(flow.Help)
			s := k.Screen()
			for range s.Items {
				k.Now = k.Now.Add(k.Config().DoubleTouch)
				k.Send(flow.KeyPressed{Key: flow.Next, Now: k.Now})
			}
			heard := k.Heard()
			if unspeakable.MatchString(heard) {
				t.Errorf("%s in %s: %q", scene.Name, lang, heard)
			}
			for _, it := range s.Items {
				read := it.Role == screen.Heading || it.Role == screen.Message || it.Role.IsOperable() && !it.Off && !strings.HasPrefix(it.ID, "lang:")
				if want := aloud(k.Lang(), it.Label); read && !strings.Contains(heard, want) {
					t.Errorf("%s in %s: %q is not in %q", scene.Name, lang, want, heard)
				}
			}
		}
	}
}

// R12
func TestTheEndOfTheListIsAnnounced(t *testing.T) {
	k := listening()
	k.Press(flow.Prev)
	says(t, k, "speech.from_end")
	k.Press(flow.Next)
	says(t, k, "speech.from_start")
}

// R17
func TestAKeyOrFingerStopsSpeechAndHelpRepeats(t *testing.T) {
	k := listening()
	k.Send(flow.Interrupted{})
	k.SendFinger(flow.FingerDown, 1, 1) // on no item
	if !slices.Equal(k.Other, []flow.Intent{flow.StopSpeech{}}) || k.Utterances[0].After {
		t.Errorf("it did %+v and said %+v, want the speech stopped and then replaced", k.Other, k.Utterances)
	}
	says(t, k, "speech.nothing_here")
	k.SendFinger(flow.FingerUp, 1, 1)
	k.Choose("tile:0")
	if k.Utterances[0].After {
		t.Error("the answer to a key waits")
	}
	first := k.Heard()
	k.Press(flow.Help)
	if again := k.Heard(); again == "" || !strings.HasSuffix(first, again) {
		t.Errorf("%q is repeated as %q", first, again)
	}
}

// R21, R28
func TestVolumeAndRateLastOneVisit(t *testing.T) {
	k := listening()
	after := func(key flow.Key, times int) flow.Speak {
		for range times {
			k.Press(key)
		}
		return k.Utterances[len(k.Utterances)-1]
	}
	usual, loudest, quietest := after(flow.Help, 1), after(flow.Louder, 12), after(flow.Quieter, 12)
	if loudest.Gain > 0 || loudest.Gain-quietest.Gain < 18 || loudest.Gain-usual.Gain < 12 {
		t.Errorf("from %v to %v dB, at first %v, want a range of 18 dB, 12 of them above the first", quietest.Gain, loudest.Gain, usual.Gain)
	}
	if got := quietest.Sentences[0].Text; got != "Głośność jeden z dziewięciu." {
		t.Errorf("it says %q, want %q", got, "Głośność jeden z dziewięciu.")
	}
	if slow, fast := after(flow.Slower, 9), after(flow.Faster, 9); slow.Rate >= 0 || fast.Rate <= 0 {
		t.Errorf("rates from %d to %d, want one below zero and one above", slow.Rate, fast.Rate)
	}
	k.Choose("help")
	k.Choose("voice:" + string(flow.Louder))
	if got := k.Utterances[len(k.Utterances)-1].Gain; got <= quietest.Gain {
		t.Errorf("five keys do not change the volume: %v, want more than %v", got, quietest.Gain)
	}
	k.PlugHeadphones(false)
	k.PlugHeadphones(true)
	if next := after(flow.Help, 1); next.Gain != usual.Gain || next.Rate != 0 {
		t.Errorf("the next person hears %+v, want the default volume and rate", next)
	}
}

// R19, R32: the loudspeaker says nothing to a person with priority and a need that it does not say
// to others.
func TestPrivateChoicesGoToHeadphonesAlone(t *testing.T) {
	visit := func(plugged bool, presses int) string {
		k := speaking()
		k.PlugHeadphones(plugged)
		k.Press(flow.Help)
		k.Choose("tile:0")
		heard := ""
		for _, id := range []string{"favour", "needs", "need:hearing_loop"} {
			k.Focus(id)
			for range presses {
				k.Heard()
				k.Press(flow.Select)
				if id == "needs" {
					break
				}
			}
			k.Press(flow.Help)
			for _, s := range k.Utterances {
				if s.Headphones != plugged {
					t.Errorf("with headphones %v: %+v", plugged, s)
				}
			}
			heard += k.Heard()
		}
		return heard
	}
	off := visit(false, 2)
	for sentence := range strings.SplitSeq(visit(false, 1), ".") {
		if !strings.Contains(off, sentence) {
			t.Errorf("the loudspeaker gives away %q", sentence)
		}
	}
	if on := visit(true, 1); on == visit(true, 2) || !strings.Contains(on, "włączony") {
		t.Errorf("the headphones say %q, want the state of the switch", on)
	}
}

func TestPullingOutTheHeadphonesSilencesTheKiosk(t *testing.T) {
	k := listening()
	k.Choose("tile:0")
	k.Heard()
	k.PlugHeadphones(false)
	k.Wait(time.Minute)
	if heard := k.Heard(); heard != "" || !slices.Contains(k.Other, flow.Intent(flow.StopSpeech{})) {
		t.Errorf("it says %q, did %+v, want silence", heard, k.Other)
	}
}

// R27
func TestAListenerHasMoreTime(t *testing.T) {
	k := listening()
	k.Choose("tile:0")
	k.Heard()
	k.Wait(2 * time.Minute)
	for range 10 {
		if heard := k.Heard(); heard != "" {
			t.Fatalf("too early: %q, want nothing", heard)
		}
		k.Wait(10 * time.Second)
		says(t, k, "speech.still_there")
		k.Wait(15 * time.Second)
		k.Press(flow.Select)
		shows(t, k, "before")
		k.Heard()
		k.Wait(2 * time.Minute)
	}
	k.Wait(time.Minute)
	says(t, k, "speech.goodbye", "speech.take_headphones")
	shows(t, k, "start")
}

// R23
func TestALanguageWithoutAVoiceIsSpokenInPolish(t *testing.T) {
	k := newKiosk()
	k.InstallVoices("pl", "en")
	k.Touch("lang:uk")
	k.PlugHeadphones(true)
	if heard := k.Heard(); !strings.Contains(heard, "Mówię po polsku") || !strings.Contains(heard, "Dowód osobisty") {
		t.Error(heard)
	}
}

func TestAKioskWithoutAVoiceSaysSo(t *testing.T) {
	k := newKiosk()
	k.InstallVoices()
	k.PlugHeadphones(true)
	shows(t, k, "mute")
	k.Settle()
	if mute := k.Office.Queue.Mute; !slices.Equal(mute, []string{"k1"}) {
		t.Errorf("staff are told of %v, want %v", mute, []string{"k1"})
	}
	k.InstallVoices("pl")
	k.Settle()
	if mute, n := k.Office.Queue.Mute, len(sent[queue.ReportSpeech](k)); len(mute) > 0 || n != 2 {
		t.Errorf("staff are still told of %v, after %d reports, want nobody, after 2", mute, n)
	}
}

// R61
func TestSpeechReturnsAfterARestart(t *testing.T) {
	k := speaking()
	k.PressStroke("F15")
	restarted := kiosktest.NewKiosk(withSettings(k), kiosktest.Office())
	restarted.Wait(time.Minute)
	restarted.InstallVoices(languages...)
	if len(restarted.Utterances) != 1 || !restarted.Utterances[0].Headphones {
		t.Errorf("it says %+v, want one utterance in the headphones", restarted.Utterances)
	}
}

// R29: sliding reads, lifting does nothing, and a double tap anywhere chooses.
func TestExploringByTouch(t *testing.T) {
	k := speaking()
	hold(k, "tile:0")
	says(t, k, "kiosk.say_touch")
	doubleTap := func() {
		k.Wait(time.Second)
		x, y := centre(k, "contrast")
		k.TapAt(x, y)
		k.TapAt(x, y)
	}
	slideTo := func(id string) {
		k.Wait(time.Second)
		k.SendFinger(flow.FingerDown, 1, 1)
		x, y := centre(k, id)
		k.SendFinger(flow.FingerMoved, x, y)
		k.SendFinger(flow.FingerMoved, x+1, y)
		k.SendFinger(flow.FingerUp, x+1, y)
		k.Tap(id)
	}
	slideTo("tile:2")
	if heard := k.Heard(); strings.Count(heard, "Podatki") != 1 {
		t.Errorf("it says %q, want Podatki once", heard)
	}
	shows(t, k, "start")
	doubleTap()
	shows(t, k, "before")
	slideTo("take")
	doubleTap()
	if issues := sent[queue.IssueTicket](k); len(issues) != 1 || issues[0].Service != "podatki" || k.Style().Contrast {
		t.Errorf("it sent %+v in %+v, want one ticket for podatki, without contrast", issues, k.Style())
	}
}

func TestTapsFarApartChooseNothing(t *testing.T) {
	k := speaking()
	hold(k, "tile:0")
	k.Wait(time.Second)
	for i := range 5 {
		k.TapAt(2+float32(i%2)*(panel.W-4), 2)
	}
	shows(t, k, "start")
	if label(k, "mark") != "kiosk.exploring" {
		t.Errorf("the header says %s, want %q", label(k, "mark"), "kiosk.exploring")
	}
}

func TestATouchWorksAsUsualAfterABumpedKey(t *testing.T) {
	k := speaking()
	k.Press(flow.Select)
	k.Heard()
	k.Wait(time.Second)
	k.TapAt(centre(k, "tile:1"))
	if s, heard := k.Screen(), k.Heard(); s.Title.Literal != "Urząd Stanu Cywilnego" || heard != "" {
		t.Errorf("it shows %+v, says %q, want the civil registry and silence", s.Title, heard)
	}
	k.Press(flow.Next)
	says(t, k, "kiosk.say_welcome")
}

func TestAListenerWithoutHeadphonesCanAskToHearEverything(t *testing.T) {
	k := speaking()
	for _, id := range []string{"tile:0", "help", "voice:aloud", "favour"} {
		k.Choose(id)
	}
	says(t, k, "speech.is_on")
}

func TestOneBackTooManyKeepsTheLanguage(t *testing.T) {
	k := listening()
	k.Press(flow.Back)
	k.Choose("tile:0")
	k.Press(flow.Back)
	k.Press(flow.Back)
	if k.Lang() != "en" {
		t.Errorf("speaks %s, want %q", k.Lang(), "en")
	}
}

func TestALeftTicketIsNotReadAsTheListeners(t *testing.T) {
	k := speaking()
	for _, id := range []string{"tile:0", "needs", "need:fetch_me", "take"} {
		k.Touch(id)
	}
	k.Settle()
	k.Wait(5 * time.Second)
	k.PlugHeadphones(true)
	if heard := k.Heard(); !strings.Contains(heard, "ktoś już wziął") || strings.Contains(heard, "Twój numer") || strings.Contains(heard, "po Ciebie") {
		t.Errorf("it says %q, want only that somebody has taken a ticket", heard)
	}
	k.Press(flow.Select)
	says(t, k, "kiosk.say_welcome")
	k.Choose("tile:0")
	k.Choose("take")
	k.Settle()
	if !strings.Contains(k.Heard(), "Twój numer") {
		t.Error("the listener's own ticket is not read")
	}
}

func TestAListenersChoicesLeaveWithTheHeadphones(t *testing.T) {
	k := listening()
	k.Choose("tile:0")
	k.Choose("favour")
	k.PlugHeadphones(false)
	shows(t, k, "start")
}

func TestADoubleTapChoosesWhatWasRead(t *testing.T) {
	k := speaking()
	doubleTap := func(id string) {
		k.Wait(time.Second)
		x, y := centre(k, id)
		k.TapAt(x, y)
		k.TapAt(x, y)
	}

	hold(k, "tile:2")
	if heard := k.Heard(); !strings.Contains(heard, "Podatki") || strings.Contains(heard, "Dowód") {
		t.Errorf("it says %q, want only the service that is held", heard)
	}
	doubleTap("tile:1")
	says(t, k, "kiosk.take")
	doubleTap("back")
	if issues := sent[queue.IssueTicket](k); len(issues) != 1 || issues[0].Service != "podatki" {
		t.Errorf("it sent %+v, want one ticket for podatki", issues)
	}
}

func TestAFingerHeldOnNoControlBeginsAtTheFirstService(t *testing.T) {
	k := speaking()
	hold(k, "title")
	if heard := k.Heard(); !strings.Contains(heard, "Dowód") {
		t.Errorf("it says %q, want the first service", heard)
	}
	k.Wait(time.Second)
	x, y := centre(k, "tile:2")
	k.TapAt(x, y)
	k.TapAt(x, y)
	if title := k.Screen().Title.Literal; !strings.Contains(title, "Dowód") {
		t.Errorf("it shows %q, want the service that it has read", title)
	}
}

func TestASwitchIsConfirmedWhereverTheDoubleTapLands(t *testing.T) {
	k := speaking()
	k.Touch("tile:2")
	hold(k, "favour")
	k.Wait(time.Second)
	k.TapAt(centre(k, "favour"))
	k.Wait(time.Second)
	k.TapAt(centre(k, "contrast"))
	k.Heard()
	k.TapAt(centre(k, "contrast"))
	says(t, k, "speech.changed")
}

func TestAKeypadsUserHearsThatATouchEndsSpeech(t *testing.T) {
	k := speaking()
	k.Press(flow.Next)
	k.Press(flow.Next)
	k.Wait(time.Second)
	k.TapAt(centre(k, "tile:2"))
	says(t, k, "speech.goodbye")
}
