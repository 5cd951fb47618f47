package signage

import (
	"cmp"
	"slices"

	"okienko/office/plan"
)

// At returns the field of a variant.
func (w *Words) At(v Variant) *string {
	switch v {
	case English:
		return &w.EN
	case Ukrainian:
		return &w.UK
	case Easy:
		return &w.Easy
	}
	return &w.PL
}

// Or returns the text of a variant, or else that of main, or else the Polish one.
func (w Words) Or(v, main Variant) string { return cmp.Or(w.Own(v), w.In(main)) }

// VariantsIn returns all variants in the order in which an item of that language shows them.
func VariantsIn(main Variant) (all []Variant) {
	for _, lang := range plan.Languages(string(main)) {
		all = append(all, Variant(lang))
	}
	return slices.Insert(all, 1, Easy)
}

// Main returns the language in which the content is written. The others translate it.
func (c Content) Main() Variant { return cmp.Or(c.Language, Polish) }

// MainTitle returns the title in the content's own language.
func (c Content) MainTitle() string { return c.Title.Own(c.Main()) }

// Lang returns the language of a template's own words.
func (s Slide) Lang() string {
	if s.Variant == Easy || s.Variant == "" {
		return string(s.Content.Main())
	}
	return string(s.Variant)
}

// shownIn returns the content with the texts that a variant lacks filled in from the content's own language. Polish
// content needs no filling, because Words.In falls back on Polish.
func (c Content) shownIn(v Variant) Content {
	if c.Main() == Polish {
		return c
	}
	fill := func(w *Words) {
		*w.At(v) = cmp.Or(w.Own(v), w.Own(c.Language))
		if w.Own(v) == "" {
			w.PL = ""
		}
	}
	fill(&c.Title)
	fill(&c.Text)
	fill(&c.Footnote)
	c.Media = slices.Clone(c.Media)
	c.Marks = slices.Clone(c.Marks)
	c.Data.Warnings = slices.Clone(c.Data.Warnings)
	for i := range c.Media {
		fill(&c.Media[i].Caption)
		fill(&c.Media[i].Description)
	}
	for i := range c.Marks {
		fill(&c.Marks[i].Label)
	}
	for i := range c.Data.Warnings { // a source may have them in one language only
		w := &c.Data.Warnings[i]
		*w.Title.At(v), *w.Text.At(v) = w.Title.Or(v, c.Language), w.Text.Or(v, c.Language)
	}
	return c
}

// Languages returns the languages in which an alert is written. The first is the office's language, or else one that
// has a title.
func (a Alert) Languages(office string) []Variant {
	all := without(VariantsIn(Variant(office)), func(v Variant) bool {
		// A source that has no Polish text copies its first language into the Polish field.
		copied := v == Polish && cmp.Or(office, "pl") != "pl" &&
			(a.Title.PL == a.Title.EN && a.Text.PL == a.Text.EN || a.Title.PL == a.Title.UK && a.Text.PL == a.Text.UK)
		return v == Easy || copied || a.Title.Own(v)+a.Text.Own(v) == ""
	})
	i := slices.IndexFunc(all, func(v Variant) bool { return a.Title.Own(v) != "" })
	switch {
	case len(all) > 0 && all[0] == Polish && cmp.Or(office, "pl") == "pl": // first even without a title: its text may be an instruction
		return all
	case i < 0:
		return []Variant{Variant(cmp.Or(office, "pl"))}
	}
	return slices.Concat(all[i:i+1], all[:i], all[i+1:])
}

// TitleIn returns the title in a language, or else in the first of Languages.
func (a Alert) TitleIn(lang, office string) string {
	return a.Title.Or(Variant(lang), a.Languages(office)[0])
}

// TextIn is like TitleIn, for the text.
func (a Alert) TextIn(lang, office string) string {
	return a.Text.Or(Variant(lang), a.Languages(office)[0])
}
