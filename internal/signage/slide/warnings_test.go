package slide

import (
	"strings"
	"testing"

	"okienko/office/queue"
	"okienko/office/signage"
)

func TestAWarningWithoutAnEndPromisesNoFurtherNotice(t *testing.T) {
	for _, from := range []queue.Moment{0, at(40, 8, 0)} {
		c := signage.Content{Kind: signage.Warnings, Data: signage.Data{Warnings: []signage.Warning{{Title: polish("Gołoledź"), From: from}}}}
		if got := shownBy(sample{content: c}, landscape); !strings.Contains(got, "Gołoledź") || strings.Contains(got, "odwołania") {
			t.Errorf("got %s, want the warning without words that nobody wrote", got)
		}
	}
}

func TestEveryWarningHasATapeAlongItsTop(t *testing.T) {
	for level := signage.Advice; level <= signage.Red; level++ {
		c := signage.Content{Kind: signage.Warnings, Data: signage.Data{Warnings: []signage.Warning{{Title: polish("Silny wiatr"), Level: level}}}}
		got := mustDraw(t, sample{content: c}.slides(landscape, signage.Polish)[0], lookAt(landscape))

		stripes := 0
		for x := 0; x+20 < got.Rect.Dx(); x += 20 {
			if contrastOf(got.RGBAAt(x, 5), got.RGBAAt(x+20, 5)) > 4.5 {
				stripes++
			}
		}
		if stripes < 20 {
			t.Errorf("level %d: the top has %d edges of stripes, want at least 20", level, stripes)
		}
	}
}
