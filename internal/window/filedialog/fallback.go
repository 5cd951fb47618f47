package filedialog

import (
	"path/filepath"
	"strings"
	"unicode/utf8"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/dialog"
	"fyne.io/fyne/v2/storage"
	"fyne.io/fyne/v2/widget"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// fallback asks for a path, and opens the toolkit's browser on request. That browser alone will not do: it
// takes no typed path, and it empties a file as soon as it is chosen for saving.
type fallback struct {
	*Chooser
	asked   page.ChooseFile
	box     *dialog.CustomDialog
	browser *dialog.FileDialog
	path    *pathEntry
	fault   *widget.Label
	ok      *widget.Button
	uncover func()
	warned  bool // that the file would be replaced
}

// pathEntry is an entry that Esc leaves.
type pathEntry struct {
	widget.Entry
	escape func()
}

func (e *pathEntry) TypedKey(k *fyne.KeyEvent) {
	if k.Name == fyne.KeyEscape {
		e.escape()
		return
	}
	e.Entry.TypedKey(k)
}

func (c *Chooser) say(key string) string { return i18n.Say(c.lang, phrase.T(key)) }

func (c *Chooser) showFallback(q page.ChooseFile) *fallback {
	f := &fallback{Chooser: c, asked: q, fault: widget.NewLabel("")}
	f.ok = &widget.Button{Importance: widget.HighImportance, OnTapped: f.submit}
	f.path = &pathEntry{escape: f.close}
	f.path.ExtendBaseWidget(f.path)
	f.path.OnSubmitted, f.path.OnChanged = func(string) { f.submit() }, func(string) { f.complain("") }
	row := container.NewBorder(nil, nil, nil, widget.NewButton(c.say("filedialog.browse"), f.browse), f.path)
	f.box = dialog.NewCustomWithoutButtons(i18n.Say(c.lang, q.Title), container.NewVBox(widget.NewLabel(c.say("filedialog.path")), row, f.fault), c.window)
	f.box.SetButtons([]fyne.CanvasObject{widget.NewButton(c.say("filedialog.cancel"), f.close), f.ok})
	f.box.Resize(fyne.NewSize(720, 0))
	f.uncover = cover(c.window.Canvas(), f.escape)
	f.box.Show()
	f.propose(strings.TrimRight(q.Folder, `/\`) + string(filepath.Separator) + q.Name)
	c.own = f
	return f
}

func (f *fallback) propose(path string) {
	f.path.SetText(path)
	f.path.CursorColumn = utf8.RuneCountInString(path)
	f.window.Canvas().Focus(f.path)
}

// escape closes the browser, or else the dialog.
func (f *fallback) escape() {
	if f.browser == nil {
		f.close()
		return
	}
	f.browser.Hide()
	f.browser = nil
	f.window.Canvas().Focus(f.path)
}

func (f *fallback) close() {
	if f.browser != nil {
		f.browser.Hide()
	}
	f.box.Hide()
	f.uncover()
	f.own = nil
}

// complain shows the text with a key, or none.
func (f *fallback) complain(key string) {
	f.fault.SetText(f.say(key))
	switch f.warned = key == "filedialog.exists"; {
	case f.warned:
		f.ok.SetText(f.say("filedialog.replace"))
	case f.asked.Purpose == page.SaveFile:
		f.ok.SetText(f.say("filedialog.save"))
	default:
		f.ok.SetText(f.say("filedialog.choose"))
	}
}

// typed returns the path, without the quotes that file managers copy with it.
func (f *fallback) typed() string {
	path := strings.Trim(strings.TrimSpace(f.path.Text), `"'`)
	if filepath.IsAbs(path) {
		return filepath.Clean(path)
	}
	return filepath.Join(f.asked.Folder, path)
}

func (f *fallback) submit() {
	typed, purpose := f.typed(), f.asked.Purpose
	switch path := withEnding(f.asked, typed); {
	case !isFolder(filepath.Dir(path)), purpose == page.OpenFolder && !isFolder(path):
		f.complain("filedialog.no_folder")
	case purpose != page.OpenFolder && isFolder(typed):
		f.complain("filedialog.is_folder")
	case purpose == page.OpenFile && !exists(path):
		f.complain("filedialog.no_file")
	case purpose == page.SaveFile && exists(path) && !f.warned:
		f.complain("filedialog.exists")
	default:
		f.close()
		f.chosen(f.asked, path)
	}
}

func (f *fallback) browse() {
	folder, name := f.typed(), f.asked.Name
	if !isFolder(folder) {
		folder, name = filepath.Split(folder)
	}
	if f.asked.Purpose == page.OpenFile {
		f.browser = dialog.NewFileOpen(f.browsedFile, f.window)
		if len(f.asked.Endings) > 0 {
			f.browser.SetFilter(storage.NewExtensionFileFilter(f.asked.Endings))
		}
	} else {
		f.browser = dialog.NewFolderOpen(func(to fyne.ListableURI, _ error) { f.browsedFolder(to, name) }, f.window)
	}
	if at, err := storage.ListerForURI(storage.NewFileURI(folder)); err == nil {
		f.browser.SetLocation(at)
	}
	f.browser.SetConfirmText(f.say("filedialog.choose"))
	f.browser.SetDismissText(f.say("filedialog.cancel"))
	f.browser.SetTitleText(i18n.Say(f.lang, f.asked.Title))
	f.browser.Show()
	f.browser.Resize(f.window.Canvas().Size().SubtractWidthHeight(120, 100))
}

func (f *fallback) browsedFile(file fyne.URIReadCloser, err error) {
	if f.browser = nil; err == nil && file != nil {
		_ = file.Close() // nothing was read
		f.propose(file.URI().Path())
		f.submit()
	}
}

func (f *fallback) browsedFolder(folder fyne.ListableURI, name string) {
	switch f.browser = nil; {
	case folder == nil:
	case f.asked.Purpose == page.SaveFile:
		f.propose(filepath.Join(folder.Path(), name))
	default:
		f.propose(folder.Path())
		f.submit()
	}
}
