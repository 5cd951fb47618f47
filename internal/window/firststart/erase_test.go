package firststart

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"okienko/cluster/joining"
	"okienko/internal/machine/config"
	"okienko/internal/window/firststart/flow"
	"okienko/office/machines"
)

func TestAnErasedComputerSaysSoAtItsNextStart(t *testing.T) {
	s := &wizard{role: machines.Desk, file: filepath.Join(t.TempDir(), "machine.yaml")}
	writeErr := os.WriteFile(s.file, []byte("desk: {}\n"), 0o600)
	m, readErr := config.ReadMachine(s.file)
	s.machine = m

	identity := joining.Folder(m.Identity)
	log := filepath.Join(m.Data, "log.db")
	_, keysErr := identity.Keys()
	if err := errors.Join(
		writeErr, readErr, keysErr, os.WriteFile(log, nil, 0o600),
		identity.Keep(joining.Credentials{Machine: "m-1", Keeps: true}), identity.SaveRemoval(joining.ReasonRemoved),
	); err != nil {
		t.Fatal(err)
	}
	if c := s.flowConfig(); !c.Removed || !c.WasMember || c.Erased {
		t.Fatalf("got %+v, want a removed member with its data", c)
	}

	result := s.eraseData(t.Context())
	_, err := os.Stat(log)
	if c := s.flowConfig(); result != (flow.Erased{}) || err == nil || !c.Removed || !c.Erased {
		t.Errorf("got %v, %v for the log, and %+v, want it erased and still removed", result, err, c)
	}
}
