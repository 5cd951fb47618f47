//go:build unix

package appshell

import (
	"fmt"
	"os"
)

// session identifies the user and the desktop that this program's windows appear on.
func session() string { return fmt.Sprint(os.Getuid(), " ", os.Getenv("DISPLAY")) }

// yieldForeground does nothing: under X11 a window asks the window manager itself.
func yieldForeground() {}
