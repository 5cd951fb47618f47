package firststart

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/internal/machine/config"
	"okienko/internal/machine/rejoin"
	"okienko/internal/window/firststart/flow"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/test/kit/suite"
)

func TestJoiningAgainChangesNothingUntilItsOwnOfficeAdmits(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	own, _ := clustertest.Found(t, officetest.Plan())
	foreign, _ := clustertest.Found(t, officetest.Plan())
	kiosk := clustertest.Machine(t)
	before := kiosk.Join(own.Window().Invite("kiosk", machines.Kiosk, false).Text)
	identity, _, err := cluster.LoadJoined(kiosk.Folder)
	file := filepath.Join(t.TempDir(), "machine.yaml")
	if err := errors.Join(err, os.WriteFile(file, []byte("listen: "+kiosk.Address+"\ndata: '"+kiosk.Dir+"'\n"), 0o600)); err != nil {
		t.Fatal(err)
	}
	m, err := config.ReadMachine(file)
	if err != nil {
		t.Fatal(err)
	}
	join := func(office *clustertest.Formed) error {
		j := flow.Join{Code: office.Window().Invite("again", machines.Kiosk, false).Text}
		return errors.Join(rejoin.Stage(t.Context(), m, j.Code, j.Addresses, func(string) {}, identity.SameOffice), finishJoining([]string{file}))
	}

	if err := join(foreign); !errors.Is(err, rejoin.ErrOtherOffice) || kiosk.Credentials().Machine != before.Machine {
		t.Fatalf("a passer-by's office: %v, want ErrOtherOffice and the old identity", err)
	}
	if err := join(own); err != nil || kiosk.Credentials().Name != "again" {
		t.Fatalf("its own office: %v, %+v, want the name again", err, kiosk.Credentials())
	}
	if kept, _ := filepath.Glob(kiosk.Dir + "-aside-*"); len(kept) != 1 || !joining.FolderIn(kept[0]).Joined() {
		t.Errorf("the old data is in %v, want one folder that has joined", kept)
	}
}
