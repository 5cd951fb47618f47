package vault

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"sync"
	"time"
)

// Grace is how long a new key is kept while no command uses it. It is longer than the hold on a
// slot that a resident is booking.
const Grace = 15 * time.Minute

// Vault holds the keys of one data folder. It is safe for concurrent use.
type Vault struct {
	dir string

	writeMu sync.Mutex            // held while files change
	mu      sync.Mutex            // guards keys
	keys    map[string]*storedKey // by file name
}

// storedKey is a file of the vault. If it is damaged or unreadable, its Key is not valid.
type storedKey struct {
	Key
	wasNeeded bool // it has been needed since the vault was opened
}

// Open reads the vault of a data folder. The vault's own folder is created with the first key.
func Open(data string) (*Vault, error) {
	v := &Vault{dir: filepath.Join(data, Folder), keys: make(map[string]*storedKey)}
	names, err := fileNames(v.dir)
	for _, name := range names {
		v.keys[name] = &storedKey{Key: readKey(v.dir, name)}
	}
	return v, err
}

// Put stores a key, flushed to the disk. It reports whether the key is new here.
func (v *Vault) Put(k Key) (added bool, err error) {
	if !k.isValid() {
		return false, errors.New("store a key: it has the wrong length")
	}

	v.writeMu.Lock()
	defer v.writeMu.Unlock()
	if _, has := v.Get(k.Name()); has {
		return false, nil
	}
	if err := writeKey(v.dir, k); err != nil {
		return false, fmt.Errorf("store a key in %s: %w", v.dir, err)
	}

	v.mu.Lock()
	defer v.mu.Unlock()
	v.keys[k.Name()] = &storedKey{Key: k}
	return true, nil
}

// Get returns a key by its name, or false if the key is missing or damaged.
func (v *Vault) Get(name string) (Key, bool) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if k := v.keys[name]; k != nil && k.isValid() {
		return k.Key, true
	}
	return Key{}, false
}

// Keys returns all keys that are intact, in no particular order.
func (v *Vault) Keys() []Key {
	v.mu.Lock()
	defer v.mu.Unlock()
	var intact []Key
	for _, k := range v.keys {
		if k.isValid() {
			intact = append(intact, k.Key)
		}
	}
	return intact
}

// Marked returns the keys whose Marks contain mark. That finds the values with a given mail address
// or number without decrypting any.
func (v *Vault) Marked(mark string) []Key {
	v.mu.Lock()
	defer v.mu.Unlock()
	var found []Key
	for _, k := range v.keys {
		if slices.Contains(k.Marks, mark) {
			found = append(found, k.Key)
		}
	}
	return found
}

// Review is a comparison of the vault with the keys that are needed.
type Review struct {
	Missing []string // needed, but missing or damaged here
	Spent   []string // to be destroyed: no longer needed, or not used within Grace
	Waiting int      // new keys that no command uses yet
}

// Review compares the vault with the names of the keys that are needed now. It changes no file, but
// remembers which keys were needed. Such a key is spent as soon as a later call does not list it,
// even within Grace.
func (v *Vault) Review(needed []string, now time.Time) Review {
	v.mu.Lock()
	defer v.mu.Unlock()

	var r Review
	listed := make(map[string]bool, len(needed))
	for _, name := range needed {
		listed[name] = true
		if k := v.keys[name]; k == nil || !k.isValid() {
			r.Missing = append(r.Missing, name)
		}
	}

	for name, k := range v.keys {
		switch {
		case listed[name]:
			k.wasNeeded = true
		case k.wasNeeded || now.Sub(k.Made).Abs() > Grace:
			// Abs covers a key that a wrong clock has dated ahead. A damaged key has the zero time, so
			// it is spent too.
			r.Spent = append(r.Spent, name)
		default:
			r.Waiting++
		}
	}
	return r
}

// Destroy overwrites and removes the named keys. A key that cannot be removed stays in the vault,
// to be tried again.
func (v *Vault) Destroy(names []string) error {
	var all error
	for _, name := range names {
		all = errors.Join(all, v.destroy(name))
	}
	return all
}

func (v *Vault) destroy(name string) error {
	v.writeMu.Lock()
	defer v.writeMu.Unlock()
	if err := shred(filepath.Join(v.dir, name)); err != nil {
		return err
	}

	v.mu.Lock()
	defer v.mu.Unlock()
	delete(v.keys, name)
	return nil
}
