package appshell

import (
	"fmt"
	"os"

	"golang.org/x/sys/windows"
)

// session identifies the user and the desktop that this program's windows appear on.
func session() string {
	var id uint32
	_ = windows.ProcessIdToSessionId(windows.GetCurrentProcessId(), &id) // the name alone still tells users apart
	return fmt.Sprint(os.Getenv("USERNAME"), " ", id)
}

// yieldForeground lets another program come forward. Windows gives that right only to the one that
// the user has just started.
func yieldForeground() {
	const anyProcess = 0xFFFFFFFF // ASFW_ANY
	_, _, _ = windows.NewLazySystemDLL("user32.dll").NewProc("AllowSetForegroundWindow").Call(anyProcess)
}
