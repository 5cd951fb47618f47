package filedialog

import (
	"path/filepath"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"okienko/internal/ui/page"
)

// entryList is a list in which Enter picks, and that Esc leaves. It marks the row that the arrows have
// reached, since the toolkit does so in the hover colour, which our theme leaves out.
type entryList struct {
	widget.List
	escape  func()
	confirm func() bool // takes what is ticked, if anything is
	at      int
	focused bool
}

func (l *entryList) FocusGained() { l.focused = true; l.Refresh() }
func (l *entryList) FocusLost()   { l.focused = false; l.Refresh() }

func (l *entryList) TypedKey(k *fyne.KeyEvent) {
	switch k.Name {
	case fyne.KeyEscape:
		l.escape()
	case fyne.KeyReturn, fyne.KeyEnter, fyne.KeySpace:
		if k.Name == fyne.KeySpace || !l.confirm() {
			l.Select(l.at)
		}
	case fyne.KeyUp:
		l.reach(l.at - 1)
	case fyne.KeyDown:
		l.reach(l.at + 1)
	}
}

func (l *entryList) reach(row int) {
	l.at = max(0, min(row, l.Length()-1))
	l.ScrollTo(l.at)
	l.Refresh()
}

func (f *fallback) newList() *entryList {
	l := &entryList{escape: f.close, confirm: f.submitTicked}
	l.Length = func() int { return len(f.entries) }
	l.CreateItem = func() fyne.CanvasObject {
		mark := canvas.NewRectangle(theme.Color(theme.ColorNameSelection))
		return container.NewBorder(nil, nil, widget.NewIcon(nil), f.newThumbnail(), mark, &widget.Label{Truncation: fyne.TextTruncateEllipsis})
	}
	l.UpdateItem = func(i int, row fyne.CanvasObject) {
		parts, icon := row.(*fyne.Container).Objects, theme.DocumentIcon()
		switch e := f.entries[i]; {
		case e.folder:
			icon = theme.FolderIcon()
		case slices.Contains(f.ticked, filepath.Join(f.asked.Folder, e.name)):
			icon = theme.CheckButtonCheckedIcon()
		case f.asked.Several:
			icon = theme.CheckButtonIcon()
		}
		if shown, m := parts[3].(*canvas.Image), f.thumbnail(f.entries[i]); shown.Image != m {
			shown.Image = m
			shown.Refresh()
		}
		parts[0].(*canvas.Rectangle).Hidden = !l.focused || i != l.at
		parts[0].Refresh()
		parts[1].(*widget.Label).SetText(f.entries[i].name)
		parts[2].(*widget.Icon).SetResource(icon)
	}
	l.OnSelected = f.pick
	l.ExtendBaseWidget(l)
	return l
}

func (f *fallback) pick(i int) {
	f.list.UnselectAll()
	if path := filepath.Join(f.asked.Folder, f.entries[i].name); f.entries[i].folder {
		f.browse(path)
	} else if f.asked.Several {
		f.list.at = i
		f.window.Canvas().Focus(f.list)
		f.tick(path)
	} else {
		f.propose(path)
	}
}

func (f *fallback) tick(path string) {
	if i := slices.Index(f.ticked, path); i >= 0 {
		f.ticked = slices.Delete(f.ticked, i, i+1)
	} else {
		f.ticked = append(f.ticked, path)
	}
	f.list.Refresh()
}

// browse goes to another folder, and takes along the name that was typed for saving.
func (f *fallback) browse(folder string) {
	if _, name := filepath.Split(f.path.Text); f.asked.Purpose == page.SaveFile && name != "" {
		f.asked.Name = name
	}
	f.enter(folder)
}

// enter proposes a folder at once, and lists it when the disk has answered.
func (f *fallback) enter(folder string) {
	f.asked.Folder, f.entries = filepath.Clean(folder), nil
	f.list.Refresh()
	f.propose(strings.TrimRight(folder, separator) + separator + f.asked.Name)
	q := f.asked
	var entries []entry
	var err error
	f.aside(func() { entries, err = entriesOf(q, q.Folder) }, func() {
		if f.own != f || f.asked.Folder != q.Folder {
			return
		}
		f.entries = entries
		f.list.reach(0)
		if err != nil {
			f.complain("filedialog.unreadable")
		}
	})
}
