package main

import (
	"strings"
	"testing"

	"okienko/test/lab"
)

func TestAFailingWindowIsReported(t *testing.T) {
	l, err := lab.New(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	start := func(name, script string) *lab.Process {
		p, err := l.Start(name, nil, "sh", "-c", script)
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
	kiosk, hall := start("kiosk", "sleep 60"), start("hall", "exit 2")
	if err := untilClosed(t.Context(), []*lab.Process{kiosk, hall}); err == nil || !strings.Contains(err.Error(), "hall.log") {
		t.Errorf("the display found no screen: %v", err)
	}
	if err := untilClosed(t.Context(), []*lab.Process{start("desk", "exit 0")}); err != nil {
		t.Errorf("a window was closed: %v", err)
	}
}
