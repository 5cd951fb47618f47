package signage

import (
	"cmp"
	"slices"

	"okienko/office/plan"
)

// An item is written in one language, its main variant, and may have translations and an
// easy-to-read text. The functions below choose the text to show when a variant lacks one.

// At returns a pointer to the text of variant v. An unknown variant counts as Polish.
func (t *Text) At(v Variant) *string {
	switch v {
	case English:
		return &t.EN
	case Ukrainian:
		return &t.UK
	case Easy:
		return &t.Easy
	}
	return &t.PL
}

// Or returns the text of variant v, or else the text of main, or else the Polish text.
func (t Text) Or(v, main Variant) string { return cmp.Or(t.Own(v), t.In(main)) }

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

// Lang returns the language of the template's fixed texts, such as weekdays.
func (s Slide) Lang() string {
	if s.Variant == Easy || s.Variant == "" {
		return string(s.Content.Main())
	}
	return string(s.Variant)
}

// shownIn returns the content with the texts that a variant lacks filled in from the content's own language. Polish
// content needs no filling, because Text.In falls back on Polish.
func (c Content) shownIn(v Variant) Content {
	if c.Main() == Polish {
		return c
	}

	fill := func(text *Text) {
		*text.At(v) = cmp.Or(text.Own(v), text.Own(c.Language))
		if text.Own(v) == "" {
			text.PL = ""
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
		*w.Title.At(v) = w.Title.Or(v, c.Language)
		*w.Text.At(v) = w.Text.Or(v, c.Language)
	}
	return c
}

// Languages returns the languages in which an alert is written, given the office's language. The
// first of them has a title, and is the office's language if possible. In a Polish office, Polish
// comes first even without a title, because its text may be an instruction. If no language has a
// title, the result is otherwise only the office's language.
func (a Alert) Languages(office string) []Variant {
	officeLanguage := cmp.Or(Variant(office), Polish)

	// A source that has no Polish text copies its first language into the Polish field.
	copiesEnglish := a.Title.PL == a.Title.EN && a.Text.PL == a.Text.EN
	copiesUkrainian := a.Title.PL == a.Title.UK && a.Text.PL == a.Text.UK
	isPolishCopied := officeLanguage != Polish && (copiesEnglish || copiesUkrainian)
	all := without(VariantsIn(Variant(office)), func(v Variant) bool {
		isEmpty := a.Title.Own(v)+a.Text.Own(v) == ""
		return v == Easy || isEmpty || v == Polish && isPolishCopied
	})

	i := slices.IndexFunc(all, func(v Variant) bool { return a.Title.Own(v) != "" })
	switch {
	case len(all) > 0 && all[0] == Polish && officeLanguage == Polish:
		return all
	case i < 0:
		return []Variant{officeLanguage}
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
