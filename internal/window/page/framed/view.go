package framed

import "okienko/internal/window/page/view"

// NewView returns a view that can draw pages with a Frame, and passes user input to send.
func NewView(send func(any)) *view.View {
	v := view.New(send)
	v.UseFrames(func() view.Framed { return New(send) })
	return v
}
