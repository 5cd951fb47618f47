package joining

import (
	"errors"
	"os"
	"path/filepath"

	"okienko/internal/sys/durable"
)

// A removed machine that erases its data keeps only its credentials, which contain no secret, and
// the record of its removal. So its programs still know that it was removed, and an answer file
// that is left on it does not make it join again.

// erasedFile marks the identity folder of a machine that has erased its data.
const erasedFile = "erased"

// EraseKeys deletes a removed machine's keys, and records that its data is erased. It is the last
// step of erasing, so that an interrupted erasure is offered again.
func (f Folder) EraseKeys() error {
	entries, err := os.ReadDir(string(f))
	for _, e := range entries {
		if e.Name() != credentialsFile && e.Name() != removalFile {
			err = errors.Join(err, os.RemoveAll(filepath.Join(string(f), e.Name())))
		}
	}
	if err != nil {
		return err
	}
	return durable.WriteFile(filepath.Join(string(f), erasedFile), nil, 0o600)
}

// Erased reports whether [Folder.EraseKeys] has succeeded.
func (f Folder) Erased() bool {
	_, err := os.Stat(filepath.Join(string(f), erasedFile))
	return err == nil
}
