package firststart

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"regexp"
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

// join joins an office, and sends the flow the digits to compare and the
// result.
func (s *start) join(ctx context.Context, j flow.Join) {
	order := accounts.Order{Do: accounts.Join, Code: j.Code, At: j.Addresses, SetAside: j.SetAside}
	why := s.order(ctx, order, nil, s.showDigits)
	if ctx.Err() != nil {
		return
	}
	papers, err := joining.Folder(s.machine.Identity).Papers()
	switch {
	case why != "":
		s.loop.Send(flow.Failed{Why: why})
	case err != nil:
		s.loop.Send(flow.Failed{Why: "welcome.cannot_store"})
	default:
		s.loop.Send(flow.Joined{Name: papers.Name, Role: papers.Role})
	}
}

func (s *start) showDigits(line string) {
	if digits, ok := strings.CutPrefix(line, "Digits: "); ok {
		s.loop.Send(flow.Compare{Digits: digits})
	}
}

// found creates an office.
func (s *start) found(ctx context.Context, f flow.Found) {
	if err := s.prepareOfficeFile(f); err != nil {
		s.loop.Send(badFile(err))
		return
	}
	var files accounts.Files
	if _, serves := s.service(); serves && !f.Empty {
		files = accounts.Files{accounts.OfficeFile: s.machine.Office}
		defer os.Remove(s.machine.Office) // the service's copy counts
	}
	key := ""
	order := accounts.Order{Do: accounts.Found, Name: f.Machine, Office: f.Office, Empty: f.Empty, SetAside: f.SetAside}
	why := s.order(ctx, order, files, func(line string) {
		if line = strings.TrimSpace(line); strings.HasPrefix(line, "AGE-SECRET-KEY-1") {
			key = line
		}
	})
	switch {
	case ctx.Err() != nil:
	case why != "":
		s.loop.Send(flow.Failed{Why: why})
	default:
		s.founding, s.paper = f.Office, key
		s.loop.Send(flow.Founded{Key: key})
	}
}

// badFile converts an office file error to a Failed message.
func badFile(err error) flow.Failed {
	var mistakes config.Mistakes
	if !errors.As(err, &mistakes) {
		return flow.Failed{Why: "welcome.cannot_store"}
	}
	failed := flow.Failed{Why: "welcome.bad_file"}
	for _, m := range mistakes {
		failed.Details = append(failed.Details, flow.Detail{Line: m.Line, Column: m.Column, Says: m.Says})
	}
	return failed
}

// OfficeName is the environment variable that passes the new office's name to the restarted
// program: an empty office does not store a name yet.
const OfficeName = "OKIENKO_OFFICE_NAME"

// prepareOfficeFile writes the office file or, for an empty office, renames any file left by an earlier
// attempt.
func (s *start) prepareOfficeFile(f flow.Found) error {
	if !f.Empty {
		return writeOffice(s.machine.Office, f)
	}
	err := os.Rename(s.machine.Office, s.machine.Office+".before")
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// refusal matches the error code of a failed join.
var refusal = regexp.MustCompile(`join: ([a-z_]+)`)

// reason returns the catalogue key for a failure, from what it printed and what its exit code means.
func reason(complaint string, t feed.Trouble) string {
	if found := refusal.FindStringSubmatch(complaint); found != nil && known(joining.Code(found[1])) {
		return "joining." + found[1]
	}
	for problem, why := range map[error]string{
		backup.ErrKey: "welcome.backup_key", backup.ErrDamaged: "welcome.backup_damaged", backup.ErrUnknown: "welcome.backup_damaged",
		cluster.ErrOfficeRuns: flow.RemainsAppeared, cluster.ErrNewerData: flow.RemainsAppeared, rejoin.ErrOtherOffice: "rejoin.other_office",
	} {
		if strings.Contains(complaint, problem.Error()) {
			return why
		}
	}
	if t != feed.NoTrouble && t != feed.MemberStopped {
		return "trouble." + string(t)
	}
	return "welcome.cannot_store"
}

func known(code joining.Code) bool {
	for _, c := range joining.Codes() {
		if c == code {
			return true
		}
	}
	return false
}
