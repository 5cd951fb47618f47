package slide

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/periodtext"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/suite"
)

var periods = flag.Int("periods", 1000, "how many written periods to read")

// meant is a period as somebody wrote it, with what a Polish slide must say and when it is over.
type meant struct {
	text, shown string
	begins, end time.Time // either may be zero
}

// writer writes dates and hours in one person's habits.
type writer struct {
	*rand.Rand
	lang        string
	dates, time int // which spellings
}

func (w writer) any(words ...string) string { return words[w.IntN(len(words))] }

// word picks from the spellings of the writer's language, which are parted by bars.
func (w writer) word(pl, en, uk string) string {
	return w.any(strings.Split(map[string]string{"pl": pl, "en": en, "uk": uk}[w.lang], "|")...)
}

func (w writer) day(d time.Time) string {
	switch named := i18n.DayOfMonth(w.lang, d); w.dates {
	case 0:
		return d.Format("2.01")
	case 1:
		return d.Format("02.01.2006") + w.word("| r.", "", "| р.")
	case 2:
		return named
	case 3:
		return named + d.Format(" 2006")
	case 4:
		return i18n.ShortDate(w.lang, d)
	}
	return w.word(d.Format("2006-01-02"), d.Format("January 2"), d.Format("02.01"))
}

func (w writer) clock(t time.Time) string {
	switch {
	case w.time == 0 && t.Minute() == 0:
		return fmt.Sprint(t.Hour())
	case w.time == 1:
		return fmt.Sprintf("%d.%02d", t.Hour(), t.Minute())
	case w.time == 2 && w.lang == "en":
		return t.Format("3:04 pm")
	}
	return fmt.Sprintf("%d:%02d", t.Hour(), t.Minute())
}

func (w writer) from() string { return w.word("od |Od |od dnia ", "from ", "з |від ") }
func (w writer) to() string   { return w.word(" do ", " to | until ", " до | по ") }

func (w writer) between(a, b string) string {
	return w.any(a+"-"+b, a+" – "+b, w.from()+a+w.to()+b)
}

func (w writer) at(t time.Time) string {
	return w.word(" |, godz. | o ", " |, | at ", " | о ") + w.clock(t)
}

func (w writer) hours(a, b time.Time) string {
	dashed := w.word(" |, |, godz. | w godz. ", " |, ", " |, ") + w.clock(a) + w.any("-", " – ") + w.clock(b)
	return w.any(dashed, dashed, w.word(" od | w godzinach od ", " from ", " з ")+w.clock(a)+w.to()+w.clock(b))
}

func (w writer) days(a, b time.Time) string {
	if a.Month() == b.Month() && w.dates < 4 && w.IntN(2) == 0 {
		return w.between(fmt.Sprint(a.Day()), w.day(b))
	}
	return w.between(w.day(a), w.day(b))
}

// period returns a random period, as an editor might type it and as a slide should show it.
func (w writer) period(today time.Time) meant {
	on := func(day time.Time, minutes int) time.Time {
		return time.Date(day.Year(), day.Month(), day.Day(), 0, minutes, 0, 0, warsaw)
	}

	first := today.AddDate(0, 0, w.IntN(170)-20)
	last := first.AddDate(0, 0, 1+w.IntN(20))
	opens, closes := 6*60+30*w.IntN(12), 13*60+30*w.IntN(20)
	a, b, z := on(first, opens), on(first, closes), on(last, closes)

	day, clock := func(t time.Time) string { return i18n.DayOfMonth("pl", t) }, func(t time.Time) string { return strings.TrimPrefix(t.Format("15:04"), "0") }
	days, hours := "od "+day(first)+" do "+day(last), clock(a)+"–"+clock(b)
	if first.Month() == last.Month() {
		days = fmt.Sprintf("%d–%s", first.Day(), day(last))
	}
	named := cmp.Or(map[time.Time]string{today: "dziś", today.AddDate(0, 0, 1): "jutro"}[first], i18n.Weekday("pl", first.Weekday())) + ", " + day(first)
	further := w.word(" do odwołania|, aż do odwołania", " until further notice", " до скасування| до подальшого повідомлення")
	daily := w.word("|, codziennie", "|, daily", "| щодня")

	all := []meant{
		{w.day(first), named, first, on(first, 24*60)},
		{w.day(first) + w.hours(a, b), named + ", " + hours, a, b},
		{w.days(first, last), days, first, on(last, 24*60)},
		{w.days(first, last) + daily + w.hours(a, b), days + ", codziennie " + hours, a, z},
		{w.days(first, last) + daily + w.at(a), days + ", codziennie od " + clock(a), a, on(last, 24*60)},
		{w.between(w.day(first)+w.at(a), w.day(last)+w.at(z)), "od " + day(first) + ", " + clock(a) + " do " + day(last) + ", " + clock(z), a, z},
		{strings.TrimSpace(w.to()) + " " + w.day(last), "do " + day(last), time.Time{}, on(last, 24*60)},
		{w.from() + w.day(first), "od " + day(first), first, time.Time{}},
		{w.from() + w.day(first) + w.at(a), "od " + day(first) + ", " + clock(a), a, time.Time{}},
		{w.from() + w.day(first) + further, "od " + day(first) + " do odwołania", first, time.Time{}},
		{w.from() + w.day(first) + further + daily + w.hours(a, b), "od " + day(first) + " do odwołania, codziennie " + hours, a, time.Time{}},
	}
	return all[w.IntN(len(all))]
}

