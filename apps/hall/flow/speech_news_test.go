package flow

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/internal/status/feed"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// listen lets time pass with a loudspeaker that ends each sound within a step, and returns the news that it played.
func (s *town) listen(d time.Duration) (news []PlayChime) {
	for end := s.now.Add(d); s.now < end; {
		s.now = s.now.Add(5 * time.Second)
		for s.tell(feed.Tick{Now: s.now}); len(s.did) > 0; s.did = s.did[1:] {
			if play, is := s.did[0].(PlayChime); is {
				if play.Yields {
					news = append(news, play)
				}
				s.tell(ChimeDone{Call: play.Call, Heard: true})
				s.tell(SpeechDone{Call: play.Call})
			}
		}
	}
	return news
}

func (s *town) saysWithin(d time.Duration, want ...string) {
	s.Helper()
	var got []string
	for _, play := range s.listen(d) {
		got = append(got, play.Speech[0].Text)
	}
	if !slices.Equal(got, want) {
		s.Errorf("got  %q\nwant %q", got, want)
	}
}

func (s *town) do(commands ...queue.Command) {
	s.Helper()
	for _, c := range commands {
		s.mustApply(c)
	}
	s.news()
}

// waitingTown has one clerk, who has just called A001, while A002 waits.
func waitingTown(t *testing.T, change func(*plan.Plan), needs ...queue.Need) *town {
	s := speakingTown(t, change)
	s.do(queue.LeaveDesk{Desk: "d2"}, queue.LeaveDesk{Desk: "d3"}, queue.LeaveDesk{Desk: "d4"})
	s.listen(catchUpDuration)
	s.callIn("pl", "d1", needs...)
	s.join("pl", needs...)
	s.saysWithin(5 * time.Second)
	return s
}

func (s *town) join(lang string, needs ...queue.Need) {
	s.next++
	s.do(queue.IssueTicket{Ticket: ticketID(s.next), Service: "a1", Class: queue.Ordinary, Source: queue.FromKiosk, Lang: lang, Needs: needs})
}

func (s *town) leave() {
	s.visit("d1")
	s.do(queue.LeaveDesk{Desk: "d1"})
}

// closeIn moves the end of the hours.
func (s *town) closeIn(d time.Duration) {
	s.state.Queue.Day.Closes = s.now.Add(d)
	s.news()
}

var noCards = queue.ShowMessage{Hall: "h", Text: plan.Names{PL: "Dziś nie wydajemy dowodów", UK: "Сьогодні не видаємо посвідчень"}}

const (
	saysNoCards = "Dziś nie wydajemy dowodów."
	saysQueue   = "Kolejka a. Meldunki. "
	saysNobody  = saysQueue + "Nikt teraz nie przyjmuje. Zapytaj pracownika."
	saysRisk    = saysQueue + "Możemy dziś nie zdążyć przyjąć wszystkich."
	saysClosed  = "Dziś już nikogo nie wezwiemy. Bilet a, zero zero dwa. Podejdź do pracownika albo przyjdź innego dnia po nowy bilet."
)

// allNews has an event in a waitingTown for each kind of news.
var allNews = map[string]struct {
	happen func(*town)
	said   string
}{
	"a message": {func(s *town) { s.do(noCards) }, saysNoCards},
	"a withdrawn call": {
		func(s *town) { s.do(queue.Undo{Desk: "d1"}) },
		"Bilet a, zero zero jeden. Poczekaj na swój numer. Wezwiemy Cię ponownie.",
	},
	"an unanswered call": {func(s *town) { s.do(queue.ReportAbsent{Desk: "d1"}) }, "Bilet a, zero zero jeden. Wezwiemy Cię ponownie."},
	"a missed call": {
		func(s *town) { s.state.Queue.Tickets[0].Calls = 9; s.do(queue.ReportAbsent{Desk: "d1"}) },
		"Bilet a, zero zero jeden. Wezwanie minęło. Zapytaj pracownika.",
	},
	"nobody serves": {(*town).leave, saysNobody},
	"a break": {
		func(s *town) {
			s.visit("d1")
			s.do(queue.BeginBreak{Desk: "d1", What: queue.Rest, Until: morning.Add(30 * time.Minute)})
		},
		saysQueue + "Przerwa do dziesiątej.",
	},
	"a pause": {
		func(s *town) { s.do(failedRegister) },
		"Kolejka a. Meldunek. Nowe bilety są wstrzymane do jedenastej. Powód: awaria rejestru. Obsługa może się opóźnić. Twój bilet zachowuje miejsce w kolejce.",
	},
	"the midday break": {
		func(s *town) {
			s.now = morning.Add(time.Minute)
			s.state.Queue.Day.Break = queue.Interval{From: s.now, To: morning.Add(30 * time.Minute)}
			s.leave()
		},
		"Przerwa do dziesiątej. Twój bilet zachowuje miejsce w kolejce.",
	},
	"an absence": {
		func(s *town) {
			today, p := calendar.DateOf(s.now.Time(), warsaw), &s.state.Queue.Plan
			for _, d := range p.Desks {
				p.Absences = append(p.Absences, plan.Absence{Desk: d.ID, From: today, To: today})
			}
			s.leave()
		},
		saysQueue + "Czynne od dwudziestego czwartego listopada. Zapytaj pracownika.",
	},
	"a risk":                {func(s *town) { s.closeIn(0) }, saysRisk},
	"the last desk is left": {func(s *town) { s.leave(); s.closeIn(0) }, saysClosed},
	"the day is closed":     {func(s *town) { s.visit("d1"); s.do(queue.CloseDay{}) }, saysClosed},
	"no connection": {
		func(s *town) { s.tell(feed.Contact{Since: s.now}) },
		"Wzywamy głosem. Poczekaj, aż wezwie Cię pracownik.",
	},
}

