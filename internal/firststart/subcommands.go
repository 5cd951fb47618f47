package firststart

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"regexp"
	"strings"

	"okienko/cluster"
	"okienko/cluster/backup"
	"okienko/cluster/joining"
	"okienko/internal/config"
	"okienko/internal/feed"
	"okienko/internal/firststart/flow"
	"okienko/internal/supervisor"
)

// join runs the member program's join subcommand and sends the flow the digits to compare and the
// result.
func (s *start) join(ctx context.Context, j flow.Join) {
	args := []string{"join"}
	if isInvitation(j.Code) {
		args = append(args, "-invitation", j.Code)
	} else {
		args = append(args, "-code", j.Code)
	}
	if len(j.Addresses) > 0 {
		args = append(args, "-at", strings.Join(j.Addresses, ","))
	}
	if j.SetAside {
		args = append(args, "-set-aside")
	}
	why := s.runMember(ctx, args, "", func(line string) {
		if digits, ok := strings.CutPrefix(line, "Digits: "); ok {
			s.loop.Send(flow.Compare{Digits: digits})
		}
	})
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

// isInvitation reports whether code is a full invitation rather than a short code.
func isInvitation(code string) bool { return strings.Contains(code, ":") }

// found runs the member program to create an office.
func (s *start) found(ctx context.Context, f flow.Found) {
	if err := s.prepareOfficeFile(f); err != nil {
		s.loop.Send(badFile(err))
		return
	}
	args := []string{"new", "-anyway", "-name", f.Machine, "-unproven", f.Office}
	if f.Empty {
		args = append(args, "-empty")
	}
	if f.SetAside {
		args = append(args, "-set-aside")
	}
	key := ""
	why := s.runMember(ctx, args, "", func(line string) {
		if line = strings.TrimSpace(line); strings.HasPrefix(line, "AGE-SECRET-KEY-1") {
			key = line
		}
	})
	switch {
	case ctx.Err() != nil:
	case why != "":
		s.loop.Send(flow.Failed{Why: why})
	default:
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

// runMember runs a subcommand of the member program with the given input and calls said for each line
// of output. It returns a catalogue key on failure, or "".
func (s *start) runMember(ctx context.Context, args []string, input string, said func(line string)) (why string) {
	command, err := supervisor.Command(ctx, append(args, s.file)...)
	if err != nil {
		return "trouble." + string(feed.MemberStopped)
	}
	var complaint bytes.Buffer
	command.Stdin = strings.NewReader(input)
	command.Stderr = io.MultiWriter(os.Stderr, &complaint)
	out, err := command.StdoutPipe()
	if err == nil {
		err = command.Start()
	}
	if err != nil {
		return "trouble." + string(feed.MemberStopped)
	}
	for lines := bufio.NewScanner(out); lines.Scan(); {
		said(lines.Text())
	}
	return reason(command.Wait(), complaint.String())
}

// refusal matches the error code of a failed join.
var refusal = regexp.MustCompile(`join: ([a-z_]+)`)

// reason returns the catalogue key for a subcommand's failure, or "" if err is nil.
func reason(err error, complaint string) string {
	if err == nil {
		return ""
	}
	if found := refusal.FindStringSubmatch(complaint); found != nil && known(joining.Code(found[1])) {
		return "joining." + found[1]
	}
	for problem, why := range map[error]string{
		backup.ErrKey: "welcome.backup_key", backup.ErrDamaged: "welcome.backup_damaged", backup.ErrUnknown: "welcome.backup_damaged",
		cluster.ErrOfficeRuns: flow.RemainsAppeared, cluster.ErrNewerData: flow.RemainsAppeared,
	} {
		if strings.Contains(complaint, problem.Error()) {
			return why
		}
	}
	if t := supervisor.Ended(err); t != feed.NoTrouble && t != feed.MemberStopped {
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
