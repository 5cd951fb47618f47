package summary

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"okienko/office/manifest"
)

// Retain removes all summaries from the file except the summaries of the given days. It compacts
// the file in place. If a crash tears a summary meanwhile, that summary fails its checksum and is
// rebuilt.
func (s *Store) Retain(days []manifest.Sum) error {
	wanted := make(map[manifest.Sum]bool, len(days))
	for _, day := range days {
		wanted[day] = true
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	maps.DeleteFunc(s.slots, func(day manifest.Sum, _ slot) bool { return !wanted[day] })

	// Move each remaining record to the end of the record before it. A record is a header of
	// headerSize bytes and a summary, and a slot's offset is that of the summary. Records move only
	// towards the start, and in the order of their offsets, so none is overwritten before it has
	// moved.
	byOffset := func(a, b manifest.Sum) int { return cmp.Compare(s.slots[a].offset, s.slots[b].offset) }
	end := int64(len(fileHeader()))
	for _, day := range slices.SortedFunc(maps.Keys(s.slots), byOffset) {
		at := s.slots[day]
		if from := at.offset - int64(headerSize); from != end {
			frame := make([]byte, headerSize+at.size)
			_, err := s.file.ReadAt(frame, from)
			if err == nil {
				_, err = s.file.WriteAt(frame, end)
			}
			if err != nil {
				return fmt.Errorf("remove summaries of past days: %w", err)
			}
		}

		at.offset = end + int64(headerSize)
		s.slots[day] = at
		end = at.offset + int64(at.size)
	}

	if end == s.end {
		return nil
	}
	if err := s.file.Truncate(end); err != nil {
		return fmt.Errorf("remove summaries of past days: %w", err)
	}
	s.end = end
	return nil
}
