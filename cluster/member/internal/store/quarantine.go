package store

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"okienko/cluster/joining"
	"okienko/cluster/member/internal/fault"
	"okienko/cluster/member/internal/journal"
	"okienko/internal/status/feed"
	"okienko/internal/sys/durable"
)

// quarantineFile marks a folder whose store was quarantined. It contains a [QuarantineRecord].
const quarantineFile = "aside.json"

// The prefixes of the folders to which old stores are moved. A store that was replaced by a restore
// or a rescue is intact, and must not look damaged.
const (
	damagedPrefix  = "damaged"
	replacedPrefix = "replaced"
)

// QuarantineRecord describes a quarantined store: one that could not be repaired and was moved, never
// deleted. Its machine has no record of its entries and votes, so it must not continue until the
// others have demoted it; see BeginWaiting.
type QuarantineRecord struct {
	Member string    `json:"member"` // the member that must not resume
	When   time.Time `json:"when"`
	Where  string    `json:"where"` // the folder with the old store
	Why    string    `json:"why"`
	Back   bool      `json:"back,omitempty"` // the store is being moved back
}

// Quarantine moves a store that cannot be used into a subfolder, and records the reason. [Open]
// then refuses the data folder until the machine is readmitted. Other content, such as the
// machine's identity, stays in place.
func Quarantine(dir, member string, cause error, now time.Time) (QuarantineRecord, error) {
	record := QuarantineRecord{Member: member, When: now.UTC(), Why: cause.Error()}

	prefix := damagedPrefix
	if isSuperseded(dir) {
		prefix = replacedPrefix
	}

	var err error
	record.Where, err = moveToDatedFolder(dir, prefix, now, storeNames()...)
	if err != nil {
		return record, err
	}
	return record, record.write(dir)
}

// isSuperseded reports whether the office has begun a later incarnation than the one to which a
// folder's store belongs. It returns false if either cannot be read.
func isSuperseded(dir string) bool {
	ofStore, err := joining.Lived(dir)
	known, knownErr := joining.Known(dir)
	return err == nil && knownErr == nil && known.Compare(ofStore) > 0
}

func (a QuarantineRecord) write(dir string) error {
	text, _ := json.Marshal(a) // plain fields: it cannot fail
	return durable.WriteFile(filepath.Join(dir, quarantineFile), text, 0o600)
}

// ReadQuarantine returns the quarantine record of a folder and reports whether there is one. Opening
// the folder as a different member clears it.
func ReadQuarantine(dir string) (record QuarantineRecord, found bool) {
	text, err := durable.ReadFile(filepath.Join(dir, quarantineFile))
	if errors.Is(err, fs.ErrNotExist) {
		return record, false
	}
	_ = json.Unmarshal(text, &record) // an unreadable record still counts
	return record, true
}

// checkNotQuarantined prevents a member whose store was quarantined from starting under the same
// name. For a member with another name, it ends the quarantine.
func checkNotQuarantined(cfg Config) error {
	record, found := ReadQuarantine(cfg.Dir)
	if !found {
		return nil
	}

	if record.Member == cfg.ID || record.Member == "" {
		return fault.New(feed.BeingRepaired, cfg.Dir, fmt.Errorf("the store was set aside in %s: %s", record.Where, record.Why),
			"Leave the member running. It reloads its data as soon as the other members answer.")
	}
	return removeQuarantineRecord(cfg.Dir)
}

// storeNames returns the names of a store's files and folders, the label last.
func storeNames() []string {
	return append(journalNames(), logFile, commitName, acknowledgedName, "snapshots", damagedFile, labelFile)
}

func journalNames() []string {
	var names []string
	for _, path := range journal.Files("") {
		names = append(names, filepath.Base(path))
	}
	return names
}

// moveToDatedFolder moves the named files from dir into a new subfolder, such as
// damaged-2026-03-01-1, and returns its path. Missing files are skipped.
func moveToDatedFolder(dir, prefix string, now time.Time, names ...string) (string, error) {
	target := ""
	for n := 1; ; n++ {
		target = filepath.Join(dir, fmt.Sprintf("%s-%s-%d", prefix, now.UTC().Format("2006-01-02"), n))
		err := os.Mkdir(target, 0o700)
		if err == nil {
			break
		}
		if !errors.Is(err, fs.ErrExist) {
			return "", err
		}
	}

	for _, name := range names {
		err := durable.Rename(filepath.Join(dir, name), filepath.Join(target, filepath.Base(name)))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return "", err
		}
	}
	return target, nil
}
