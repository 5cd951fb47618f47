package firststart

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"

	"okienko/cluster"
	"okienko/cluster/backup"
	"okienko/cluster/joining"
	"okienko/internal/machine/accounts"
	"okienko/internal/machine/config"
	"okienko/internal/machine/rejoin"
	"okienko/internal/status/feed"
	"okienko/internal/window/firststart/flow"
)

// Joining and creating an office are done by the computer's system service, or else by a subcommand
// of the member program. wizard.runOrder runs either, passes each line of its output to a callback,
// and returns why: the catalogue key of the failure's text, or "" on success.

// join joins an office, and sends the flow the digits to compare and the
// result.
func (s *wizard) join(ctx context.Context, j flow.Join) {
	order := accounts.Order{Action: accounts.Join, Code: j.Code, At: j.Addresses, Quarantine: j.Quarantine}
	s.saveProgress(progress{IsJoining: true})
	why := s.runOrder(ctx, order, nil /* files */, s.showDigits)
	if ctx.Err() != nil { // the user has cancelled, or the program is ending
		return
	}
	s.saveProgress(progress{})

	creds, err := joining.Folder(s.machine.Identity).Credentials()
	switch {
	case why != "":
		s.loop.Send(flow.Failed{Reason: why})
	case err != nil:
		s.loop.Send(flow.Failed{Reason: "welcome.cannot_store"})
	default:
		s.loop.Send(flow.Joined{Name: creds.Name, Role: creds.Role})
	}
}

// showDigits reads a line of the output of a join. It sends the flow the digits to compare, or that
// this machine replaces another.
func (s *wizard) showDigits(line string) {
	if digits, ok := strings.CutPrefix(line, "Digits: "); ok {
		s.loop.Send(flow.CompareDigits{Digits: digits})
	} else if strings.HasPrefix(line, "Replaces: ") {
		s.loop.Send(flow.Replaces{})
	}
}

// createOffice creates an office, and sends the flow its recovery key. The office stays inactive
// until finish.
func (s *wizard) createOffice(ctx context.Context, f flow.CreateOffice) {
	if err := s.prepareOfficeFile(f); err != nil {
		s.loop.Send(fileFailure(err))
		return
	}

	var files accounts.Files
	if _, serves := s.service(); serves && !f.Empty {
		files = accounts.Files{accounts.OfficeFile: s.machine.Office}
		defer os.Remove(s.machine.Office) // the service's copy counts
	}

	key := ""
	order := accounts.Order{
		Action:     accounts.Found,
		Name:       f.Machine,
		Office:     f.Office,
		Empty:      f.Empty,
		Quarantine: f.Quarantine,
	}
	why := s.runOrder(ctx, order, files, func(line string) {
		line = strings.TrimSpace(line)
		if strings.HasPrefix(line, "AGE-SECRET-KEY-1") {
			key = line
		}
	})

	switch {
	case ctx.Err() != nil: // the user has cancelled, and expects no answer
	case why != "":
		s.loop.Send(flow.Failed{Reason: why})
	default:
		s.pendingOffice = f.Office
		s.pendingKey = key
		s.loop.Send(flow.OfficeCreated{Key: key})
	}
}

// fileFailure converts an office file error to a Failed message.
func fileFailure(err error) flow.Failed {
	mistakes, ok := errors.AsType[config.Mistakes](err)
	if !ok {
		return flow.Failed{Reason: "welcome.cannot_store"}
	}
	failed := flow.Failed{Reason: "welcome.bad_file"}
	for _, m := range mistakes {
		failed.Details = append(failed.Details, flow.FileError{Line: m.Line, Column: m.Column, Message: m.Sentences})
	}
	return failed
}

// prepareOfficeFile writes the office file or, for an empty office, renames any file left by an earlier
// attempt.
func (s *wizard) prepareOfficeFile(f flow.CreateOffice) error {
	if !f.Empty {
		return writeOffice(s.machine.Office, f)
	}
	err := os.Rename(s.machine.Office, s.machine.Office+".before")
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// joinRefusalPattern matches the error code of a failed join, as in "join: said_no".
var joinRefusalPattern = regexp.MustCompile(`join: ([a-z_]+)`)

// failureKey returns the catalogue key for a failed subcommand, given its error output and the
// problem that its exit code stands for.
func failureKey(stderr string, exitProblem feed.Trouble) string {
	if found := joinRefusalPattern.FindStringSubmatch(stderr); found != nil && isKnownCode(joining.Code(found[1])) {
		return "joining." + found[1]
	}

	// The errors come from another process, so they can be recognised only by their texts.
	knownErrors := map[error]string{
		backup.ErrKey:         "welcome.backup_key",
		backup.ErrDamaged:     "welcome.backup_damaged",
		backup.ErrUnknown:     "welcome.backup_damaged",
		cluster.ErrOfficeRuns: flow.RemainsAppeared,
		cluster.ErrNewerData:  flow.RemainsAppeared,
		rejoin.ErrOtherOffice: "rejoin.other_office",
	}
	for problem, why := range knownErrors {
		if strings.Contains(stderr, problem.Error()) {
			return why
		}
	}

	if exitProblem != feed.NoTrouble && exitProblem != feed.MemberStopped {
		return "trouble." + string(exitProblem)
	}
	return "welcome.cannot_store"
}

func isKnownCode(code joining.Code) bool {
	return slices.Contains(joining.Codes(), code)
}
