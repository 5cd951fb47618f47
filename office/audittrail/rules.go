package audittrail

import (
	"okienko/office/booking"
	"okienko/office/history"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Office holds the parts of the state that are audited.
type Office struct {
	Queue    *queue.State
	Machines *machines.State
	People   *people.State
	History  *history.State
	Bookings *booking.State
	Signage  *signage.State
	Window   plan.PersonID // the person signed in to the sending window
}

// Fact is the current value of one audited item. A command's [Rule] returns its facts both before
// and after the command, and each difference becomes an audit entry. Both fields end up in sealed
// files, so a changed format needs a feature level.
type Fact struct {
	About string // the item's path, such as "desk/d1"; it is the subject of the entry
	Value string // empty if the item does not exist
}

// Rule describes how a command is audited.
type Rule struct {
	Command string // the command's Kind()
	Because string // why the command needs no entry, if so

	facts  func(o Office, c any) []Fact
	always bool // record an entry even if nothing changed
	merged bool // sent automatically, possibly often, so Add merges its entries
}

// Rules returns the audit rules of all commands.
func Rules() []Rule { return rules }

// The reasons why a command needs no entry.
const (
	inTickets      = "the tickets' own history tells it"
	inCalls        = "the call keeps which display has shown it"
	inBlocks       = "the block keeps its machine and moment"
	byResident     = "a resident's own booking is not the office's doing"
	automatic      = "members keep it up to date by themselves"
	ownRecord      = "the screen's own reports are the record"
	revealsNeed    = "it would tell of a resident's need"
	heartbeat      = "it only says that a window runs"
	changesNothing = "it changes nothing"
)

// rules has one row for each command, grouped by package. The functions noEntry, ifChanged, always
// and merged make the rows.
var rules = []Rule{
	// Time.
	noEntry[queue.PassTime](changesNothing),
	noEntry[queue.ConfirmTime](automatic),

	// Tickets.
	noEntry[queue.IssueTicket](inTickets),
	noEntry[queue.IssueOffline](inTickets),
	noEntry[queue.ReplayCalls](inTickets),
	noEntry[queue.TicketPrinted](inTickets),
	noEntry[queue.CallNext](inTickets),
	noEntry[queue.CallTicket](inTickets),
	noEntry[queue.Recall](inTickets),
	noEntry[queue.StartServing](inTickets),
	noEntry[queue.FinishServing](inTickets),
	noEntry[queue.ReportAbsent](inTickets),
	noEntry[queue.ParkTicket](inTickets),
	noEntry[queue.Undo](inTickets),
	noEntry[queue.CancelTicket](inTickets),
	noEntry[queue.GiveUp](inTickets),
	noEntry[queue.TransferTicket](inTickets),
	noEntry[queue.ServeNow](inTickets),
	noEntry[queue.ContinueWith](inTickets),
	noEntry[queue.CorrectFinish](inTickets),
	noEntry[queue.ReleaseParked](inTickets),
	noEntry[queue.CorrectTicket](inTickets),
	noEntry[queue.CorrectHolder](inTickets),
	noEntry[queue.PrintCopy](inTickets),
	noEntry[queue.WaitAgain](inTickets),
	noEntry[queue.NoteTicket](inTickets),
	noEntry[queue.ChangeClass](inTickets),
	noEntry[queue.CallShown](inCalls),
	noEntry[queue.LeaseNumbers](inBlocks),
	noEntry[queue.GiveUpOnline](inTickets),
	noEntry[queue.Postpone](inTickets),
	noEntry[queue.ReportBack](inTickets),

	// Appointments.
	noEntry[booking.Arrive](inTickets),
	noEntry[booking.Hold](byResident),
	noEntry[booking.Book](byResident),
	noEntry[booking.Confirm](byResident),
	noEntry[booking.ChangeAddress](byResident),
	noEntry[booking.ReducePeople](byResident),
	noEntry[booking.WaitForEarlier](byResident),
	noEntry[booking.DeclineEarlier](byResident),
	noEntry[booking.BookAtKiosk](byResident),
	noEntry[booking.PrintSlip]("it changes nothing, and a slip holds nothing that is sealed"),
	noEntry[booking.UndoAtKiosk](byResident),
	noEntry[booking.ArrangeInterpreter](revealsNeed),
	noEntry[booking.SetZone](automatic),
	noEntry[booking.ClaimMail](automatic),
	noEntry[booking.EndMail](automatic),
	noEntry[booking.ReportPages](automatic),
	noEntry[booking.ReportFlood](automatic),
	noEntry[booking.ReportContacts](automatic),
	noEntry[booking.ReportGuesses](automatic),
	always(func(Office, booking.ReopenSearch) []Fact { return []Fact{{About: "office/code_search"}} }),
	ifChanged(floodFacts),
	ifChanged(mailProblemFacts),
	ifChanged(returnFacts),
	noEntry[booking.AwaitCalendar](automatic),
	ifChanged(func(o Office, c booking.BookByStaff) []Fact { return bookingFacts(o, c.Booking, booking.ByStaff) }),
	always(amendFacts),
	ifChanged(personalDataFacts),
	ifChanged(phonedFacts),
	ifChanged(func(o Office, c booking.Move) []Fact { return bookingFacts(o, c.Booking, c.ByStaff) }),
	ifChanged(func(o Office, c booking.Cancel) []Fact { return bookingFacts(o, c.Booking, c.ByStaff) }),
	ifChanged(func(o Office, _ booking.SetMailServer) []Fact { return mailFacts(o) }),
	ifChanged(func(o Office, _ booking.SetSMSAccount) []Fact { return smsFacts(o) }),
	always(func(o Office, c RecordContactView) []Fact { return c.facts(o) }),

	// Information screens.
	noEntry[signage.LeaseSources](automatic),
	noEntry[signage.ReportSource](automatic),
	noEntry[signage.SealLink](automatic),
	noEntry[signage.ReportScreen](ownRecord),
	noEntry[signage.AlertShown](ownRecord),
	noEntry[signage.ReportPlays](ownRecord),
	itemRule[signage.SaveItem](),
	itemRule[signage.ApproveItem](),
	itemRule[signage.ReturnItem](),
	itemRule[signage.WithdrawItem](),
	itemRule[signage.DeleteItem](),
	itemRule[signage.UndoItem](),
	itemRule[signage.EndConsent](),
	ifChanged(cancelledFacts),
	itemRule[signage.DecideRemarks](),
	ifChanged(webFacts),
	ifChanged(addedToWebFacts),
	ifChanged(func(o Office, c signage.OrderRound) []Fact {
		screen, _ := o.Signage.Screen(c.Screen)
		return []Fact{{"screen/" + string(c.Screen) + "/round", digest(screen.Order)}}
	}),
	ifChanged(func(o Office, c signage.SetScreen) []Fact { return screenFacts(o, c.Screen) }),
	ifChanged(func(o Office, c signage.SetSource) []Fact { return sourceFacts(o, c.Origin.ID) }),
	ifChanged(func(o Office, c signage.RemoveSource) []Fact { return sourceFacts(o, c.Source) }),
	ifChanged(func(o Office, c signage.RaiseAlert) []Fact { return alertFacts(o, c.Alert) }),
	ifChanged(func(o Office, c signage.EndAlert) []Fact { return alertFacts(o, c.Alert) }),

	// The plan, the business day, desks and printers.
	ifChanged(func(Office, queue.AdoptPlan) []Fact { return nil }), // Compare diffs the plans
	ifChanged(func(o Office, c queue.SaveEntry) []Fact { return calendarFacts(o, c.Entry.ID, c.Replaces) }),
	ifChanged(func(o Office, c queue.RemoveEntry) []Fact { return calendarFacts(o, c.Entry) }),
	ifChanged(func(o Office, _ queue.OpenDay) []Fact { return dayFacts(o) }),
	ifChanged(func(o Office, _ queue.CloseDay) []Fact { return dayFacts(o) }),
	ifChanged(func(o Office, _ queue.ChangeHours) []Fact { return dayFacts(o) }),
	ifChanged(func(o Office, c queue.StopService) []Fact { return stopFacts(o, c.Service) }),
	ifChanged(func(o Office, c queue.ResumeService) []Fact { return stopFacts(o, c.Service) }),
	ifChanged(overflowFacts),
	ifChanged(func(o Office, c queue.AskDesk) []Fact { return requestFacts(o, c.Desk, c.Withdraw) }),
	noEntry[queue.RequestShown](ownRecord),
	ifChanged(func(o Office, c queue.AnswerRequest) []Fact { return requestFacts(o, c.Desk, false) }),
	ifChanged(func(o Office, c queue.BeginBreak) []Fact { return breakFacts(o, c.Desk) }),
	ifChanged(deskTodayFacts),
	ifChanged(deskRoomFacts),
	ifChanged(func(o Office, c queue.EndBreak) []Fact { return breakFacts(o, c.Desk) }),
	ifChanged(func(o Office, c queue.ShowMessage) []Fact { return messageFacts(o, c.Hall) }),
	ifChanged(func(o Office, c queue.ClearMessage) []Fact { return messageFacts(o, c.Hall) }),
	ifChanged(callForHelpFacts),
	ifChanged(func(o Office, c queue.AcceptHelp) []Fact { return []Fact{helpFact(o, c.Help)} }),
	ifChanged(func(o Office, c queue.AnswerHelp) []Fact { return []Fact{helpFact(o, c.Help)} }),
	ifChanged(func(o Office, c queue.EndHelp) []Fact { return []Fact{helpFact(o, c.Help)} }),
	always(burstFacts),
	noEntry[queue.WatchDesk](heartbeat),
	ifChanged(func(o Office, c queue.TakeDesk) []Fact { return deskFacts(o, c.Desk) }),
	ifChanged(func(o Office, c queue.LeaveDesk) []Fact { return deskFacts(o, c.Desk) }),
	ifChanged(func(o Office, c queue.PrintFailed) []Fact { return printFacts(o, c.Ticket) }),
	ifChanged(func(o Office, c queue.PrintAgain) []Fact { return printFacts(o, c.Ticket) }),
	merged(func(o Office, c queue.ReportPrinter) []Fact { return printerFacts(o, c.Place) }),
	merged(func(o Office, c queue.ReportSpeech) []Fact { return speechFacts(o, c.Place) }),
	ifChanged(func(o Office, c queue.DropNumbers) []Fact { return numberFacts(o, c.Machine) }),

	// Past days.
	ifChanged(func(o Office, c history.SealDay) []Fact { return sealFacts(o, c.Date) }),
	ifChanged(erasureFacts),
	ifChanged(statisticsFacts),

	// Tickets on phones.
	noEntry[queue.ShowPhoneCode](ownRecord),
	noEntry[queue.IssueToPhone](inTickets),

	// People.
	always(func(o Office, c people.SignIn) []Fact { return signInFacts(o, c) }),
	always(func(o Office, _ people.SignOut) []Fact { return presenceFacts(o) }),
	always(func(o Office, c people.SetPIN) []Fact { return pinFacts(o, c.Person) }),
	always(func(o Office, _ people.RequirePINs) []Fact { return pinRequirementFacts(o) }),
	ifChanged(func(o Office, c people.ClearPIN) []Fact { return pinFacts(o, c.Person) }),
	always(func(o Office, c people.UnlockPIN) []Fact { return pinFacts(o, c.Person) }),
	ifChanged(func(o Office, c people.ShareSecret) []Fact { return secretFacts(o, c.For) }),

	// Machines.
	ifChanged(func(o Office, _ machines.FoundOffice) []Fact { return officeFacts(o) }),
	ifChanged(func(o Office, c machines.RegisterMachine) []Fact { return machineFacts(o, c.Machine.ID) }),
	ifChanged(func(o Office, c machines.RenameMachine) []Fact { return machineFacts(o, c.Machine) }),
	merged(func(o Office, c machines.ReportMachine) []Fact { return machineFacts(o, c.Machine) }),
	merged(func(o Office, c machines.ReportSetup) []Fact { return setupFacts(o, c.Setup.Machine) }),
	ifChanged(func(o Office, c machines.MarkStaysOn) []Fact { return machineFacts(o, c.Machine) }),
	ifChanged(func(o Office, c machines.SetPlace) []Fact {
		return append(machineFacts(o, c.Machine), secretChangeFacts(o)...)
	}),
	ifChanged(func(o Office, _ machines.SetSupport) []Fact { return []Fact{{"support", o.Machines.Support}} }),
	ifChanged(func(o Office, _ machines.SetNight) []Fact {
		m, _ := o.Machines.Machine(o.Machines.Night.Machine)
		return []Fact{{"office/night", m.Title()}}
	}),
	ifChanged(func(o Office, _ machines.ChangeSecrets) []Fact { return secretChangeFacts(o) }),
	ifChanged(func(o Office, c machines.ReportKeys) []Fact {
		return append(machineFacts(o, c.Machine), secretChangeFacts(o)...)
	}),
	ifChanged(func(o Office, c machines.RevokeMachine) []Fact {
		return append(machineFacts(o, c.Machine), secretChangeFacts(o)...)
	}),
	ifChanged(func(o Office, c machines.RenewCertificate) []Fact { return machineFacts(o, c.Machine) }),
	merged(func(o Office, c machines.SeeProcess) []Fact { return machineFacts(o, c.Machine) }),
	ifChanged(func(o Office, c machines.InviteMachine) []Fact { return invitationFacts(o, c.Invitation.ID) }),
	ifChanged(func(o Office, c machines.CancelInvitation) []Fact { return invitationFacts(o, c.Invitation) }),
	ifChanged(func(o Office, c machines.CountTry) []Fact { return invitationFacts(o, c.Invitation) }),
	ifChanged(func(o Office, c machines.AdmitMachine) []Fact {
		return append(invitationFacts(o, c.Invitation), machineFacts(o, c.Machine.ID)...)
	}),
	ifChanged(func(o Office, _ machines.ChangeAuthority) []Fact { return officeFacts(o) }),
	ifChanged(func(o Office, _ machines.SealAuthority) []Fact { return officeFacts(o) }),
	ifChanged(func(o Office, _ machines.DropAuthority) []Fact { return officeFacts(o) }),
	ifChanged(func(o Office, _ machines.RaiseLevel) []Fact { return officeFacts(o) }),
	ifChanged(func(o Office, _ machines.BeginIncarnation) []Fact { return officeFacts(o) }),
	always(noticeFacts),
	ifChanged(backupFolderFacts),
	always(backupMoveFacts),
	always(webChangeFacts),
	ifChanged(technicianFacts),
	always(startOverFacts),
	noEntry[machines.ClaimOutages](automatic),
	noEntry[machines.ReleaseOutage](automatic),
	always(keyAdmissionFacts),
	always(keyPINFacts),
	always(func(o Office, c people.SetFirstPIN) []Fact { return pinFacts(o, c.Person) }),
	always(recoveryKeyFacts[machines.ConfirmRecoveryKey]),
	always(recoveryKeyFacts[machines.ReplaceRecoveryKey]),

	// Searches and exports.
	always(func(_ Office, c RecordAuditView) []Fact { return c.facts() }),
	always(func(_ Office, c RecordExport) []Fact { return c.facts() }),
}

// recoveryKeyFacts identifies the office's recovery key.
func recoveryKeyFacts[C namedCommand](o Office, _ C) []Fact {
	return []Fact{{"office/recovery", shortHash([]byte(o.Machines.Recovery))}}
}

// ruleOf holds the rules by their command's Kind().
var ruleOf = func() map[string]Rule {
	rows := make(map[string]Rule, len(rules))
	for _, r := range rules {
		rows[r.Command] = r
	}
	return rows
}()

// namedCommand is any command: it needs only its name in the log.
type namedCommand interface{ Kind() string }

// noEntry returns the rule of a command that is not audited, with the reason.
func noEntry[C namedCommand](because string) Rule {
	var c C
	return Rule{Command: c.Kind(), Because: because}
}

// ifChanged returns a rule that records an entry for each changed fact.
func ifChanged[C namedCommand](facts func(Office, C) []Fact) Rule {
	var none C
	return Rule{Command: none.Kind(), facts: func(o Office, c any) []Fact { return facts(o, c.(C)) }}
}

// always returns a rule that records entries even if nothing changed.
func always[C namedCommand](facts func(Office, C) []Fact) Rule {
	r := ifChanged(facts)
	r.always = true
	return r
}

// merged returns a rule for a frequent automatic command, whose entries Add merges.
func merged[C namedCommand](facts func(Office, C) []Fact) Rule {
	r := ifChanged(facts)
	r.merged = true
	return r
}
