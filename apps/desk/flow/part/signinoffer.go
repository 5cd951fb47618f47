package part

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/people"
	"okienko/office/plan"
)

// Wherever the desk withholds something from a clerk who runs the queue without a PIN, it offers
// the sign-in. If she has no PIN, it says who gives them. The action that signs her in is action.Lock.

// Request is something that the clerk has asked for, and that needs a sign-in. One field is set.
type Request struct {
	Action     action.Action
	Choice     string // the ID of a row of the open dialog
	DiaryInput any    // see session.SignIn
}

// IsAboutSignIn reports whether a brief or full reason says that nobody is signed in.
func IsAboutSignIn(why phrase.Text) bool {
	return why.Key == signInInBrief || why.Key == "refusal."+string(office.NotSignedIn)
}

// WhoGivesPINs returns the sentence that names the people who give PINs. It is empty if the desk's
// clerk has a PIN.
func (w Env) WhoGivesPINs() phrase.Text {
	if w.ClerkWithPIN() != "" {
		return phrase.Text{}
	}
	return w.Auth.WhoGivesPINs()
}

// ClerkWithPIN returns the desk's clerk, or "" if she is not listed in the plan or has no PIN.
func (w Env) ClerkWithPIN() plan.PersonID {
	desk, _ := w.Office.Desk(w.Seat.Desk)
	clerk, _ := people.PersonAt(&w.Office.Plan, desk)
	return w.Auth.PINOf(clerk.ID).Person
}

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
		Hint:  w.WhoGivesPINs(),
		Items: []screen.Item{w.Button(action.Lock)},
	}
}

// WithSignInOffer returns a status line that also offers the sign-in.
func (w Env) WithSignInOffer(line viewmodel.StatusLine) viewmodel.StatusLine {
	if who := w.WhoGivesPINs(); !who.Empty() {
		line.Detail = append(line.Detail, who)
	}
	line.Items = append(line.Items, w.Button(action.Lock))
	return line
}
