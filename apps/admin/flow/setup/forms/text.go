package forms

import (
	"fmt"
	"strconv"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// TicketNumber formats a number of a series as it is printed, such as "A007".
func TicketNumber(s plan.Series, n int) string { return fmt.Sprintf("%s%03d", s.Letters, n) }

// joinOrCount joins the names of items, or returns their count if the text would be too long.
func joinOrCount[T any](all []T, name func(T) string) phrase.Text {
	var names []string
	for _, v := range all {
		names = append(names, name(v))
	}

	text := strings.Join(names, ", ")
	if len(all) == 0 || len([]rune(text)) > maxListLength {
		return countOf(len(all))
	}
	return phrase.Literal(text)
}

// maxListLength is the maximum length, in characters, of a list that can be read at a glance.
const maxListLength = 40

// countOf returns a text such as "3 entries", or "none" for 0.
func countOf(n int) phrase.Text {
	if n == 0 {
		return phrase.T("setup.none")
	}
	return phrase.Plural("setup.entries", n)
}

// InOneLine joins the lines of a text, for a cell of a table.
func InOneLine(text string) string { return strings.ReplaceAll(text, "\n", "; ") }

// TidyLetters returns typed letters as a series of tickets stores them.
func TidyLetters(text string) string { return strings.ToUpper(plan.Tidy(text)) }

// desksCell lists the numbers of desks, and sorts by the first.
func desksCell(numbers []int) page.Cell {
	if len(numbers) == 0 {
		return page.Cell{}
	}

	texts := make([]string, len(numbers))
	for i, n := range numbers {
		texts[i] = strconv.Itoa(n)
	}
	return page.Cell{Text: phrase.Literal(strings.Join(texts, ", ")), Order: int64(numbers[0])}
}

// ProblemText describes a validation problem. A lower bound of plan.None is shown as 0, which is
// how it is typed in a form.
func ProblemText(p plan.Problem) phrase.Text {
	return phrase.T("problem."+string(p.Fault), "From", strconv.Itoa(max(0, p.From)), "To", strconv.Itoa(p.To))
}

// UnprintableError returns an error message that locates the first character which residents would
// not see. It returns empty text if there is no such character.
func UnprintableError(text string) phrase.Text {
	before, found := plan.Unshown(text)
	letters := []rune(before)
	switch {
	case !found:
		return phrase.Text{}
	case before == "":
		return phrase.T("setup.fault_first_sign")
	default:
		const maxQuoted = 20 // letters before the character
		return phrase.T("setup.fault_sign", "Before", string(letters[max(0, len(letters)-maxQuoted):]))
	}
}

// TextCell returns a cell of a table with a text that needs no translation.
func TextCell(text string) page.Cell { return page.Cell{Text: phrase.Literal(text)} }

// NumberCell returns a cell of a table that sorts by its number.
func NumberCell(n int) page.Cell {
	return page.Cell{Text: phrase.Literal(strconv.Itoa(n)), Order: int64(n)}
}
