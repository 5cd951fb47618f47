package flow

import (
	"strings"
	"unicode"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// secretID is the field for the recovery key.
const secretID = "secret"

// keySymbols is the number of letters and digits of a recovery key, after the prefix that all keys share.
const keySymbols = 58

// minKeyLength is below the length of any recovery key. It only catches an empty field or an
// omitted line.
const minKeyLength = 50

// keyBlocks ask for the recovery key, in a field that shows all of it.
func (m Model) keyBlocks() []page.Block {
	return []page.Block{
		{Kind: page.Lead, Text: phrase.T("rescue.key_lead")},
		{Kind: page.Body, Text: phrase.T("welcome.key_where")},
		{Kind: page.Field, ID: secretID, Text: phrase.T("rescue.field_key"), Value: m.fields[secretID], Long: true},
	}
}

// typedKey returns the text entered as the recovery key, which may be a whole pasted sheet, on one line.
func (m Model) typedKey() string { return strings.Join(strings.Fields(m.fields[secretID]), " ") }

// endsKey reports whether t is Enter in a key that is long enough. Before that, Enter begins the sheet's next line.
func (m Model) endsKey(t page.Typed) bool {
	before := m.fields[secretID]
	return t.ID == secretID && strings.Count(t.Text, "\n") > strings.Count(before, "\n") &&
		symbolsOf(t.Text) == symbolsOf(before) && len(symbolsOf(before)) >= keySymbols
}

// symbolsOf returns a text's letters and digits, in upper case.
func symbolsOf(text string) string {
	return strings.Join(strings.FieldsFunc(strings.ToUpper(text), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }), "")
}

// isRecoveryKey reports whether what was typed as a code is a recovery key, with or without its prefix.
func isRecoveryKey(typed string) bool {
	symbols := symbolsOf(typed)
	return strings.Contains(symbols, "AGESECRETKEY") || len(symbols) == keySymbols && !strings.Contains(typed, ":")
}
