package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"okienko/cluster/joining"
)

func printedKey(t *testing.T) (printed, secret string) {
	t.Helper()
	secret, _, err := joining.NewSealingKey()
	if err != nil {
		t.Fatal(err)
	}
	return joining.PrintedRecoveryKey(secret), secret
}

// Reading stops at the end of the key and does not consume the next answer.
func TestAKeyIsReadUntilComplete(t *testing.T) {
	printed, secret := printedKey(t)
	groups := strings.Fields(printed)
	sheet := "Recovery key\nOffice: Town Hall\n\n" + strings.Join(groups[:6], "  ") + "\n" + strings.Join(groups[6:], "  ") + "\n"
	in := strings.NewReader(sheet + "yes\n")
	text, err := readText(in, isWholeKey)
	if err != nil {
		t.Fatal(err)
	}
	if got, _, err := joining.ParseRecoveryKey(text); err != nil || got != secret {
		t.Errorf("read: got %q: %v", text, err)
	}
	if next, err := readLine(in); next != "yes" || err != nil {
		t.Errorf("next: got %q, %v; want %q", next, err, "yes")
	}
}

func TestAnIncompleteInputEnds(t *testing.T) {
	never := func(string) bool { return false }
	in := strings.NewReader("AGE-SECRET\n\n\nyes\n")
	if text, err := readText(in, never); err != nil || strings.TrimSpace(text) != "AGE-SECRET" {
		t.Errorf("%q, %v", text, err)
	}
	if next, _ := readLine(in); next != "yes" {
		t.Errorf("next: got %q, want %q", next, "yes")
	}
	if text, err := readText(strings.NewReader("one\ntwo"), never); err != nil || text != "one\ntwo\n" {
		t.Errorf("got %q, %v; want %q", text, err, "one\ntwo\n")
	}
	if _, err := readText(strings.NewReader("\n"), never); err == nil {
		t.Error("nothing is taken for a text")
	}
}

// endless is an infinite input that contains no key.
type endless struct {
	line string
	at   int
}

func (e *endless) Read(b []byte) (int, error) {
	b[0] = e.line[e.at]
	e.at = (e.at + 1) % len(e.line)
	return 1, nil
}

func TestAnEndlessInputEnds(t *testing.T) {
	for _, line := range []string{"no key, but words\n", "\x01"} {
		looked := 0
		text, err := readText(&endless{line: line}, func(text string) bool { looked += len(text); return false })
		if err != nil || len(text) > 2*maxTyped || looked > 2*maxLines*maxTyped {
			t.Errorf("%q: %d letters were read, and %d looked at: %v", line, len(text), looked, err)
		}
	}
}

// An existing key file may hold the key of another office.
func TestANewOfficeKeepsAnExistingKeyFile(t *testing.T) {
	c := newComputer(t, "first")
	dir, file := c.dir, c.file
	paper := filepath.Join(dir, "key.txt")
	if err := os.WriteFile(paper, []byte("another office's"), 0o600); err != nil {
		t.Fatal(err)
	}
	err := run(t.Context(), []string{"new", "-anyway", "-empty", "-recovery-file", paper, file})
	if err == nil || !strings.Contains(err.Error(), "choose another file") {
		t.Errorf("it ended with %v", err)
	}
	if text, _ := os.ReadFile(paper); string(text) != "another office's" {
		t.Errorf("the file says %q", text)
	}
	if joining.Belongs(filepath.Join(dir, "data")) {
		t.Error("there is an office, and nobody has its key")
	}
	other := filepath.Join(dir, "other.txt")
	if err := run(t.Context(), []string{"new", "-anyway", "-empty", "-recovery-file", other, file}); err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(other)
	if _, _, wrong := joining.ParseRecoveryKey(string(text)); err != nil || wrong != nil {
		t.Errorf("the file says %q: %v, %v; want none", text, err, wrong)
	}
}
