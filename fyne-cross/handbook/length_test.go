package handbook

import (
	"path"
	"slices"
	"strings"
	"testing"
)

// A technician who sets up a first office reads the top of the index, the page on planning, and the
// installation as far as the first resident's ticket. Rare cases must not creep back into that path.
func TestTheFirstTicketIsUnderAThousandWordsAway(t *testing.T) {
	const limit = 1000

	for _, l := range languages {
		source := func(name string) string { return read(t, path.Join(sources, l.Code, name+".md")) }

		if links := pagesOf(t, l.Code)[0].links; !slices.Equal(links[:2], []string{"plan", "install"}) {
			t.Errorf("%s: the index first links to %v, want plan and install", l.Code, links[:2])
		}

		indexTop := firstSections(source("index"), 1)
		installSteps := firstSections(source("install"), 4) // the fourth step prepares for residents
		words := len(strings.Fields(indexTop + "\n" + source("plan") + "\n" + installSteps))
		if words >= limit {
			t.Errorf("%s: the first ticket is %d words away, want under %d", l.Code, words, limit)
		}
	}
}

// firstSections returns a page's introduction and its first n sections.
func firstSections(source string, n int) string {
	const heading = "\n## "
	parts := strings.Split(source, heading)
	return strings.Join(parts[:min(n+1, len(parts))], heading)
}
