// Package keycopy guides a user through copying the recovery key onto paper, and checks the copy.
//
// A key is printed as a prefix followed by short groups of characters. The first step shows the
// key and offers to print or save it. The second asks for two of the groups, by their line and
// position, which the screen and the sheet number alike.
package keycopy

import (
	"strconv"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/text/plaintext"
	"okienko/internal/ui/page"
)

// groupsPerLine is the number of groups per line.
const groupsPerLine = 5

// Model is the state of copying one key. It is a value.
type Model struct {
	Key    string // as it is printed, in groups
	Random int    // random; selects the groups asked for

	typed    [2]string // the two groups that the user has retyped from the paper
	printing Printing
	file     savedFile
}

var groupIDs = [2]string{"group_a", "group_b"}

// Groups returns the groups of a key, without the prefix that all keys share.
func Groups(key string) []string {
	all := strings.Fields(key)
	if len(all) > 2 {
		all = all[1:]
	}
	return all
}

// Lines returns a key's prefix and its groups split into lines, which are shown numbered from 1.
func Lines(key string) (prefix string, lines []string) {
	prefix, _, _ = strings.Cut(strings.TrimSpace(key), " ")
	all := Groups(key)
	for i := 0; i < len(all); i += groupsPerLine {
		lines = append(lines, strings.Join(all[i:min(i+groupsPerLine, len(all))], "  "))
	}
	return prefix, lines
}

// text formats the key for the screen.
func text(key string) string {
	all, lines := Lines(key)
	for i, line := range lines {
		all += "\n" + strconv.Itoa(i+1) + ".  " + line
	}
	return all
}

// DisplayBlocks returns the blocks of the first step, which show the key and offer its sheet.
func (m Model) DisplayBlocks(lang string) []page.Block {
	return append([]page.Block{
		{Kind: page.Lead, Text: phrase.T("welcome.key_lead")},
		{Kind: page.Body, Text: phrase.T("welcome.key_why")},
		{Kind: page.Secret, ID: "key", Value: text(m.Key)},
		{Kind: page.Note, Severity: page.Warning, Text: phrase.T("welcome.key_once")},
	}, m.sheetBlocks(lang)...)
}

// askedGroups returns the indexes of two different groups to retype, in ascending order.
func (m Model) askedGroups() [2]int {
	n := len(Groups(m.Key))
	if n < 2 {
		return [2]int{}
	}

	// Random is used as two digits: its remainder by n chooses the first group, and its quotient
	// chooses the distance to the second. The distance is from 1 to n-1, so that the groups differ.
	first := m.Random % n
	distance := 1 + m.Random/n%(n-1)
	second := (first + distance) % n
	if second < first {
		first, second = second, first
	}
	return [2]int{first, second}
}

// VerifyBlocks returns the blocks of the second step, which ask for two groups from the paper copy.
func (m Model) VerifyBlocks() []page.Block {
	all := []page.Block{
		{Kind: page.Lead, Text: phrase.T("welcome.check_lead")},
		{Kind: page.Body, Text: phrase.T("welcome.check_why")},
	}
	for i, n := range m.askedGroups() {
		line := strconv.Itoa(n/groupsPerLine + 1)
		position := strconv.Itoa(n%groupsPerLine + 1)
		all = append(all, page.Block{
			Kind:     page.Field,
			ID:       groupIDs[i],
			Value:    m.typed[i],
			Required: true,
			Text:     phrase.T("welcome.field_group", "Line", line, "Place", position),
		})
	}
	return all
}

// WithTyped records input in either of the two fields. Typing in any field withdraws the question
// about deleting the file, since the user has not noticed it.
func (m Model) WithTyped(t page.Typed) Model {
	m.file.asksToDelete = false
	for i, id := range groupIDs {
		if t.ID == id {
			m.typed[i] = t.Text
		}
	}
	return m
}

// normaliseGroup removes spaces from a typed group, converts it to upper case, and corrects
// lookalike characters.
func normaliseGroup(group string) string {
	return plaintext.CorrectRecoveryKey(strings.ToUpper(strings.Join(strings.Fields(group), "")))
}

// IsVerified reports whether both typed groups match the key.
func (m Model) IsVerified() bool {
	all := Groups(m.Key)
	for i, n := range m.askedGroups() {
		if n >= len(all) || normaliseGroup(m.typed[i]) != normaliseGroup(all[n]) {
			return false
		}
	}
	return true
}
