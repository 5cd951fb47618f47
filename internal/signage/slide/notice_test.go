package slide

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"okienko/office/signage"
)

const meetingSentence = "Mieszkańcy wybiorą zadania funduszu sołeckiego na przyszły rok.\n"

func meeting(text string) sample {
	c := signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Zebranie wiejskie"}, Text: signage.Text{PL: text}, At: at(22, 18, 0)}
	return sample{unit: "blue", content: c}
}

func longMeeting() sample { return meeting(strings.Repeat(meetingSentence, 14)) }

// lineBeginning returns the first line of a page that begins with some words, or a zero element.
func lineBeginning(p *page, words string) element {
	for _, e := range p.elements {
		if strings.HasPrefix(strings.Join(strings.Fields(e.text), " "), words) {
			return e
		}
	}
	return element{}
}

// leafNumbers returns the days that a page shows in large figures.
func leafNumbers(p *page) (days []string) {
	for _, e := range p.elements {
		isNumber := e.text != "" && strings.Trim(e.text, "0123456789") == ""
		if isNumber && e.size > 2*p.usualSize {
			days = append(days, e.text)
		}
	}
	return days
}

func TestEveryPageOfALongNoticeShowsItsDays(t *testing.T) {
	contrast := landscape
	contrast.Settings.Contrast = true
	asItIs := func(*signage.Content) {}
	untilThe28th := func(c *signage.Content) { c.Until = at(28, 20, 0) }
	for name, c := range map[string]struct {
		on     signage.Screen
		change func(*signage.Content)
		want   []string
	}{
		"one day":         {landscape, asItIs, []string{"22"}},
		"upright":         {usual["portrait"], asItIs, []string{"22"}},
		"a range":         {landscape, untilThe28th, []string{"22", "28"}},
		"a range upright": {usual["portrait"], untilThe28th, nil},
		"no date":         {landscape, func(c *signage.Content) { c.At = 0 }, nil},
		"no end":          {landscape, func(c *signage.Content) { c.Timing.Ending = signage.FurtherNotice }, nil},
		"condolences":     {landscape, func(c *signage.Content) { c.Style = signage.Night }, []string{"22"}},
		"high contrast":   {contrast, asItIs, []string{"22"}},
		"short lines":     {tightScreen, asItIs, nil},
	} {
		s := longMeeting()
		c.change(&s.content)
		for _, p := range pagesOf(s, c.on) {
			if got := leafNumbers(p); p.Pages < 2 || !slices.Equal(got, c.want) {
				t.Errorf("%s: page %d of %d shows the days %v, want %v on several pages", name, p.Page, p.Pages, got, c.want)
			}
		}
	}
}

func TestADatedLongNoticeIsWholeAndLegibleOnEveryScreen(t *testing.T) {
	s := longMeeting()
	s.content.Link = "https://gmina.example/zebranie"
	for _, screens := range []map[string]signage.Screen{usual, corpusScreens()} {
		for name, on := range screens {
			sentences := 0
			for _, p := range pagesOf(s, on) {
				sentences += strings.Count(said(p), "rok.")
				if wrong := disorder(p) + tooSmall(p); wrong != "" {
					t.Errorf("%s, page %d: %s", name, p.Page, wrong)
				}
			}
			if sentences != 14 {
				t.Errorf("%s shows %d sentences, want 14", name, sentences)
			}
		}
	}
}

func TestTheDateComesBeforeALongTextAndAfterAShortOne(t *testing.T) {
	for sentences, wantFirst := range map[int]bool{1: false, 5: true, 14: true} {
		s := meeting(strings.Repeat(meetingSentence, sentences))
		s.content.Style = signage.Light // in the coloured style, the date is always in the head
		p := pagesOf(s, landscape)[0]
		date, text := lineBeginning(p, "Wtorek"), lineBeginning(p, "Mieszkańcy")
		if isFirst := date.y < text.y; date.text == "" || isFirst != wantFirst {
			t.Errorf("with %d sentences the page says %s, want the date first: %v", sentences, said(p), wantFirst)
		}
	}
}

func TestOnlyAFormalityStandsAboveTheHeadline(t *testing.T) {
	for _, c := range []struct {
		opening, next      string
		hasDate, wantAbove bool
	}{
		{"OGŁOSZENIE", meetingSentence, true, true},
		{"Uwaga!", meetingSentence, false, true},
		{"Utworzono dnia 10.12.2026", meetingSentence, false, true},
		{"10.12.2026", meetingSentence, true, true},
		{"22.12.2026", meetingSentence, false, false},
		{"Uwaga:", meetingSentence, true, false},
		{"Uwaga, zmiana sali!", meetingSentence, true, false},
		{"Informacja", "o wyborze sołtysa", true, false},
		{"Zaproszenie", "", true, false},
	} {
		s := meeting(c.opening + "\n" + c.next)
		if !c.hasDate {
			s.content.At = 0
		}
		p := pagesOf(s, landscape)[0]
		opening, headline := lineBeginning(p, strings.Fields(c.opening)[0]), lineBeginning(p, "Zebranie")
		isAbove := opening.y < headline.y && opening.x == headline.x
		if isAbove != c.wantAbove || !saysAll(p, c.opening) || !saysAll(p, c.next) {
			t.Errorf("the page says %s, want all words, and %q above the headline: %v", said(p), c.opening, c.wantAbove)
		}
	}
}

