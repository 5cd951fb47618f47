package member_test

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/cluster/member/internal/journal"
	"okienko/test/kit/virtual"
)

// removeJournal turns the data folder of a stopped member into a folder that has never had a
// journal. The member has moved the journal's entries into the log store while it stopped.
func removeJournal(t *testing.T, dir string) {
	t.Helper()
	for _, path := range journal.Files(dir) {
		if err := os.Remove(path); err != nil {
			t.Fatal(err)
		}
	}

	path := filepath.Join(dir, joining.LabelFile)
	label, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	label = bytes.Replace(label, []byte(`,"journal":true`), nil, 1)
	if err := os.WriteFile(path, label, 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestAFolderWithoutAJournalOpensWhole(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, dir := stoppedWithTickets(t)
		removeJournal(t, dir)

		o.Start("m1")
		w := o.Window()
		w.Until(tickets(40))
		w.Must(clustertest.Issue())
		w.Until(tickets(41))
	})
}