func momentOrNone(t time.Time) queue.Moment {
	if t.IsZero() {
		return 0
	}
	return queue.At(t)
}

func TestAPeriodIsReadShownAndTakenDownAsMeantOrRefused(t *testing.T) {
	r, refused, wrong := rand.New(rand.NewPCG(uint64(suite.Seed()), 0)), 0, 0
	for range *periods {
		w := writer{r, i18n.Codes()[r.IntN(len(i18n.Codes()))], r.IntN(6), r.IntN(4)}
		today, kind := time.Date(2026, 12, 1+r.IntN(800), 0, 0, 0, 0, warsaw), []signage.Kind{signage.Notice, signage.Outage}[r.IntN(2)]
		m, now := w.period(today), today.Add(10*time.Hour)
		c, ok := periodtext.Parse(signage.Content{Kind: kind}, m.text, now)
		if !ok {
			refused++
			if refused <= 20 {
				t.Logf("refused: %s", m.text)
			}
			continue
		}
		p := newPage(signage.Slide{Content: c, Variant: signage.Polish}, Params{Screen: landscape, Zone: warsaw, Now: queue.At(now)}, 1920, 1080)
		shown, end, typed := p.period(c), periodtext.End(c, warsaw), periodtext.FormatForInput(c, w.lang, warsaw)
		again, _ := periodtext.Parse(c, typed, now)
		if shown != m.shown || c.At != momentOrNone(m.begins) || end != momentOrNone(m.end) || (signage.Edition{Content: c}).Wrong() != "" {
			wrong++
			t.Errorf("on %s, %q is %q (%s), ending %v; want %q, ending %v", today.Format(time.DateOnly), m.text, shown, typed, end.Time().In(warsaw), m.shown, m.end)
		} else if again.At != c.At || again.Until != c.Until || again.Timing != c.Timing {
			wrong++
			t.Errorf("%q is offered for editing as %q, which is %q; want %q", m.text, typed, p.period(again), shown)
		}
		if wrong > 25 {
			t.FailNow()
		}
	}
	t.Logf("%d of %d were refused", refused, *periods)
	if refused > *periods/15 {
		t.Errorf("%d of %d were refused, want at most one in 15", refused, *periods)
	}
}

func TestMidnightAndNightsAreShownAsTyped(t *testing.T) {
	for text, want := range map[string]string{
		"1.01 0:00": "piątek, 1 stycznia, 0:00", "1.01": "piątek, 1 stycznia", "31.12 20-24": "czwartek, 31 grudnia, 20:00–24:00",
		"4-8.01 22-6": "4–8 stycznia, codziennie 22:00–6:00", "4-8.01 18-24": "4–8 stycznia, codziennie 18:00–24:00",
		"do odwołania": "do odwołania", "od 4.01 do 8.01 do godz. 15": "od 4 stycznia do 8 stycznia, 15:00",
	} {
		p := newPage(signage.Slide{Variant: signage.Polish}, lookAt(landscape), 1920, 1080)
		for range 2 {
			c, _ := periodtext.Parse(signage.Content{Kind: signage.Notice}, text, p.now)
			if got := p.period(c); got != want {
				t.Errorf("%q is shown as %q, want %q", text, got, want)
			}
			text = periodtext.FormatForInput(c, "pl", warsaw)
		}
	}
}
