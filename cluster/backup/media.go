package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"okienko/cluster/internal/blob"
	"okienko/internal/sys/durable"
	"okienko/office/manifest"
	"okienko/office/signage"
)

// Pictures and films ("media") are large and rarely change. So they are not inside a backup, but in
// a folder beside it, with one encrypted copy of each file for all backups of a machine:
//
//	okienko-front-door-media/ADDRESS.KEY.media
//
// ADDRESS is the file's content address, and KEY a short hash of the recovery key's public half. A
// picture of a person may be shown only with their consent. Its copy ends in ".consent" instead,
// and is deleted when the consent ends, even if a backup still names it.

const (
	mediaFolderSuffix = "-media"
	mediaSuffix       = ".media"
	consentSuffix     = ".consent"
)

// mediaMagic starts the plaintext of a copy. It is followed by the file as package blob stores it.
const mediaMagic = "okienko media 1\n"

// verifyEveryDays is the number of days in which every copy is read back once.
const verifyEveryDays = 7

func (f Folder) mediaDir() string {
	return filepath.Join(f.Dir, namePrefix+f.Machine+mediaFolderSuffix)
}

// mediaName returns the name of a file's copy, without its suffix. recovery is the public half of
// the recovery key.
func mediaName(file signage.File, recovery string) string {
	return file.Sum + "." + checksum([]byte(recovery))[:8]
}

// mediaCopy is a file in a media folder.
type mediaCopy struct {
	path           string
	name           string // as mediaName returns it
	sum            string // the address of the original file
	isUnderConsent bool   // it shows a person, and must be deleted when their consent ends
}

// mediaIn lists the copies in a media folder, which need not exist.
func mediaIn(dir string) ([]mediaCopy, error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}

	var list []mediaCopy
	for _, e := range entries {
		if ext := filepath.Ext(e.Name()); ext == mediaSuffix || ext == consentSuffix {
			name := strings.TrimSuffix(e.Name(), ext)
			sum, _, _ := strings.Cut(name, ".")
			list = append(list, mediaCopy{
				path:           filepath.Join(dir, e.Name()),
				name:           name,
				sum:            sum,
				isUnderConsent: ext == consentSuffix,
			})
		}
	}
	return list, err
}

// storeMedia copies the office's pictures and films that have no intact copy yet. It skips files
// that this machine lacks; other machines, or its next backup, will copy them.
func (f Folder) storeMedia(ctx context.Context, s *signage.State, recovery string, now time.Time) error {
	copies, err := mediaIn(f.mediaDir())
	if err != nil || f.Media == nil {
		return err
	}

	defer setMode(f.mediaDir(), publicFolderMode)
	underConsent := s.FilesUnderConsent()
	for _, file := range s.Files() {
		address, _ := manifest.ParseSum(file.Sum) // the rules have checked it
		name := mediaName(file, recovery)
		path := filepath.Join(f.mediaDir(), name+mediaSuffix)
		if slices.Contains(underConsent, file) {
			path = filepath.Join(f.mediaDir(), name+consentSuffix)
		}

		// Keep an existing copy, unless it is due to be verified today and proves damaged. Each copy
		// is due once in verifyEveryDays, on a day that the first byte of its address chooses.
		// blob.Prove checks the content against the address.
		if i := slices.IndexFunc(copies, func(c mediaCopy) bool { return c.name == name }); i >= 0 {
			path = copies[i].path
			isCheckDue := (int(address[0])+now.YearDay())%verifyEveryDays == 0
			if !isCheckDue || readMedia(path, f.Secret, address, blob.Prove) == nil {
				setMode(path, publicFileMode) // earlier releases made it private
				stampCopy(path, now)
				continue
			}
		}

		// Skip a file whose original is missing or damaged on this machine.
		if err := f.Media.Check(address); err != nil {
			continue
		}
		if err := f.writeMedia(ctx, path, address, recovery); err != nil {
			return fmt.Errorf("copy a picture or film: %w", err)
		}
		stampCopy(path, now)
	}
	return nil
}

// stampCopy sets a copy's modification time to the date of the newest backup that names it; see namedSince.
func stampCopy(path string, made time.Time) {
	// On failure the copy keeps the time of its last write; namedSince allows for verifyEveryDays.
	_ = os.Chtimes(path, made, made)
}

// namedSince reports whether a backup made at or after the given time may name (refer to) the copy.
// It is used in place of the headers of backups that this machine cannot open, and goes by the
// modification time that stampCopy sets. It errs towards true: it allows a margin of
// verifyEveryDays plus one day, and returns true if the time cannot be read.
func (c mediaCopy) namedSince(made time.Time) bool {
	info, err := os.Stat(c.path)
	return err != nil || info.ModTime().After(made.AddDate(0, 0, -verifyEveryDays-1))
}

