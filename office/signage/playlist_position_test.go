package signage_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/office/signage"
	"okienko/test/kit/property"
)

// anyAnswer returns stories and warnings of any number and length, or none.
func anyAnswer(t *rapid.T) *signage.Data {
	d := &signage.Data{}
	for i := range pick(t, 0, 1, 1, 2, 4) {
		title := fmt.Sprint(slices.Repeat([]string{"a"}, pick(t, 1, 30, 55)))
		d.News = append(d.News, signage.Story{Title: title})
		d.Warnings = append(d.Warnings, signage.Warning{ID: fmt.Sprint(i), Title: signage.Text{PL: title}, From: at("23 07:00")})
	}
	return d
}

func TestNoItemIsStarvedOrCutShortHoweverOftenSourcesChange(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		s, sources, typed := newScene(t), []signage.SourceID{"news", "more", "wind"}, []signage.ItemID{"a", "b", "c", "d"}
		for _, id := range rapid.Permutation([]string{"news", "more", "wind", "a", "b", "c", "d"}).Draw(t, "order") {
			s.now = s.now.Add(time.Second)
			if len(id) == 1 {
				s.publish(id, func(e *signage.Edition) {
					e.Seconds, e.Often, e.Content.Title.EN = pick(t, 0, 45, 70), pick(t, false, false, false, true), pick(t, "", id)
				})
				continue
			}
			format, kind := signage.Feed, signage.News
			if id == "wind" {
				format, kind = signage.IMGWWarnings, signage.Warnings
			}
			s.must(signage.SetSource{Origin: signage.Origin{ID: signage.SourceID(id), Name: id, Format: format, Address: address}})
			s.publish(id, func(e *signage.Edition) { e.Content.Kind, e.Content.Source = kind, signage.SourceID(id) })
		}

		answers := []*signage.Data{anyAnswer(t), anyAnswer(t), anyAnswer(t), anyAnswer(t), anyAnswer(t)}
		answer := func(n int) {
			s.must(signage.LeaseSources{Machine: "m1"})
			s.must(signage.ReportSource{Machine: "m1", Source: sources[n%len(sources)], Address: address, Data: answers[n%len(answers)]})
		}
		for _, id := range sources { // a first answer is shown at once, like its item
			s.must(signage.LeaseSources{Machine: "m1"})
			s.must(signage.ReportSource{Machine: "m1", Source: id, Address: address, Data: &signage.Data{News: []signage.Story{{Title: "a"}}}})
		}
		every := time.Duration(rapid.IntRange(9000, 200_000).Draw(t, "milliseconds between answers")) * time.Millisecond

		const longestRound = 20 * time.Minute // with every item at its longest, and extra turns
		shown, last := map[signage.ItemID]bool{}, s.Signage.What(s.query("foyer", s.now))
		for n, due, end := 0, s.now.Add(every), s.now.Add(longestRound); len(shown) < len(typed); {
			if s.now > end {
				t.Fatalf("in %v only %v had a turn, want %v", longestRound, shown, typed)
			}

			ends := last.Until
			s.now = min(due, ends)
			if s.now == due {
				answer(n)
				n, due = n+1, due.Add(every)
			}

			q := s.query("foyer", s.now)
			q.Place = last.Place
			now := s.Signage.What(q)
			was, is := last.Slide, now.Slide
			same := was.Edition == is.Edition && was.Variant == is.Variant && was.Page == is.Page
			if !same && (now.Elapsed > 0 || was.Content.Source == "" && s.now < ends) {
				t.Fatalf("%s gives way %v before its end to %s, %v after its beginning", was.Edition.Item, ends.Since(s.now), is.Edition.Item, now.Elapsed)
			}
			last = now
			if is.Content.Source == "" {
				shown[is.Edition.Item] = true
			}
		}
	})
}

func TestAnItemWhoseDataComeLateStillAppearsAtOnce(t *testing.T) {
	s := newScene(t)
	s.publish("a", func(e *signage.Edition) { e.Seconds = 60 })
	s.wait("23 08:00")
	s.withSource(signage.Feed, signage.News, signage.Advice)
	before := s.shows("23 08:00:03", "a")
	s.answer("23 08:00:05", "", &signage.Data{News: []signage.Story{{Title: "Nowy most"}}})
	q := s.query("foyer", s.now)
	q.Place = before.Place
	if now := s.Signage.What(q); now.Slide.Edition.Item != "fed" || now.Elapsed != 0 {
		t.Errorf("got %s after %v, want the new item from its beginning", now.Slide.Edition.Item, now.Elapsed)
	}
}
