//go:build cgo

package panelpower

/*
#cgo LDFLAGS: -lX11 -lXext
#include <X11/Xlib.h>
#include <X11/extensions/dpms.h>

static void setPower(int on) {
	Display *d = XOpenDisplay(NULL);
	if (!d)
		return;
	int event, error;
	if (DPMSQueryExtension(d, &event, &error) && DPMSCapable(d)) {
		if (on) {
			DPMSDisable(d); // this wakes the panel, and no timeout darkens it again
		} else {
			DPMSEnable(d);
			DPMSForceLevel(d, DPMSModeOff);
		}
	}
	XCloseDisplay(d);
}
*/
import "C"

// Set switches the monitors on or off. A key or a touch switches them on again.
func Set(on bool) {
	if on {
		C.setPower(1)
	} else {
		C.setPower(0)
	}
}
