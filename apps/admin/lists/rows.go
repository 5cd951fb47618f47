package lists

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"okienko/internal/sheets/table"
	"okienko/office/plan"
)

const sectionOfDepartment = "table.list.department"

var (
	numbering      = regexp.MustCompile(`^([IVX]+|\d+)[.)]?( |$)`)
	departmentName = regexp.MustCompile(`^(referat|wydzial|biuro|dzial|urzad stanu|department|відділ) `)
)

// filledCells returns a row's texts, without its ordinal.
func filledCells(r Row) []string {
	texts := slices.DeleteFunc(slices.Clone(r.Cells), func(text string) bool { return text == "" })
	if len(texts) > 1 && numbering.FindString(texts[0]) == texts[0] {
		return texts[1:]
	}
	return texts
}

// whyNoEntry returns the key of the reason why a row is no service, person or department, and the row's text.
func (t *list) whyNoEntry(r Row) (why, text string) {
	texts := filledCells(r)
	text = plan.Tidy(strings.Join(texts, " "))
	switch {
	case r.Hidden:
		why = "table.list.hidden"
	case t.header == nil:
	case slices.Equal(r.Cells, t.header), !strings.ContainsFunc(text, unicode.IsLetter), table.IsRemark(text) && (text[0] != '*' || t.standsAlone(r)):
		why = "table.list.remark"
	case t.about == department || len(texts) > 1:
	case t.cell(r, department) != "" || departmentName.MatchString(folded(numbering.ReplaceAllString(text, ""))):
		why = sectionOfDepartment
	case t.standsAlone(r) && (text == strings.ToUpper(text) && len(text) > len("CEIDG") || strings.HasSuffix(text, ":")):
		why = "table.list.section"
	}
	return why, text
}

var (
	fullName    = regexp.MustCompile(`^\p{Lu}\p{Ll}+([ -]\p{Lu}\p{Ll}+){1,2}$`)
	smallNumber = regexp.MustCompile(`\b\d{1,3}\b`)
)

// looksLikeEntry reports whether a row has words of headings only as entries do: in "Referat Podatków", in
// "10 min", or in what follows a person's name. Taken for headings, it would be lost with all the rows above it.
func looksLikeEntry(r Row) bool {
	texts := filledCells(r)
	isOfPerson := len(texts) > 0 && fullName.MatchString(texts[0]) && headingKind(texts[0]) == nothing
	return !slices.ContainsFunc(texts, func(text string) bool {
		switch {
		case headingKind(text) == nothing, isOfPerson && slices.Contains([]string{"urzednik", "clerk", "працівник"}, folded(text)):
			return false
		case hasOnlyHeadingWords(text):
			return true
		}
		return !isOfPerson && !departmentName.MatchString(folded(text)) && !smallNumber.MatchString(text)
	})
}

// standsAlone reports whether a row has one cell, in a list whose first rows show that entries have several.
func (t *list) standsAlone(r Row) bool {
	return len(filledCells(r)) == 1 && slices.ContainsFunc(t.rows[:min(len(t.rows), maxHeadingRow)], func(r Row) bool { return len(filledCells(r)) > 1 })
}

// sectionName makes a department's name of a title such as "II. REFERAT PODATKÓW".
func sectionName(text string) string {
	name := []rune(strings.TrimSuffix(numbering.ReplaceAllString(text, ""), ":"))
	if text == strings.ToUpper(text) && slices.Contains(name, ' ') {
		return string(name[0]) + strings.ToLower(string(name[1:]))
	}
	return string(name)
}

var ditto = regexp.MustCompile(`(?i)^(j[./]? ?w\.|j/w|jak wyżej|[-–— ]*(["”„〃]|,,|''|//|\|\|)[-–— ]*)$`)

// withoutDittos gives each cell that says "as above" the text above it.
func withoutDittos(rows []Row) (all []Row) {
	above := map[int]string{}
	for _, r := range rows {
		r.Cells = slices.Clone(r.Cells)
		for i, text := range r.Cells {
			if ditto.MatchString(text) {
				r.Cells[i] = above[i]
			} else if text != "" && !r.Hidden {
				above[i] = text
			}
		}
		all = append(all, r)
	}
	return all
}
