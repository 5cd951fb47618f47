package office

import (
	"slices"

	"okienko/office/audittrail"
	"okienko/office/feature"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The functions below return the rights needed for commands about tickets, desks and services, and for
// exports and PINs. See permission.go for how rights are described.

// withNoteRight adds the right to write notes, if there is one to write.
func withNoteRight(note queue.Sealed, rights ...plan.Right) []plan.Right {
	if len(note) > 0 {
		rights = append(rights, plan.SeeNotes)
	}
	return rights
}

// rightsToUndo returns the rights for Undo. Without a desk, it requires the same right in the same
// department as the move being undone.
func rightsToUndo(check permissionCheck, c Command) []requiredRight {
	if desk := c.(queue.Undo).Desk; desk != "" {
		return check.sittingAt(desk, plan.Serve)
	}

	last, found := check.Queue.UndoableBy(queue.Actor{Person: string(check.by)}, check.at)
	service, known := check.Queue.Plan.Service(last.Before.Service)
	if !found || !known {
		return []requiredRight{{right: plan.StopIssuing, department: anyDepartment}} // the rules will find nothing to undo
	}

	required := requiredRight{right: plan.StopIssuing, department: service.Department}
	switch last.What {
	case "transfer":
		required.right = plan.Transfer
	case "again": // WaitAgain
		required.right = plan.Serve
	case "class": // ChangeClass
		required.right = plan.Issue
	}
	return []requiredRight{required}
}

func rightsToFinish(check permissionCheck, c Command) []requiredRight {
	command := c.(queue.FinishServing)
	return check.sittingAt(command.Desk, withNoteRight(command.Note, plan.Serve)...)
}

// rightsToGiveUp returns the rights for GiveUp: none at a kiosk, and Serve for a clerk who acts for the
// resident.
func rightsToGiveUp(check permissionCheck, c Command) []requiredRight {
	command := c.(queue.GiveUp)
	if command.Machine != "" { // only a kiosk sets it
		return nil
	}
	return check.forService("", command.Ticket, plan.Serve)
}

// rightsToWaitAgain returns the rights to put a ticket back into the queue. Ranking it by its first arrival, as if it had
// waited all along, also requires RecallMissed.
func rightsToWaitAgain(check permissionCheck, c Command) []requiredRight {
	command := c.(queue.WaitAgain)
	if command.Where == queue.ByArrival {
		return check.forTicket(command.Desk, command.Ticket, plan.Serve, plan.RecallMissed)
	}
	return check.forTicket(command.Desk, command.Ticket, plan.Serve)
}

// rightsToIssue returns the rights for IssueTicket: Issue for a clerk, and none at a kiosk.
func rightsToIssue(check permissionCheck, c Command) []requiredRight {
	issue := c.(queue.IssueTicket)
	service, known := check.Queue.Plan.Service(issue.Service)
	if issue.Source == queue.FromKiosk || !known {
		return nil
	}
	return []requiredRight{{right: plan.Issue, department: service.Department}}
}

// rightsToLeaveDesk returns the rights for LeaveDesk: Serve for one's own desk, and StopIssuing to vacate
// someone else's. A desk that the sender may take over counts as one's own.
func rightsToLeaveDesk(check permissionCheck, c Command) []requiredRight {
	leave := c.(queue.LeaveDesk)
	id := leave.Desk
	d, _ := check.Queue.Desk(id)
	if !d.Taken() || check.sitsAt(check.by, d) {
		return check.inDepartmentOf(id, plan.Serve)
	}

	saysWhenClerkReturns := leave.Until != 0 || leave.NotToday
	// A colleague may free the desk, but needs StopIssuing to say when its clerk will be back.
	if !saysWhenClerkReturns && check.mayTakeOver(d, check.machine) {
		return check.inDepartmentOf(id, plan.Serve)
	}
	return check.inDepartmentOf(id, plan.StopIssuing)
}

// rightsToCall returns the rights for CallTicket. A missed ticket or one out of turn requires an extra
// right.
func rightsToCall(check permissionCheck, c Command) []requiredRight {
	call := c.(queue.CallTicket)
	t, known := check.Queue.Ticket(call.Ticket)
	next, found := check.Queue.Next(call.Desk, check.at)
	isNext := found && next.ID == t.ID
	switch {
	case !known:
		return check.sittingAt(call.Desk, plan.Serve)
	case t.Phase == queue.Missed:
		return check.sittingAt(call.Desk, plan.Serve, plan.RecallMissed)
	case t.Phase == queue.Waiting && !isNext:
		return check.sittingAt(call.Desk, plan.Serve, plan.CherryPick)
	}
	return check.sittingAt(call.Desk, plan.Serve)
}

// rightsToServeNow returns the rights for ServeNow: those for issuing and calling the ticket, and Serve in its
// department if the desk could not call it.
//
// For example, a clerk serves somebody who has walked in without a ticket. She needs Issue and Serve, and also
// CherryPick if others are waiting for her desk.
func rightsToServeNow(check permissionCheck, c Command) []requiredRight {
	command := c.(queue.ServeNow)
	ticket, _ := check.Queue.Ticket(command.Ticket)

	var needs []requiredRight
	if command.Service != "" { // there is no ticket yet, so judge the one that would be issued
		ticket = queue.Ticket{Service: command.Service, Phase: queue.Waiting}
		needs = rightsToIssue(check, queue.IssueTicket{Service: command.Service, Source: queue.FromClerk})
		// A stand-in needs Issue in her own department, instead of in the absent colleague's department.
		if check.Queue.StandsIn(command.Desk, command.Service) {
			needs = check.sittingAt(command.Desk, plan.Issue)
		}
	}

	rights := []plan.Right{plan.Serve}
	next, hasQueue := check.Queue.Next(command.Desk, check.at)
	isNext := hasQueue && next.ID == ticket.ID
	switch {
	case ticket.Phase == queue.Missed:
		rights = append(rights, plan.RecallMissed)
	case ticket.Phase != queue.Waiting || isNext: // nobody is passed over
	case hasQueue: // somebody else is next at this desk
		rights = append(rights, plan.CherryPick)
	case ticket.ID != "" && check.Queue.Callers(check.at).Serve(ticket.Service): // the ticket waits in another desk's queue
		rights = append(rights, plan.CherryPick)
	}

	// A ticket that is neither meant for this clerk nor of a service that her desk calls needs Serve in its own
	// department.
	waitsForSender := check.by != "" && (ticket.ParkedBy == string(check.by) || ticket.ForPerson == string(check.by))
	isHers := ticket.ForDesk == command.Desk || waitsForSender
	service, known := check.Queue.Plan.Service(ticket.Service)
	if known && !isHers && !check.Queue.CanPickManually(command.Desk, ticket.Service, check.at) {
		needs = append(needs, requiredRight{right: plan.Serve, department: service.Department})
	}
	return append(check.sittingAt(command.Desk, rights...), needs...)
}

// rightsToExport returns the rights for RecordExport: in the exported department, or everywhere for the whole office.
// Older releases named no department and accepted the right in any. Their commands are still judged that way.
func rightsToExport(_ permissionCheck, c Command) []requiredRight {
	export := c.(audittrail.RecordExport)
	required := requiredRight{right: export.RightOf(), department: export.Department}
	switch export.Department {
	case "":
		required.department = anyDepartment
	case audittrail.WholeOffice:
		required.department = "" // in a requiredRight, this means all departments
	}
	return []requiredRight{required}
}

// rightsToSetPIN returns the rights for SetPIN. One's own PIN requires none.
func rightsToSetPIN(check permissionCheck, c Command) []requiredRight {
	if c.(people.SetPIN).Person == check.by {
		return nil
	}
	return []requiredRight{{right: plan.EditPeople}}
}

func rightsToTakeDesk(check permissionCheck, c Command) []requiredRight {
	return check.inDepartmentOf(c.(queue.TakeDesk).Desk, plan.Serve)
}

// rightsToCancelTicket returns the rights for CancelTicket: StopIssuing in the ticket's department. A clerk may instead
// have Issue at her desk and Serve in the ticket's department. Older releases refuse that, so it applies only once the
// office is upgraded to feature.ClerkCancelsTickets.
func rightsToCancelTicket(check permissionCheck, c Command) []requiredRight {
	command := c.(queue.CancelTicket)
	// toIssue is empty if the command names no known desk.
	if toIssue := check.sittingAt(command.Desk, plan.Issue); len(toIssue) > 0 && check.Queue.AtLevel(feature.ClerkCancelsTickets) {
		asClerk := append(toIssue, check.forService(command.Desk, command.Ticket, plan.Serve)...)
		isLacking := func(n requiredRight) bool { return !check.hasRight(check.by, n) }
		if !slices.ContainsFunc(asClerk, isLacking) {
			return asClerk
		}
	}
	return check.forService(command.Desk, command.Ticket, plan.StopIssuing)
}

func rightsToTransfer(check permissionCheck, c Command) []requiredRight {
	command := c.(queue.TransferTicket)
	return check.forTicket(command.Desk, command.Ticket, withNoteRight(command.Note, plan.Transfer)...)
}

func rightsToNoteTicket(check permissionCheck, c Command) []requiredRight {
	command := c.(queue.NoteTicket)
	return check.forTicket(command.Desk, command.Ticket, withNoteRight(command.Note, plan.Serve)...)
}

func rightsToChangeClass(check permissionCheck, c Command) []requiredRight {
	command := c.(queue.ChangeClass)
	return check.forTicket(command.Desk, command.Ticket, plan.Issue)
}

func rightsToCorrectFinish(check permissionCheck, c Command) []requiredRight {
	command := c.(queue.CorrectFinish)
	return check.forTicket(command.Desk, command.Ticket, plan.Serve)
}

func rightsToReleaseParked(check permissionCheck, c Command) []requiredRight {
	command := c.(queue.ReleaseParked)
	return check.forTicket(command.Desk, command.Ticket, plan.Serve)
}

// rightsToStop returns the rights for StopService. A clerk may pause a service from her desk. A full stop also withdraws
// its appointments, so for that she also needs Issue, the right with which appointments are cancelled.
func rightsToStop(check permissionCheck, c Command) []requiredRight {
	switch stop := c.(queue.StopService); {
	case stop.Desk == "": // not sent from a desk
		return check.inService(stop.Service, plan.StopIssuing)
	case stop.Pause: // booked appointments are kept
		return check.sittingAt(stop.Desk, plan.Serve)
	default:
		return append(check.sittingAt(stop.Desk, plan.Serve), check.inService(stop.Service, plan.Issue)...)
	}
}

func rightsToResume(check permissionCheck, c Command) []requiredRight {
	resume := c.(queue.ResumeService)
	if resume.Desk == "" {
		return check.inService(resume.Service, plan.StopIssuing)
	}
	return check.sittingAt(resume.Desk, plan.Serve)
}

func rightsToOpenOverflow(_ permissionCheck, c Command) []requiredRight {
	return []requiredRight{{right: plan.StopIssuing, department: c.(queue.OpenOverflow).Department}}
}

func rightsToAskDesk(check permissionCheck, c Command) []requiredRight {
	return check.inDepartmentOf(c.(queue.AskDesk).Desk, plan.StopIssuing)
}
