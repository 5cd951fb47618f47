package queuetext_test

import (
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/test/kit/suite"
)

var (
	numbers = regexp.MustCompile(`\d+½?`)
	inHours = regexp.MustCompile(`godz|hour| h$|год`)
	upTo    = regexp.MustCompile(`^(do|up to|до) `)
)

// read returns the minutes that a reader takes from a wait.
func read(text string) (from, to int) {
	found := numbers.FindAllString(text, -1)
	if found == nil {
		return 0, 0
	}
	minutes := func(number string) int {
		whole, half := strings.CutSuffix(number, "½")
		n, _ := strconv.Atoi(whole)
		switch {
		case half:
			return n*60 + 30
		case inHours.MatchString(text):
			return n * 60
		}
		return n
	}
	if upTo.MatchString(text) {
		return 0, minutes(found[0])
	}
	return minutes(found[0]), minutes(found[len(found)-1])
}

// Every longer range is reached by such steps, so they cover all pairs of ranges.
func TestALongerWaitNeverReadsShorter(t *testing.T) {
	const step = 5
	longest := suite.Count(4, 24) * 60
	for _, lang := range i18n.Codes() {
		for _, word := range []func(int, int) phrase.Text{phrase.Wait, phrase.BriefWait} {
			for to := 0; to < longest; to += step {
				for from := 0; from <= to; from += step {
					short := i18n.Localize(lang, word(from, to))
					least, most := read(short)
					if full, _ := read(i18n.Localize(lang, phrase.Wait(from, to))); least != full || to > 0 && most == 0 || least > from || most < to {
						t.Fatalf("%d–%d reads %q, want a range that covers it", from, to, short)
					}
					for _, longer := range [][2]int{{from, to + step}, {min(from+step, to), to}} {
						long := i18n.Localize(lang, word(longer[0], longer[1]))
						if a, b := read(long); a < least || b < most {
							t.Fatalf("%d–%d reads %q, and %v reads %q, want no shorter reading of the longer wait", from, to, short, longer, long)
						}
					}
				}
			}
		}
	}
}

func TestWords(t *testing.T) {
	eleven := queue.At(time.Date(2026, 11, 23, 11, 0, 0, 0, time.UTC))
	wait := public.Wait{Known: true, Range: queue.Range{From: 40, To: 55}}
	upTo := func(limit int) public.Wait {
		return public.Wait{Known: true, Range: queue.Range{To: limit}}
	}

	for _, c := range []struct {
		public.Offer
		people       int
		brief, lines string
	}{
		{public.Offer{Staffed: true, Wait: wait}, 12, "do 55 min", "Przed Tobą: 12 osób · Poczekasz zwykle do 55 minut"},
		{public.Offer{Staffed: true, Wait: public.Wait{Known: true}}, 0, "od razu", "Nikt nie czeka przed Tobą · Zaraz Cię wezwiemy"},
		{public.Offer{Staffed: true}, 1, "", "Przed Tobą: 1 osoba · Czas czekania jeszcze nieznany"},
		{public.Offer{Break: true, Back: eleven, Wait: wait}, 2, "przerwa do 11:00 · do 55 min", "Przed Tobą: 2 osoby · Przerwa do 11:00 · Poczekasz zwykle do 55 minut"},
		{public.Offer{Break: true}, 2, "teraz przerwa", "Przed Tobą: 2 osoby · Teraz jest przerwa"},
		{public.Offer{Status: public.Open}, 0, "nikt nie przyjmuje", "Nikt teraz nie przyjmuje"},
		{public.Offer{Status: public.TooLate, PriorityOnly: true}, 3, "nikt nie przyjmuje", ""},
		{public.Offer{Status: public.TooLate, Staffed: true}, 3, "dziś bez nowych biletów", ""},
		{public.Offer{Status: public.TooLate, Staffed: true, PriorityOnly: true}, 3, "nowe bilety tylko z pierwszeństwem", ""},
		{public.Offer{Status: public.Closed}, 0, "dziś bez nowych biletów", ""},
		{public.Offer{Status: public.Closed}, 3, "nikt nie przyjmuje · dziś bez nowych biletów", ""},
		{public.Offer{Status: public.TooLate, Staffed: true}, 3, "dziś bez nowych biletów", ""},
		{public.Offer{Status: public.Closed, Risk: public.NotToday}, 3, "dziś już nie wezwiemy", ""},
		{public.Offer{Staffed: true, Busy: true, Wait: upTo(30)}, 0, "do 30 min", "Jesteś następną osobą · Poczekasz zwykle do 30 minut"},
		{
			public.Offer{Staffed: true, Wait: upTo(150), Risk: public.MayNotReach}, 9, "do 2½ godz. · możemy nie zdążyć",
			"Przed Tobą: 9 osób · Poczekasz zwykle do 2 i pół godziny · Możemy dziś nie zdążyć",
		},
		{public.Offer{Status: public.NotYet, From: eleven}, 0, "bilety od 11:00", ""},
	} {
		a := public.Answer{Offer: c.Offer, People: c.people}
		if got := i18n.Localize("pl", queuetext.JoinParts("pl", queuetext.BriefSummary(a, time.UTC)...)); got != c.brief {
			t.Errorf("%+v in brief is %q, not %q", c.Offer, got, c.brief)
		}
		lines := append([]phrase.Text{queuetext.PeopleAhead(a, time.UTC)}, queuetext.Lines(a, "pl", time.UTC)...)
		if got := i18n.Localize("pl", queuetext.JoinParts("pl", lines...)); c.lines != "" && got != c.lines {
			t.Errorf("%+v is %q, not %q", c.Offer, got, c.lines)
		}
	}
}

