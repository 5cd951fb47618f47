package part

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// Wherever the desk withholds something from a clerk who runs the queue without a PIN, it offers
// the sign-in and says who gives PINs. The action that signs her in is action.Lock.

// KeepsWork reports whether the diary and the search may stay open. They do while the clerk is at
// work, and behind a sign-in that she has begun from them.
func (w Env) KeepsWork() bool { return w.IsAtWork() || w.HasSeat() && w.IsQueueOpen() }

// SignInNote returns a note for a page that offers the sign-in. key names the text that says what
// the sign-in is needed for.
func (w Env) SignInNote(key string) page.Block {
	return page.Block{
		Kind:  page.Note,
		ID:    "sign_in_note",
		Glyph: "key",
		Text:  phrase.T(key),
		Hint:  w.Auth.WhoGivesPINs(),
		Items: []screen.Item{w.Button(action.Lock)},
	}
}

// WithSignInOffer returns a status line that also offers the sign-in.
func (w Env) WithSignInOffer(line viewmodel.StatusLine) viewmodel.StatusLine {
	if who := w.Auth.WhoGivesPINs(); !who.Empty() {
		line.Detail = append(line.Detail, who)
	}
	line.Items = append(line.Items, w.Button(action.Lock))
	return line
}
