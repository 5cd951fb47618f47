package printer

import (
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"okienko/internal/status/printerstate"
)

func newTestLog() (*Log, *strings.Builder) {
	var text strings.Builder
	return NewLog(slog.New(slog.NewTextHandler(&text, nil))), &text
}

func TestWhatStaysTheSameIsLoggedOnce(t *testing.T) {
	for condition, want := range map[Condition]struct{ lines, warnings int }{
		printerstate.OK: {2, 0}, printerstate.Unknown: {2, 0}, printerstate.NoPrinter: {2, 0},
		printerstate.PaperLow: {2, 1}, printerstate.PaperOut: {3, 2},
	} {
		l, text := newTestLog()
		var err error
		if !condition.CanPrint() {
			err = newError("one", "ask", condition, nil)
		}
		for range 100 {
			l.Use("one")
			l.Observe(condition, nil)
			l.Printed(err)
		}
		if got := text.String(); strings.Count(got, "\n") != want.lines || strings.Count(got, "WARN") != want.warnings {
			t.Errorf("%s: got\n%swant %+v", condition, got, want)
		}
	}
}

func TestALooseCableIsCountedAndItsEndLogged(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, text := newTestLog()
		for range 50 {
			l.Observe(printerstate.OK, nil)
			l.Observe(printerstate.NoAnswer, nil)
		}
		time.Sleep(2 * changeInterval)
		l.Observe(printerstate.NoAnswer, nil)
		if got := text.String(); strings.Count(got, "\n") != maxChanges+1 || !strings.HasSuffix(got, "changes=80\n") {
			t.Errorf("got\n%swant %d changes, and then a count of the others", got, maxChanges)
		}
	})
}
