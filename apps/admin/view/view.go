// Package view draws the office manager's window: it renders the pages of package flow with
// packages page/view and page/framed. Its tests check the layout of each page.
package view

import (
	"okienko/internal/window/page/framed"
	"okienko/internal/window/page/view"
)

// New returns the window's content. User input is passed to send.
func New(send func(any)) *view.View { return framed.NewView(send) }
