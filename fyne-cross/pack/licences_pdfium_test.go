//go:build linux

package main

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"okienko/test/kit/suite"
)

// fakeMicromamba installs files that hold their names, after a copyright sign in Latin-1.
func fakeMicromamba(t *testing.T, names []string) {
	script := fmt.Sprintf(`#!/bin/sh
while [ "$1" != -p ]; do shift; done
mkdir -p "$2/%[1]s" && cd "$2/%[1]s" && for name in %[2]s; do printf '\251 %%s' $name >$name; done
`, pdfiumFolder, strings.Join(names, " "))
	folder := t.TempDir()
	if err := os.WriteFile(filepath.Join(folder, "micromamba"), []byte(script), 0o755); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", folder+":"+os.Getenv("PATH"))
}

func TestNoticesHoldTheLicencesOfPDFium(t *testing.T) {
	suite.DependsOnSources(t)
	b := linuxBuilder(t)
	fakeMicromamba(t, pdfiumLicences)
	version, err := output("go", "list", "-m", "-f", "{{.Version}}", pdfiumModule.Path)
	if err != nil {
		t.Fatal(err)
	}
	text, err := b.licences([]module{{Path: pdfiumModule.Path, Version: version}})
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"Permission is hereby granted", "the FreeType Team", "HarfBuzz is licensed", "© pdfium.txt", "© zlib.txt"} {
		if !bytes.Contains(text, []byte(want)) {
			t.Errorf("the notices lack %q", want)
		}
	}
}

func TestNoPackageIsMadeWithoutTheLicencesOfPDFium(t *testing.T) {
	fails := func(version, want string) {
		t.Helper()
		b := &builder{work: t.TempDir()}
		if err := b.appendPDFium(new(bytes.Buffer), version); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, and not %q", err, want)
		}
		b.forThisMachine = true
		if err := b.appendPDFium(new(bytes.Buffer), version); err != nil {
			t.Errorf("make install: %v", err)
		}
	}
	fakeMicromamba(t, pdfiumLicences[1:])
	fails(pdfiumModule.Version, pdfiumLicences[0])
	fails("v9.0.0", "compare its libraries")
	t.Setenv("PATH", t.TempDir())
	fails(pdfiumModule.Version, "install it")
}
