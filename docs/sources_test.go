package docs

import (
	"strings"
	"testing"

	"okienko/office/signage"
)

func TestEveryFormatOfASourceIsListed(t *testing.T) {
	page := readText(t, "reference/screens.md")
	for _, format := range signage.Formats() {
		if !strings.Contains(page, "`"+string(format)+"`") {
			t.Errorf("reference/screens.md has no row for the format %s", format)
		}
	}
}
