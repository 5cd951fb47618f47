// Package computers is Management's section about the office's computers. It shows their status,
// and has the pages for adding, replacing and removing them, for the recovery key, for upgrades,
// and for rescuing an office that has lost most of its computers.
//
// A fleet is what the window knows about the computers, and derives their states and warnings.
// [Model] adds what the user is doing, with a type for each longer task. A pageBuilder builds the
// page that is shown.
//
// # Terms
//
// A machine is a computer's entry in the office's register. A member is the process that stores a
// copy of the office's data on a machine whose Keeps field is set. A voter is a member that counts
// towards the majority without which the office stops. A window is a program with a user
// interface, such as the kiosk or the desk.
//
// # Files
//
//   - model.go, message.go, pagebuilder.go and navigation.go hold the state and choose the page.
//   - fleet.go and status*.go work out how each computer is. warnings*.go report what needs
//     attention.
//   - overview.go lists the computers, and details*.go show the selected computer. summary.go
//     describes computers for other sections.
//   - add_*.go add a computer. replace*.go, rejoin.go and remove*.go replace or remove one.
//   - check*.go check a computer's set-up, and remotecommands.go sends commands to its programs.
//   - contacts_*.go make sure that two computers can store residents' contacts.
//   - voters.go predicts which computers will vote. secrets*.go change the office's secrets.
//   - recoverykey*.go, rescue*.go and startover.go deal with the recovery key and the loss of
//     computers.
//   - upgrade*.go guide an upgrade and its trial. about.go, supportfile.go and technician.go help
//     with support.
package computers
