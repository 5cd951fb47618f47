// Package systemscale scales the windows at a desk according to the system's settings. On X11 the
// toolkit uses only the screen's DPI, which is often wrong, and ignores the user's chosen scale.
// Public screens take no scale at all.
package systemscale

import (
	"os"
	"strconv"
)

// scaleVariable is the environment variable that sets the toolkit's scale.
const scaleVariable = "FYNE_SCALE"

// setScale sets the toolkit's scale, unless it is already set.
func setScale(scale float32) {
	if os.Getenv(scaleVariable) == "" && scale > 0 {
		_ = os.Setenv(scaleVariable, strconv.FormatFloat(float64(max(scale, 1)), 'f', 1, 32))
	}
}
