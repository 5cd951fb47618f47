package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"okienko/cluster/joining"
	"okienko/test/kit/suite"
)

// The check reports the errors that a member would report, and problems that residents would hit.
func TestCheckReportsWhatAMemberWould(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	c := newComputer(t, "door")
	write := func(file, text string) {
		t.Helper()
		path := filepath.Join(c.dir, file)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	const office = `revision: 1
name: Urząd
status_address: https://queue.example.pl/t/
hours: {mon: 08:00-16:00}
departments: {help: {name: Pomoc}}
series: [A]
services:
  ask: {department: help, name: Zapytać, series: A, minutes: 5}
  pay: {department: help, name: Zapłacić, series: A, minutes: 5}
halls: {main: {name: Hol}}
kiosks: {door: }
menu: [ask, pay]
`

	write("machine.yaml", "id: door\n")
	c.must("keys")
	write("office.yaml", office+"desks: {1: {department: help}}\n")
	if said := c.must("check"); !strings.Contains(said, "no problems found") {
		t.Errorf("it says %s, want it to contain %q", said, "no problems found")
	}

	write("office.yaml", office+"desks: {1: {department: help, services: [ask]}}\n")
	if said := c.must("check"); !strings.Contains(said, `no desk serves "Zapłacić"`) || strings.Contains(said, "no problems found") {
		t.Errorf("it says %s", said)
	}

	write(filepath.Join("data", joining.LabelFile), `{"format": 99, "member": "door"}`)
	c.refuses("data_newer", "check")
	write(filepath.Join("data", joining.LabelFile), `{"format": 1, "member": "hall"}`)
	c.refuses("wrong_office", "check")
}
