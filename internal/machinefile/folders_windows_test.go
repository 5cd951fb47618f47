package machinefile

import (
	"os"
	"path/filepath"
	"testing"
)

func TestKeysDoNotRoam(t *testing.T) {
	local, roaming, shared := t.TempDir(), t.TempDir(), t.TempDir()
	t.Setenv("LocalAppData", local)
	t.Setenv("AppData", roaming)
	t.Setenv("ProgramData", shared)
	is := func(when, folder string) {
		t.Helper()
		if got, err := Default(); err != nil || got != filepath.Join(folder, name) {
			t.Errorf("%s: %s, %v", when, got, err)
		}
	}
	is("not installed", filepath.Join(local, "okienko"))
	must(t, os.Mkdir(SystemFolder(), 0o700))
	is("installed", SystemFolder())
	for _, dir := range []string{roaming, local} {
		dir = filepath.Join(dir, "okienko")
		must(t, os.Mkdir(dir, 0o700))
		must(t, os.WriteFile(filepath.Join(dir, name), nil, 0o600))
		is("joined before it was installed", dir)
	}
}

func TestOnlyAMarkedMemberHasAFolderApart(t *testing.T) {
	programs := t.TempDir()
	member, desk := filepath.Join(programs, "member", "okienko-member.exe"), filepath.Join(programs, "desk", "okienko-member.exe")
	if got := systemFolderOf(member); got != SharedFolder() {
		t.Errorf("without the mark the member has %s", got)
	}
	must(t, os.Mkdir(filepath.Dir(member), 0o700))
	must(t, os.WriteFile(apartMark(member), nil, 0o600))
	if got, others := systemFolderOf(member), systemFolderOf(desk); got != ApartFolder() || others != SharedFolder() {
		t.Errorf("the member has %s, the desk %s", got, others)
	}
}
