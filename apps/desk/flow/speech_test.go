package flow_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/globalkeys"
	"okienko/apps/desk/flow/speech"
	. "okienko/apps/desk/flow/viewmodel"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/spoken"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/suite"
)

// listener is a clerk who only hears the desk.
type listener struct {
	*desktest.Desk
	t    *testing.T
	lang string
}

// listening returns a clerk at desk 1, with speech on and arrival assumed.
func listening(t *testing.T, lang string) listener {
	l := listener{desktest.New().OfferAppointments(), t, lang}
	l.AdoptPlan(func(p *plan.Plan) { p.Rules.AssumeArrival = true })
	l.Send(LanguageChosen{Lang: lang})
	l.SignIn("d1")
	l.Press(Speech)
	l.heard()
	return l
}

// heard returns the utterances since it was last called, without those that a later one has cut off.
func (l listener) heard() (text string, interrupts bool) {
	var all []string
	for _, i := range l.Intents {
		if s, is := i.(speech.Speak); is {
			if !s.After {
				all, interrupts = nil, true
			}
			all = append(all, s.Sentences...)
		}
	}
	l.Intents = nil
	l.t.Log(strings.Join(all, " | "))
	return strings.Join(all, " "), interrupts
}

// hears checks that some words are said in this order, and returns all that is said.
func (l listener) hears(words ...string) string {
	l.t.Helper()
	all, _ := l.heard()
	rest := all
	for _, w := range words {
		var found bool
		_, rest, found = strings.Cut(rest, spoken.Text(l.lang, w, nil))
		if !found {
			l.t.Errorf("%q is not in its place in %q", w, all)
			break
		}
	}
	return all
}

func (l listener) hearsNothing() {
	l.t.Helper()
	if all, interrupts := l.heard(); all != "" || interrupts {
		l.t.Errorf("got %q, or interrupts (%v), want silence", all, interrupts)
	}
}

func (l listener) comes(n int, lang string, needs ...queue.Need) {
	l.Do(queue.IssueTicket{Ticket: officetest.ID(900 + n), Service: "id", Source: queue.FromKiosk, Class: queue.Ordinary, Lang: lang,
		Needs: needs, Place: "k", NoPaper: true})
}

func TestAVisitByEar(t *testing.T) {
	for lang, w := range map[string]struct{ call, called, service, language, need, next, done, nobody string }{
		"pl": {"Wezwij A001, F2", "Wezwano A001", "Dowód osobisty", "język ukraiński", "Włącz pętlę", "Zakończ i wezwij A002", "A002: zakończono", "nikt nie czeka"},
		"en": {"Call A001, F2", "Called A001", "Identity card", "Ukrainian language", "hearing loop", "Finish and call A002", "A002 is finished", "nobody waiting"},
		"uk": {"A001, F2", "Викликано A001", "Посвідчення", "країнська", "петл", "A002", "A002:", "ніхто"},
	} {
		t.Run(lang, func(t *testing.T) {
			l := listening(t, lang)
			l.comes(1, "uk", queue.HearingLoop)
			l.hears(w.call, w.need)
			l.comes(2, "pl")
			l.Wait(time.Minute)
			l.hearsNothing()
			l.Press(Next)
			l.hears(w.called, w.service, w.language, w.need, w.next, "F2")
			l.Press(SayAgain)
			l.hears(w.called, w.service, w.next, "A002", "F3")
			l.Wait(5 * time.Second)
			l.Intents = nil
			l.Send(globalkeys.StepJob)
			if all := l.hears("A002", w.service); strings.Contains(all, "F2") || strings.Contains(all, spoken.Text(lang, "A001", nil)) {
				t.Errorf("after a key from another program it says %q, want neither F2 nor the last number", all)
			}
			l.Press(Finish)
			l.hears(w.done, w.nobody)
		})
	}
}

func TestSpeechIsOffUntilAskedForAndIsRemembered(t *testing.T) {
	l := listener{desktest.New(), t, "pl"}
	l.Send(NameTyped{Name: "Anna"})
	l.hearsNothing()
	l.Press(SayAgain)
	l.hears("Gdzie dziś pracujesz?", "Anna")
	l.Send(NameTyped{Name: "Anna K"})
	l.hearsNothing()
	l.Press(Speech)
	if !slices.Contains(l.Intents, Intent(speech.Voice{On: true})) {
		t.Errorf("the voice is not stored: %v", l.Intents)
	}
	l.hears("Mowa włączona.", "Anna K", "Wybierz stanowisko", "Shift F1")
	l.Send(SelectionMoved{By: 1})
	l.hears("Stanowisko 1")
	l.Press(SignIn)
	l.hears("Stanowisko 1", "Nikogo nie obsługujesz")
	l.Press(SpeechRate)
	if s := l.Intents[len(l.Intents)-1].(speech.Speak); s.Rate != 30 || !slices.Contains(l.Intents, Intent(speech.Voice{On: true, Rate: 30})) {
		t.Errorf("the next rate gives %v, want 30, spoken and stored", l.Intents)
	}
	l.Press(Speech)
	l.hears("Mowa wyłączona.")
	l.Press(Next)
	l.hearsNothing()

	if _, do := Update(New(Config{Voice: speech.Voice{On: true}}), feed.Tick{Now: desktest.Morning}); len(do) != 1 {
		t.Errorf("a desk that was left speaking starts with %v, want one utterance", do)
	}
}

