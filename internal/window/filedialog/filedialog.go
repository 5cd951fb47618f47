// Package filedialog executes page.ChooseFile: with the system's dialog where there is one, and
// otherwise with the toolkit's.
package filedialog

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
)

// Chooser shows a window's file dialogs, one at a time. Its fields belong to the toolkit's thread.
type Chooser struct {
	window fyne.Window
	tell   func(any)
	folder string // where a dialog begins that names none
	lang   string
	page   string // the name of the one that is shown
	asking bool   // the system's dialog is open
	own    *fallback
}

// New returns a chooser that passes what was chosen to tell.
func New(w fyne.Window, folder string, tell func(any)) *Chooser {
	return &Chooser{window: w, folder: folder, tell: tell}
}

// Follow must get each page that is drawn. The toolkit's dialog speaks its language, and does not
// outlive the page that asked, as when the window locks itself.
func (c *Chooser) Follow(p page.Page) {
	if c.own != nil && p.Name != c.page {
		c.own.close()
	}
	c.lang, c.page = p.Lang, p.Name
}

// Choose shows a dialog. It may be called from any goroutine, and returns at once.
func (c *Chooser) Choose(q page.ChooseFile) {
	fyne.Do(func() {
		if c.asking || c.own != nil {
			return
		}
		c.asking, q.Folder = true, cmp.Or(q.Folder, c.folder)
		parent, title, asker := handleOf(c.window), i18n.Say(c.lang, q.Title), c.page
		go func() {
			path, err := askSystem(parent, title, q)
			fyne.Do(func() {
				if c.asking = false; c.page == asker { // another page must not take the answer for its own
					c.answered(q, path, err)
				}
			})
		}()
	})
}

// answered takes the system's answer, which is empty if the user has cancelled.
func (c *Chooser) answered(q page.ChooseFile, path string, err error) {
	switch full := withEnding(q, path); {
	case err != nil:
		c.showFallback(q)
	case path == "":
	case full != path && exists(full): // the system has asked about another name
		q.Folder, q.Name = filepath.Split(full)
		c.showFallback(q).submit()
	default:
		c.chosen(q, full)
	}
}

func (c *Chooser) chosen(q page.ChooseFile, path string) {
	c.folder = filepath.Dir(path)
	if !q.Field {
		c.tell(page.FileChosen{ID: q.ID, Path: path})
		return
	}
	c.tell(page.Typed{ID: q.ID, Text: path})
	c.tell(page.Left{ID: q.ID})
}

// withEnding completes the name of a file to be saved.
func withEnding(q page.ChooseFile, path string) string {
	if q.Purpose != page.SaveFile || len(q.Endings) == 0 || slices.Contains(q.Endings, strings.ToLower(filepath.Ext(path))) {
		return path
	}
	return path + q.Endings[0]
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func isFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}
