package backup

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"filippo.io/age"

	"okienko/cluster/internal/blob"
	"okienko/internal/sys/durable"
	"okienko/office/wire"
)

// Folder is where a machine stores its backups. Machines may share a folder: each manages its own
// files, and any that are [Abandoned].
type Folder struct {
	Dir     string
	Machine string                           // the machine's ID, which is part of its files' names
	Secret  string                           // this machine's age sealing key; if empty, only the recovery key opens its backups
	Free    func(dir string) (uint64, error) // returns the free space; nil skips the check
	Pace    int                              // bytes per second; zero means unlimited
	Media   *blob.Store                      // this machine's pictures and films; may be nil

	afterWrite func(path string) // lets tests corrupt the file just written
}

// ErrNoSpace means that there is not enough disk space for another backup.
var ErrNoSpace = errors.New("too little space is left on the disk")

// ErrNoRecoveryKey means that the office has no recovery key yet to encrypt backups to.
var ErrNoRecoveryKey = errors.New("the office has no recovery key: make one in the manager's window under Backups, or with \"okienko-member recovery-key\"")

// The permissions of backups and their media. Everybody may read them, because a system service
// writes them and a window under another account restores them. They are encrypted throughout, and
// the rights of the folder around them decide who can copy them.
const (
	publicFileMode   = 0o644
	publicFolderMode = 0o755
)

// setMode sets the permissions whatever the umask.
func setMode(path string, mode os.FileMode) {
	_ = os.Chmod(path, mode) // USB sticks and network shares may have no permissions
}

// minFree is the disk space that a backup must leave free for the log.
const minFree = 300 << 20

// Make writes a backup of an encoded state and of its sealed days, whose files are in blobs. It
// test-restores the backup before giving it its final name, and fills in the fields of header that
// describe the content. A failure leaves older backups intact. If only pictures or films could not
// be copied, Make returns both the backup and an error.
func (f Folder) Make(ctx context.Context, header Header, state []byte, blobs *blob.Store) (File, error) {
	header.Machine = f.Machine

	// The test restore needs a key that opens the backup. f is a copy, so a key made here is
	// forgotten afterwards.
	if f.Secret == "" {
		//lint:ignore SA1019 stored keys and older members use X25519
		testKey, err := age.GenerateX25519Identity()
		if err != nil {
			return File{}, fmt.Errorf("make a key to test a backup with: %w", err)
		}
		f.Secret = testKey.String()
	}

	file, err := f.write(ctx, header, state, blobs)
	if err != nil {
		return file, fmt.Errorf("make a backup in %s: %w", f.Dir, err)
	}
	return file, nil
}

// write does the work of Make. raw is the encoded state.
func (f Folder) write(ctx context.Context, header Header, raw []byte, blobs *blob.Store) (File, error) {
	s, err := wire.ReadState(bytes.NewReader(raw))
	if err != nil {
		return File{}, err
	}
	if s.Machines.Recovery == "" {
		return File{}, ErrNoRecoveryKey
	}

	if err := os.MkdirAll(f.Dir, publicFolderMode); err != nil {
		return File{}, err
	}
	f.removeTempFiles()

	content, err := collectContent(header, raw, s, blobs)
	if err != nil {
		return File{}, err
	}
	if err := f.checkSpace(content.size()); err != nil {
		return File{}, err
	}

	made := File{Made: content.header.Made, Update: content.header.Update}
	made.Path = f.path(made)
	verify := func(written string) error { return f.testRestore(written, content.header) }
	if err := f.writeVerified(ctx, made.Path, s.Machines.Recovery, content.encode, verify); err != nil {
		return File{}, err
	}
	return made, f.storeMedia(ctx, &s.Signage, s.Machines.Recovery, made.Made.Time())
}

// writeVerified encrypts the output of encode to the recipient recovery and to this machine. It
// writes the result under a temporary name, calls verify with that name, and renames the file to
// path.
func (f Folder) writeVerified(ctx context.Context, path, recovery string, encode func(io.Writer) error, verify func(written string) error) error {
	ownKey, err := age.ParseX25519Identity(f.Secret)
	if err != nil {
		return fmt.Errorf("the sealing key of this machine: %w", err)
	}

	temporary := filepath.Join(f.Dir, f.tempPrefix()+"0")
	defer os.Remove(temporary) // fails harmlessly after the rename
	out, err := os.OpenFile(temporary, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}

	w := &throttledWriter{ctx: ctx, file: out, pace: f.Pace}
	writeErr := encrypt(w, encode, recovery, ownKey.Recipient().String())
	if err := errors.Join(writeErr, out.Sync(), out.Close()); err != nil {
		return err
	}

	if f.afterWrite != nil {
		f.afterWrite(temporary)
	}
	if err := verify(temporary); err != nil {
		return fmt.Errorf("restore it for a test: %w", err)
	}

	setMode(temporary, publicFileMode)
	if err := durable.Rename(temporary, path); err != nil {
		return err
	}
	return durable.SyncFolder(filepath.Dir(path))
}

// testRestore reads a backup back. Its state must match the state that was written, also after
// being decoded and encoded again.
func (f Folder) testRestore(path string, want Header) error {
	in, err := os.Open(path)
	if err != nil {
		return err
	}
	defer in.Close()

	h, s, err := Read(in, f.Secret, nil)
	if err != nil {
		return err
	}

	var reencoded bytes.Buffer
	if err := wire.WriteState(&reencoded, s); err != nil {
		return err
	}
	if h.StateSum != want.StateSum || checksum(reencoded.Bytes()) != want.StateSum {
		return fmt.Errorf("the state is another one: %w", ErrDamaged)
	}
	return nil
}

// checkSpace returns ErrNoSpace if writing size bytes would leave less than minFree. If the free
// space is unknown, it returns nil.
func (f Folder) checkSpace(size uint64) error {
	if f.Free == nil {
		return nil
	}
	free, err := f.Free(f.Dir)
	if err == nil && free < size+minFree {
		return fmt.Errorf("%w: %d MB are free, and the backup needs %d MB and leaves %d MB to the office's data",
			ErrNoSpace, free>>20, size>>20, minFree>>20)
	}
	return nil
}
