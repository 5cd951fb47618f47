package signage

import (
	"cmp"
	"slices"

	"okienko/office/queue"
)

// The bytes of pictures and films are not in the log. The functions below tell the members which
// files to store, and the screens which files to fetch.
//
// Each saved state of an item is an [Edition]. Published returns an item's published editions.
// [Item.allEditions] returns all editions, including the draft and the editions that undo returns to.

// LookAhead is how far ahead a screen fetches files, and so how long it can go on without the office.
const LookAhead = 7 * day

// Files returns the files that the content shows.
func (c Content) Files() []File {
	var files []File
	for _, m := range c.Media {
		files = append(files, m.File)
	}
	return files
}

func (i Item) files() []File {
	var files []File
	for _, e := range i.allEditions() {
		files = append(files, e.Content.Files()...)
	}
	return files
}

// Files returns the files of all editions of all items, each once. Members store these files.
func (s *State) Files() []File {
	var files []File
	for _, i := range s.Items {
		files = append(files, i.files()...)
	}
	return unique(files)
}

// EndedFiles returns the stored files that no screen will show unless an editor brings them back,
// because every edition that uses them has ended or was withdrawn, deleted or replaced.
func (s *State) EndedFiles(now queue.Moment) []File {
	inUse := make(map[File]bool)
	for _, i := range s.Items {
		editions := i.Published()
		if i.Draft != nil && i.Phase != Withdrawn && i.Phase != Deleted {
			editions = append(editions, i.Draft)
		}
		for _, e := range editions {
			for _, f := range e.Content.Files() {
				inUse[f] = inUse[f] || i.End(e) == 0 || i.End(e) > now
			}
		}
	}
	return without(s.Files(), func(f File) bool { return inUse[f] })
}

// FilesUnderConsent returns the files of all editions that need a consent, each once.
func (s *State) FilesUnderConsent() []File {
	var files []File
	for _, i := range s.Items {
		files = append(files, i.filesUnderConsent()...)
	}
	return unique(files)
}

func (i Item) filesUnderConsent() []File {
	var files []File
	for _, e := range i.allEditions() {
		if e.Consent.Until != 0 {
			files = append(files, e.Content.Files()...)
		}
	}
	return files
}

// FilesFor returns the files that a screen may need from now until LookAhead has passed, each
// once, the soonest first.
func (s *State) FilesFor(screen Screen, now queue.Moment) []File {
	var files []File
	for _, i := range s.upcomingItems(screen, now) {
		if i.Live.Schedule.From < now.Add(LookAhead) {
			source, _ := s.Source(i.Live.Content.Source)
			files = append(files, i.Live.Content.Files()...)
			files = append(files, source.Data.photographs()...)
		}
	}
	return unique(files)
}

// upcomingItems returns the items that are published for a screen and have not ended, sorted by
// their beginning. Live is the edition for that screen; see [Item.On].
func (s *State) upcomingItems(screen Screen, now queue.Moment) []Item {
	items := slices.Clone(s.Items)
	for n, i := range items {
		items[n] = i.On(screen)
	}

	items = without(items, func(i Item) bool {
		if i.Live == nil || screen.Settings.Layout == QueueAlone || !i.Live.Audience.Includes(screen) {
			return true
		}
		end := earlier(i.End(i.Live), i.Live.Consent.Until)
		return end != 0 && end <= now
	})

	slices.SortStableFunc(items, func(a, b Item) int { return cmp.Compare(a.Live.Schedule.From, b.Live.Schedule.From) })
	return items
}

func unique(files []File) []File {
	seen := make(map[File]bool, len(files))
	return without(files, func(f File) bool {
		again := seen[f]
		seen[f] = true
		return again
	})
}
