package main

// place is a window's geometry: its position in screen pixels and its size in toolkit units.
type place struct {
	X, Y          int
	Width, Height float32
	Maximized     bool `json:",omitempty"`
}

// area is a screen's work area, in pixels.
type area struct{ x, y, width, height int }

// seen reports whether the middle of the window's top edge, by which it is dragged, is on a
// screen. Its former screen may have been disconnected.
func (p place) seen(screens []area, scale float32) bool {
	x, y := p.X+int(p.Width*scale/2), p.Y
	for _, a := range screens {
		if x >= a.x && x < a.x+a.width && y >= a.y && y < a.y+a.height {
			return true
		}
	}
	return false
}

// titleHigh is the allowance for the system's title bar.
const titleHigh = 40

// barAt returns the bar's default position, centred at the top.
func barAt(screens []area, width, height, scale float32) place {
	p := place{Width: width, Height: height}
	if len(screens) > 0 {
		a := screens[0]
		p.X, p.Y = a.x+max(0, a.width-int(width*scale))/2, a.y+titleHigh
	}
	return p
}

// resize is a request for a size, followed until the window has kept that size for a few checks.
type resize struct {
	place
	checks int // still to pass in a row
	tries  int // left; a tiling window manager never complies
}

const (
	resizeChecks = 3
	resizeTries  = 25
)

func resizeTo(p place) resize { return resize{place: p, checks: resizeChecks, tries: resizeTries} }

func (r *resize) pending() bool { return r.checks > 0 && r.tries > 0 }

// missed records the window's real size, and reports whether the request has to be repeated.
func (r *resize) missed(width, height float32) bool {
	near := func(a, b float32) bool { return max(a-b, b-a) < 2 } // pixels are rounded
	if r.Maximized || near(width, r.Width) && near(height, r.Height) {
		r.checks--
		return false
	}
	r.checks = resizeChecks
	r.tries--
	return true
}