func TestWhatIsShownIsSaidOnce(t *testing.T) {
	for name, c := range allNews {
		t.Run(name, func(t *testing.T) {
			for _, layout := range []Layout{WholeHall, NextTen} {
				s := waitingTown(t, func(p *plan.Plan) { p.Halls[0].Announce = plan.SpokenTwice })
				s.m.config.Layout = layout
				c.happen(s)
				s.saysWithin(2*time.Minute, c.said)
				s.tell(feed.Contact{Since: s.now})
				s.listen(20 * time.Second)
				s.tell(feed.Contact{Current: true})
				s.saysWithin(5 * time.Minute)
			}
		})
	}
}

// Whoever adds to the board must decide whether it is said.
func TestEachPartOfTheBoardIsSaidOrIsNoNews(t *testing.T) {
	const said = "Scene Message Translations Calls CallAgain Caption Queues Upcoming Greeting Stale "
	const noNews = "Layout Lang Contrast Zoned Minute Office Hall Brand Turn Problems PhoneAddress Series LegibleSize CalendarNotice CalendarNotices TodaysNotice TodaysNotices ByRoom CallOrder Recent"
	for _, f := range reflect.VisibleFields(reflect.TypeFor[Board]()) {
		if !slices.Contains(strings.Fields(said+noNews), f.Name) {
			t.Errorf("Board.%s is new: if it tells residents something, add it to shownNews and allNews; then list it here", f.Name)
		}
	}
}

func TestARestartRepeatsNoNews(t *testing.T) {
	for name, c := range allNews {
		t.Run(name, func(t *testing.T) {
			s, old := waitingTown(t, nil), waitingTown(t, nil)
			c.happen(s)
			s.listen(2 * time.Minute)
			s.m = New(hallConfig)
			s.tell(VoicesFound{Languages: languages})
			s.tell(feed.Update{State: old.state, Now: s.now})
			s.pass(time.Second)
			s.news()
			s.saysWithin(5 * time.Minute)
		})
	}
}

func TestNewsKeepsToWishesForSilence(t *testing.T) {
	for name, c := range allNews {
		t.Run(name, func(t *testing.T) {
			overDesk := waitingTown(t, nil)
			overDesk.m.config.Layout = OverDesk
			towns := []*town{overDesk, waitingTown(t, func(p *plan.Plan) { p.Halls[0].Announce = plan.ChimeOnly })}
			if c.said != saysNoCards { // that is for everybody
				towns = append(towns, waitingTown(t, nil, queue.WithoutVoice))
			}
			for _, s := range towns {
				c.happen(s)
				s.saysWithin(2 * time.Minute)
			}
		})
	}
}

