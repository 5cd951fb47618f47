package offline

import (
	"os"
	"testing"
)

// Release bcc9c14 wrote the sample, at a kiosk that issued two tickets offline and printed the
// first. Never regenerate it.
func TestAJournalOfFormat1Opens(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata/format1")); err != nil {
		t.Fatal(err)
	}
	k := newKiosk(t, dir)
	defer k.log.Close()
	given := k.Unreported()
	if len(given) != 2 || given[0].Number() != "A950" || !given[0].Printed || given[1].Printed {
		t.Fatalf("the journal holds %+v", given)
	}
	k.made = len(given)
	k.sync()
	if next, told := k.must().Number(), len(k.office.Queue.Tickets); next != "A952" || told != 2 {
		t.Errorf("the office knows %d tickets, and the next number is %s", told, next)
	}
}
