package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"slices"

	"okienko/cluster/joining"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/machines"
)

// newRecoveryKey gives the office its first recovery key, or replaces a lost one.
func newRecoveryKey(flags *flag.FlagSet) func(context.Context, string) error {
	keyFile := flags.String("recovery-file", "", "write the recovery key to this `file` instead of printing it")
	replace := flags.Bool("replace", false, "replace the current key; existing backups will still need the old key. With a trusted member's own key this needs no -as, and the managers are warned")
	as := asFlag(flags)
	return func(ctx context.Context, file string) error {
		return withSignedInClient(ctx, file, *as, func(client *cliClient, ctx context.Context) error {
			f := client.latest()
			if f.register.Recovery != "" && !*replace {
				return errors.New("the office already has a recovery key: pass -replace if that key is lost. Nothing was changed")
			}

			lacksSignIn := *as == "" && f.people.Protected(&f.plan)
			asMember := *replace && lacksSignIn && f.register.Level >= feature.KeyReplacedByMember
			return client.newRecoveryKey(ctx, *keyFile, asMember)
		})
	}
}

// errNeedsMembersKey names both ways to replace the recovery key in an office with PINs.
var errNeedsMembersKey = fmt.Errorf("%w. If no manager can sign in, run this command on a staff computer that stores the office's data, "+
	"with the system service's machine file and the right to read it. Nothing was changed", errNeedsSignIn)

// newRecoveryKey generates a recovery key, registers its public half with the office, and gives the
// key to the user. It returns once the office's key has been encrypted for the new recovery key.
// With asMember, this member's own key takes the place of a sign-in; see [machines.ReplaceRecoveryKey].
func (client *cliClient) newRecoveryKey(ctx context.Context, keyFile string, asMember bool) error {
	switch register := client.latest().register; {
	case register.Level < feature.SealingKeys:
		return errors.New("a member still runs an older version: upgrade all members first. Nothing was changed")
	case len(register.SealedKey()) == 0:
		return errors.New("no member holds the office's key yet: put office.key into the keys folder of a member that is not a kiosk, " +
			"restart that member, and try again after a few seconds. Nothing was changed")
	}

	secret, recipient, err := joining.NewSealingKey()
	if err != nil {
		return err
	}
	if err := reserveKeyFile(keyFile); err != nil {
		return err
	}

	var command office.Command = machines.ConfirmRecoveryKey{Recovery: recipient}
	if asMember {
		command = machines.ReplaceRecoveryKey{Machine: client.machine, Recovery: recipient}
	}

	answer, sendErr := client.Do(ctx, command)
	switch {
	case answer.Refusal != nil && asMember:
		return errors.Join(errNeedsMembersKey, releaseKeyFile(keyFile))
	case answer.Refusal != nil:
		return errors.Join(explainRefusal(answer.Refusal), releaseKeyFile(keyFile))
	}

	// Output the key even without an answer, because the command may have taken effect.
	if err := outputRecoveryKey(joining.PrintedRecoveryKey(secret), keyFile); err != nil {
		return err
	}

	if sendErr != nil {
		return fmt.Errorf("the office has not confirmed this key: keep it, and repeat the command with -replace (%w)", sendErr)
	}
	if asMember {
		fmt.Println("Every manager will be warned that the key was replaced without a PIN. To set a manager's PIN, press \"Forgot the PIN?\" in Management.")
	}
	return client.waitUntil(ctx, func(f officeSnapshot) bool {
		return slices.Contains(joining.SealedTo(f.register.SealedKey()), recipient)
	})
}
