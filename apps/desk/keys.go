package main

import (
	"errors"
	"flag"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"okienko/apps/desk/flow"
	"okienko/apps/desk/flow/globalkeys"
	"okienko/apps/desk/hotkey"
	"okienko/internal/text/shortcut"
	"okienko/internal/window/appshell"
)

// commands are the flags that do in the open window what the system-wide keys do.
var commands = map[string]string{
	globalkeys.JobNames[globalkeys.StepJob]:   "take the next step in the open window, and end",
	globalkeys.JobNames[globalkeys.AlarmJob]:  "call for help from the open window, and end",
	globalkeys.JobNames[globalkeys.WindowJob]: "bring the open window forward, and end",
}

// keysConfig gathers the system-wide keys of the machine file and of the clerk.
func keysConfig(s *appshell.Shell, stored remembered) globalkeys.Config {
	c := globalkeys.Config{Chosen: stored.Keys, KnowsCommands: stored.KnowsCommands}
	if d := s.Machine.Desk; d != nil {
		c.Fixed = globalkeys.KeyNames{globalkeys.StepJob: d.Keys.Next, globalkeys.AlarmJob: d.Keys.Alarm, globalkeys.WindowJob: d.Keys.Window}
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

// systemKeys holds the system-wide keys.
type systemKeys struct {
	log     *slog.Logger
	onPress func(flow.Msg)

	mu      sync.Mutex // guards release
	release func()
}

// hold gives up the keys that it had, and takes those of c.
func (k *systemKeys) hold(c globalkeys.Config) (held globalkeys.KeysHeld) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.release != nil {
		k.release()
	}
	keys := c.Keys()
	var failed []error
	k.release, failed = hotkey.Hold(keys[:], func(i int) { k.onPress(globalkeys.Job(i)) })
	for job, err := range failed {
		if held[job] = holdOf(err); err != nil && keys[job] != (shortcut.Key{}) {
			k.log.Warn("a system-wide key does not work", "key", keys[job].String(), "error", err)
		}
	}
	return held
}

func holdOf(err error) globalkeys.Hold {
	switch {
	case err == nil:
		return globalkeys.KeyHeld
	case errors.Is(err, hotkey.ErrTaken):
		return globalkeys.KeyTaken
	case errors.Is(err, hotkey.ErrMissing):
		return globalkeys.KeyMissing
	}
	return globalkeys.KeysForbidden
}
