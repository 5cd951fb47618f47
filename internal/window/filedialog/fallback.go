package filedialog

import (
	"path/filepath"
	"strings"
	"unicode/utf8"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// fallback asks for a path above a list of its folder. The toolkit's browser will not do: it takes no typed
// path, reads the disk while drawing, has English words, and empties a file that is chosen for saving.
type fallback struct {
	*Chooser
	asked   page.ChooseFile
	box     *widget.PopUp
	list    *entryList
	entries []entry // of asked.Folder
	path    *pathEntry
	fault   *widget.Label
	ok      *widget.Button
	uncover func()
	warned  bool // that the file would be replaced

	ticked     []string // paths, until one is typed
	thumbnails thumbnails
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
	f.path.OnSubmitted, f.path.OnChanged = func(string) { f.submit() }, func(string) {
		f.ticked = nil
		f.list.Refresh()
		f.complain("")
	}
	f.list = f.newList()
	on := c.window.Canvas()
	f.box = widget.NewModalPopUp(f.content(), on)
	f.box.Resize(fyne.NewSize(760, 600).Min(on.Size()))
	f.uncover = cover(on, f.close)
	f.box.Show()
	c.own = f
	f.enter(q.Folder)
	return f
}

func (f *fallback) content() fyne.CanvasObject {
	title := &widget.Label{Text: i18n.Say(f.lang, f.asked.Title), TextStyle: fyne.TextStyle{Bold: true}, Truncation: fyne.TextTruncateEllipsis}
	up := widget.NewButtonWithIcon(f.say("filedialog.up"), theme.MoveUpIcon(), func() { f.browse(filepath.Dir(f.asked.Folder)) })
	cancel := widget.NewButton(f.say("filedialog.cancel"), f.close)
	top := container.NewVBox(title, widget.NewLabel(f.say("filedialog.path")), container.NewBorder(nil, nil, nil, edged(up, 0), f.path))
	bottom := container.NewVBox(f.fault, container.NewHBox(layout.NewSpacer(), edged(cancel, 0), f.ok))
	return edged(container.New(layout.NewBorderLayout(top, bottom, nil, nil), top, edged(f.list, 6), bottom), 16) // in the order of Tab
}

// edged draws a line round something. In high contrast nothing else sets it off from the page.
func edged(o fyne.CanvasObject, gap float32) fyne.CanvasObject {
	edge := &canvas.Rectangle{StrokeColor: theme.Color(theme.ColorNameInputBorder), StrokeWidth: 2, CornerRadius: theme.Size(theme.SizeNamePopupRadius)}
	return container.NewStack(container.New(layout.NewCustomPaddedLayout(gap, gap, gap, gap), o), edge)
}

func (f *fallback) propose(path string) {
	f.path.SetText(path)
	f.path.CursorColumn = utf8.RuneCountInString(path)
	f.path.Refresh()
	f.window.Canvas().Focus(f.path)
}

func (f *fallback) close() {
	f.box.Hide()
	f.uncover()
	f.own = nil
}

// complain shows the text with a key, or none.
func (f *fallback) complain(key string) {
	f.fault.SetText(f.say(key))
	switch f.warned = key == wouldReplace; {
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

func (f *fallback) submitTicked() bool {
	if len(f.ticked) > 0 {
		f.close()
		f.chosenSeveral(f.asked, f.ticked)
	}
	return len(f.ticked) > 0
}

func (f *fallback) submit() {
	if f.submitTicked() {
		return
	}
	q, typed, warned := f.asked, f.typed(), f.warned
	var fault string
	f.aside(func() { fault = faultOf(q, typed) }, func() {
		switch {
		case f.own != f || f.typed() != typed: // the user has not waited
		case fault == "", fault == wouldReplace && warned:
			f.close()
			f.chosen(q, withEnding(q, typed))
		case fault == folderForFile && typed != q.Folder:
			f.enter(typed)
		default:
			f.complain(fault)
		}
	})
}
