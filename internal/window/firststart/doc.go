// Package firststart implements a machine's first start, shared by all windows: the user creates a
// new office or joins an existing one.
//
// It does the work by running subcommands of the member program, as a user at a terminal would.
//
// # Files
//
//   - firststart.go runs the window and executes the intents of its flow.
//   - subcommands.go joins or creates an office, through the member program or the computer's
//     system service (system_service.go). create_*.go writes the office file, resumes an
//     interrupted creation and hands the first manager to Management.
//   - restore_*.go finds backups and restores one, and recoverykey.go admits a computer by the
//     recovery key.
//   - rejoin.go and stopped_copy.go let a computer that has lost its office join again, and
//     erase.go erases the data of one that was removed.
//   - devicesetup.go lets a kiosk be set up while it waits to be admitted.
//   - progress.go stores what must survive a restart in the middle of the set-up.
//   - preferences.go passes the chosen language and contrast on, and restart_*.go starts the
//     program anew.
package firststart
