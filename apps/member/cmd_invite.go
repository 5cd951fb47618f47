package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"slices"
	"strings"
	"time"

	"okienko/cluster"
	"okienko/internal/machine/config"
	"okienko/office/machines"
)

// errDisplayUndecided refuses to guess whether a display stores the office's data. A queue display is
// often one of the three computers that let an office survive a failure, whereas an information
// screen may hang where anybody can carry it away.
var errDisplayUndecided = errors.New("say whether this display stores the office's data: " +
	"use -keeps-log=true for a queue display that stays on in the office, " +
	"or -keeps-log=false for an information screen or a display in another building")

// invite invites another machine and waits until it has joined or the invitation has expired.
func invite(flags *flag.FlagSet) func(context.Context, string) error {
	name := flags.String("name", "", "the new machine's `name`, as staff will see it (required)")
	role := flags.String("role", string(machines.Desk), "the new machine's `role`: kiosk, desk, hall, admin, editor or web")
	keeps := flags.Bool("keeps-log", true, "make the machine a member, which stays on and stores the office's data; -role hall needs =true or =false unless it has -staff-room, editor and web ignore it, and the other roles may omit it")
	places := flags.Int("places", 0, "print an answer file with which this `number` of machines can join within a day, each under its own name")
	staffRoom := flags.Bool("staff-room", false, "with -role hall, let the member store the office's secrets; use it only if visitors cannot reach the machine")
	as := asFlag(flags)

	return func(ctx context.Context, file string) error {
		wanted := cluster.Wanted{
			Name:    *name,
			Role:    machines.Role(*role),
			Keeps:   *keeps,
			StaysOn: *keeps,
			Places:  *places,
		}
		if wanted.Role.Confined() {
			wanted.Keeps = false
			wanted.StaysOn = false
		}
		if wanted.Role == machines.Hall && wanted.Keeps {
			wanted.Place = machines.PublicPlace
			if *staffRoom {
				wanted.Place = machines.StaffRoom
			}
		}

		switch {
		case wanted.Name == "":
			return fmt.Errorf("-name is required, as in -name \"front door\"")
		case !slices.Contains(machines.Roles(), wanted.Role) && !wanted.Role.Confined():
			return fmt.Errorf("unknown role %q: use kiosk, desk, hall, admin, editor or web", wanted.Role)
		case wanted.Places < 0 || wanted.Places > machines.MaxPlaces:
			return fmt.Errorf("-places is %d: use a number from 1 to %d, and create another invitation for more machines", wanted.Places, machines.MaxPlaces)
		case wanted.Places > 0 && wanted.Role == machines.Admin:
			return fmt.Errorf("a manager's computer cannot join with -places, because it could invite others: omit -places, and invite each computer separately")
		case wanted.Place == machines.PublicPlace && !isGiven(flags, "keeps-log"):
			return errDisplayUndecided
		}

		return withSignedInClient(ctx, file, *as, func(client *cliClient, ctx context.Context) error {
			return client.invite(ctx, wanted)
		})
	}
}

// isGiven reports whether a flag is on the command line.
func isGiven(flags *flag.FlagSet, name string) (found bool) {
	flags.Visit(func(f *flag.Flag) { found = found || f.Name == name })
	return found
}

// invite creates an invitation and prints it. An invitation for several machines is printed as an
// answer file. For a single machine, invite also waits until that machine has joined.
func (client *cliClient) invite(ctx context.Context, wanted cluster.Wanted) error {
	invitation, err := client.Invite(ctx, wanted)
	if err != nil {
		return fmt.Errorf("invite %s: %w", wanted.Name, explainRefusedRequest(err))
	}
	if wanted.Places > 0 {
		fmt.Print(config.FormatAnswerFile(config.AnswerFile{Invitation: invitation.Text}))
		return nil
	}

	fmt.Printf("Invitation for %q, valid until %s:\n%s\n\nOr enter this code on the other machine before %s:\nCode: %s\nAt: %s\n",
		wanted.Name, invitation.Expires.Local().Format(time.TimeOnly), invitation.Text, invitation.CodeExpires.Local().Format(time.TimeOnly), invitation.Code, strings.Join(invitation.Addresses, ","))

	ctx, cancel := context.WithDeadline(ctx, invitation.Expires)
	defer cancel()
	// This goroutine may block on the keyboard, which cannot be interrupted; it ends with the
	// program.
	go client.confirm(ctx, invitation.ID)
	return client.awaitJoined(ctx, invitation.ID)
}

// confirm asks the user to approve each machine at which the code was typed.
func (client *cliClient) confirm(ctx context.Context, invitation string) {
	for {
		newcomer, err := client.AwaitNewcomer(ctx, invitation)
		if err != nil {
			return
		}

		fmt.Printf("A machine at %s wants to join. Compare these digits with the digits on its screen.\nDigits: %s\n", newcomer.Address, newcomer.Digits)
		isSame, err := promptYesNo("Type yes if they are the same, or no if they differ: ")
		if err != nil || client.Confirm(ctx, invitation, newcomer.Machine, isSame) != nil {
			return
		}
	}
}

// awaitJoined waits until the invitation has been used.
func (client *cliClient) awaitJoined(ctx context.Context, invitation string) error {
	for {
		changed := client.nextChange()
		f := client.latest()
		if i, known := f.register.Invitation(invitation); known && i.Machine != "" {
			fmt.Printf("%q has joined as %s.\n", i.Name, i.Machine)
			return nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return fmt.Errorf("no machine has joined: the invitation has expired or was cancelled")
		}
	}
}
