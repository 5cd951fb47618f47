package firststart

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"okienko/internal/window/firststart/flow"
)

var zofia = flow.Manager{Name: "Zofia Żółkiewska", PIN: "735281"}

// handedOver returns a data folder in which Zofia is left for Management.
func handedOver(t *testing.T) (data string) {
	t.Setenv(managerPadVariable, "")
	data = t.TempDir()
	if err := handOverManager(data, zofia); err != nil {
		t.Fatal(err)
	}
	return data
}

func TestTheFirstManagerIsHandedOverOnceAndNeverInTheClear(t *testing.T) {
	data := handedOver(t)
	file, _ := os.ReadFile(filepath.Join(data, managerFile))
	if strings.Contains(string(file)+os.Getenv(managerPadVariable), zofia.PIN) {
		t.Error("the PIN can be read in the file or the environment")
	}

	if name, pin := TakeManager(data); name != zofia.Name || pin != zofia.PIN {
		t.Errorf("got %q and %q, want %v", name, pin, zofia)
	}
	if left, _ := os.ReadDir(data); len(left) > 0 || os.Getenv(managerPadVariable) != "" {
		t.Errorf("got the files %v and the pad %q, want both gone", left, os.Getenv(managerPadVariable))
	}
}

func TestAfterAPowerCutNoManagerIsHandedOver(t *testing.T) {
	data := handedOver(t)
	t.Setenv(managerPadVariable, "")
	name, pin := TakeManager(data)
	if left, _ := os.ReadDir(data); name+pin != "" || len(left) > 0 {
		t.Errorf("got %q, %q and the files %v, want nothing", name, pin, left)
	}
}

func TestTheFirstPINFollowsTheOfficesRules(t *testing.T) {
	for digits, want := range map[string]string{"": "pin.short", "7352": "pin.short", "735 281": "pin.short", "123456": "pin.easy", "735281": ""} {
		if got := checkPIN(digits); got != want {
			t.Errorf("%q: got %q, want %q", digits, got, want)
		}
	}
}
