// Package view draws the first start using package page/view. Its tests check the layout of each
// page.
package view

import "okienko/internal/window/page/view"

// New returns the view, which passes user input to send.
func New(send func(any)) *view.View { return view.New(send) }
