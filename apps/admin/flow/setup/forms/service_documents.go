package forms

import (
	"slices"
	"strings"
	"unicode"

	"okienko/internal/text/plaintext"
	"okienko/office/plan"
)

// documents adds the fields for the list of what to bring for service i, with one thing in each line.
// The lines in the office's language define the list, and the other languages translate it line by
// line.
func (f *form) documents(i int) {
	at := func(p *plan.Plan) *[]plan.Names { return &p.Services[i].Bring }
	for _, lang := range Languages {
		f.add("bring."+lang, Field{
			Label:         "bring",
			Lang:          lang,
			IsMultiline:   true,
			EmptyKey:      "setup.bring_hint",
			ParseErrorKey: "setup.fault_bring",
			Get: func(p *plan.Plan) string {
				var lines []string
				for _, thing := range *at(p) {
					lines = append(lines, thing.Only(lang))
				}
				return strings.TrimRight(strings.Join(lines, "\n"), "\n")
			},
			Set: func(p *plan.Plan, text string, c Context) bool {
				if lang != p.Lang() {
					return setTranslations(*at(p), listLines(text), lang)
				}
				*at(p) = rebuildList(*at(p), listLines(text), lang)
				inForce, _ := c.Base.Service(p.Services[i].ID)
				restoreTranslations(*at(p), inForce.Bring, lang)
				return true
			},
		}).path = f.path + ".bring"
	}
}

// listLines returns the lines of a list without their bullets.
func listLines(text string) (lines []string) {
	text = strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(plaintext.Decode(text))
	for line := range strings.Lines(strings.TrimRightFunc(text, unicode.IsSpace)) {
		lines = append(lines, strings.TrimLeft(plan.Tidy(line), " -–•*"))
	}
	return lines
}

// setTranslations stores lines as the texts of things in lang, and clears the texts of the
// remaining things. It returns false if there are more lines than things.
func setTranslations(things []plan.Names, lines []string, lang string) bool {
	if len(lines) > len(things) {
		return false
	}
	for i, line := range append(lines, make([]string, len(things)-len(lines))...) {
		*things[i].At(lang) = line
	}
	return true
}

// rebuildList returns the list for new lines in lang, the office's language. A translation from the
// old list stays with a line that is moved, edited, split or joined, and never passes to its
// neighbour.
func rebuildList(old []plan.Names, lines []string, lang string) (things []plan.Names) {
	// Unchanged lines take their translations along. old is left with the lines that are gone.
	old = slices.Clone(old)
	var changed []int // the indexes in things of the other lines
	for _, line := range lines {
		if line == "" {
			continue
		}
		if k := slices.IndexFunc(old, func(n plan.Names) bool { return n.Only(lang) == line }); k >= 0 {
			things = append(things, old[k])
			old = slices.Delete(old, k, k+1)
		} else {
			changed = append(changed, len(things))
			things = append(things, plan.NameIn(lang, line))
		}
	}

	// The first changed line inherits from the first line that is gone, if it was clearly made from it.
	if len(changed) > 0 && len(old) > 0 {
		edited, gone := &things[changed[0]], old[0]
		isOnlyEdit := len(changed) == 1 && len(old) == 1
		isJoinedOrSplit := strings.HasPrefix(edited.Main(), gone.Main()) || strings.HasPrefix(gone.Main(), edited.Main())
		if isOnlyEdit || isJoinedOrSplit {
			*gone.At(lang) = edited.Only(lang)
			*edited = gone
		}
	}
	return things
}

// restoreTranslations gives each untranslated line of things the translations that it has in
// before. This brings them back after a line is cut and pasted.
func restoreTranslations(things, before []plan.Names, lang string) {
	for _, was := range before {
		if i := slices.Index(things, plan.NameIn(lang, was.Only(lang))); i >= 0 {
			things[i] = was
		}
	}
}
