// Package rejoin lets a machine join an office again under new keys, and gives up its old data only
// once that has worked. [Stage] joins and stores the new identity beside the data folder.
// [FinishStaged] moves it into place at the next start, when no file there is open. [CarryKeys]
// takes the keys to residents' contacts along.
package rejoin

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"time"

	"okienko/cluster/joining"
	"okienko/internal/machine/config"
	"okienko/internal/machine/enrol"
	"okienko/internal/machine/supervisor"
	"okienko/internal/sys/durable"
)

// ErrOtherOffice means that Stage has reached an office that the machine may not change to.
var ErrOtherOffice = errors.New("the code is of another office")

// StagedFolder returns the folder in which a new identity waits for FinishStaged.
func StagedFolder(m config.Machine) joining.Folder {
	return joining.Folder(filepath.Clean(m.Data) + "-joining")
}

// Stage joins an office without touching the data folder. code is a short code or an invitation, at
// lists the office's addresses, and digits shows the digits to compare. If accepts returns false
// for the new credentials, Stage discards them and returns [ErrOtherOffice].
func Stage(ctx context.Context, m config.Machine, code string, at []string, digits func(string), accepts func(joining.Credentials) bool) error {
	a := config.AnswerFile{Code: code, At: at}
	if strings.Contains(code, ":") {
		a.Code = ""
		a.Invitation = code
	}
	request, err := enrol.NewRequest(a)
	if err != nil {
		return err
	}

	request.ShowDigits = digits
	m.Identity = string(StagedFolder(m))
	creds, err := request.Send(ctx, m)
	if err == nil && !accepts(creds) {
		err = ErrOtherOffice
	}
	if err == nil {
		err = StagedFolder(m).Keep(creds)
	}
	if err != nil {
		return errors.Join(err, os.RemoveAll(m.Identity)) // only the keys of this attempt
	}
	return nil
}

// RestoredFolder returns the folder in which an office that was restored from a backup waits for FinishStaged.
func RestoredFolder(m config.Machine) string { return filepath.Clean(m.Data) + "-restored" }

// IsPending reports whether FinishStaged has anything to do.
func IsPending(m config.Machine) bool {
	return StagedFolder(m).Joined() || joining.Belongs(RestoredFolder(m))
}

// FinishStaged quarantines the old data and puts a staged identity or a restored office, if any, in
// its place. It runs before the program opens any file there, and resumes after a crash.
func FinishStaged(m config.Machine) error {
	if err := placeStaged(m); err != nil {
		return err
	}
	CarryKeys(m)
	return nil
}

func placeStaged(m config.Machine) error {
	if joining.Belongs(RestoredFolder(m)) {
		if _, err := os.Stat(m.Data); err == nil { // after a crash it may hold only logs
			if err := quarantine(m); err != nil {
				return err
			}
		}
		return durable.Rename(RestoredFolder(m), m.Data)
	}

	if _, err := StagedFolder(m).Credentials(); err != nil {
		return nil // nothing is staged
	}
	if joining.Belongs(m.Data) {
		if err := quarantine(m); err != nil {
			return err
		}
	}
	if err := os.MkdirAll(m.Data, 0o700); err != nil {
		return err
	}
	return durable.Rename(string(StagedFolder(m)), m.Identity)
}

// quarantine stops the member and moves the data folder aside.
func quarantine(m config.Machine) error {
	if err := supervisor.Stop(context.Background(), m.Data); err != nil {
		return err
	}

	_, err := joining.SetAside(m.Data, time.Now())
	return err
}
