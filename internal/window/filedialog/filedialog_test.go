package filedialog

import (
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/widget"

	"okienko/internal/ui/page"
)

var errNoPortal = errors.New("no portal")

// chooser returns one in a folder that holds old.csv.
func chooser(t *testing.T) (c *Chooser, told *[]any) {
	test.NewTempApp(t)
	told = new([]any)
	c = New(test.NewTempWindow(t, widget.NewLabel("")), t.TempDir(), func(m any) { *told = append(*told, m) })
	c.inBackground = func(work, then func()) { work(); then() }
	c.OnPage(page.Page{Lang: "en", Name: "figures"})
	if err := os.WriteFile(filepath.Join(c.folder, "old.csv"), []byte("kept"), 0o600); err != nil {
		t.Fatal(err)
	}
	return c, told
}

// answered asks a system that gives this answer.
func (c *Chooser) answered(q page.ChooseFile, path string, err error) {
	c.askSystem = func(string, string, page.ChooseFile) ([]string, error) { return []string{path}, err }
	c.Choose(q)
}

// hold keeps the system and the disk from answering until release.
func (c *Chooser) hold() (release func()) {
	var held []func()
	c.inBackground = func(work, then func()) { held = append(held, work, then) }
	return func() {
		for _, step := range held {
			step()
		}
	}
}

func (c *Chooser) press(key fyne.KeyName) {
	c.window.Canvas().Focused().TypedKey(&fyne.KeyEvent{Name: key})
}

func TestATypedPath(t *testing.T) {
	for _, one := range []struct {
		purpose              page.Purpose
		typed, chosen, fault string
	}{
		{page.OpenFile, ` "old.csv" `, "old.csv", ""},
		{page.OpenFile, "new.csv", "", "filedialog.no_file"},
		{page.SaveFile, "maj 5.2026", "maj 5.2026.csv", ""},
		{page.SaveFile, "old", "", "filedialog.exists"},
		{page.SaveFile, "no/new", "", "filedialog.no_folder"},
		{page.SaveFile, "", "", "filedialog.is_folder"},
		{page.OpenFolder, "", ".", ""},
		{page.OpenFolder, "old.csv", "", "filedialog.no_folder"},
	} {
		c, told := chooser(t)
		var want []any
		if one.chosen != "" {
			want = append(want, page.FileChosen{ID: "f", Path: filepath.Join(c.folder, one.chosen)})
		}
		c.answered(page.ChooseFile{ID: "f", Purpose: one.purpose, Folder: c.folder, Endings: []string{".csv"}}, "", errNoPortal)
		f := c.fallback
		f.path.SetText(one.typed)
		c.press(fyne.KeyReturn)
		if !slices.Equal(*told, want) || f.errorLabel.Text != c.translate(one.fault) {
			t.Errorf("%q gives %v and says %q", one.typed, *told, f.errorLabel.Text)
		}
	}
}

func TestEnterSavesNothingIfNoNameIsProposed(t *testing.T) {
	for _, folder := range []string{".", "missing"} {
		c, told := chooser(t)
		c.folder = filepath.Join(c.folder, folder)
		c.answered(page.ChooseFile{Purpose: page.SaveFile, Endings: []string{".pdf"}}, "", errNoPortal)
		c.press(fyne.KeyReturn)
		if len(*told) > 0 {
			t.Fatalf("in the folder %q it gives %v", folder, *told)
		}
	}
}

func TestAnAddedEndingReplacesNothingUnasked(t *testing.T) {
	c, told := chooser(t)
	old := filepath.Join(c.folder, "old")
	c.answered(page.ChooseFile{Purpose: page.SaveFile, Endings: []string{".csv"}}, old, nil)
	if len(*told) > 0 {
		t.Fatal("it did not ask")
	}
	c.press(fyne.KeyReturn)
	if text, _ := os.ReadFile(old + ".csv"); len(*told) != 1 || string(text) != "kept" {
		t.Errorf("it gives %v, and the file holds %q, want one path and the file unchanged", *told, text)
	}
}

