package main

import (
	"context"
	"errors"
	"io/fs"
	"os"

	"okienko/cluster/joining"
	"okienko/internal/machine/config"
	"okienko/internal/machine/identity"
	"okienko/internal/machine/machinefile"
	"okienko/internal/text/phrase"
)

// In a roll-out, IT staff put an answer file, which has an invitation and settings, on each
// computer, and the service joins the office with it unattended. A computer may run both the
// service for all its accounts (s.computer is set) and one account's own service (s.computer is
// nil). Only one of them may use the file, or the computer would join twice.

// rollOut joins with the answer file, if there is one. file is the path of the machine file. It
// records a failure in a file, so that the windows can show it.
func (s *installedService) rollOut(ctx context.Context, file string) error {
	// Return unless it is this service's turn to join.
	switch {
	case s.computer == nil && (s.yields || machinefile.Accounts(file) != ""):
		return nil // the computer's service joins instead
	case s.computer == nil:
		// An account's own service joins without further checks.
	case windowsHaveMachine():
		return nil
	default:
		// Keep the windows' orders out until the joining has ended.
		s.computer.changeMu.Lock()
		defer s.computer.changeMu.Unlock()
		if m, err := config.ReadMachine(file); err != nil || identity.BelongsToOffice(m) || s.computer.isMovePending() {
			return err // a window was quicker
		}
	}

	err := s.joinByAnswers(ctx)
	mistakes := s.asMistakes(err)
	failureFile := machinefile.AnswerFailurePath(machinefile.Data(s.args))

	// Write the file only if the failure has changed. Success gives no mistakes, and so clears it.
	if ctx.Err() == nil && mistakes.Error() != failureFile.Read().Error() {
		// This also creates the data folder, without which the error would reach no log.
		return errors.Join(err, failureFile.Update(func(m *config.Mistakes) { *m = mistakes }))
	}
	return err
}

// windowsHaveMachine reports whether the windows use a machine file in the system's folder, so that
// the computer's service must not join as well. On Linux, IT staff have written that file, and the
// user's service joins for it. On Windows, users can write it, so it counts only if it sets an
// identity or has joined an office without the service.
func windowsHaveMachine() bool {
	m, err := config.ReadMachine(machinefile.PathIn(machinefile.SystemFolder()))

	// A borrowed identity is only a copy of the keys of the computer's service. m.Joins is false if
	// the file sets the identity by hand, and ServiceFolder is "" except on Windows.
	_, borrowed := identity.Borrowed(m.Data)
	hasJoinedItself := err == nil && m.Joins && identity.BelongsToOffice(m) && !borrowed
	return err == nil && (machinefile.ServiceFolder() == "" || !m.Joins || hasJoinedItself)
}

// joinByAnswers writes the answer file's settings into the machine file, and joins. It returns nil
// if there is no answer file.
func (s *installedService) joinByAnswers(ctx context.Context) error {
	answers, err := config.ReadAnswerFile(s.answerFile)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}

	// The computer's service always rewrites its machine file. An account's service writes one only
	// if there is none, or if it is the default file, which the programs write themselves.
	file, err := machinefile.Find(s.args)
	own, _ := machinefile.Default()
	if s.computer != nil {
		err = errors.Join(machinefile.Write(file, answers.Settings), s.computer.saveSettings(answers.Settings))
	} else if err != nil || file == own { // a file that IT staff wrote stays
		file, err = machinefile.Create(answers.Settings)
	}
	if err != nil {
		return err
	}

	if _, err := joinWith(ctx, file, answers); err != nil {
		return err
	}
	s.log.Info("the machine has joined with the answer file")
	_ = os.Remove(s.answerFile) // on Linux only root can
	return nil
}

// asMistakes returns a failure to join in a form that a window can translate.
func (s *installedService) asMistakes(err error) (mistakes config.Mistakes) {
	if err == nil || errors.As(err, &mistakes) {
		return mistakes
	}
	message := phrase.Literal(err.Error())
	if refusal, ok := errors.AsType[*joining.Refusal](err); ok {
		message = phrase.T("joining." + string(refusal.Code))
	}
	return config.Mistakes{{File: s.answerFile, Sentences: []phrase.Text{message}}}
}
