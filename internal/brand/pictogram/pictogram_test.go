package pictogram

import (
	"os"
	"strings"
	"testing"

	"okienko/internal/text/i18n"
)

func TestEveryPictogramIsLabelled(t *testing.T) {
	for _, name := range Names() {
		if label := Label(name); i18n.Localize("en", label) == label.Key {
			t.Errorf("the catalogue has no %s", label.Key)
		}
	}
}

func TestEveryPictogramIsDocumented(t *testing.T) {
	docs, err := os.ReadFile("../../../docs/reference/office-file.md")
	if err != nil {
		t.Fatal(err)
	}
	unwrapped := strings.Join(strings.Fields(string(docs)), " ")
	if want := "The names are `" + strings.Join(Names(), "`, `") + "`."; !strings.Contains(unwrapped, want) {
		t.Errorf("the list in office-file.md differs, want:\n%s", want)
	}
}

func TestAnUnknownNameLeavesTheLetter(t *testing.T) {
	for name, want := range map[string]bool{"car": true, "": false, "spaceship": false} {
		if glyph := Glyph(name); IsGlyph(glyph) != want || (glyph != "") != want {
			t.Errorf("%q has the glyph %q, want one: %t", name, glyph, want)
		}
	}
}
