package main

import (
	"runtime"
	"time"

	"fyne.io/fyne/v2"

	"okienko/apps/kiosk/flow"
	"okienko/apps/kiosk/keypad"
	"okienko/internal/appshell"
)

// keyboard tells the keys of residents from scans. It belongs to the toolkit's thread.
type keyboard struct {
	filter keypad.Filter
	count  int // of keys so far
}

// key handles key-down events rather than auto-repeats, so that a held key acts once. Speech stops
// at once; the key acts when no other has followed it.
func (k *kiosk) key(e *fyne.KeyEvent) {
	k.loop.Send(flow.Interrupted{})
	k.keys.count++
	count := k.keys.count
	pause := k.keys.filter.Add(keypad.StrokeOf(string(e.Name), e.Physical.ScanCode, runtime.GOOS))
	time.AfterFunc(pause, func() {
		fyne.Do(func() {
			if !k.ended.Load() && count == k.keys.count {
				k.flushKeys()
			}
		})
	})
}

func (k *kiosk) flushKeys() {
	switch key, scan := k.keys.filter.Flush(time.Now()); {
	case key != "":
		k.loop.Send(flow.Struck{Stroke: key, Now: k.link.Now(), NewID: appshell.NewTicketID()})
	case scan != "":
		k.loop.Send(flow.Scanned{Text: scan, Now: k.link.Now()})
	}
}
