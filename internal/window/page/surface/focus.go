package surface

import (
	"fyne.io/fyne/v2"

	"okienko/widgets"
)

// focus follows the toolkit's focus by the keys of targets.
type focus struct {
	stops  map[string]fyne.Focusable
	at     string
	last   string   // stays while the window is in the background
	wanted []string // after the next drawing; see Focus
	byKeys bool     // the last input was a key
	reveal bool     // it is still to be scrolled into view
	moving bool     // by the program
	silent bool     // a field is not told that it is left
}

// Focused returns the key of the target that has the focus, or "".
func (s *Surface) Focused() string { return s.focus.at }

// Focus gives the focus to the first of these targets that the next drawing has, or else to none.
func (s *Surface) Focus(keys ...string) { s.focus.wanted = append([]string{}, keys...) }

// Restart is Focus for another page, whose fields may have the keys of the old ones.
func (s *Surface) Restart(keys ...string) {
	s.Focus(keys...)
	s.focus.silent = true
	if s.canvas != nil {
		widgets.CloseEditMenu(s.canvas) // it could copy from a page that is locked now
	}
}

func (s *Surface) settleFocus() {
	f := &s.focus
	if s.canvas == nil || s.canvas.Overlays().Top() != nil {
		return
	}
	if gone := f.at != "" && f.stops[f.at] != s.canvas.Focused(); gone || f.silent {
		if f.wanted == nil {
			f.wanted = []string{f.at}
		}
		f.silent, s.again = true, true
		s.focusOn("")
		f.silent, f.at, f.last = false, "", ""
	}
	wanted := f.wanted
	f.wanted = nil
	for _, key := range wanted {
		if f.stops[key] != nil {
			s.focusOn(key)
			s.again = true
			return
		}
	}
}

func (s *Surface) focusOn(key string) {
	s.focus.moving = true
	if o := s.focus.stops[key]; o != nil {
		s.canvas.Focus(o)
	} else {
		s.canvas.Unfocus()
	}
	s.focus.moving = false
}

// gained notes the new focus. byTab says that only Tab can have moved it, if the program has not.
func (s *Surface) gained(key string, byTab bool) {
	f := &s.focus
	if key != f.last {
		f.reveal, f.byKeys = true, f.byKeys || byTab && !f.moving
	}
	if f.at, f.last = key, key; !f.moving {
		s.Draw()
	}
}

func (s *Surface) lost() {
	if s.focus.at = ""; !s.focus.moving {
		s.Draw()
	}
}
