package journal

import "time"

// Config configures a Journal.
type Config struct {
	Dir   string
	Owner string // identifies the member; a journal with another owner is refused

	// The remaining fields have defaults.

	// Size is the size of each of the two files. The older half of their content is the second
	// copy used to repair the store. 8 MB holds about 16,000 commands that arrive one at a time.
	Size int64

	// Entries are moved to the store after at most Wait, or as soon as the number of pending
	// entries reaches Entries.
	Wait    time.Duration
	Entries int

	// Failed is called if entries cannot be moved to the store. They are safe in the journal, which
	// goes on accepting writes until it is full.
	Failed func(error)

	open func(path string) (file, error) // lets tests simulate disk crashes
}

func (c Config) withDefaults() Config {
	if c.Size == 0 {
		c.Size = 8 << 20
	}
	if c.Wait == 0 {
		c.Wait = 100 * time.Millisecond
	}
	if c.Entries == 0 {
		c.Entries = maxMoveEntries
	}
	if c.Failed == nil {
		c.Failed = func(error) {}
	}
	if c.open == nil {
		c.open = openFile
	}
	return c
}
