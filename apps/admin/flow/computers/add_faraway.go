package computers

import (
	"okienko/internal/text/hostport"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/machines"
)

// A display in another building cannot find the office by itself, and may be unable to reach the
// addresses of the office's computers. It needs an outside address, usually a port that a router
// forwards to one of them. The manager gives that address when she adds or replaces the display.
// Such a display stores none of the office's data, because the other computers cannot call it.

// The IDs of the question and of the address's field.
const (
	farID            = "far"
	outsideAddressID = "outside_address"
)

// farAway is the manager's answer to whether a display is in another building.
type farAway struct {
	isChosen bool
	address  string // as typed
}

// isFar reports whether the machine is a display in another building. An answer that was given
// before another role was chosen does not count.
func (i invite) isFar() bool { return i.role == machines.Hall && i.far.isChosen }

// outsideAddress returns the typed address as "host:port", or why it cannot be used. Both results
// are empty for a machine that is not far away.
func (i invite) outsideAddress() (address string, problem phrase.Text) {
	if !i.isFar() {
		return "", phrase.Text{}
	}
	return hostport.ParseRemote(i.far.address)
}

// farAwayQuestion asks whether a display is in another building, and if so for the outside address.
func (pb *pageBuilder) farAwayQuestion() {
	pb.Checkbox(farID, "address.field_far", pb.invite.isFar(), pb.invite.setFar)
	if !pb.invite.isFar() {
		return
	}

	field := pb.Field(outsideAddressID, phrase.T("address.field_outside"), pb.invite.far.address, builder.Setter(&pb.invite.far.address))
	field.Hint = phrase.T("address.outside_hint")
	field.Error = pb.errorUnder(outsideAddressID)
}
