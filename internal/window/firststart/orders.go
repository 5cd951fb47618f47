package firststart

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"okienko/internal/machine/accounts"
	"okienko/internal/machine/supervisor"
	"okienko/internal/status/feed"
)

// noMember is the catalogue key for a member program that cannot be reached.
const noMember = "trouble." + string(feed.MemberStopped)

// service returns the computer's service, if that acts for this account.
func (s *start) service() (accounts.Folder, bool) {
	f := accounts.Of(s.file)
	return f, f.Serves(s.machine)
}

// order has the computer's service, or else the member program, change the machine, and calls said for each
// line of output. It returns a catalogue key on failure, or "".
func (s *start) order(ctx context.Context, o accounts.Order, files accounts.Files, said func(line string)) (why string) {
	service, serves := s.service()
	if !serves {
		return s.runMember(ctx, o.Args(files[accounts.BackupFile]), o.Key+"\n", said)
	}
	o.Settings = accounts.SettingsOf(s.machine)
	err := service.Ask(ctx, o, files, said)
	if err == nil && !s.running { // that window has its files open, and restarts
		err = service.Follow(s.machine)
	}
	if err == nil {
		return ""
	}
	fmt.Fprintln(os.Stderr, err)
	var failed *accounts.Failure
	switch {
	case errors.As(err, &failed):
		return reason(failed.Complaint, supervisor.TroubleOf(failed.Code))
	case errors.Is(err, accounts.ErrNoService):
		return "accounts.no_service"
	}
	return "welcome.cannot_store"
}

func (s *start) runMember(ctx context.Context, args []string, input string, said func(line string)) (why string) {
	command, err := supervisor.Command(ctx, append(args, s.file)...)
	if err != nil {
		return noMember
	}
	var complaint bytes.Buffer
	command.Stdin = strings.NewReader(input)
	command.Stderr = io.MultiWriter(os.Stderr, &complaint)
	out, err := command.StdoutPipe()
	if err == nil {
		err = command.Start()
	}
	if err != nil {
		return noMember
	}
	for lines := bufio.NewScanner(out); lines.Scan(); {
		said(lines.Text())
	}
	if err := command.Wait(); err != nil {
		return reason(complaint.String(), supervisor.Ended(err))
	}
	return ""
}
