package outputs

import "okienko/internal/sys/statefile"

// Usual stores the name of the sound output through which a display should play. The system moves
// its default output by itself, for example to the headphone socket, and the display then plays to
// nobody without any error. Management warns of that when the two names differ.
//
// Unlike the rest of this package, Usual also serves on a desktop and on Windows.
type Usual struct{ file *statefile.File[string] }

// OpenUsual returns the record in a display's data folder.
func OpenUsual(data string) Usual { return Usual{statefile.Open[string](data, "hall-usual-output")} }

// Learn returns the usual output, or "" if there is none yet. The first output through which the
// display has played becomes the usual one. An output that merely exists does not, because a
// display often starts while its television is off.
func (u Usual) Learn(current string, hasPlayed bool) string {
	if u.file.Read() == "" && current != "" && hasPlayed {
		_ = u.Set(current) // the next call tries again
	}
	return u.file.Read()
}

// Set stores an output that a person has confirmed.
func (u Usual) Set(name string) error {
	return u.file.Update(func(stored *string) { *stored = name })
}
