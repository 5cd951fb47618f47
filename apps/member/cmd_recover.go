package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"
	"text/tabwriter"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/internal/machine/identity"
	"okienko/internal/machine/supervisor"
	"okienko/internal/status/feed"
	"okienko/office/machines"
	"okienko/office/queue"
)

// A member is a machine that stores a copy of the office's log, and a voter is a member that counts
// towards the majority. Without most of its voters the office cannot work. A recovery then starts
// the office's next incarnation, a numbered fresh start that tells the machines from before the
// recovery from the machines after it. It must be signed with the office's key (the authority),
// which the recovery key on paper unlocks.

// recoverOffice rescues an office that has permanently lost most of its voters. It begins a new
// incarnation from this machine's data, with this machine as the only member.
func recoverOffice(flags *flag.FlagSet) func(context.Context, string) error {
	key := flags.String("key", "-", "read the recovery key (or office.key) from this `file`, or from standard input if it is -")
	here := flags.Bool("here", false, "recover on this machine even if another member has newer data")
	anyway := flags.Bool("anyway", false, "recover even if most voters answer, provided that they have no leader")
	yes := flags.Bool("yes", false, "do not ask for confirmation")

	return func(ctx context.Context, file string) error {
		s, cfg, err := configure(file)
		if err != nil {
			return err
		}
		if supervisor.IsSupervised(cfg.Dir) {
			return errors.New("this machine's member is running, perhaps started by a window that is now closed: stop it with \"okienko-member stop\". Nothing was changed")
		}

		local, copies, err := surveyOffice(ctx, s, cfg)
		if err != nil {
			return err
		}
		if err := checkRecoverable(s, local, copies, *here, *anyway); err != nil {
			return err
		}

		authority, err := unlockAuthority(&local.State.Machines, *key)
		if err != nil {
			return err
		}
		if !*yes {
			isWanted, err := promptYesNo("Type yes to continue with this machine alone, or no to cancel: ")
			if err != nil || !isWanted {
				return errors.New("nothing was changed")
			}
		}

		// The new number must be higher than any that this machine or an answering machine knows.
		incarnation, err := authority.Begin(joining.Incarnation{
			Number:    max(local.Next(), cluster.NextIncarnation(copies)),
			Machine:   cfg.ID,
			Began:     time.Now(),
			Addresses: cluster.Reachable(cfg.Listen),
			Until:     local.At.Time(),
		})
		if err != nil {
			return err
		}
		oldData, err := member.Recover(cfg, incarnation)
		if err != nil {
			return err
		}

		fmt.Printf("The office was recovered, with this machine as its only voter. Start it with \"okienko-member run\".\nIts old data is kept in %s.\n"+
			"Remove the lost machines with \"okienko-member revoke\", and invite new ones.\n", oldData)
		return nil
	}
}

// surveyOffice repairs and inspects the local store, asks the other members how recent their copies
// of the log are, and prints the results. It returns what this machine knows, and the copies by
// machine, including this machine's own.
func surveyOffice(ctx context.Context, s settings, cfg member.Config) (member.Knowledge, map[machines.ID]cluster.Stored, error) {
	// The first result describes damage that Mend has repaired, which does not hinder a recovery.
	_, err := member.Mend(cfg.Dir, func(order string) error { return inChildProcess(ctx, cfg.Dir, order) })
	if inaccessible, ok := errors.AsType[*member.Fault](err); ok {
		return member.Knowledge{}, nil, inaccessible
	}
	if err != nil {
		return member.Knowledge{}, nil, &member.Fault{
			Trouble: feed.DataDamaged, What: cfg.Dir, Err: err, Remedy: "Recover the office on another machine. Nothing was changed.",
		}
	}

	local, err := member.Inspect(cfg)
	if err != nil {
		return local, nil, err
	}
	copies := cluster.Survey(ctx, s.identity, append(cluster.MembersIn(&local.State.Machines), identity.MembersAsListed(s.machine)...))
	copies[local.Machine] = local.Stored
	printSurvey(local, copies)
	return local, copies, nil
}

// printSurvey prints the machines that store the log and how recent each copy is.
func printSurvey(local member.Knowledge, copies map[machines.ID]cluster.Stored) {
	table := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "MACHINE\tNAME\tVOTES\tKNOWS EVERYTHING UNTIL")
	for _, m := range local.State.Machines.Present() {
		if !m.Keeps { // it stores no copy of the log
			continue
		}

		votes := "no"
		if slices.Contains(cluster.Newest(copies).Voters, m.ID) {
			votes = "yes"
		}
		until := "does not answer"
		if stored, answers := copies[m.ID]; answers {
			until = formatMoment(stored.At)
		}
		if m.ID == local.Machine {
			until += " (this machine)"
		}
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\n", m.ID, m.Name, votes, until)
	}
	table.Flush()
}

func formatMoment(at queue.Moment) string { return at.Time().Local().Format("2006-01-02 15:04:05") }

// checkRecoverable returns an error if the office should not be recovered on this machine.
// Otherwise it prints what may be lost. copies has an entry for each machine that has answered.
// here and anyway are the flags of those names, each of which overrides one check.
//
// newest.Twice means that the office has split into two sides that both serve residents. A majority
// that answers is then no reason to refuse. Nor can the two sides' logs be compared, so the machine
// that cluster.Newest prefers counts as knowing more.
func checkRecoverable(s settings, local member.Knowledge, copies map[machines.ID]cluster.Stored, here, anyway bool) error {
	newest := cluster.Newest(copies)
	unchanged := "Nothing was changed."
	switch incarnation := s.identity.Incarnation(); {
	case incarnation.Number > local.Incarnation:
		return fmt.Errorf("the office was recovered on %s already. Start this machine with \"okienko-member run\": it will load its data from that machine. %s",
			incarnation.Machine, unchanged)
	case cluster.Works(copies):
		return fmt.Errorf("most voters answer and the office works, so it needs no recovery: start this machine with \"okienko-member run\". %s", unchanged)
	case cluster.HasQuorum(copies) && !newest.Twice && !anyway:
		return fmt.Errorf("most voters answer: start this machine with \"okienko-member run\" and leave all of them on. If the office still does not work, pass -anyway. %s", unchanged)
	case newest.Machine != local.Machine && (newest.Twice || newest.NewerThan(local.Stored)) && !here:
		return fmt.Errorf("%s has newer data than this machine: recover the office there. If that is impossible, pass -here. %s", newest.Machine, unchanged)
	}

	silent := 0
	for _, m := range local.State.Machines.Present() {
		if _, answers := copies[m.ID]; m.Keeps && !answers {
			silent++
		}
	}
	fmt.Printf("\nThis machine's data is complete until %s. Later changes may be lost, and ticket numbers that were\n"+
		"issued later may be issued again. Machines that do not answer: %d. If they are only switched off, start them instead.\n"+
		"A machine that returns later reloads its data from the office, and keeps its old data in a separate folder.\n", formatMoment(local.At), silent)
	return nil
}

// unlockAuthority unlocks the office's authority with the key in file.
func unlockAuthority(s *machines.State, file string) (joining.Authority, error) {
	text, err := readKeyText(file)
	if err != nil {
		return joining.Authority{}, err
	}
	authority, err := cluster.OpenOffice(s, text)
	if err != nil {
		return authority, fmt.Errorf("%w. Compare what you entered with the printed recovery key. Nothing was changed", err)
	}
	return authority, nil
}
