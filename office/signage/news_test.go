package signage_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/office/signage"
)

func TestAStoryGoesWhenItIsTooOld(t *testing.T) {
	s := newScene(t).withSource(signage.Feed, signage.News, signage.Advice, func(e *signage.Edition) { e.Content.NewsDays = 2 })
	s.answer("23 08:00", "", &signage.Data{News: []signage.Story{{Title: "Bal", At: at("21 09:00")}, {Title: "Bez daty"}}})
	if before, after := s.shows("23 08:59", "fed").Slide, s.shows("23 09:00", "fed").Slide; before.Pages != 2 || after.Pages != 1 {
		t.Errorf("%d stories, and then %d; want 2 and 1", before.Pages, after.Pages)
	}
}

func TestAStoryDoesNotWaitForItsPhotograph(t *testing.T) {
	s := newScene(t).withSource(signage.Feed, signage.News, signage.Advice)
	photo := signage.Media{File: signage.File{Sum: strings.Repeat("a", 64), Size: 1}, Width: 3, Height: 2}
	s.answer("23 08:00", "", &signage.Data{News: []signage.Story{{Title: "Bal", Picture: photo}}})
	screen, _ := s.Signage.Screen("foyer")
	if !slices.Contains(s.Signage.FilesFor(screen, s.now), photo.File) {
		t.Error("the screen does not fetch it")
	}
	for _, has := range []bool{false, true} {
		slide := s.Signage.What(signage.Query{Screen: screen, At: s.now, Zone: time.UTC, Has: func(signage.File) bool { return has }}).Slide
		if slide == nil || (slide.Content.Data.News[0].Picture == photo) != has {
			t.Errorf("with the file (%v): %+v", has, slide)
		}
	}
}

func TestAStoryOfTodayGoesAtMidnight(t *testing.T) {
	for text, want := range map[string]int{
		"DZIŚ nieczynne": 1, "Zapraszamy jutro.": 1, "Dzisiejszy koncert": 1, "Closed today": 1, "Tomorrow’s concert": 1, "Сьогодні зачинено": 1, "Чекаємо завтра!": 1,
		"Chór Jutrzenka": 3, "Zamknięte 23 listopada": 3,
	} {
		s := newScene(t).withSource(signage.Feed, signage.News, signage.Advice)
		s.answer("23 23:00", "", &signage.Data{News: []signage.Story{{Title: text, At: at("23 09:00")}, {Title: "Bez daty", Text: text}, {Title: "Bal"}}})
		before, after := s.shows("23 23:59", "fed").Slide.Pages, s.shows("24 00:00", "fed").Slide.Pages
		if before != max(2, want) || after != want {
			t.Errorf("%q: got %d stories and then %d, want %d and %d", text, before, after, max(2, want), want)
		}
	}
}
