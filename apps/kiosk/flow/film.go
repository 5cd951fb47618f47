package flow

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
)

// PlayFilm asks to show the sign-language film of a screen again and again. An empty name stops it.
type PlayFilm struct{ Name string }

// hasFilm reports whether the office has a film for a page.
func (m Model) hasFilm(p page) bool { return slices.Contains(m.cfg.Films, string(p)) }

// film returns the name of the film that is on the screen, or "".
func (m Model) film() string {
	if m.visit.page != pageFilm {
		return ""
	}
	return string(m.visit.signed)
}

func (m *Model) openFilm() {
	s := m.bare()
	m.visit.signed, m.visit.signedTitle = page(s.Name), s.Title
	m.open(pageFilm)
}

// film builds the page of a film, under the title of the screen that it explains.
func (f *frame) film() {
	title := f.m.visit.signedTitle
	f.g.header.H = 0
	f.g.titled(min(2, f.lines(title, f.g.titleText(), f.g.inner())))
	f.g.lower(f.g.text * posterNeeds)
	f.heading(title, "")
	f.add(screen.Item{ID: "film", Role: screen.Film, Alt: phrase.T("kiosk.film_alt"), Rect: f.g.body(true)})
	f.actions(backButton(), screen.Item{})
}
