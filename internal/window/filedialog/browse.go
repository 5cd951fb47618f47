package filedialog

import (
	"image/color"
	"path/filepath"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"okienko/internal/ui/page"
)

// entryList is a list in which Enter picks, and that Esc leaves.
type entryList struct {
	widget.List
	escape func()
}

func (l *entryList) TypedKey(k *fyne.KeyEvent) {
	switch k.Name {
	case fyne.KeyEscape:
		l.escape()
	case fyne.KeyReturn, fyne.KeyEnter:
		l.List.TypedKey(&fyne.KeyEvent{Name: fyne.KeySpace})
	default:
		l.List.TypedKey(k)
	}
}

func (f *fallback) newList() *entryList {
	l := &entryList{escape: f.close}
	l.Length = func() int { return len(f.entries) }
	l.CreateItem = func() fyne.CanvasObject {
		return container.NewBorder(nil, nil, widget.NewIcon(nil), nil, &widget.Label{Truncation: fyne.TextTruncateEllipsis})
	}
	l.UpdateItem = func(i int, row fyne.CanvasObject) {
		parts, icon := row.(*fyne.Container).Objects, theme.DocumentIcon()
		if f.entries[i].folder {
			icon = theme.FolderIcon()
		}
		parts[0].(*widget.Label).SetText(f.entries[i].name)
		parts[1].(*widget.Icon).SetResource(icon)
	}
	l.OnSelected = f.pick
	l.ExtendBaseWidget(l)
	return l
}

func (f *fallback) pick(i int) {
	f.list.UnselectAll()
	if path := filepath.Join(f.asked.Folder, f.entries[i].name); f.entries[i].folder {
		f.browse(path)
	} else {
		f.propose(path)
	}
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
		f.list.Highlight(0)
		f.list.Refresh()
		if err != nil {
			f.complain("filedialog.unreadable")
		}
	})
}

// marking shows which row the arrows have reached. The toolkit uses the hover colour, which our theme leaves out.
type marking struct{ fyne.Theme }

func (m marking) Color(name fyne.ThemeColorName, variant fyne.ThemeVariant) color.Color {
	if name == theme.ColorNameHover {
		name = theme.ColorNameSelection
	}
	return m.Theme.Color(name, variant)
}
