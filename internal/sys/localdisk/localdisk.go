// Package localdisk tells a computer's own disks from network shares and removable drives.
package localdisk

// Holds reports whether the folder at an absolute path is known to be on a disk that is built into this
// computer, and so is lost with it. It never touches the folder, since a dead share would block.
func Holds(folder string) bool { return holds(folder) }
