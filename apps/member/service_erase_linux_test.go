package main

import (
	"os"
	"path/filepath"
	"testing"

	"okienko/cluster/joining"
	"okienko/internal/machine/accounts"
	"okienko/test/kit/suite"
)

func TestTheServiceErasesOnlyARemovedComputer(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	back := newComputer(t, "back office")
	back.must("new", "-anyway", "-empty")
	back.start("run")

	for _, keepsLog := range []string{"-keeps-log=true", "-keeps-log=false"} {
		i := install(t, "desk").boot()
		join := back.invitation(keepsLog)
		join.Settings.Listen = i.machine().Listen
		_, err := i.orders(join, nil)
		succeed(t, err)
		anna := i.account()
		window := i.opens(anna)
		sees(t, window, "the office", func(officeSnapshot) bool { return true })

		erase := accounts.Order{Action: accounts.Erase}
		key := filepath.Join(i.machine().Identity, "machine.key")
		_, refusal := i.orders(erase, nil)
		if _, err := os.Stat(key); refusal == nil || err != nil {
			t.Fatalf("%s: a working computer got %v, and its key %v; want a refusal", keepsLog, refusal, err)
		}

		back.must("revoke", "-machine", window.machine.ID)
		await(t, "the erasure", func() bool { _, err := i.orders(erase, nil); return err == nil })
		for _, path := range []string{key, filepath.Join(i.machine().Data, joining.LabelFile)} {
			if _, err := os.Stat(path); err == nil {
				t.Errorf("%s: %s is left", keepsLog, path)
			}
		}
		succeed(t, i.accounts.SyncAccount(anna.machine()))
		if !joining.Folder(anna.machine().Identity).Removed() {
			t.Errorf("%s: another account has not learnt of the removal", keepsLog)
		}

		_, err = i.orders(accounts.Order{Action: accounts.Join, Code: join.Code, At: join.At, Settings: join.Settings, Quarantine: true}, nil)
		succeed(t, err)
		if again := i.opens(anna).machine; again.ID == window.machine.ID || joining.Folder(i.machine().Identity).Erased() {
			t.Errorf("%s: the erased computer has not joined as a new one", keepsLog)
		}
	}
}
