package flow

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// A kiosk has no keyboard, so a code is entered with on-screen keys.

// symbols is the alphabet of short codes.
const symbols = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"

// keyID is the ID prefix of on-screen keys; eraseKey deletes the last symbol.
const (
	keyID    = "key_"
	eraseKey = "erase"
)

// keys returns the on-screen keyboard.
func keys() []page.Block {
	b := page.Block{Kind: page.Actions, ID: "keys"}
	for _, r := range symbols {
		b.Items = append(b.Items, page.Button(keyID+string(r), phrase.Words(string(r)), ""))
	}
	b.Items = append(b.Items, page.Button(keyID+eraseKey, phrase.T("welcome.do_erase"), "arrow-left"))
	return []page.Block{{Kind: page.Quiet, Text: phrase.T("welcome.keys")}, b}
}

// typeKey applies an on-screen key to the code field.
func (m Model) typeKey(key string) Model {
	code := []rune(m.fields[codeID])
	switch {
	case key != eraseKey:
		code = append(code, []rune(key)...)
	case len(code) > 0:
		code = code[:len(code)-1]
	}
	return m.write(page.Typed{ID: codeID, Text: string(code)})
}
