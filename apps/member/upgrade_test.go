package main

import (
	"archive/zip"
	"maps"
	"os"
	"path/filepath"
	"testing"

	"okienko/cluster/clustertest"
	"okienko/office"
	"okienko/office/stats"
	"okienko/test/kit/suite"
)

// format1 unpacks a test office that release 0.3-dev (bcc9c14) wrote, with keys that belong to no
// other. The file is never written again. It holds a sealed day, a second day that is partly
// in a snapshot and partly in the log, and a backup from between the two parts. Its member
// was killed, and its certificate has expired since. Tests of it are not parallel: the
// restored office would find the original and replace it.
func format1(t *testing.T) *computer {
	t.Helper()
	return unpack(t, "testdata/format1.zip")
}

// unpack returns a computer with a copy of a sample's files.
func unpack(t *testing.T, path string) *computer {
	t.Helper()
	sample, err := zip.OpenReader(path)
	if err != nil {
		t.Fatal(err)
	}
	defer sample.Close()
	dir := t.TempDir()
	if err := os.CopyFS(dir, sample); err != nil {
		t.Fatal(err)
	}
	return &computer{t: t, name: "back office", dir: dir, file: filepath.Join(dir, "machine.yaml")}
}

func TestADataFolderOfFormat1Opens(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	c := format1(t)
	c.must("check")
	// The second day is closed years late on one clock's word, so it is sealed only a day later.
	c.startsWith(1, map[string]tickets{"2024-01-17": {3, 2}, "2024-01-18": {6, 1}})
}

func TestABackupOfFormat1IsRestored(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	old, fresh := format1(t), newComputer(t, "fresh")
	fresh.must("restore", "-name", "fresh", "-from", filepath.Join(old.dir, "office.backup"), "-key", filepath.Join(old.dir, "recovery.txt"))
	fresh.startsWith(2, map[string]tickets{"2024-01-17": {3, 2}, "2024-01-18": {4, 0}})
}

type tickets struct{ issued, served int }

// startsWith runs the member until it has closed the sample's open day, which takes new
// commands, and compares the figures by day.
func (c *computer) startsWith(sealed int, want map[string]tickets) {
	c.t.Helper()
	c.says(c.start("run"), "running")
	w := c.window()
	w.Until("the sample's days are over", func(s *office.State) bool {
		closed := !s.Queue.Day.Open || s.Queue.Day.Date > "2024-01-18"
		return closed && len(s.History.Sealed) >= sealed
	})
	c.hasDays(w, want)
}

func (c *computer) hasDays(w *clustertest.Window, want map[string]tickets) {
	c.t.Helper()
	report, err := w.Figures(c.t.Context(), stats.Query{From: "2024-01-01", To: "2024-02-29", By: stats.ByDay})
	if err != nil {
		c.t.Fatal(err)
	}
	got := make(map[string]tickets)
	for _, row := range report.Rows {
		got[row.Key] = tickets{row.Counts.Issued, row.Counts.Served}
	}
	if !maps.Equal(got, want) {
		c.t.Errorf("the days are %+v, want %+v", got, want)
	}
}
