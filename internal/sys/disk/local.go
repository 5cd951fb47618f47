package disk

// IsLocal reports whether the folder at an absolute path is known to be on a disk that is built into this
// computer, and so is lost with it. It never touches the folder, since a dead share would block.
func IsLocal(folder string) bool { return !isSimulatedShare(folder) && isLocal(folder) }

// Elsewhere returns a folder on a share or a USB disk that a system service could use for backups, or
// "" if there is none. Shares come first, since they also outlive a fire in this room. Sticks are
// left out, since they are usually plugged in for a moment. Like [IsLocal], it touches no folder.
func Elsewhere() string { return elsewhere() }
