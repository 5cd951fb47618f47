package main

import (
	"archive/zip"
	"errors"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"okienko/internal/machine/machinefile"
	"okienko/internal/machine/supervisor"
	"okienko/test/kit/loopback"
	"okienko/test/kit/suite"
)

// A computer without a screen has only its service, and gets an answer file.
func TestTheServiceJoinsByAnAnswerFile(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	back, cellar := newComputer(t, "back office"), newComputer(t, "cellar")
	back.must("new", "-anyway", "-empty")
	back.says(back.start("run"), "running")

	t.Setenv("OKIENKO_HOME", cellar.dir)
	answers, metrics := filepath.Join(t.TempDir(), "answers.yaml"), loopback.Address()
	put := func(text string) {
		if err := os.WriteFile(answers, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	put(back.must("invite", "-name", "any", "-places", "3") + "name: Piwnica\nlisten: " + loopback.Address() + "\nmetrics: " + metrics + "\n")
	service := cellar.start("service", "-answers", answers)
	cellar.says(service, "msg=running")
	if list := back.must("machines"); !strings.Contains(list, "Piwnica") {
		t.Errorf("the office has\n%s", list)
	}
	if _, err := os.Stat(answers); err == nil {
		t.Error("the invitation still lies on the disk")
	}

	data := filepath.Join(cellar.dir, "data")
	if said := cellar.must("stop"); !supervisor.IsRunByService(data) || !strings.Contains(said, "stop that service") {
		t.Errorf("a service was stopped like a window's member: %s", said)
	}
	if err := supervisor.Stop(t.Context(), data); err != nil { // as a window does after a change of the files
		t.Fatal(err)
	}
	cellar.says(service, "(?s)good order.*msg=running")

	page, err := http.Get("http://" + metrics + "/metrics")
	if err != nil {
		t.Fatal(err)
	}
	defer page.Body.Close()
	if text, _ := io.ReadAll(page.Body); !strings.Contains(string(text), "\nokienko_disk_free_bytes ") {
		t.Errorf("the metrics are\n%s", text)
	}

	z, err := zip.OpenReader(filepath.Join(cellar.dir, strings.TrimSpace(cellar.must("support"))))
	if err != nil {
		t.Fatal(err)
	}
	defer z.Close()
	if log, err := fs.ReadFile(z, "member.log"); err != nil || !strings.Contains(string(log), "msg=running") {
		t.Errorf("the file for support has %q, %v", log, err)
	}
}

func TestTheServiceSaysWhatIsWrongWithAnAnswerFile(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	c := newComputer(t, "kiosk")
	t.Setenv("OKIENKO_HOME", c.dir)
	answers := filepath.Join(c.dir, "answers.yaml")
	if err := os.WriteFile(answers, []byte("invitation: OKIENKO:ABC\nkiosk:\n  printr: none\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	c.says(c.start("service", "-answers", answers), `answers.yaml:3:3: .*printer`)
}

func TestTheServiceTellsTheWindowsWhyItDoesNotJoin(t *testing.T) {
	c := newComputer(t, "kiosk")
	t.Setenv("OKIENKO_HOME", t.TempDir())
	s := &installedService{args: []string{c.file}, answerFile: filepath.Join(c.dir, "answers.yaml")}
	write := func(text string) func() error {
		return func() error { return os.WriteFile(s.answerFile, []byte(text), 0o600) }
	}
	for _, step := range []struct {
		put  func() error
		want string
	}{
		{func() error { return os.Mkdir(s.answerFile, 0o700) }, "answers.yaml: This is a folder"},
		{write("invitation: \x00\x00\x00\x01\x02"), "answers.yaml: The file is not in UTF-8"},
		{write("invitation: OKIENKO:ABC\nnmae: door\n"), "answers.yaml:2:1: "},
		{write("invitation: OKIENKO:ABC\n"), "answers.yaml: A part of the invitation text is missing"},
		{func() error { return nil }, ""},
	} {
		if err := errors.Join(os.RemoveAll(s.answerFile), step.put()); err != nil {
			t.Fatal(err)
		}
		err := s.rollOut(t.Context(), "")
		told := machinefile.AnswerFailurePath(machinefile.Data(s.args)).Read().Error()
		if !strings.Contains(told, step.want) || (told == "") != (step.want == "") || (told == "") != (err == nil) {
			t.Errorf("after %v the windows are told %q, want %q", err, told, step.want)
		}
	}
}
