package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"okienko/fyne-cross/handbook"
	"okienko/internal/sys/version"
)

// builder holds what all packages of one build share.
type builder struct {
	build    version.Build // the version of the packed programs, which is also linked into this one
	stamp    string        // the linker flags that set the version
	tags     string        // the build tags, separated by commas
	products []product
	work     string // folder for programs and other parts
	out      string // folder for the packages

	forThisMachine bool // the programs are installed, and no package is made
}

func main() {
	b := &builder{build: version.Current(), work: filepath.Join("build", "pack")}
	flag.StringVar(&b.stamp, "stamp", "", "linker flags that set the version")
	flag.StringVar(&b.tags, "tags", "", "build tags")
	flag.StringVar(&b.out, "out", filepath.Join("build", "packages"), "folder for the packages")
	platforms := flag.String("for", "", "comma-separated platforms to build for; all by default")
	roles := flag.String("roles", "", "comma-separated roles to build packages for; all by default")
	prefix := flag.String("install", "", "install under this prefix, and build no packages")
	destdir := flag.String("destdir", "", "with -install, the staging folder to use in place of /")
	flag.Parse()

	err := b.readMaintainer()
	switch {
	case err != nil:
	case *prefix != "":
		err = b.install(*prefix, *destdir)
	default:
		err = b.packAll(*platforms, *roles)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// packAll builds the packages of the chosen roles for the chosen platforms, with their SBOMs,
// checksums and apt repository. Both arguments are comma-separated lists, and an empty list means
// all.
func (b *builder) packAll(platforms, roles string) error {
	if b.build.Commit == "" {
		return errors.New("the version is unknown: run \"make packages\" in a git clone")
	}
	if shallow, _ := output("git", "rev-parse", "--is-shallow-repository"); shallow == "true" {
		return errors.New("the version counts commits, and this clone lacks some: run \"git fetch --unshallow\"")
	}

	all, err := loadProducts()
	if err != nil {
		return err
	}
	b.products, err = choose(append(all, demoProduct), roles, func(p product) string { return p.Role })
	if err != nil {
		return err
	}
	targets, err := choose([]platform{linuxAMD64, linuxARM64, windowsAMD64}, platforms, platform.String)
	if err != nil {
		return err
	}

	if err := errors.Join(os.MkdirAll(b.out, 0o755), handbook.Write(b.handbookFolder(), b.build.String()), b.playDemoPast()); err != nil {
		return err
	}

	for _, target := range targets {
		pack := b.packLinux
		if target.OS == "windows" {
			pack = b.packWindows
		}
		if err := pack(target); err != nil {
			return err
		}
		if err := b.writeSBOMs(target); err != nil {
			return err
		}
	}

	return errors.Join(b.writeSums(), b.writeRepository(), warnOfKeyExpiry())
}

// handbookFolder returns the folder of the built handbook.
func (b *builder) handbookFolder() string { return filepath.Join(b.work, "handbook") }

// apps returns each program of the chosen packages once.
func (b *builder) apps() (all []string) {
	for _, p := range b.products {
		all = append(all, p.Programs()...)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// choose returns the items that a comma-separated list names, or all items if the list is empty.
func choose[T any](all []T, list string, name func(T) string) (chosen []T, err error) {
	if list == "" {
		return all, nil
	}

	var names []string
	for _, item := range all {
		names = append(names, name(item))
	}

	for wanted := range strings.SplitSeq(list, ",") {
		i := slices.Index(names, wanted)
		if i < 0 {
			return nil, fmt.Errorf("there is no %q: choose from %s", wanted, strings.Join(names, ", "))
		}
		chosen = append(chosen, all[i])
	}
	return chosen, nil
}
