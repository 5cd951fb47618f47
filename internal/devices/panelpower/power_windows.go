package panelpower

import "golang.org/x/sys/windows"

var (
	user32        = windows.NewLazySystemDLL("user32.dll")
	defWindowProc = user32.NewProc("DefWindowProcW")
	mouseEvent    = user32.NewProc("mouse_event")
)

// Set switches the monitors on or off. A key or a touch switches them on again.
func Set(on bool) {
	const sysCommand, monitorPower, off, mouseMove = 0x0112, 0xF170, 2, 1
	if on { // since Windows 8 only input wakes a monitor
		_, _, _ = mouseEvent.Call(mouseMove, 0, 1, 0, 0)
		_, _, _ = mouseEvent.Call(mouseMove, 0, ^uintptr(0), 0, 0)
		return
	}
	// The toolkit's full-screen window would swallow the message.
	_, _, _ = defWindowProc.Call(uintptr(windows.GetDesktopWindow()), sysCommand, monitorPower, off)
}
