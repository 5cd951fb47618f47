package audittrail

import (
	"slices"

	"okienko/office/booking"
	"okienko/office/history"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/queue"
)

// OnlyChanges is the kind that [Filter.String] prints for a filter with OnlyChanges set.
const OnlyChanges = "only_changes"

// automaticCommands lists the commands that programs send by themselves. A missing author does not
// identify them, since an office without PINs records no authors.
var automaticCommands = []namedCommand{
	queue.ReportPrinter{},
	queue.ReportSpeech{},
	queue.DropNumbers{},
	history.SealDay{},
	history.EraseNames{},
	people.ShareSecret{},
	machines.RegisterMachine{},
	machines.ReportMachine{},
	machines.ReportKeys{},
	machines.SeeProcess{},
	machines.CountTry{},
	machines.RenewCertificate{},
	machines.ChangeAuthority{},
	machines.SealAuthority{},
	machines.DropAuthority{},
	machines.RaiseLevel{},
}

// IsChange reports whether an entry records something that a person changed. It is false for daily
// work at desks, for searches and exports, and for automatic commands.
func IsChange(e queue.Traced) bool {
	// An erasure is no daily work, and the office must be able to show that it has met the request.
	if e.What == (booking.ErasePersonalData{}).Kind() {
		return true
	}

	switch KindOf(e) {
	case OfTickets, OfDesks, OfSignIns, OfLooks:
		return false
	}

	switch e.What {
	case queue.OpenDay{}.Kind(), queue.CloseDay{}.Kind(): // nearly always by the clock
		return e.Person != ""
	}

	return !slices.ContainsFunc(automaticCommands, func(c namedCommand) bool { return c.Kind() == e.What })
}