func TestDestinations(t *testing.T) {
	first, till := plan.Names{PL: "1"}, plan.Names{PL: "kasa"}
	for _, c := range []struct {
		public.Call
		own        plan.Names
		lang, want string
	}{
		{public.Call{Desk: 4, Room: "3", Floor: first}, plan.Names{}, "pl", "pokój 3, stanowisko 4"},
		{public.Call{Desk: 8, Room: "12", Floor: first, Elsewhere: true}, plan.Names{}, "pl", "pokój 12, piętro 1, stanowisko 8"},
		{public.Call{Desk: 8, Room: "Sala ślubów"}, plan.Names{}, "en", "Sala ślubów, desk 8"},
		{public.Call{Desk: 8, Elsewhere: true}, plan.Names{}, "uk", "віконце 8"},
		{public.Call{Desk: 2, Room: "3", Floor: first}, till, "pl", "kasa"},
		{public.Call{Desk: 2, Room: "3", Floor: first, Elsewhere: true}, till, "pl", "pokój 3, piętro 1, kasa"},
		{public.Call{Desk: 2, Room: "3"}, till, "en", "room 3, desk 2"},
		{public.Call{Desk: 8, Room: "104", Floor: first, OwnRoom: true}, plan.Names{}, "pl", "pokój 104"},
		{public.Call{Desk: 8, Room: "104", Floor: first, OwnRoom: true, Elsewhere: true}, plan.Names{}, "en", "room 104, floor 1"},
	} {
		if got := i18n.Localize(c.lang, queuetext.SpokenDestination(c.Call, c.own, c.lang)); got != c.want {
			t.Errorf("%+v is %q, not %q", c.Call, got, c.want)
		}
	}
}

func TestEveryFormOfAWaitIsRoundedAlike(t *testing.T) {
	halves := strings.NewReplacer(" i pół", "½", " and a half", "½", " з половиною", "½")
	for limit, want := range map[int]int{5: 5, 55: 55, 90: 90, 95: 120, 120: 120, 125: 150, 290: 300} {
		a := public.Answer{Offer: public.Offer{Staffed: true, Wait: public.Wait{Known: true, Range: queue.Range{From: limit / 2, To: limit}}}}
		for _, lang := range i18n.Codes() {
			for _, form := range [][]phrase.Text{
				queuetext.Lines(a, lang, time.UTC), queuetext.PrintedLines(a, lang, time.UTC), queuetext.HallSummary(a, lang, time.UTC), queuetext.Summary(a, time.UTC),
			} {
				said := i18n.Localize(lang, form[0])
				if _, got := read(halves.Replace(said)); got != want {
					t.Errorf("%d minutes read %q, want %d minutes", limit, said, want)
				}
			}
		}
	}
}

func TestPaperSaysOnlyWhatLasts(t *testing.T) {
	eleven := queue.At(time.Date(2026, 11, 23, 11, 0, 0, 0, time.UTC))
	for offer, want := range map[public.Offer]string{
		{Staffed: true, Wait: public.Wait{Known: true}}: "",
		{Staffed: true}:                          "",
		{Break: true}:                            "",
		{Break: true, Back: eleven}:              "Break until 11:00",
		{Break: true, Back: eleven, Early: true}: "We may call you earlier",
		{Risk: public.MayNotReach}:               "We may not reach you today",
		{Advice: public.Advice{Cause: public.NobodyAttends, Room: "1"}}: "Not being called? · Ask at room 1",
	} {
		if got := i18n.Localize("en", queuetext.JoinParts("en", queuetext.PrintedLines(public.Answer{Offer: offer}, "en", time.UTC)...)); got != want {
			t.Errorf("%+v is printed as %q, want %q", offer, got, want)
		}
	}
}