func TestAPINIsNeverSpoken(t *testing.T) {
	l := listener{workingWithPINs(), t, "pl"}
	l.Press(Next)
	l.Press(Speech)
	l.Press(Lock)
	l.heard()
	l.Press(SayAgain)
	if all := l.hears("Okno zablokowane", "PIN", "Odblokuj, Enter"); strings.Contains(all, "Dowód") {
		t.Errorf("a locked window says %q, want nothing of the visit", all)
	}
	for i, digit := range "987" {
		l.Send(KeyTyped{Rune: digit})
		if all, _ := l.heard(); all != spoken.Text("pl", "Cyfry: "+string(rune('1'+i))+".", nil) {
			t.Errorf("a digit of the PIN says %q, want only the count of digits", all)
		}
	}
	l.Press(SignIn)
	l.hears("PIN")
}

func TestQuestionsByEar(t *testing.T) {
	l := listening(t, "pl")
	l.Press(Finish)
	l.hears("nikogo nie ma")
	l.Press(Finish)
	l.hears("nikogo nie ma")
	l.comes(1, "pl")
	l.Press(Next)
	l.heard()
	l.Press(Park)
	l.hears("Odłóż A001", "Aż wróci", "Odłóż, Enter", "15 minut, klawisz 2")
	l.Press(ParkForMe)
	l.hears("Tylko do mnie", "zaznaczone")
	l.Press(ParkForMe)
	l.hears("Tylko do mnie, także po ustalonym czasie, odznaczone")
	l.Press(Cancel)
	l.hears("Zamknięto.", "Dalej")
	l.Press(Cancel)
	if all, interrupts := l.heard(); all != "" || !interrupts {
		t.Errorf("Esc does not silence the voice: %q", all)
	}

	l.Press(Note)
	l.hears("A001", "Notatka, pole edycji", "Zapisz, Enter")
	for _, typed := range [][2]string{{"o", "o."}, {"ok", "k."}, {"ok ", "ok."}, {"ok @", "małpa."}, {"ok ", "Usunięto: małpa."},
		{"", "Puste pole."}, {"Brak zdjęcia", "Brak zdjęcia."}} {
		l.Send(FieldChanged{Text: typed[0]})
		if all, interrupts := l.heard(); all != typed[1] || !interrupts {
			t.Errorf("typing %q says %q, want %q at once", typed[0], all, typed[1])
		}
	}
	l.Press(Accept)
	l.hears("notatka zapisana")

	l.Press(Needs)
	l.hears("A001", "Wsparcie", "Do wyboru")
	l.Send(SelectionMoved{By: 1})
	l.hears("mów wolno", "1 z 8")
	l.Send(SelectionMoved{By: -1})
	l.hears("mów wolno")
	l.Press(Accept)
	l.hears("mów wolno lub pisz, zaznaczone")
	l.Press(Cancel)

	l.Press(WalkIn)
	l.hears("Wydaj bilet", "Sprawa", "Do wyboru", "Wydaj")
	l.Send(FieldChanged{Text: "żż"})
	l.hears("Nic nie znaleziono")
	l.Send(FieldChanged{Text: "dow"})
	l.hears("dow.", "Dowód osobisty")
	l.Press(Accept)
	l.hears("A002, Dowód osobisty", "czeka")
}

func TestListsByEar(t *testing.T) {
	l := listening(t, "pl")
	l.comes(1, "pl")
	l.comes(2, "en", queue.LargePrint)
	l.heard()
	l.Send(RowFocused{Ticket: officetest.ID(902)})
	l.hears("A002, Dowód osobisty", "język angielski, duży druk", "2 z 2", "Enter wzywa")
	l.Send(RowSelected{Ticket: officetest.ID(902)})
	l.Send(RowFocused{Ticket: officetest.ID(901)}) // the row has left the list
	l.Send(RowFocused{})
	l.hears("Wezwano A002")
	l.Press(ListParked)
	l.hears("Odłożone, 0")
	l.Send(speech.ControlFocused{Label: "Przerwa", Button: true})
	l.hears("Przerwa, przycisk")
	l.Press(More)
	l.Send(FieldChanged{Text: "mowa"})
	l.hears("Mowa, Control 8")
	l.Press(Accept)
	l.hears("Mowa wyłączona")
}

