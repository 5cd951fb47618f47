package member_test

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/office/officetest"
	"okienko/test/kit/virtual"
)

func TestABackupFolderThatTakesNoFileIsRefused(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		folder := t.TempDir() // its path leaves no room for a file's name, which stops root too
		for len(folder) < syscall.PathMax-20 {
			folder = filepath.Join(folder, strings.Repeat("d", 10))
		}
		if err := os.MkdirAll(folder, 0o700); err != nil {
			t.Fatal(err)
		}
		f, _ := clustertest.Found(t, officetest.Plan())
		refusesBackupFolder(t, f.Window(), folder, cluster.BackupFolderClosed)
	})
}