// writeMedia writes one copy, and reads it back before giving it its name.
func (f Folder) writeMedia(ctx context.Context, path string, address manifest.Sum, recovery string) error {
	stored, size, err := f.Media.Stored(address)
	if err != nil {
		return err
	}
	defer stored.Close()

	if err := errors.Join(f.checkSpace(uint64(size)), os.MkdirAll(f.mediaDir(), publicFolderMode)); err != nil {
		return err
	}

	write := func(w io.Writer) error {
		_, err := io.Copy(w, io.MultiReader(strings.NewReader(mediaMagic), stored))
		return err
	}
	verify := func(written string) error { return readMedia(written, f.Secret, address, blob.Prove) }
	return f.writeVerified(ctx, path, recovery, write, verify)
}

// readMedia decrypts a copy and passes it to keep, which verifies it.
func readMedia(path, secret string, address manifest.Sum, keep func(io.Reader, manifest.Sum) error) error {
	in, err := os.Open(path)
	if err != nil {
		return err
	}
	defer in.Close()

	plain, err := decrypt(in, secret)
	if err != nil {
		return err
	}

	prefix := make([]byte, len(mediaMagic))
	if _, err := io.ReadFull(plain, prefix); err != nil || string(prefix) != mediaMagic {
		return ErrUnknown
	}
	return keep(plain, address)
}

// FollowConsents removes every copy of the files whose consent has ended, whichever backups name
// them. It also marks the copies of files that have come under a consent. named and underConsent
// are the results of Files and FilesUnderConsent for the present [signage.State].
func (f Folder) FollowConsents(named, underConsent []signage.File) error {
	copies, err := mediaIn(f.mediaDir())
	for _, c := range copies {
		// When a consent ends, the office stops using the picture, so it disappears from named.
		isThisFile := func(file signage.File) bool { return file.Sum == c.sum }
		switch {
		case c.isUnderConsent && !slices.ContainsFunc(named, isThisFile):
			err = errors.Join(err, os.Remove(c.path))
		case !c.isUnderConsent && slices.ContainsFunc(underConsent, isThisFile):
			err = errors.Join(err, durable.Rename(c.path, filepath.Join(f.mediaDir(), c.name+consentSuffix)))
		}
	}

	if err != nil {
		return fmt.Errorf("remove pictures without consent from the backups: %w", err)
	}
	return nil
}

// DropMedia removes the copies of the files for whose address goes returns true, whichever backups
// name them. These backups can still be restored, without the files.
func (f Folder) DropMedia(goes func(address string) bool) error {
	copies, err := mediaIn(f.mediaDir())
	for _, c := range copies {
		if goes(c.sum) {
			err = errors.Join(err, removeIfThere(c.path))
		}
	}

	if err != nil {
		return fmt.Errorf("remove pictures and films from the backups: %w", err)
	}
	return nil
}

// pruneMedia removes the copies that none of this machine's backups names.
func (f Folder) pruneMedia() error {
	copies, err := mediaIn(f.mediaDir())
	if err != nil || len(copies) == 0 {
		return err
	}

	backups, err := f.List()
	if err != nil {
		return err
	}

	// Each backup's header lists the copies that it needs. A backup that was made with another key
	// cannot be read, so any copy that was in use since the oldest such backup has to stay.
	named := make(map[string]bool)
	var unreadable []File // oldest first
	for _, b := range backups {
		h, err := f.readHeaderOf(b)
		if f.Secret == "" || errors.Is(err, ErrKey) {
			unreadable = append(unreadable, b)
		} else if err != nil {
			return err // it may be readable tomorrow
		}
		for _, name := range h.Media {
			named[name] = true
		}
	}

	for _, c := range copies {
		mayBeNamed := named[c.name] || (len(unreadable) > 0 && c.namedSince(unreadable[0].Made.Time()))
		if !mayBeNamed {
			err = errors.Join(err, os.Remove(c.path))
		}
	}
	return err
}

// readHeaderOf reads the header of a backup with the key f.Secret.
func (f Folder) readHeaderOf(b File) (Header, error) {
	in, err := os.Open(b.Path)
	if err != nil {
		return Header{}, err
	}
	defer in.Close()
	plain, err := decrypt(in, f.Secret)
	if err != nil {
		return Header{}, fmt.Errorf("%s: %w", b.Path, err)
	}
	return readHeader(plain)
}
