package main

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"okienko/cluster"
	"okienko/cluster/backup"
	"okienko/cluster/joining"
	"okienko/internal/machine/config"
	"okienko/internal/status/backupcontent"
	"okienko/office"
)

// backupTimeout is how long the subcommand waits for a backup, which may hold years of sealed days.
const backupTimeout = 30 * time.Minute

// backUp makes a backup now, or verifies an existing one.
func backUp(flags *flag.FlagSet) func(context.Context, string) error {
	to := flags.String("to", "", "also copy the new backup to this `folder`")
	check := flags.String("check", "", "verify this backup `file` instead of creating a backup")
	key := flags.String("key", "", "with -check, read the recovery key from this `file`, or from standard input if it is -; by default this machine's own key is used")
	return func(ctx context.Context, file string) error {
		if *check != "" {
			return verifyBackup(file, *check, *key)
		}
		return makeBackup(ctx, file, *to)
	}
}

// makeBackup asks the member of this machine for a backup.
func makeBackup(ctx context.Context, file, to string) error {
	s, err := readSettings(file)
	if err != nil {
		return err
	}
	if !s.machine.Member {
		return errors.New("this machine does not store the office's data, so it cannot create a backup: run the command on a member")
	}

	ctx, cancel := context.WithTimeout(ctx, backupTimeout)
	defer cancel()
	own := cluster.Member{ID: s.machine.ID, Address: s.machine.LocalAddress()}
	var result cluster.BackupMade
	if err := cluster.AskMember(ctx, s.identity, own, cluster.AboutBackup, nil, &result); err != nil {
		return noAnswerError(err)
	}
	if result.Problem != "" && result.Path != "" {
		return fmt.Errorf("the new backup %s lacks pictures or films: %s", result.Path, result.Problem)
	}
	if result.Problem != "" {
		return errors.New("no backup was created: " + result.Problem)
	}

	fmt.Printf("The backup was created, and passed a test restore:\n%s\n", result.Path)
	if !result.Current {
		fmt.Println("This machine is not in contact with the other members, so the backup may lack their latest changes.")
	}
	return copyBackup(s, result.Path, to)
}

// copyBackup copies the backup at path, with its pictures and films, into the folder to, and
// verifies the copy. It does nothing if to is empty.
func copyBackup(s settings, path, to string) error {
	if to == "" {
		return nil
	}

	copied, err := backup.Copy(path, to)
	var header backup.Header
	if err == nil {
		header, _, err = readBackup(copied, s.identity.SealingKey())
	}
	if errors.Is(err, backup.ErrKey) { // a computer in a public place cannot decrypt its own backup
		return verifyCopyByChecksum(path, copied)
	}
	if err == nil {
		err = backup.CopyMedia(filepath.Dir(path), to, header)
	}
	if err != nil {
		return fmt.Errorf("the backup was created, but could not be copied: %w", err)
	}

	missingMedia, _ := backup.ReadMedia(to, header, s.identity.SealingKey(), nil) // given no store to fill, it cannot fail
	fmt.Print(mediaLine(header, missingMedia))
	fmt.Printf("The copy was verified too:\n%s\n", copied)
	return nil
}

// verifyCopyByChecksum compares a copy with the original backup. It is for backups that this
// machine cannot decrypt.
func verifyCopyByChecksum(path, copied string) error {
	var sums [2][]byte
	for i, name := range []string{path, copied} {
		in, err := os.Open(name)
		if err != nil {
			return fmt.Errorf("the backup was created, but its copy could not be verified: %w", err)
		}
		sum := sha256.New()
		_, err = io.Copy(sum, in)
		err = errors.Join(err, in.Close())
		if err != nil {
			return fmt.Errorf("the backup was created, but its copy could not be verified: %w", err)
		}
		sums[i] = sum.Sum(nil)
	}

	if !bytes.Equal(sums[0], sums[1]) {
		return fmt.Errorf("the backup was created, but its copy %s differs: copy it to another disk", copied)
	}
	fmt.Printf("The copy was verified too:\n%s\nTo include pictures and films, run the command on a member in a staff room.\n", copied)
	return nil
}

