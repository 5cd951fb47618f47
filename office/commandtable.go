package office

import (
	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/history"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// commandRow says who may send one kind of command, and how it is retried. A command without a row
// is refused. Its audit rule is in audittrail/rules.go, because package audittrail needs it and cannot import
// this one.
type commandRow struct {
	permission Permission // the rights that a person needs; see permission.go
	senders    senderRule // the machines that may send it; see senders.go
	needsTrust trustRule  // whether a member in a public place is refused it; see publicplace.go
	retry      retryRule  // how long a window retries it; see retry.go
}

// rowByKind indexes commandTable by command kind.
var rowByKind = func() map[string]commandRow {
	rows := make(map[string]commandRow, len(commandTable))
	for _, row := range commandTable {
		rows[row.permission.Command] = row
	}
	return rows
}()

// commandTable has one row for each command. The rows name no fields, so that one with a column left
// out does not compile. The columns are those of commandRow, and their usual values are:
//
//   - permission: free needs no sign-in; everywhere, atDesk, inService and inHall need one right in that scope;
//     byFields has a function that chooses among the listed rights.
//   - senders: the roles of the machines that may send it. With onlyMembers, no window may.
//   - needsTrust: with anyMember, every member may send it automatically; with trusted, no member in a public place may.
//   - retry: briefly is ten seconds, awaited a minute, and asFact twelve hours.
var commandTable = []commandRow{
	// Commands from residents, printers, displays and timers.
	{free[queue.PassTime](), unconfined, anyMember, briefly},
	{free[queue.ConfirmTime](), onlyMembers, anyMember, briefly}, // only the leader compares clocks
	{free[queue.TicketPrinted](), kiosks, anyMember, asFact},
	{free[queue.PrintFailed](), kiosks, anyMember, asFact},
	{free[queue.PrintAgain](), kiosks, anyMember, briefly},
	{free[queue.ReportPrinter](), kiosks, anyMember, asFact},
	{free[queue.ReportSpeech](), kiosks, anyMember, asFact},
	{free[queue.CallShown](), displays, anyMember, asFact},
	{free[queue.LeaseNumbers](), inOwnName(kiosks), anyMember, briefly},
	{free[queue.DropNumbers](), inOwnName(kiosks), anyMember, briefly},
	{free[queue.IssueOffline](), inOwnName(kiosks), anyMember, asFact},
	{free[queue.ReplayCalls](), inOwnName(staff), anyMember, asFact},
	{byFields[queue.IssueTicket](rightsToIssue, plan.Issue), either(staff, kioskIssuing), anyMember, awaitedAtKiosk},

	// Taking and leaving desks.
	{byFields[queue.TakeDesk](rightsToTakeDesk, plan.Serve), staff, anyMember, briefly},
	{byFields[queue.LeaveDesk](rightsToLeaveDesk, plan.Serve, plan.StopIssuing), staff, anyMember, briefly},
	{free[queue.WatchDesk](), staff, anyMember, briefly}, // nobody is signed in yet

	// Calling and serving, at one's own desk.
	{atDesk(plan.Serve, func(c queue.CallNext) plan.DeskID { return c.Desk }), staff, anyMember, briefly},
	{byFields[queue.CallTicket](rightsToCall, plan.Serve, plan.CherryPick, plan.RecallMissed), staff, anyMember, briefly},
	{byFields[queue.ServeNow](rightsToServeNow, plan.Serve, plan.Issue, plan.CherryPick, plan.RecallMissed), staff, anyMember, briefly},
	{atDesk(plan.Serve, func(c queue.Recall) plan.DeskID { return c.Desk }), staff, anyMember, briefly},
	{atDesk(plan.Serve, func(c queue.StartServing) plan.DeskID { return c.Desk }), staff, anyMember, briefly},
	{byFields[queue.FinishServing](rightsToFinish, plan.Serve, plan.SeeNotes), staff, anyMember, briefly},
	{atDesk(plan.Serve, func(c queue.ReportAbsent) plan.DeskID { return c.Desk }), staff, anyMember, briefly},
	{atDesk(plan.Serve, func(c queue.ParkTicket) plan.DeskID { return c.Desk }), staff, anyMember, briefly},
	{byFields[queue.Undo](rightsToUndo, plan.Serve, plan.Transfer, plan.StopIssuing, plan.Issue), staff, anyMember, briefly},
	{atDesk(plan.Serve, func(c queue.ContinueWith) plan.DeskID { return c.Desk }), staff, anyMember, briefly},

	// Commands on any ticket, sent with or without a desk.
	{byFields[queue.CancelTicket](rightsToCancelTicket, plan.StopIssuing, plan.Serve, plan.Issue), staff, anyMember, briefly},
	{byFields[queue.GiveUp](rightsToGiveUp, plan.Serve), either(staff, inOwnName(kiosks)), anyMember, briefly}, // the rules check that the kiosk issued the ticket
	{byFields[queue.TransferTicket](rightsToTransfer, plan.Transfer, plan.SeeNotes), staff, anyMember, briefly},
	{byFields[queue.NoteTicket](rightsToNoteTicket, plan.Serve, plan.SeeNotes), staff, anyMember, briefly},
	{byFields[queue.ChangeClass](rightsToChangeClass, plan.Issue), staff, anyMember, briefly},
	{byFields[queue.CorrectTicket](rightsToCorrectTicket, plan.Serve, plan.Transfer, plan.RecallMissed, plan.Issue, plan.SeeNotes), staff, anyMember, briefly},
	{byFields[queue.CorrectHolder](rightsToCorrectHolder, plan.Serve, plan.Issue), staff, anyMember, briefly},
	{byFields[queue.PrintCopy](rightsToPrintCopy, plan.Issue), staff, anyMember, briefly},
	{byFields[queue.CorrectFinish](rightsToCorrectFinish, plan.Serve), staff, anyMember, briefly},
	{byFields[queue.ReleaseParked](rightsToReleaseParked, plan.Serve), staff, anyMember, briefly},
	{byFields[queue.WaitAgain](rightsToWaitAgain, plan.Serve, plan.RecallMissed), staff, anyMember, briefly},

	// The office as a whole.
	{byFields[queue.AdoptPlan](rightsToAdoptPlan, plan.EditServices, plan.EditHours, plan.EditPeople, plan.EditDisplays), managers, trustedAfterFirstPlan, briefly},
	{everywhere[queue.OpenDay](plan.EditHours), staff, anyMember, briefly},
	{everywhere[queue.CloseDay](plan.EditHours), staff, anyMember, briefly},
	{byFields[queue.SaveEntry](rightsToChangeEntry, entryRights...), either(staff, editorForUnits), trusted, briefly},
	{byFields[queue.RemoveEntry](rightsToChangeEntry, entryRights...), staffAndEditors, trusted, briefly},
	{everywhere[queue.ChangeHours](plan.EditHours), staff, anyMember, briefly},
	{free[history.SealDay](), managers, anyMember, briefly},
	{free[history.EraseNames](), onlyMembers, trusted, briefly}, // only a member can compute the rewritten day files
	{everywhere[history.BeginStatistics](plan.EditServices), managers, trusted, briefly},
	{free[queue.ShowPhoneCode](), displays, anyMember, briefly},
	{free[queue.IssueToPhone](), web, anyMember, briefly},
	{everywhere[queue.EndBurst](plan.StopIssuing), staff, anyMember, briefly},

	// Staff decisions for the day. Someone in danger need not sign in to call for help.
	{byFields[queue.StopService](rightsToStop, plan.StopIssuing, plan.Serve, plan.Issue), staff, anyMember, briefly},
	{byFields[queue.ResumeService](rightsToResume, plan.StopIssuing, plan.Serve), staff, anyMember, briefly},
	{byFields[queue.OpenOverflow](rightsToOpenOverflow, plan.StopIssuing), staff, anyMember, briefly},
	{byFields[queue.AskDesk](rightsToAskDesk, plan.StopIssuing), staff, anyMember, briefly},
	{free[queue.RequestShown](), staff, anyMember, briefly}, // nobody is signed in at a closed desk
	{free[queue.AnswerRequest](), staff, anyMember, briefly},
	{atDesk(plan.Serve, func(c queue.BeginBreak) plan.DeskID { return c.Desk }), staff, anyMember, briefly},
	{atDesk(plan.Serve, func(c queue.SetDeskToday) plan.DeskID { return c.Desk }), staff, anyMember, briefly},
	{atDesk(plan.Serve, func(c queue.MoveDesk) plan.DeskID { return c.Desk }), staff, anyMember, briefly},
	{atDesk(plan.Serve, func(c queue.EndBreak) plan.DeskID { return c.Desk }), staff, anyMember, briefly},
	{inHall(plan.Messages, func(c queue.ShowMessage) plan.HallID { return c.Hall }), staff, anyMember, briefly},
	{inHall(plan.Messages, func(c queue.ClearMessage) plan.HallID { return c.Hall }), staff, anyMember, briefly},
	{free[queue.CallForHelp](), staff, anyMember, awaited},
	{free[queue.AcceptHelp](), staff, anyMember, briefly},
	{free[queue.EndHelp](), staff, anyMember, briefly},
	{free[queue.AnswerHelp](), managers, anyMember, briefly},

	// Appointments. Online, whoever knows the ID of a booking or a ticket may change it.
	{free[queue.GiveUpOnline](), web, anyMember, briefly},
	{free[queue.Postpone](), web, anyMember, briefly},
	{free[queue.ReportBack](), either(kiosks, web), anyMember, briefly},
	{free[booking.UndoAtKiosk](), either(staff, inOwnName(kiosks)), anyMember, briefly},
	{free[booking.Hold](), web, anyMember, briefly},
	{free[booking.Book](), web, anyMember, briefly},
	{free[booking.Confirm](), web, anyMember, briefly},
	{free[booking.ChangeAddress](), web, anyMember, briefly},
	{free[booking.ReducePeople](), web, anyMember, briefly},
	{free[booking.Arrive](), either(staff, inOwnName(kiosks)), anyMember, awaitedUnlessOffline},
	{free[booking.BookAtKiosk](), either(staff, inOwnName(kiosks)), anyMember, briefly},
	{free[booking.WaitForEarlier](), web, anyMember, briefly},
	{free[booking.DeclineEarlier](), web, anyMember, briefly},
	{free[booking.ClaimMail](), onlyMembers, anyMember, briefly},
	{free[booking.EndMail](), onlyMembers, anyMember, briefly},
	{byFields[booking.BookByStaff](rightsToBook, plan.Issue), staff, anyMember, briefly},
	{byFields[booking.Move](rightsToMoveBooking, plan.Issue), byChannel, anyMember, briefly},
	{byFields[booking.Cancel](rightsToCancelBooking, plan.Issue), byChannel, anyMember, briefly},
	{byFields[booking.Amend](rightsToAmendBooking, plan.Issue), staff, anyMember, briefly},
	{byFields[booking.MarkRung](rightsToMarkRung, plan.Issue), staff, anyMember, briefly},
	{byFields[booking.ErasePersonalData](rightsToErasePersonalData, plan.Issue), staff, anyMember, briefly},
	{byFields[booking.PrintSlip](rightsToPrintSlip, plan.Issue), staff, anyMember, briefly},
	{byFields[booking.ArrangeInterpreter](rightsToArrangeInterpreter, plan.Issue), staff, anyMember, briefly},
	{byFields[audittrail.RecordContactView](rightsToViewContacts, plan.Issue), onlyMembers, anyMember, briefly}, // the member that opens a contact records it
	{free[booking.ReportPages](), web, anyMember, briefly},
	{free[booking.ReportFlood](), web, anyMember, briefly},
	{free[booking.ReportContacts](), onlyMembers, anyMember, briefly},
	{free[booking.ReportGuesses](), onlyMembers, anyMember, briefly},
	{byFields[booking.ReopenSearch](rightsToReopenSearch, plan.Issue), managers, anyMember, briefly},
	{byFields[booking.EndFlood](rightsToEndFlood, plan.Issue), managers, anyMember, briefly},
	{byFields[booking.DismissTroubles](rightsToDismissTroubles, plan.Issue), managers, anyMember, briefly},
	{everywhere[booking.SetZone](plan.EditHours), managers, anyMember, briefly},
	{everywhere[booking.SetMailServer](plan.EditMachines), managers, anyMember, briefly},
	{everywhere[booking.ReturnBookings](plan.EditMachines), managers, anyMember, briefly},
	{free[booking.AwaitCalendar](), onlyMembers, anyMember, briefly},
	{everywhere[booking.SetSMSAccount](plan.EditMachines), managers, anyMember, briefly},

	// Information screens.
	{free[signage.ReportScreen](), inOwnName(displays), anyMember, briefly},
	{free[signage.AlertShown](), inOwnName(displays), anyMember, briefly},
	{free[signage.ReportPlays](), inOwnName(displays), anyMember, briefly},
	{free[signage.LeaseSources](), onlyMembers, anyMember, briefly},
	{free[signage.ReportSource](), onlyMembers, anyMember, briefly},
	{free[signage.SealLink](), onlyMembers, anyMember, briefly},
	{byFields[signage.OrderRound](rightsToOrderRound, plan.PublishContent), editors, anyMember, briefly},
	{byFields[signage.SetScreen](rightsToSetScreen, plan.EditDisplays), managers, anyMember, briefly},
	{byFields[signage.SaveItem](rightsToSaveItem, contentRights...), editors, anyMember, briefly},
	{byFields[signage.ApproveItem](rightsToApproveItem, plan.PublishContent), editors, anyMember, briefly},
	{byFields[signage.ReturnItem](rightsToDecideOnItem, plan.PublishContent), editors, anyMember, briefly},
	{byFields[signage.WithdrawItem](rightsToWithdrawItem, contentRights...), editors, anyMember, briefly},
	{byFields[signage.CancelItems](rightsToCancelItems, plan.PublishContent), editors, anyMember, briefly},
	{byFields[signage.DecideRemarks](rightsToDecideOnItem, plan.PublishContent), editors, anyMember, briefly},
	{byFields[signage.SetWeb](rightsToSetWeb, plan.PublishContent), editors, anyMember, briefly},
	{byFields[signage.AddToWeb](rightsToAddToWeb, plan.PublishContent), editors, anyMember, briefly},
	{byFields[signage.EndConsent](rightsToDecideOnItem, plan.PublishContent), editors, anyMember, briefly},
	{byFields[signage.DeleteItem](rightsToDeleteItem, contentRights...), editors, anyMember, briefly},
	{byFields[signage.UndoItem](rightsToUndoItem, contentRights...), editors, anyMember, briefly},
	{byFields[signage.SetSource](rightsToSetSource, sourceRights...), either(managers, editorWithoutAlerts), anyMember, briefly},
	{byFields[signage.RemoveSource](rightsToRemoveSource, sourceRights...), editors, anyMember, briefly},
	{byFields[signage.RaiseAlert](rightsToRaiseAlert, plan.RaiseAlerts), managers, anyMember, briefly},
	{byFields[signage.EndAlert](rightsToEndAlert, plan.RaiseAlerts), managers, anyMember, briefly},

	// People. Package people has further rules on who may set which PIN.
	{free[people.SignIn](), staffAndEditors, trusted, briefly},
	{free[people.SignOut](), staffAndEditors, trusted, briefly},
	{byFields[people.SetPIN](rightsToSetPIN, plan.EditPeople), staffAndEditors, trusted, briefly},
	{free[people.SetFirstPIN](), managers, trusted, briefly},
	{everywhere[people.ClearPIN](plan.EditPeople), managers, trusted, briefly},
	{everywhere[people.UnlockPIN](plan.EditPeople), managers, trusted, briefly},
	{everywhere[people.RequirePINs](plan.EditPeople), managers, trusted, briefly},
	{everywhere[people.ShareSecret](plan.EditMachines), managers, trusted, briefly},

	// Audit records. Viewing is not itself a command; the window checks the same right.
	{everywhere[audittrail.RecordAuditView](plan.Audit), staff, anyMember, briefly},
	{byFields[audittrail.RecordExport](rightsToExport, plan.SeeStatistics, plan.SeePersons), staff, anyMember, briefly},

	// Machines. A member's automatic commands and a machine's reports about itself need no
	// sign-in.
	{free[machines.RegisterMachine](), registeringItself, trustedForOthers, briefly},
	{free[machines.ReportMachine](), aboutItself(anyRole), trustedForOthers, briefly},
	{free[machines.ReportSetup](), aboutItself(unconfined), trusted, briefly},
	{free[machines.SeeProcess](), aboutItself(unconfined), anyMember, briefly}, // trusted members report other machines too
	{free[machines.ReportKeys](), aboutItself(unconfined), trustedForOthers, briefly},
	{everywhere[machines.FoundOffice](plan.EditMachines), managers, trusted, briefly},
	{everywhere[machines.RenameMachine](plan.EditMachines), managers, trusted, briefly},
	{everywhere[machines.MarkStaysOn](plan.EditMachines), managers, trusted, briefly},
	{everywhere[machines.RevokeMachine](plan.EditMachines), managers, trustedUnlessReplaced, briefly},
	{everywhere[machines.InviteMachine](plan.EditMachines), managers, trusted, briefly},
	{everywhere[machines.CountTry](plan.EditMachines), managers, trusted, briefly},
	{everywhere[machines.AdmitMachine](plan.EditMachines), managers, trusted, briefly},
	{everywhere[machines.CancelInvitation](plan.EditMachines), managers, trusted, briefly},
	{everywhere[machines.RenewCertificate](plan.EditMachines), managers, trusted, briefly},
	{everywhere[machines.ChangeAuthority](plan.EditMachines), managers, trusted, briefly},
	{everywhere[machines.SealAuthority](plan.EditMachines), managers, trusted, briefly},
	{everywhere[machines.DropAuthority](plan.EditMachines), managers, trusted, briefly},
	{everywhere[machines.RaiseLevel](plan.EditMachines), managers, anyMember, briefly},          // whichever member leads sends it
	{everywhere[machines.BeginIncarnation](plan.EditMachines), onlyMembers, anyMember, briefly}, // written to a recovered store, and signed by the office's key
	{everywhere[machines.ConfirmRecoveryKey](plan.EditMachines), managers, trusted, briefly},
	{everywhere[machines.SetPlace](plan.EditMachines), managers, trusted, briefly},
	{everywhere[machines.ChangeSecrets](plan.EditMachines), managers, trusted, briefly},
	{everywhere[machines.SetSupport](plan.EditMachines), managers, trusted, briefly},
	{everywhere[machines.SetNight](plan.EditMachines), managers, trusted, briefly},
	{everywhere[machines.AcknowledgeNotice](plan.EditMachines), managers, trusted, briefly},
	{everywhere[machines.SetBackupFolder](plan.EditMachines), managers, trusted, awaited},
	{everywhere[machines.RecordBackupMove](plan.EditMachines), managers, trusted, asFact},
	{everywhere[machines.RecordWebChange](plan.EditMachines), managers, trusted, asFact},
	{everywhere[machines.SetTechnician](plan.EditMachines), managers, trusted, briefly},
	{everywhere[machines.StartOver](plan.EditMachines), managers, trusted, briefly},
	{free[machines.ClaimOutages](), onlyMembers, trusted, briefly},
	{free[machines.ReleaseOutage](), onlyMembers, trusted, briefly},

	// The recovery key's signature, which the rules verify, replaces every right.
	{free[machines.AdmitWithKey](), managers, trusted, briefly},
	{free[people.SetPINWithKey](), managers, trusted, briefly},

	// So does a trusted member's own key, if the recovery key is lost too. Members refuse a window's key.
	{free[machines.ReplaceRecoveryKey](), inOwnName(roles(machines.Admin, machines.Desk, machines.Hall)), trusted, briefly},
}
