package keysheet

import (
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"okienko/internal/ui/keycopy"
	"okienko/test/kit/privatecups"
	"okienko/test/kit/suite"
)

func TestPrintingLeavesNoFile(t *testing.T) {
	suite.System(t, "CUPS")
	server := privatecups.Start(t, map[string]string{
		"printers.conf":   "<Printer Office>\nDeviceURI tray:/\nState Idle\nAccepting Yes\n</Printer>\n",
		"ppd/Office.ppd":  "*PPD-Adobe: \"4.3\"\n*NickName: \"Laser\"\n*cupsFilter2: \"application/pdf application/pdf 0 -\"\n",
		"mime/mime.types": "application/pdf string(0,%PDF)\n",
		"backend/tray":    "#!/bin/sh\ncat \"${6:--}\" > DIR/tray\n",
	})
	server.Adopt(t)
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("TMPDIR", home)
	p := NewPrinter(home, slog.New(slog.DiscardHandler))
	defer p.Close()

	names := p.List(t.Context()).Names
	if len(names) != 1 {
		t.Fatalf("got the printers %q, want one", names)
	}
	var last keycopy.JobChanged
	p.Print(keycopy.Print{Sheet: widestSheet("pl"), Printer: names[0]}, func(msg any) { last = msg.(keycopy.JobChanged) })

	if paper, _ := os.ReadFile(filepath.Join(server.Dir, "tray")); !last.Report.Stage.IsSuccess() || len(paper) == 0 {
		t.Errorf("got %+v and %d bytes at the printer, want the sheet printed", last.Report, len(paper))
	}
	inHome, _ := filepath.Glob(filepath.Join(home, "*"))
	inSpooler, _ := filepath.Glob(filepath.Join(server.Dir, "spool", "d*"))
	if len(inHome)+len(inSpooler) > 0 {
		t.Errorf("got the files %q and %q, want none", inHome, inSpooler)
	}
}
