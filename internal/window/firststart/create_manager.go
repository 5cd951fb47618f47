package firststart

import (
	"crypto/rand"
	"crypto/subtle"
	"encoding/hex"
	"errors"
	"os"
	"path/filepath"
	"strings"

	"okienko/internal/window/firststart/flow"
	"okienko/office/people"
)

// The first manager's PIN can be set only in a running office, and by the window that she is then
// signed in to. So the first start hands her name and PIN to Management, which restarts next.
//
// A file would keep the PIN after a crash, and a process's environment stays readable for as long as
// it runs. So the file has the text encrypted with a one-time pad, and the environment has the pad.
// Management deletes the file at its start. Neither half reveals anything but the length.
const (
	managerFile        = "manager-first"
	managerPadVariable = "OKIENKO_MANAGER_PAD"
)

// checkPIN returns the catalogue key of what is wrong with a new PIN, or "".
func checkPIN(digits string) string {
	switch {
	case !people.PINShape(digits):
		return "pin.short"
	case people.EasyPIN(digits):
		return "pin.easy"
	}
	return ""
}

// handOverManager leaves the first manager, if there is one, for [TakeManager].
func handOverManager(data string, manager flow.Manager) error {
	if manager == (flow.Manager{}) {
		return nil
	}

	text := []byte(manager.PIN + " " + manager.Name)
	pad := make([]byte, len(text))
	_, _ = rand.Read(pad) // never fails
	subtle.XORBytes(text, text, pad)
	return errors.Join(
		os.WriteFile(filepath.Join(data, managerFile), text, 0o600),
		os.Setenv(managerPadVariable, hex.EncodeToString(pad)),
	)
}

// TakeManager returns the name and PIN that were typed for a new office just before the program
// restarted. They are empty at any other start, and on a second call.
func TakeManager(data string) (name, pin string) {
	path := filepath.Join(data, managerFile)
	text, readErr := os.ReadFile(path)
	pad, padErr := hex.DecodeString(os.Getenv(managerPadVariable))
	_ = os.Remove(path) // a file that stays is useless once the pad has gone
	_ = os.Unsetenv(managerPadVariable)
	if readErr != nil || padErr != nil || len(pad) != len(text) {
		return "", ""
	}

	subtle.XORBytes(text, text, pad)
	pin, name, _ = strings.Cut(string(text), " ")
	return name, pin
}
