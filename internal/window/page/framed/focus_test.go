package framed_test

import (
	"testing"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

func names(ids ...string) page.Page {
	var blocks []page.Block
	for _, id := range ids {
		blocks = append(blocks, page.Block{Kind: page.Field, ID: id, Text: words(id), Options: []phrase.Text{words("Polish"), words("English")}})
	}
	return framing(blocks...)
}

func TestTabGoesFromFieldToField(t *testing.T) {
	w := open(t, names("name", "service", "floor"))
	for _, step := range [][2]string{{"Tab", "service"}, {"Enter", "floor"}, {"Shift+Tab", "service"}, {"Shift+Tab", "name"}, {"Shift+Tab", "name tabs"}} {
		w.Press(step[0])
		focused(t, w, step[1])
	}
	w.Press("Right", "Tab")
	sent(t, w, page.Chose{ID: "name", Option: 1})
	focused(t, w, "name")
}

func TestTheFieldThatTheSearchFoundGetsTheFocusOnce(t *testing.T) {
	show := func(s *page.Search, title string) page.Page {
		p := names("name", "service", "floor")
		p.Frame.Search, p.Title = s, words(title)
		return p
	}
	w := open(t, show(&page.Search{Text: "serv"}, "Form"))
	w.Show(show(&page.Search{Found: "service"}, "Form"))
	focused(t, w, "service")
	w.Press("Tab")
	w.Show(show(&page.Search{Found: "service"}, "The same form"))
	focused(t, w, "floor")
}
