// Package panelpower switches the machine's monitors off and on: by DPMS under X11, and by the
// monitor's power state on Windows. Where neither is offered, Set does nothing.
package panelpower