func TestNewsIsAsLoudAsACallAndInItsListenersLanguages(t *testing.T) {
	s := waitingTown(t, func(p *plan.Plan) { p.Halls[0].QuietHours = calendar.Span{From: 9 * 60, To: 11 * 60} })
	s.join("uk")
	s.join("en") // staff have not written it in English
	s.do(noCards)
	want := []PlayChime{
		{Call: newsCall, Gain: quietGain, Yields: true, Speech: []Sentence{{newsCall, "pl", saysNoCards}}},
		{Call: newsCall, Gain: quietGain, Yields: true, Speech: []Sentence{{newsCall, "uk", noCards.Text.UK + "."}}, NoChime: true},
	}
	if got := s.listen(time.Minute); !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestNewsNeitherPrecedesNorDelaysACall(t *testing.T) {
	s := speakingTown(t, nil)
	s.do(noCards)
	s.callIn("pl", "d1")
	s.tell(ChimeDone{Call: 1, Heard: true})
	s.pass(6 * time.Second)
	s.hears(fullChime, firstCall, "sounded 1")
	s.tell(SpeechDone{Call: 1})
	s.hears(fullChime, "pl: "+saysNoCards)
	s.callIn("pl", "d2") // while that is being said
	s.hears(fullChime, secondCall)
	s.tell(SpeechDone{Call: newsCall})
	s.tell(ChimeDone{Call: 2, Heard: true})
	s.hears("sounded 2")
	s.tell(SpeechDone{Call: 2})
	s.saysWithin(5*time.Minute, saysNoCards)
}

func TestABusyHallDoesNotStammer(t *testing.T) {
	s, begun := speakingTown(t, nil), 0
	s.do(noCards)
	for no := range uint64(30) {
		s.callIn("pl", "d1")
		s.tell(ChimeDone{Call: no + 1, Heard: true})
		s.tell(SpeechDone{Call: no + 1})
		s.pass(10 * time.Second)
		if s.m.news.isSpeaking() {
			begun++
		}
		s.visit("d1")
	}
	if begun > 5 {
		t.Errorf("between 30 calls the message was begun %d times, want at most 5", begun)
	}
	s.did = nil
	s.saysWithin(5*time.Minute, saysNoCards)
}

func TestNewsWaitsForAnAlertAndForSound(t *testing.T) {
	s := waitingTown(t, nil)
	s.do(noCards)
	s.m.covered = true
	s.saysWithin(time.Minute)
	s.m.covered, s.m.noSound = false, true
	s.saysWithin(time.Minute)
	s.tell(SoundState{On: true})
	s.saysWithin(time.Minute, saysNoCards)
}

func TestACallThatWasNotHeardIsWithdrawnInSilence(t *testing.T) {
	s := speakingTown(t, nil)
	s.callIn("pl", "d1")
	s.callIn("pl", "d2")
	s.do(queue.Undo{Desk: "d2"})
	s.saysWithin(time.Minute)
}

func TestAnOrdinaryDayHasNoNews(t *testing.T) {
	s := waitingTown(t, nil)
	for range 60 {
		s.saysWithin(6 * time.Minute)
		s.leave() // a colleague takes over
		s.saysWithin(40 * time.Second)
		s.do(queue.TakeDesk{Desk: "d1", Clerk: "clerk1"}, queue.CallNext{Desk: "d1"})
		s.join("pl")
	}
	s.visit("d1")
	s.do(queue.CallNext{Desk: "d1"})
	s.leave()
	s.saysWithin(2 * time.Hour) // past closing time
	s.do(queue.CloseDay{})
	s.tell(feed.Contact{Since: s.now})
	s.saysWithin(5 * time.Minute)
}

func TestAWaveringRiskIsSaidOnce(t *testing.T) {
	s := waitingTown(t, nil)
	waver := func(lasts time.Duration, want ...string) {
		t.Helper()
		s.closeIn(0)
		if !strings.Contains(s.facts(), "nie zdążyć") {
			t.Fatalf("the board says %q, want the risk", s.facts())
		}
		s.saysWithin(lasts, want...)
		s.closeIn(5 * time.Hour)
		s.saysWithin(20 * time.Second)
	}
	waver(40 * time.Second)
	waver(40 * time.Second)
	waver(2*time.Minute, saysRisk)
	for range 6 {
		waver(2 * time.Minute)
	}
}

func TestNewsThatComesBackIsSaidToThoseWhoHaveNotHeardIt(t *testing.T) {
	s := waitingTown(t, nil)
	s.leave()
	s.saysWithin(2*time.Minute, saysNobody)
	s.do(queue.TakeDesk{Desk: "d1", Clerk: "clerk1"}, queue.CallNext{Desk: "d1"})
	s.join("pl")
	s.saysWithin(time.Minute)
	s.leave()
	s.saysWithin(5 * time.Minute)
	s.saysWithin(time.Hour, saysNobody)
}

func TestAMessageIsSaidAgainForNewcomers(t *testing.T) {
	s := speakingTown(t, nil)
	s.do(noCards)
	s.saysWithin(time.Hour, saysNoCards)

	s.join("pl")
	s.saysWithin(30 * time.Second)
	s.do(queue.CallNext{Desk: "d1"}) // the clerk tells them
	s.join("pl", queue.WithoutVoice)
	s.saysWithin(2 * time.Minute)
	s.do(queue.CallNext{Desk: "d2"})

	s.join("uk")
	s.saysWithin(30 * time.Second) // they still wear the kiosk's headphones
	s.saysWithin(time.Minute, saysNoCards, noCards.Text.UK+".")
	s.visit("d1")
	s.do(queue.CallNext{Desk: "d1"})

	s.join("pl")
	count := func(d time.Duration) int {
		return len(slices.DeleteFunc(s.listen(d), func(p PlayChime) bool { return p.Speech[0].Text != saysNoCards }))
	}
	if early, due, later := count(9*time.Minute), count(2*time.Minute), count(time.Hour); early != 0 || due != 1 || later != 0 {
		t.Errorf("it was said %d times before ten minutes, %d times then and %d times later, want 0, 1 and 0", early, due, later)
	}
}
