//go:build cgo

package main

import (
	"errors"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"fyne.io/fyne/v2"

	"okienko/apps/desk/flow"
	"okienko/apps/desk/flow/globalkeys"
	"okienko/apps/desk/hotkey"
	"okienko/internal/text/i18n"
	"okienko/internal/text/shortcut"
	"okienko/internal/toolkit/xwindow"
	"okienko/internal/window/appshell"
)

// System-wide keys work while another program has the focus. Each key has a job: take the next
// step, call for help, or bring the window forward. Where the desktop does not let a program grab
// keys, the clerk can bind a key to a command line such as "okienko-desk -next" instead.

// commandFlags are the flags that do in the open window what the system-wide keys do.
var commandFlags = map[string]string{
	globalkeys.JobNames[globalkeys.StepJob]:   "take the next step in the running desk, and exit",
	globalkeys.JobNames[globalkeys.AlarmJob]:  "call for help from the running desk, and exit",
	globalkeys.JobNames[globalkeys.WindowJob]: "bring the running desk to the front, and exit",
}

// keysConfig returns the system-wide keys from the machine file and from the clerk's choices, and
// the command line for each job.
func keysConfig(s *appshell.Shell, stored savedState) globalkeys.Config {
	c := globalkeys.Config{Chosen: stored.Keys, KnowsCommands: stored.KnowsCommands}
	if d := s.Machine.Desk; d != nil {
		c.Fixed = globalkeys.KeyNames{
			globalkeys.StepJob:   d.Keys.Next,
			globalkeys.AlarmJob:  d.Keys.Alarm,
			globalkeys.WindowJob: d.Keys.Window,
		}
	}

	for job, name := range globalkeys.JobNames {
		c.Commands[job] = quoted(os.Args[0]) + " -" + name
		if file, err := filepath.Abs(s.File); err == nil && flag.NArg() > 0 {
			c.Commands[job] += " " + quoted(file)
		}
	}
	return c
}

func quoted(path string) string {
	if strings.Contains(path, " ") {
		return `"` + path + `"`
	}
	return path
}

// systemKeys grabs the system-wide keys from the desktop, and reports when they are pressed.
type systemKeys struct {
	shell     *appshell.Shell
	onPress   func(flow.Msg)
	onGrabbed func(globalkeys.KeysGrabbed, globalkeys.KeysAssigned)

	mu      sync.Mutex // guards what follows
	window  uint32     // the X11 ID of the full window
	release func()     // releases the grabbed keys; nil before the first grab
}

// start grabs the keys for the first time. It waits for the window, since a desktop may show a
// dialog over it to ask the user about the keys.
func (k *systemKeys) start(w fyne.Window, c globalkeys.Config) {
	fyne.DoAndWait(func() {
		k.mu.Lock()
		defer k.mu.Unlock()
		k.window = xwindow.ID(w)
	})
	k.grab(c)
}

// grab releases the keys that were grabbed before, and grabs the keys of c.
func (k *systemKeys) grab(c globalkeys.Config) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.release != nil {
		k.release()
	}

	var bindings []hotkey.Binding
	for job, key := range c.Keys() {
		bindings = append(bindings, hotkey.Binding{
			Key:   key,
			Job:   globalkeys.JobNames[job],
			Label: i18n.Localize(k.shell.Language(), globalkeys.JobText(globalkeys.Job(job))),
		})
	}

	k.release = hotkey.Grabber{
		App:       fyne.CurrentApp().UniqueID(),
		Window:    k.window,
		OnPressed: func(i int) { k.onPress(globalkeys.Job(i)) },
		OnResults: func(results []hotkey.Result) { k.onResults(bindings, results) },
	}.Grab(bindings)
}

// onResults reports the result of grabbing each key. Both slices are indexed by job.
func (k *systemKeys) onResults(bindings []hotkey.Binding, results []hotkey.Result) {
	var grabbed globalkeys.KeysGrabbed
	var assigned globalkeys.KeysAssigned
	for job, r := range results {
		grabbed[job] = grabResultOf(r.Err)
		assigned[job] = r.Name
		if r.Err != nil && bindings[job].Key != (shortcut.Key{}) {
			k.shell.Log.Warn("a system-wide key does not work", "key", bindings[job].Key.String(), "error", r.Err)
		}
	}
	k.onGrabbed(grabbed, assigned)
}

func grabResultOf(err error) globalkeys.GrabResult {
	switch {
	case err == nil:
		return globalkeys.KeyGrabbed
	case errors.Is(err, hotkey.ErrTaken):
		return globalkeys.KeyTaken
	case errors.Is(err, hotkey.ErrMissing):
		return globalkeys.KeyMissing
	case errors.Is(err, hotkey.ErrRefused):
		return globalkeys.KeyRefused
	}
	return globalkeys.KeysForbidden
}
