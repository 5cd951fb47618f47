package playout_test

import (
	"testing"
	"testing/synctest"
	"time"

	"okienko/office/signage"
	"okienko/test/kit/suite"
)

func TestSubtitlesKeepTimeWithTheFilm(t *testing.T) {
	suite.System(t, "ffmpeg")
	film := shortFilm(t)
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, signage.Beside)
		r.do(signage.SaveItem{Ref: signage.Ref{Item: "film"}, Phase: signage.Published, Edition: signage.Edition{
			Audience: signage.Audience{Everywhere: true},
			Content: signage.Content{
				Kind: signage.Film, Title: signage.Text{PL: "Film"}, Untitled: true, Media: []signage.Media{r.store(film, 4000)},
				Subtitles: []signage.Cue{{From: 1000, Until: 2000, Text: "Dzień dobry"}, {From: 1800, Until: 3000, Text: "Hej"}},
			},
		}})
		after := func(millis time.Duration) (width, height int) {
			r.pass(millis * time.Millisecond)
			l := r.layers
			if l.Subtitle == nil {
				return 0, 0
			}
			if at := l.Subtitle.Rect.Add(l.SubtitleAt); !at.In(l.Main.Rect) || at.Max.Y < l.FilmArea.Max.Y-l.FilmArea.Dy()/10 {
				t.Errorf("a subtitle at %v is not at the foot of the film at %v, or below it", at, l.FilmArea)
			}
			return l.Subtitle.Rect.Dx(), l.Subtitle.Rect.Dy()
		}
		before, _ := after(990)
		first, oneLine := after(20)
		r.call()
		paused, _ := after(9000)
		_, twoLines := after(900)
		second, _ := after(1000)
		ended, _ := after(200)
		if before != 0 || paused != first || twoLines <= oneLine || second == 0 || second >= first || ended != 0 {
			t.Errorf("widths %d, %d, %d, %d and %d; heights %d and %d", before, first, paused, second, ended, oneLine, twoLines)
		}
	})
}
