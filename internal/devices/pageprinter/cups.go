//go:build !windows

package pageprinter

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"

	"okienko/internal/devices/ticket"
	"okienko/internal/text/printable"
)

// The commands of CUPS are used rather than IPP, since they know the user's own default printer and print server.

var (
	defaultLine  = regexp.MustCompile(`default destination: (\S+)`)
	jobLine      = regexp.MustCompile(`request id is (\S+)`)
	fileDevice   = regexp.MustCompile(`(?i)device-uri=(file:|/|[\w-]*pdf[\w-]*:|boomaga:|cups-brf:)`)
	rawQueue     = regexp.MustCompile(`Local Raw Printer|Generic Text-Only`)
	stoppedQueue = regexp.MustCompile(`printer-state=5|printer-is-accepting-jobs=false`) // state 5 is "stopped"
	sizesLine    = regexp.MustCompile(`(?m)^PageSize/.*`)
	officeSize   = regexp.MustCompile(`(?i)[ *_](A4|Letter)`)
)

func defaultPrinter(ctx context.Context) (string, error) {
	out, err := run(ctx, nil, "lpstat", "-d")
	if errors.Is(err, exec.ErrNotFound) {
		return "", errNoSpooler
	}
	if found := defaultLine.FindStringSubmatch(out); found != nil {
		return found[1], nil
	}
	return "", errors.Join(errNoPrinter, err)
}

func printOn(ctx context.Context, printer string, d printable.Document) error {
	if err := checkQueue(ctx, printer); err != nil {
		return err
	}
	out, err := run(ctx, encodePDF(ticket.Pages(d)), "lp", "-d", printer, "-t", jobName, "-o", "media=A4")
	if found := jobLine.FindStringSubmatch(out); found != nil {
		go purge(found[1], jobLifetime)
	}
	return err
}

// checkQueue refuses a printer that writes files, takes no office paper, or is stopped. A raw or text-only queue cannot print
// a PDF, so it counts as taking no A4 pages.
func checkQueue(ctx context.Context, printer string) error {
	options, err := run(ctx, nil, "lpoptions", "-p", printer)
	if err != nil {
		return err
	}
	choices, _ := run(ctx, nil, "lpoptions", "-p", printer, "-l") // a printer that was only discovered may list none
	sizes := sizesLine.FindString(choices)
	lacksOfficeSize := sizes != "" && !officeSize.MatchString(sizes)
	switch {
	case fileDevice.MatchString(options):
		return errWritesFile
	case rawQueue.MatchString(options), lacksOfficeSize:
		return errNarrow
	case stoppedQueue.MatchString(options):
		return errStopped
	}
	return nil
}

// run returns a command's output, in English.
func run(ctx context.Context, input []byte, command string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, command, args...)
	cmd.Env = append(os.Environ(), "LC_ALL=C", "LC_MESSAGES=C", "LANG=C")
	cmd.Stdin = bytes.NewReader(input)
	out, err := cmd.CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("%s: %w: %s", command, err, bytes.TrimSpace(out))
	}
	return string(out), nil
}