func TestOnlyManyShortPointsStandInColumns(t *testing.T) {
	for _, c := range []struct {
		point       string
		count       int
		wantColumns bool
	}{{"• Łazy", 8, true}, {"· Łazy", 8, true}, {"• Łazy", 4, false}, {"• Łazy, przy remizie i przy szkole", 6, false}} {
		p := pagesOf(meeting(strings.Repeat(c.point+"\n", c.count)), landscape)[0]
		top := lineBeginning(p, "Łazy")
		hasColumns := slices.ContainsFunc(p.elements, func(e element) bool { return e.text == top.text && e.x > top.x })
		if hasColumns != c.wantColumns || strings.Count(said(p), "Łazy") != c.count {
			t.Errorf("%d times %q: the page says %s, in columns: %v", c.count, c.point, said(p), hasColumns)
		}
	}
}

func TestOnlyManyShortEventsStandInTwoColumns(t *testing.T) {
	for _, c := range []struct {
		on          signage.Screen
		name        string
		count       int
		wantColumns bool
	}{
		{landscape, "Łazy", 8, true}, {landscape, "Łazy", 4, false}, {usual["portrait"], "Łazy", 8, false},
		{tightScreen, "Łazy", 8, false}, {landscape, "Łazy, zebranie sprawozdawcze straży pożarnej", 8, false},
	} {
		s := sample{content: signage.Content{Kind: signage.Events, Title: signage.Text{PL: "Zebrania"}}}
		for i := range c.count {
			e := signage.Event{Title: fmt.Sprint(c.name, " ", i+1), From: at(16+i, 17, 0), Until: at(16+i, 19, 0)}
			s.content.Data.Events = append(s.content.Data.Events, e)
		}
		pages := pagesOf(s, c.on)
		p, top := pages[0], lineBeginning(pages[0], "Łazy")
		hasColumns := slices.ContainsFunc(p.elements, func(e element) bool { return strings.HasPrefix(e.text, "Łazy") && e.x > top.x+1 })
		if wrong := lostCell(s.content, pages) + disorder(p) + tooSmall(p); hasColumns != c.wantColumns || wrong != "" {
			t.Errorf("%d times %q in %v: two columns: %v; %s", c.count, c.name, p.whole, hasColumns, wrong)
		}
	}
}

func TestTheHeadlineOfANoticeOfFewPagesStandsOut(t *testing.T) {
	for lines := 14; lines <= 28; lines++ {
		pages := pagesOf(meeting(strings.Repeat("Sołtys zaprasza wszystkich mieszkańców.\n", lines)), landscape)
		p := pages[0]
		if text := lineBeginning(p, "Sołtys"); len(pages) > 4 || p.titleSize() < 1.7*text.size {
			t.Errorf("%d lines take %d pages, with a headline of %.0f pixels above text of %.0f", lines, len(pages), p.titleSize(), text.size)
		}
	}
}

func TestANoticeShowsEachPartOfItsDateOnce(t *testing.T) {
	for name, on := range usual {
		for _, style := range []signage.Style{signage.Coloured, signage.Light} {
			for _, sentences := range []int{1, 14} {
				s := meeting(strings.Repeat(meetingSentence, sentences))
				s.content.Style = style
				got := said(pagesOf(s, on)[0])
				for _, part := range []string{"Wtorek", "22", "grudnia", "18:00"} {
					if strings.Count(got, part) != 1 {
						t.Errorf("%s, style %q: the page says %s, want %q once", name, style, got, part)
					}
				}
			}
		}
	}
}

func TestADateThatIsMoreThanItsDaysIsShownWhole(t *testing.T) {
	for want, change := range map[string]func(*signage.Content){
		"Od 22 grudnia, 18:00 do 28 grudnia, 20:00": func(c *signage.Content) { c.Until = at(28, 20, 0) },
		"Od 22 grudnia, 18:00 do odwołania":         func(c *signage.Content) { c.Timing.Ending = signage.FurtherNotice },
		"22 grudnia 2027, 18:00":                    func(c *signage.Content) { c.At = at(22+365, 18, 0) },
	} {
		for _, sentences := range []int{1, 14} {
			s := meeting(strings.Repeat(meetingSentence, sentences))
			change(&s.content)
			if p := pagesOf(s, landscape)[0]; !saysAll(p, want) {
				t.Errorf("the page says %s, want %q", said(p), want)
			}
		}
	}
}

func TestAShortDatedNoticeHasOnePageBesideTheQueue(t *testing.T) {
	s := meeting("Na najmłodszych czytelników czekają zajęcia plastyczne i wspólne czytanie bajek. Mogą w nich wziąć udział dzieci " +
		"powyżej 6 roku życia. Zapisy przyjmuje oddział dla dzieci i młodzieży przy ul. Polnej 12. Wstęp jest wolny.")
	s.content.Title = polish("Warsztaty dla dzieci")
	s.content.At = at(22, 0, 0)
	if pages := pagesOf(s, usual["beside"]); len(pages) != 1 {
		t.Errorf("got %d pages, of which the first says %s, want one", len(pages), said(pages[0]))
	}
}
