package surface

import (
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
)

// zone is an area where the pointer finds a target, a tooltip or something to scroll.
type zone struct {
	area     Rect
	key, tip string
	wheel    func(by float32) (used bool)
}

// pointer lies over the whole window, and takes the mouse's moves and its wheel. Clicks pass through.
type pointer struct {
	blank
	s      *Surface
	zones  []zone
	at     fyne.Position
	over   string // the key of a target
	tip    zone
	rested bool // long enough for the tooltip
	moves  int  // tells a pause that has been interrupted
	held   *control
	reason zone // a tooltip that needs no pointer
}

var outside = fyne.NewPos(-1, -1)

func newPointer(s *Surface) *pointer {
	p := &pointer{s: s, at: outside}
	p.ExtendBaseWidget(p)
	return p
}

// Hovered reports whether the pointer is on a target.
func (s *Surface) Hovered(key string) bool { return s.pointer.over == key }

// Pointed reports whether the pointer is in an area.
func (s *Surface) Pointed(r Rect) bool { return r.has(s.pointer.at) }

// Tip gives an area a tooltip.
func (s *Surface) Tip(r Rect, tip string) {
	s.pointer.zones = append(s.pointer.zones, zone{area: s.seen(r), tip: tip})
}

// Explain shows a tooltip at once, for somebody at the keys.
func (s *Surface) Explain(r Rect, tip string) {
	if s.focus.byKeys {
		s.pointer.reason = zone{area: r, tip: tip}
	}
}

// Wheel lets an area scroll, downwards if by is positive. A turn that it does not use goes to what lies below.
func (s *Surface) Wheel(r Rect, turn func(by float32) (used bool)) {
	s.pointer.zones = append(s.pointer.zones, zone{area: s.seen(r), wheel: turn})
}

func (p *pointer) Scrolled(e *fyne.ScrollEvent) {
	const speed = 96.0 / 25 // three rows for the toolkit's notch
	p.hush()
	for _, z := range slices.Backward(p.zones) {
		if z.wheel != nil && z.area.has(p.s.unscaled(e.Position)) && z.wheel(-e.Scrolled.DY*speed) {
			break
		}
	}
	p.s.Draw()
}

func (p *pointer) MouseIn(e *desktop.MouseEvent) { p.MouseMoved(e) }

func (p *pointer) MouseOut() { p.moveTo(outside) }

func (p *pointer) MouseMoved(e *desktop.MouseEvent) {
	if e.Button != desktop.MouseButtonPrimary {
		p.release()
	}
	if p.held == nil {
		p.moveTo(p.s.unscaled(e.Position))
		return
	}
	p.held.Point(p.s.unscaled(e.Position))
	p.s.Draw()
}

func (p *pointer) release() {
	held := p.held
	if p.held = nil; held != nil && held.Drop != nil {
		held.Drop()
		p.s.Draw()
	}
}

const tipAfter = 500 * time.Millisecond

func (p *pointer) moveTo(at fyne.Position) {
	p.at = at
	over, tip := p.find()
	changed := over != p.over
	if p.over = over; tip.tip != p.tip.tip || tip.area != p.tip.area {
		changed = changed || p.rested
		p.hush()
		if p.tip = tip; tip.tip != "" {
			moves := p.moves
			p.s.After(tipAfter, func() {
				if moves == p.moves {
					p.rested = true
					p.s.Draw()
				}
			})
		}
	}
	if changed {
		p.s.Draw()
	}
}

// find returns the highest target under the pointer, and the highest tooltip that it does not cover.
func (p *pointer) find() (over string, tip zone) {
	for _, z := range slices.Backward(p.zones) {
		if !z.area.has(p.at) {
			continue
		}
		if tip.tip == "" && z.tip != "" {
			tip = z
		}
		if z.key != "" {
			return z.key, tip
		}
	}
	return "", tip
}

// hush takes the tooltip away until the pointer finds another.
func (p *pointer) hush() { p.rested, p.moves = false, p.moves+1 }

func (p *pointer) draw() {
	over, tip := p.find()
	if over != p.over { // the page has moved under it
		p.over, p.s.again = over, true
	}
	if !p.rested {
		tip = p.reason
	}
	if p.reason = (zone{}); tip.tip != "" {
		p.s.tooltip(tip.area, tip.tip)
	}
	p.s.Place(p.s.Window(), p)
}

func (s *Surface) tooltip(anchor Rect, tip string) {
	const padX, padY, widest = 9, 5, 380
	t, wide := Type{Size: 13, Colour: s.OnSide}, float32(0)
	for line := range strings.SplitSeq(tip, "\n") {
		wide = min(widest, max(wide, s.Width(line, t)))
	}
	r := s.Beside(anchor, wide+2*padX, s.Height(tip, t, wide)+2*padY)
	s.Float(r, s.Side)
	s.Paragraph(r.Inset(padX, padY), tip, t)
}
