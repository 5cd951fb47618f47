package slide

import (
	"slices"
	"testing"

	"okienko/office/signage"
	"okienko/test/kit/suite"
)

// stampedPages lays out the pages of a sample, as an edition with some marks.
func (s sample) stampedPages(on signage.Screen, marks signage.Edition) (pages []*page) {
	on.Settings.Variants = []signage.Variant{signage.Polish}
	marks.Content = s.content
	item := signage.Item{Unit: s.unit, Version: signage.Version{Draft: &marks}}
	for _, slide := range new(signage.State).Slides(item, signage.Query{Screen: on, At: at(14, 10, 42), Zone: warsaw, Pager: Pages}) {
		pages = append(pages, compose(slide, lookAt(on)))
	}
	return pages
}

func (p *page) hasText(text string) bool {
	return slices.ContainsFunc(p.elements, func(e element) bool { return e.text == text })
}

func TestEveryUrgentPageSaysSoAndStaysLegible(t *testing.T) {
	for name, on := range usual {
		for _, s := range samples() {
			if !suite.OneIn(3, name, s.name) {
				continue
			}
			wasCrowded := slices.ContainsFunc(s.stampedPages(on, signage.Edition{}), (*page).isCrowded)
			for _, p := range s.stampedPages(on, signage.Edition{Urgent: true}) {
				if want := s.content.Kind != signage.Warnings; p.hasText("PILNE") != want {
					t.Errorf("%s on %s, page %d: has the stamp: %v, want %v", s.name, name, p.Page, !want, want)
				}
				if p.isCrowded() && !wasCrowded || disorder(p) != "" {
					t.Errorf("%s on %s, page %d: crowded: %v, %s", s.name, name, p.Page, p.isCrowded(), disorder(p))
				}
			}
		}
	}
}

func TestAMovedEventKeepsItsStampAndItsLinkIfItIsUrgentToo(t *testing.T) {
	invitation := sampleNamed("invitation")
	invitation.content.Link = "https://gok.example/bilety"
	for name, on := range usual {
		for _, isUrgent := range []bool{false, true} {
			pages := invitation.stampedPages(on, signage.Edition{NewDate: true, Urgent: isUrgent})
			p := pages[len(pages)-1]
			hasCode := slices.ContainsFunc(p.elements, func(e element) bool { return e.code != nil })
			if !p.hasText("NOWY TERMIN") || p.hasText("PILNE") != isUrgent || !hasCode {
				t.Errorf("on %s, urgent: %v: a stamp or the QR code is wrong", name, isUrgent)
			}
		}
	}
}

func TestAStampLeavesAShortDatedNoticeLegible(t *testing.T) {
	meeting := sample{content: signage.Content{
		Kind:  signage.Notice,
		Title: signage.Text{PL: "Zebranie wiejskie"},
		Text:  signage.Text{PL: "Zapraszamy na zebranie."},
		At:    at(17, 18, 0),
	}}
	for _, layout := range []signage.Screen{screen(1280, 720, 43, 5, signage.Beside), screen(720, 1280, 43, 5, signage.Beside), usual["beside"], usual["above"]} {
		for _, marks := range []signage.Edition{{NewDate: true}, {Urgent: true}, {NewDate: true, Urgent: true}} {
			if slices.ContainsFunc(meeting.stampedPages(layout, marks), (*page).isCrowded) {
				t.Errorf("on %+v, new date: %v, urgent: %v: got a crowded page", layout.Panel, marks.NewDate, marks.Urgent)
			}
		}
	}
}
