package content_test

import (
	"testing"

	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// hand counts touches as a person makes them: a field costs one more, unless the cursor stands in it already.
type hand struct {
	*window
	page, cursor string
}

func (h *hand) after(touched string) {
	h.cursor = touched
	if p := h.Model.Page(); p.Name != h.page {
		h.page, h.cursor = p.Name, p.Focus
	}
}

func (h *hand) press(ids ...string) {
	for _, id := range ids {
		h.Press(id)
		h.after(id)
	}
}

func (h *hand) write(pairs ...string) {
	for i := 0; i < len(pairs); i += 2 {
		if h.cursor != pairs[i] {
			h.Touches++
		}
		h.Type(pairs[i], pairs[i+1])
		h.after(pairs[i])
	}
}

func (h *hand) tell(msg any) {
	h.Touches++
	h.Send(msg)
	h.after(h.cursor)
}

func (h *hand) choose(button string, paths ...string) {
	h.press(button)
	h.tell(page.FilesChosen{Paths: paths})
}

func (h *hand) paste(copied content.Pasted) {
	h.Clipboard = copied
	h.tell(page.Pressed{ID: "paste"})
}

func (h *hand) begin(k signage.Kind) {
	h.press("new")
	h.tell(page.Picked{ID: "kinds", Row: string(k)})
}

func TestNoTaskTakesMoreTouches(t *testing.T) {
	picture := content.Pasted{Picture: []byte("picture")}
	for _, c := range []struct {
		name string
		most int          // with publishing, and the answer about the end
		kind signage.Kind // of the published item; a closure is an entry of the calendar instead
		task func(*hand)
	}{
		{"a typed notice", 6, signage.Notice, func(h *hand) { h.press("new"); h.write("title", "Ferie", "text", "Zapraszamy.") }},
		{"a pasted notice", 4, signage.Notice, func(h *hand) {
			h.paste(content.Pasted{Text: "Ferie\nZapraszamy."})
			h.press("first_line")
		}},
		{"a notice that begins with its photograph", 5, signage.Notice, func(h *hand) {
			h.press("new")
			h.paste(picture)
			h.write("title", "Ferie")
		}},
		{"a poster from a file", 4, signage.Picture, func(h *hand) { h.choose("from_file", "a.jpg") }},
		{"a pasted picture", 3, signage.Picture, func(h *hand) { h.paste(picture) }},
		{"a gallery", 4, signage.Gallery, func(h *hand) { h.choose("from_file", "a.jpg", "b.jpg") }},
		{"a gallery of a folder", 6, signage.Gallery, func(h *hand) { h.press("new"); h.choose("choose_folder", "/klasa") }},
		{"a film", 4, signage.Film, func(h *hand) { h.choose("from_file", "a.mp4") }},
		{"a poster with a consent", 8, signage.Picture, func(h *hand) {
			h.choose("from_file", "a.jpg")
			h.press("shows_children")
			h.write("consent", "Teczka", "consent_until", "30.06")
		}},
		{"an outage", 9, signage.Outage, func(h *hand) {
			h.begin(signage.Outage)
			h.tell(page.Chose{ID: "topic"})
			h.write("title", "Brak wody", "at", "jutro 8-14", "streets", "Polna")
		}},
		{"a warning", 11, signage.Warnings, func(h *hand) {
			h.begin(signage.Warnings)
			h.write("title", "Silny wiatr", "text", "Zamknij okna.", "ends", "jutro 6:00")
			h.Pick("level", "Drugi")
		}},
		{"a programme", 6, signage.Events, func(h *hand) {
			h.begin(signage.Events)
			h.write("title", "Grudzień", "event_lines", "5.12 10:00 Jarmark\n6.12 16:00 Mikołajki")
		}},
		{"a typed table", 7, signage.Table, func(h *hand) {
			h.begin(signage.Table)
			h.write("title", "Cennik", "table_lines", "Bilet; Cena\nUlgowy; 10")
		}},
		{"a table from a file", 4, signage.Table, func(h *hand) { h.choose("from_file", "Wyniki.csv") }},
		{"closed today", 2, "", func(h *hand) { h.press("closed_today") }},
		{"a countdown", 6, signage.Countdown, func(h *hand) { h.begin(signage.Countdown); h.write("title", "Nowy Rok", "at", "31.12 23:59") }},
	} {
		t.Run(c.name, func(t *testing.T) {
			h := &hand{window: as(t, contenttest.Editor)}
			h.Touches = 0
			c.task(h)
			h.press("publish")
			equal(t, "the form is still open", h.HasControl("publish"), false)
			if c.kind != "" {
				equal(t, "kind", h.State.Signage.Items[0].Live.Content.Kind, c.kind)
			}
			if h.Touches > c.most {
				t.Errorf("got %d touches, want at most %d", h.Touches, c.most)
			}
		})
	}
}
