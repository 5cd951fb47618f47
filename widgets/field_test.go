package widgets_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/driver/software"
	"fyne.io/fyne/v2/test"

	. "okienko/widgets"

	"okienko/test/kit/fynecache"
	"okienko/test/kit/golden"
)

func TestFieldPictures(t *testing.T) {
	for _, palette := range []string{"day", "contrast"} {
		typed := NewField("Nazwa użytkownika", nil)
		typed.SetText("akowalska")
		golden.Picture(t, "field-"+palette, picture(t, palette, 640, 160,
			spot{typed, 20, 20, 290, 120}, spot{fault("Kod"), 330, 20, 290, 120}))
	}
}

func TestAFieldIsTypedIn(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(NewTheme(Day))
	entered := 0
	f := NewField("Nazwa", func() { entered++ })
	w := test.NewTempWindow(t, f)
	w.Resize(fyne.NewSize(300, 160))
	w.Canvas().Focus(f.Focus())
	test.Type(f.Focus(), "ania")
	f.Focus().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	if f.Text() != "ania" || entered != 1 {
		t.Errorf("typed %q, entered %d times", f.Text(), entered)
	}
}

func TestTypingAppendsToExistingText(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(NewTheme(Day))
	f := NewField("Nazwa", nil)
	f.SetText("Kiosk na pię")
	w := test.NewTempWindow(t, f)
	w.Canvas().Focus(f.Focus())
	test.Type(f.Focus(), "trze")
	if f.Text() != "Kiosk na piętrze" {
		t.Errorf("it says %q", f.Text())
	}
}

// This applies to focus by key and by mouse. A second click allows editing part of the text.
func TestTypingReplacesExistingText(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(NewTheme(Day))
	f := NewField("Ile stanowisk", nil)
	f.OnReached(f.SelectAll)
	w := test.NewTempWindow(t, f)
	w.Resize(fyne.NewSize(300, 160))
	click := func() {
		at := &desktop.MouseEvent{PointEvent: fyne.PointEvent{Position: fyne.NewPos(290, 20)}, Button: desktop.MouseButtonPrimary}
		f.Focus().(desktop.Mouseable).MouseDown(at)
		f.Focus().(desktop.Mouseable).MouseUp(at)
	}
	for name, c := range map[string]struct {
		come func()
		want string
	}{
		"Tab": {func() { w.Canvas().Focus(f.Focus()) }, "5"}, "a click": {click, "5"}, "two clicks": {func() { click(); click() }, "25"},
	} {
		w.Canvas().Unfocus()
		f.SetText("2")
		c.come()
		f.Focus().TypedRune('5')
		if f.Text() != c.want {
			t.Errorf("%s: it says %q", name, f.Text())
		}
	}
}

// The field is cleared while its text is selected, as happens on a page change.
func TestNoLetterIsLostInAFieldThatWasEmptied(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(NewTheme(Day))
	f := NewField("Grupa", nil)
	f.SetText("Urząd")
	w := test.NewTempWindow(t, f)
	w.Canvas().Focus(f.Focus())
	f.SelectAll()
	f.SetText("")
	test.Type(f.Focus(), "X27R")
	if f.Text() != "X27R" {
		t.Errorf("it says %q", f.Text())
	}
}

// In every palette the ring surrounds the entry, and a row of background pixels separates it from
// the label above.
func TestAFieldShowsItsFocus(t *testing.T) {
	for name, palette := range palettes {
		f := NewField("Imię, nazwisko, język", nil)
		without := picture(t, name, 300, 140, spot{f, 20, 20, 260, 110})
		f.Focus().FocusGained()
		with := picture(t, name, 300, 140, spot{f, 20, 20, 260, 110})
		if share := golden.Difference(with, without); share < float64(2*(260+52)*4)/(300*140) {
			t.Errorf("%s: the focus changes %.1f %% of the picture", name, share*100)
		}
		top := 0 // the uppermost row of the full colour; the one above it is half of the ring
		for y := 139; y > 0; y-- {
			if with.NRGBAAt(150, y) == palette[Focus] {
				top = y
			}
		}
		for _, y := range []int{top - 2, top - 3} {
			for x := range 300 {
				if with.NRGBAAt(x, y) != palette[Background] {
					t.Fatalf("%s: the label touches the ring at %d, %d", name, x, y)
				}
			}
		}
		f.Focus().FocusLost()
		if share := golden.Difference(picture(t, name, 300, 140, spot{f, 20, 20, 260, 110}), without); share > 0 {
			t.Errorf("%s: the ring stays when the focus goes", name)
		}
	}
}

// Overlong text scrolls without a scroll bar over the frame, even after the field has been idle.
func TestALongTextHasNoBar(t *testing.T) {
	long := "Mieszkanie na piętrze, wejście od podwórza, dzwonek po lewej stronie"
	fields := func() (*Field, fyne.Canvas) {
		test.NewTempApp(t).Settings().SetTheme(NewTheme(Day))
		f := NewField("Dokąd", nil)
		c := software.NewCanvas()
		c.SetContent(f)
		c.Resize(fyne.NewSize(300, 160))
		return f, c
	}
	f, c := fields()
	f.SetText("Parter")
	fynecache.Expire(c)
	f.SetText(long)
	got := c.Capture()
	f, c = fields()
	f.SetText(long)
	fresh := c.Capture()
	if share := golden.Difference(got, fresh); share > 0 {
		t.Errorf("%.1f %% of a field that has stood differ from a new one", share*100)
	}
	golden.Picture(t, "field-long", fresh)
}