func TestEveryKeyIsAnsweredAloud(t *testing.T) {
	suite.Slow(t)
	for _, lang := range i18n.Codes() {
		for name, state := range deskStates() {
			for _, a := range All() {
				if len(Shortcut(a)) < 2 || a == Cancel || a == EraseDigit || a == CallForHelp || lang != "pl" && name != "serving" {
					continue
				}
				d := state()
				d.Send(LanguageChosen{Lang: lang})
				d.Press(Speech)
				d.Intents = nil
				d.Press(a)
				d.Wait(3 * time.Second)
				var all []string
				for _, i := range d.Intents {
					if s, is := i.(speech.Speak); is {
						all = append(all, s.Sentences...)
					}
				}
				if said := strings.Join(all, " "); said == "" || strings.Contains(said, "desk.voice") || strings.Contains(said, "<no value>") {
					t.Errorf("%s, %s: %s says %q, want a translated sentence", lang, name, a, said)
				}
			}
		}
	}
}

func TestCallsForHelpByEar(t *testing.T) {
	l := listening(t, "pl")
	l.Do(queue.TakeDesk{Desk: "d2", Clerk: "Jan"})
	l.Press(Note)
	l.Press(Search)
	l.heard()
	l.Do(queue.CallForHelp{Desk: "d2"})
	l.Send(FieldChanged{Text: "a"}) // typing on does not cut it off
	l.hears("Jan woła o pomoc", "Idę pomóc, Control H", "a.")
	l.Wait(time.Minute)
	l.hears("Jan woła o pomoc")
	l.Do(queue.EndHelp{Help: 1, Desk: "d2"})
	l.hears("Wołanie o pomoc zakończone")

	// The aggressor is at this desk, and may hear it.
	l.Press(CallForHelp)
	all := l.hears("Wysłano")
	for range 2 {
		l.Press(CallForHelp)
		all += l.hears("Wycofać?", "Tak, Enter")
	}
	l.Do(queue.AcceptHelp{Help: 2, Desk: "d2"})
	all += l.hears("Przyjęto")
	l.Press(SayAgain)
	all = strings.ToLower(all + l.hears("Przyjęto"))
	if strings.Contains(all, "pomoc") || strings.Contains(all, "alarm") || strings.Contains(all, "woła") {
		t.Errorf("the voice gives the call away: %q", all)
	}
}

func TestEvacuationAndLostContactByEar(t *testing.T) {
	l := listening(t, "pl")
	l.Do(signage.RaiseAlert{
		Alert: "fire", Title: signage.Text{PL: "Ewakuacja"}, Text: signage.Text{PL: "Wyjdź z budynku."},
		Level: signage.Red, Audience: signage.Audience{Everywhere: true}, Minutes: 5,
	})
	l.hears("Ewakuacja. Wyjdź z budynku.")
	l.Wait(time.Minute)
	l.hearsNothing()
	l.Do(signage.EndAlert{Alert: "fire"})
	l.hears("Koniec alarmu: Ewakuacja")
	l.Disconnect(time.Second)
	l.hears("Dane nieaktualne")
	l.Send(feed.Contact{Current: true})
	l.hears("Łączność wróciła")
}

func TestASlowAnswerAndASilentMachine(t *testing.T) {
	l := listening(t, "pl")
	l.comes(1, "pl")
	l.heard()
	l.DefersAnswers = true
	l.Press(Next)
	l.hearsNothing()
	l.Wait(3 * time.Second)
	l.hears("Czekamy na odpowiedź")
	l.AnswerPending()
	l.hears("Wezwano A001")
	for _, failed := range []bool{true, false} {
		l.Send(speech.PlaybackEnded{Failed: failed})
		l.Wait(time.Millisecond)
		l.hearsNothing()
		if shown := slices.ContainsFunc(l.Screen().Notices, func(n Notice) bool { return n.Text.Key == "desk.voice.cannot" }); shown != failed {
			t.Errorf("speech has failed: %v; the window says so: %v, want both or neither", failed, shown)
		}
	}
}

func TestTheWindowSaysWhereOneIsWhenItComesForward(t *testing.T) {
	l := listening(t, "pl")
	l.Issue("id", 5, queue.Ordinary)
	l.Press(Bar)
	l.Send(globalkeys.StepJob)
	l.heard()
	l.Send(globalkeys.WindowJob)
	l.hears("Stanowisko", "A001", "Zakończ, F2")
}
