package member

import (
	"context"
	"encoding/json"
	"errors"
	"slices"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/manifest"
)

// The file of a past day names the clerks, with their shifts and breaks, and a computer in a public
// place is easy to steal. So in an office with enough trusted members, a public member leaves the
// past days to them. It still writes a day's file when the day is sealed, since the others may be
// off. It deletes the file and its summary once enough of them have the file, and fetches no days.
//
// If too few trusted members remain, the public member fetches the days again, so that the office's
// history is not on a single disk.

// minTrustedCopies is how many trusted members must have a day before a public member deletes it.
const minTrustedCopies = 2

// aboutDaysHeld asks a trusted member which of a list of days' files it has. The question and the
// answer are lists of addresses.
const aboutDaysHeld = "days_held"

// maxDaysAsked is the most addresses in one question of aboutDaysHeld.
const maxDaysAsked = 256

// dayKeepers returns the trusted members to which this member leaves the past days, or nil if it
// stores them itself.
func (m *Member) dayKeepers() (keepers []string) {
	if m.isTrusted() {
		return nil
	}

	m.fsm.withState(func(s *office.State) { keepers = dayKeepersOf(&s.Machines) })
	return keepers
}

// dayKeepersOf returns the trusted members to which an office's public members leave the past days,
// or nil if every member stores them.
func dayKeepersOf(register *machines.State) (keepers []string) {
	for _, machine := range register.Machines {
		if machine.Keeps && machine.Belongs() && machine.Trusted() {
			keepers = append(keepers, string(machine.ID))
		}
	}

	if register.Level < feature.PublicMembersDropDays || len(keepers) < minTrustedCopies {
		return nil
	}
	return keepers
}

// isDayKeeperOn reports whether this member leaves the past days to others, and one of them can
// probably answer a window. Only the leader knows which members are on.
func (m *Member) isDayKeeperOn() bool {
	keepers := m.dayKeepers()
	if keepers == nil || !m.hasLeader() {
		return false
	}

	isKeeperOn := func(h cluster.MachineHealth) bool { return h.Reachable && slices.Contains(keepers, string(h.Machine)) }
	return !m.isLeader() || slices.ContainsFunc(m.allHealth(), isKeeperOn)
}

// answerDaysHeld answers aboutDaysHeld. A member that is about to delete its own files, or might be
// if it had caught up with the log, vouches for none.
func (m *Member) answerDaysHeld(_ context.Context, _ service.Asker, args json.RawMessage) (any, error) {
	var asked []string
	if json.Unmarshal(args, &asked) != nil || len(asked) > maxDaysAsked {
		return nil, service.ErrWrongRequest
	}
	if !m.isTrusted() || !m.isCurrent() {
		return nil, service.ErrRetry
	}

	return slices.DeleteFunc(asked, func(text string) bool {
		address, err := manifest.ParseSum(text)
		return err != nil || !m.blobs.Has(address)
	}), nil
}

// dropKeptDays deletes the days' files that enough of the keepers have, and all summaries whose
// files are gone.
func (m *Member) dropKeptDays(ctx context.Context, keepers []string) {
	if !m.isCurrent() { // the keepers may have been removed since
		return
	}

	stored, err := m.blobs.Unwanted(nil) // all files, also partial ones
	kept := m.keptByTrusted(ctx, keepers, stored)

	release, isLocked := m.eraser.TryLockFiles()
	if !isLocked { // a backup is reading the files, so a later round deletes them
		return
	}
	defer release()
	for _, address := range kept {
		err = errors.Join(err, m.blobs.Drop(address))
	}

	remaining, listErr := m.blobs.List()
	err = errors.Join(err, listErr, m.summaries.Retain(remaining))
	if err != nil {
		m.cfg.Log.Warn("past days remain on this public computer; check the data folder's permissions", "error", err)
	} else if len(kept) > 0 {
		m.cfg.Log.Info("past days were left to the trusted members", "files", len(kept))
	}
}

// keptByTrusted returns the days whose files at least minTrustedCopies of the keepers have.
func (m *Member) keptByTrusted(ctx context.Context, keepers []string, days []manifest.Sum) []manifest.Sum {
	copies := make(map[string]int)
	for _, keeper := range keepers {
		for batch := range slices.Chunk(days, maxDaysAsked) {
			held, err := m.askDaysHeld(ctx, keeper, batch)
			if err != nil {
				break // it is asked again in the next round
			}
			for _, address := range held {
				copies[address]++
			}
		}
	}

	isNeeded := func(day manifest.Sum) bool { return copies[day.String()] < minTrustedCopies }
	return slices.DeleteFunc(slices.Clone(days), isNeeded)
}

// askDaysHeld returns the addresses of those days whose files a keeper has.
func (m *Member) askDaysHeld(ctx context.Context, keeper string, days []manifest.Sum) (held []string, err error) {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()

	var asked []string
	for _, day := range days {
		asked = append(asked, day.String())
	}
	err = serviceHost{m}.Ask(ctx, keeper, aboutDaysHeld, asked, &held)
	return held, err
}
