package content

import (
	"reflect"

	"okienko/apps/admin/flow/nav"
	"okienko/internal/text/phrase"
)

// pageID identifies a page.
type pageID string

// The pages.
const (
	pageList         pageID = "list"
	pageTheirs       pageID = "theirs"
	pageReturn       pageID = "return"
	pageErase        pageID = "erase"
	pageEdit         pageID = "edit"
	pageRow          pageID = "row"
	pageSource       pageID = "source"
	pagePlaylist     pageID = "round"
	pageLibrary      pageID = "library"
	pageTranslations pageID = "versions"
	pageEnd          pageID = "end"
	pageEarlier      pageID = "earlier"
	pageUndo         pageID = "undo"
	pageCancel       pageID = "cancel"
	pageNewDate      pageID = "new_date"
	pageWeb          pageID = "web"
	pageDescribe     pageID = "describe"
	pagePoster       pageID = "poster"
)

// route is the stack of open pages, with the state that lasts only until another page opens.
type route struct {
	nav         nav.State[pageID, job]
	remarks     []ImportedFile // the files of the last import that have remarks
	encodings   encodingChoice // for the text files of the last import
	focus       string         // the ID of the control to focus, overriding the page's default
	focusCount  int            // part of the page's name; raising it makes the view apply focus again
	editedField string         // the field being typed in; its error is shown only once the user leaves it
	isPasting   bool           // the clipboard is being read
	markStage   markStage
}

func (rt *route) current() pageID { return rt.nav.Current() }

// open shows a page, and clears the state that belonged to the previous page.
func (rt *route) open(p pageID) {
	rt.nav.Open(p)
	rt.remarks = nil
	rt.encodings = encodingChoice{}
	rt.isPasting = false
	rt.focus = ""
	rt.editedField = ""
	rt.markStage = markUnplaced
}

func (rt *route) back() {
	rt.nav.Back()
	rt.open(rt.current()) // clears what belonged to the page that was left
}

// focusOn puts the cursor into a control of the current page.
func (rt *route) focusOn(id string) {
	rt.focus = id
	rt.focusCount++
}

// showsNotice reports whether the status line still shows a notice that was put there.
func (rt *route) showsNotice(notice phrase.Text) bool {
	return reflect.DeepEqual(rt.nav.StatusLine().Text, notice)
}