func TestTheDialogGoes(t *testing.T) {
	for name, leave := range map[string]func(*Chooser){
		"by Esc":        func(c *Chooser) { c.press(fyne.KeyEscape) },
		"with its page": func(c *Chooser) { c.OnPage(page.Page{Name: "sign_in_pin"}) },
	} {
		c, told := chooser(t)
		c.answered(page.ChooseFile{Folder: c.folder}, "", errNoPortal)
		leave(c)
		if c.window.Canvas().Overlays().Top() != nil || len(*told) > 0 {
			t.Errorf("%s: it stays, or gives %v", name, *told)
		}
	}
}

func TestOnlyThePageThatAskedGetsTheAnswer(t *testing.T) {
	for shown, want := range map[string]int{"figures": 1, "sign_in_pin": 0} {
		c, told := chooser(t)
		release := c.hold()
		c.answered(page.ChooseFile{}, "old.csv", nil)
		c.OnPage(page.Page{Name: shown})
		release()
		if len(*told) != want || c.systemDialogOpen {
			t.Errorf("%s gets %v; still asking: %v", shown, *told, c.systemDialogOpen)
		}
	}
}

func TestASlowDiskChoosesNothingBehindTheUsersBack(t *testing.T) {
	for name, meanwhile := range map[string]func(*Chooser){
		"Esc":          func(c *Chooser) { c.press(fyne.KeyEscape) },
		"another page": func(c *Chooser) { c.OnPage(page.Page{Name: "sign_in_pin"}) },
		"another name": func(c *Chooser) { c.fallback.path.SetText("other.csv") },
	} {
		c, told := chooser(t)
		c.answered(page.ChooseFile{Purpose: page.SaveFile, Name: "new.csv"}, "", errNoPortal)
		release := c.hold()
		c.press(fyne.KeyReturn)
		meanwhile(c)
		release()
		if len(*told) > 0 {
			t.Errorf("after %s it gives %v, want none", name, *told)
		}
	}
}

func TestItBeginsAtTheFieldsFolder(t *testing.T) {
	c, _ := chooser(t)
	other := t.TempDir()
	for value, want := range map[string]string{
		other: other, filepath.Join(other, "key.pem"): other,
		"": c.folder, "key.pem": c.folder, filepath.Join(other, "gone", "key.pem"): c.folder,
	} {
		c.answered(page.ChooseFile{Field: true, Value: value}, "", errNoPortal)
		if got := c.fallback.typedPath(); got != want {
			t.Errorf("with %q it begins at %s, want %s", value, got, want)
		}
		c.press(fyne.KeyEscape)
	}
}

func TestTheListLeadsIntoAFolderWithTheTypedName(t *testing.T) {
	c, told := chooser(t)
	in := func(name string) string { return filepath.Join(c.folder, name) }
	if err := errors.Join(os.Mkdir(in("reports"), 0o700), os.Mkdir(in(".hidden"), 0o700), os.WriteFile(in("a.png"), nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	want := []any{page.FileChosen{Path: in("reports/may.csv")}}
	c.answered(page.ChooseFile{Purpose: page.SaveFile, Endings: []string{".csv"}}, "", errNoPortal)
	if !slices.Equal(c.fallback.entries, []entry{{"reports", true}, {"old.csv", false}}) {
		t.Fatalf("it lists %v, want reports and old.csv", c.fallback.entries)
	}
	c.fallback.path.SetText("may")
	c.fallback.list.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	c.press(fyne.KeyReturn)
	if !slices.Equal(*told, want) {
		t.Errorf("it gives %v, want %v", *told, want)
	}
}

func TestSeveralFilesAreTicked(t *testing.T) {
	c, told := chooser(t)
	var paths []string
	for _, name := range []string{"a.jpg", "b.jpg", "c.jpg"} {
		paths = append(paths, filepath.Join(c.folder, name))
		if err := os.WriteFile(paths[len(paths)-1], nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	c.answered(page.ChooseFile{Several: true}, "", errNoPortal)
	for _, row := range []int{0, 1, 2, 0} {
		c.fallback.list.Select(row)
	}
	c.press(fyne.KeyReturn)
	if !reflect.DeepEqual(*told, []any{page.FilesChosen{Paths: paths[1:]}}) {
		t.Errorf("told %v, want %v", *told, []any{page.FilesChosen{Paths: paths[1:]}})
	}
}
