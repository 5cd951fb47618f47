package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"os/user"
	"path/filepath"
	"time"

	"okienko/apps/web/notify"
	"okienko/cluster/joining"
	"okienko/internal/machine/config"
	"okienko/internal/machine/enrol"
	"okienko/internal/machine/identity"
	"okienko/internal/machine/machinefile"
	"okienko/internal/sys/sleep"
)

// The web program joins the office like any other machine, either with a code on the command line
// or with an answer file that it finds beside its machine file.

// How often a waiting program checks whether its machine has joined, and tries the answer file.
const (
	joinPollInterval   = 500 * time.Millisecond
	answerFileInterval = 10 * time.Second
)

// maxCodeLength is the length up to which typed text is a short code, however it is spaced. Longer
// text is an invitation.
const maxCodeLength = 20

// serviceUser is the account under which the Linux package runs the program.
const serviceUser = "okienko-web"

// joinByHand joins with the code or invitation that was given with -join.
func joinByHand(ctx context.Context, file, typed, at string, aside bool) error {
	if _, err := user.Lookup(serviceUser); err == nil && os.Geteuid() == 0 && file == machinefile.Web() {
		return fmt.Errorf("the service could not read keys created by root: put \"sudo -u %s\" before the command", serviceUser)
	}
	m, err := readMachine(file)
	if err != nil {
		return err
	}

	a := config.AnswerFile{Invitation: typed, At: config.SplitAddresses(at), SetAside: aside}
	if len(typed) <= maxCodeLength {
		a.Invitation = ""
		a.Code = typed
	}
	return join(ctx, m, a)
}

// awaitJoining returns once the machine belongs to an office. Meanwhile it tries the answer file in
// folder, and another process may join with -join.
func awaitJoining(ctx context.Context, m config.Machine, folder string, log *slog.Logger) error {
	var tried time.Time
	lastError := ""
	for ctx.Err() == nil && m.Joins && !identity.BelongsToOffice(m) {
		if time.Since(tried) > answerFileInterval {
			answers := newestAnswerFile(folder)
			if _, err := os.ReadFile(answers); errors.Is(err, fs.ErrPermission) { // the Linux service fixes the permissions when it restarts
				return fmt.Errorf("%w. Let this user read the answer file", err)
			}
			err := joinByAnswers(ctx, m, answers)
			tried = time.Now()
			if err != nil && err.Error() != lastError {
				lastError = err.Error()
				log.Warn("this machine belongs to no office, and waits", "error", err)
			}
		}
		sleep.For(ctx, joinPollInterval)
	}
	return context.Cause(ctx)
}

// newestAnswerFile returns the path of the newest answer file in folder, since a used one may still
// be there. It accepts the default name and the names that Management gives. If there is no such
// file, it returns the default path.
func newestAnswerFile(folder string) string {
	file := machinefile.AnswerFileIn(folder)
	var newest time.Time
	names, _ := fs.Glob(os.DirFS(folder), "okienko-answers-web*.yaml") // the pattern is well formed
	for _, name := range append(names, filepath.Base(file)) {
		if info, err := os.Stat(filepath.Join(folder, name)); err == nil && info.ModTime().After(newest) {
			file = filepath.Join(folder, name)
			newest = info.ModTime()
		}
	}
	return file
}

// joinByAnswers joins with an answer file, and deletes the file if it can.
func joinByAnswers(ctx context.Context, m config.Machine, file string) error {
	a, err := config.ReadAnswerFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("copy the joining file from the manager's page Online into %s, or run okienko-web -join with a code", filepath.Dir(file))
	}
	if err == nil {
		err = join(ctx, m, a)
	}
	if err == nil {
		_ = os.Remove(file) // on Linux only root can
	}
	return err
}

// join joins the office and stores the credentials. It accepts only an invitation for the web role.
func join(ctx context.Context, m config.Machine, answers config.AnswerFile) error {
	request, err := enrol.NewRequest(answers)
	switch {
	case err != nil:
		return err
	case !m.Joins:
		return errors.New("this machine has its keys from files: to join with a code, remove \"id\", \"members\" and \"keys\" from its machine file")
	case request.Role() != "" && request.Role() != program:
		return fmt.Errorf("the invitation is for the role %s: ask the manager for an invitation for the web pages", request.Role())
	}

	if err := leaveOffice(m, answers.SetAside); err != nil {
		return err
	}
	credentials, err := request.Send(ctx, m)
	if err != nil {
		return err
	}

	if credentials.Role != program { // its key must not stay on a machine that faces the internet
		return errors.Join(fmt.Errorf("the code was for the role %s: have the manager remove %q, and ask for a code for the web pages",
			credentials.Role, credentials.Name), os.RemoveAll(m.Identity))
	}
	return enrol.SaveCredentials(m, credentials)
}

// leaveOffice sets the data of an earlier office aside, if that was asked for or the office has removed
// the machine.
func leaveOffice(m config.Machine, asked bool) error {
	if !joining.Belongs(m.Data) {
		return nil
	}
	if !asked && !joining.Folder(m.Identity).Removed() {
		return fmt.Errorf("%s already contains an office's data: to leave that office, pass -set-aside. Nothing was changed", m.Data)
	}

	oldData, err := joining.SetAside(m.Data, time.Now())
	if err != nil {
		return fmt.Errorf("%w. If the program is still running, stop it first", err)
	}
	fmt.Printf("The old data is kept in %s.\n", oldData)
	return errors.Join(notify.Erase(oldData), eraseManagerSettings(oldData)) // nothing else would ever erase these subscriptions and keys
}
