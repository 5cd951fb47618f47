package framed_test

import (
	"testing"

	"okienko/internal/ui/page"
)

func TestAPasteIntoAnOpenListImportsNothing(t *testing.T) {
	p := framing(page.Block{Kind: page.Select, ID: "serves", Text: words("Services"), Rows: thumbs(13).Rows})
	p.Menu = append(p.Menu, item("paste", page.PasteKey))
	w := open(t, p)

	w.Click("serves")
	w.Press(page.PasteKey)
	sent(t, w)

	w.Press("Esc", page.PasteKey)
	sent(t, w, page.Pressed{ID: "paste"})
}
