package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"slices"

	"okienko/cluster/joining"
	"okienko/office/feature"
	"okienko/office/machines"
)

// newRecoveryKey gives the office its first recovery key, or replaces a lost one.
func newRecoveryKey(flags *flag.FlagSet) func(context.Context, string) error {
	keyFile := flags.String("recovery-file", "", "write the recovery key to this `file` instead of printing it")
	replace := flags.Bool("replace", false, "replace the current key; existing backups will still need the old key")
	as := asFlag(flags)
	return func(ctx context.Context, file string) error {
		return withSignedInClient(ctx, file, *as, func(client *cliClient, ctx context.Context) error {
			if client.latest().register.Recovery != "" && !*replace {
				return errors.New("the office already has a recovery key: pass -replace if that key is lost. Nothing was changed")
			}
			return client.newRecoveryKey(ctx, *keyFile)
		})
	}
}

// newRecoveryKey generates a recovery key, registers its public half with the office, and gives the
// key to the user. It returns once the office's key has been encrypted for the new recovery key.
func (client *cliClient) newRecoveryKey(ctx context.Context, keyFile string) error {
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

	answer, sendErr := client.Do(ctx, machines.ConfirmRecoveryKey{Recovery: recipient})
	if answer.Refusal != nil {
		return errors.Join(explainRefusal(answer.Refusal), releaseKeyFile(keyFile))
	}

	// Output the key even without an answer, because the command may have taken effect.
	if err := outputRecoveryKey(joining.PrintedRecoveryKey(secret), keyFile); err != nil {
		return err
	}

	if sendErr != nil {
		return fmt.Errorf("the office has not confirmed this key: keep it, and repeat the command with -replace (%w)", sendErr)
	}
	return client.waitUntil(ctx, func(f officeSnapshot) bool {
		return slices.Contains(joining.SealedTo(f.register.SealedKey()), recipient)
	})
}
