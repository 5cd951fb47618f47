package widgets

import "image/color"

// Colour is a colour role. Widgets use roles, never values, so that the palette can be changed at
// run time.
type Colour int

// The roles. OnX is for text and icons on colour X.
const (
	Background Colour = iota // the window behind everything else
	Surface                  // cards, tiles, rows
	Highlight                // a surface that is selected or pressed
	Foreground               // text, frames, sills
	Soft                     // secondary text
	Line                     // borders of controls
	Action                   // the primary action
	OnAction                 //
	Pressed                  // Action while pressed; pairs with OnAction
	Call                     // the lit window of a number being called
	OnCall                   //
	Good                     // text and icons for a good status
	Alert                    // errors and irreversible actions
	OnAlert                  //
	Notice                   // warnings
	OnNotice                 //
	Plate                    // the square behind the letter of a series
	OnPlate                  //
	Focus                    // the focus ring
	Marked                   // background of selected text and of a menu's active item
	colours                  // number of roles
)

// Palette maps each role to a colour. It is indexed by [Colour], as in p[Foreground].
type Palette [colours]color.NRGBA

// Day is the palette of the kiosk and of paper previews: navy text on the colour of warm paper.
var Day = Palette{
	Background: hex(0xF5F1E8), Surface: hex(0xFFFFFF), Highlight: hex(0xE4EDF3),
	Foreground: hex(0x10233F), Soft: hex(0x3A4860), Line: hex(0x6B7890),
	Action: hex(0x0B4A6F), OnAction: hex(0xFFFFFF), Pressed: hex(0x07324C),
	Call: hex(0xFFC845), OnCall: hex(0x10233F), Good: hex(0x0F5132),
	Alert: hex(0x8E1B1B), OnAlert: hex(0xFFFFFF),
	Notice: hex(0xFFE7A8), OnNotice: hex(0x10233F),
	Plate: hex(0x10233F), OnPlate: hex(0xFFFFFF), Focus: hex(0xB5420B), Marked: hex(0x5998D4),
}

// Staff is the palette of the staff's windows. It is Day with a blue focus ring, since a red ring
// around a field looks like an error.
var Staff = func() Palette {
	p := Day
	p[Focus] = hex(0x1769E0)
	return p
}()

// Contrast is the palette for people with low vision: black, white and yellow. Cyan is reserved
// for the focus, so that it is never mistaken for an action.
var Contrast = Palette{
	Background: hex(0x000000), Surface: hex(0x000000), Highlight: hex(0x1F1F1F),
	Foreground: hex(0xFFFFFF), Soft: hex(0xFFFFFF), Line: hex(0xFFFFFF),
	Action: hex(0xFFE100), OnAction: hex(0x000000), Pressed: hex(0xFFFFFF),
	Call: hex(0xFFE100), OnCall: hex(0x000000), Good: hex(0x9CF5C0),
	Alert: hex(0xFFC2BA), OnAlert: hex(0x000000),
	Notice: hex(0xFFFFFF), OnNotice: hex(0x000000),
	Plate: hex(0xFFFFFF), OnPlate: hex(0x000000), Focus: hex(0x00E5FF), Marked: hex(0x3F6FA8),
}

// Board is the palette of the hall display. It is dark because a large bright panel dazzles the
// people waiting, and so that the lit window is the brightest thing in the room.
var Board = Palette{
	Background: hex(0x10233F), Surface: hex(0x1A3152), Highlight: hex(0x213A5E),
	Foreground: hex(0xFFFFFF), Soft: hex(0xDDE4EE), Line: hex(0x8FA0BC),
	Action: hex(0xFFC845), OnAction: hex(0x10233F), Pressed: hex(0xFFE1A0),
	Call: hex(0xFFC845), OnCall: hex(0x10233F), Good: hex(0x9CF5C0),
	Alert: hex(0xFFC2BA), OnAlert: hex(0x10233F),
	Notice: hex(0xFFE7A8), OnNotice: hex(0x10233F),
	Plate: hex(0xFFFFFF), OnPlate: hex(0x10233F), Focus: hex(0xFFC845), Marked: hex(0x4677B8),
}

// hex returns the opaque colour 0xRRGGBB.
func hex(rgb uint32) color.NRGBA {
	return color.NRGBA{R: uint8(rgb >> 16), G: uint8(rgb >> 8), B: uint8(rgb), A: 0xFF}
}