// verifyBackup verifies a backup and prints a summary of it.
func verifyBackup(file, path, key string) error {
	m, err := config.ReadMachine(file)
	if err != nil {
		return err
	}
	secret, err := backupKey(m, key)
	if err != nil {
		return err
	}

	header, state, err := readBackup(path, secret)
	if err != nil {
		return err
	}
	missingMedia, _ := backup.ReadMedia(filepath.Dir(path), header, secret, nil) // given no store to fill, it cannot fail
	fmt.Printf("The backup is intact.\n%s", backupSummary(header, state, missingMedia))
	return nil
}

// readBackup decrypts the backup at path with the key secret, and returns its header and the
// office's state.
func readBackup(path, secret string) (backup.Header, *office.State, error) {
	in, err := os.Open(path)
	if err != nil {
		return backup.Header{}, nil, err
	}
	defer in.Close()
	h, s, err := backup.Read(in, secret, nil)
	return h, s, explainBackupError(path, err)
}

// explainBackupError adds the path and advice to an error about an unusable backup.
func explainBackupError(path string, err error) error {
	switch {
	case errors.Is(err, backup.ErrKey):
		return fmt.Errorf("%s: %w. Pass the office's recovery key with -key. A machine's own key decrypts only that machine's backups, and never on a machine in a public place", path, err)
	case errors.Is(err, backup.ErrDamaged):
		return fmt.Errorf("%s: %w. Nothing was changed. Use a different backup", path, err)
	case err != nil:
		return fmt.Errorf("%s: %w", path, err)
	}
	return nil
}

// backupKey returns the key with which to open a backup. key is the value of -key: a file or "-" from which to read the
// recovery key, or empty for this machine's own key.
func backupKey(m config.Machine, key string) (string, error) {
	if key != "" {
		return readRecoveryKey(key)
	}
	s := settings{machine: m}
	if s.loadIdentity() != nil {
		return "", errors.New("this machine belongs to no office and has no key: pass the recovery key with -key")
	}
	return s.identity.SealingKey(), nil
}

// readRecoveryKey reads the recovery key from a file or from standard input.
func readRecoveryKey(from string) (string, error) {
	text, err := readKeyText(from)
	if err != nil {
		return "", err
	}
	secret, _, err := joining.ParseRecoveryKey(text)
	return secret, err
}

// readKeyText reads a key from a file, or from standard input if from is "-". Keys are never passed as
// arguments, which other programs can see.
func readKeyText(from string) (string, error) {
	if from == "-" {
		return promptSecretText("Recovery key: ", isWholeKey)
	}

	f, err := os.Open(from)
	if err != nil {
		return "", fmt.Errorf("read the recovery key: %w", err)
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(f, maxTyped)) // the file may be a backup, named by mistake
	if err != nil {
		return "", fmt.Errorf("read the recovery key: %w", err)
	}
	return string(text), nil
}

// isWholeKey reports whether text is a complete key, valid or not.
func isWholeKey(text string) bool {
	if strings.Contains(text, "-----BEGIN") {
		return strings.Contains(text, "-----END")
	}
	_, _, err := joining.ParseRecoveryKey(text)
	return !errors.Is(err, joining.ErrNoRecoveryKey) && !errors.Is(err, joining.ErrPartOfRecoveryKey)
}

// backupSummary describes a backup in a few lines for the terminal. missingMedia is the number of
// its pictures and films that were not found.
func backupSummary(header backup.Header, state *office.State, missingMedia int) string {
	name := state.Queue.Plan.Name.In("en")
	if name == "" {
		name = header.Office
	}

	text := fmt.Sprintf("Office: %s\nMade: %s, by %s\nTickets of the last day: %d\nEarlier days: %d\n",
		name, header.Made.Time().Local().Format(time.DateTime), header.MachineName(state), len(state.Queue.Tickets), len(header.Days))
	if header.Lacks > 0 {
		text += fmt.Sprintf("Earlier days that are missing, because that machine did not have them: %d\n", header.Lacks)
	}
	text += fmt.Sprintf("Items of content for screens: %d\n", backupcontent.Items(&state.Signage))
	return text + mediaLine(header, missingMedia)
}

// mediaLine reports how many of a backup's pictures and films were found beside it. It returns ""
// for a backup without any.
func mediaLine(h backup.Header, missing int) string {
	if len(h.Media) == 0 {
		return ""
	}
	text := fmt.Sprintf("Pictures and films: %d of %d\n", len(h.Media)-missing, len(h.Media))
	if missing > 0 {
		text += "The others are missing or damaged. They belong in the folder whose name ends with \"-media\", beside the backup.\n"
	}
	return text
}
