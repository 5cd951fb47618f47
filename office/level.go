package office

import (
	"slices"

	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/queue"
	"okienko/office/signage"
)

// A command may enter the log only once every member can read it, that is once the office has reached
// the command's feature level. The levels up to 10 are listed in this file, which is therefore
// complete. A new command or field declares its level itself; see leveltag.go.

// Needs returns the lowest feature level that supports c. Tests compare it with testdata/levels, which
// gives the level of every command, field and enumerated value.
func Needs(c Command) int { return max(declaredLevel(c), listedLevel(c)) }

// listedLevel returns the level that c needs, for levels up to 10. Commands and fields of later levels declare theirs;
// see declaredLevel.
func listedLevel(c Command) int {
	if usesPlacesOrSecretChange(c) {
		return feature.PublicPlaces
	}

	// Within a case the highest level is tested first. A command that uses nothing newer needs only feature.Base.
	switch c := c.(type) {
	case signage.EndConsent:
		if len(c.Files) > 0 {
			return feature.PartialErasing
		}
		return feature.InformationScreens
	case signage.Command:
		return feature.InformationScreens
	case booking.Command:
		return bookingLevel(c)
	case audittrail.RecordContactView:
		return feature.Appointments
	case queue.GiveUpOnline, queue.Postpone:
		return feature.WebProgram
	case machines.RegisterMachine:
		if c.Machine.Role == machines.Web {
			return feature.WebProgram
		}
	case machines.SetSupport:
		return feature.SupportContact
	case machines.ReportSetup:
		return feature.DeviceSetups
	case machines.AdmitWithKey, people.SetPINWithKey:
		return feature.RecoveryKeyCommands
	case people.RequirePINs:
		return feature.PreparedPINs
	case machines.InviteMachine:
		if c.Invitation.Replaces != "" {
			return feature.ReplacingComputers
		}
		if c.Invitation.Role == machines.Web {
			return feature.WebProgram
		}
		if c.Invitation.Places > 0 {
			return feature.SharedInvitations
		}
	case queue.CloseDay:
		if c.Date != "" {
			return feature.DatedClosing
		}
	case people.SetPIN:
		if c.Prepared {
			return feature.PreparedPINs
		}
	case queue.TicketPrinted:
		if c.Alias != "" {
			return feature.SecretTicketAddresses
		}
	case queue.AnswerHelp:
		return feature.HelpAnswers
	case queue.ReportSpeech:
		return feature.SpokenCalls
	case queue.OpenDay:
		if c.HasBreak() {
			return feature.MiddayBreaks
		}
	case queue.ChangeHours:
		return Needs(queue.OpenDay(c))
	case queue.AdoptPlan:
		if c.Plan.HasBreaks() {
			return feature.MiddayBreaks
		}
		if c.Plan.Rules.AssumeArrival {
			return feature.AssumedArrival
		}
		if c.Plan.HasKeywords() {
			return feature.Keywords
		}
		if c.Plan.QuietPastMidnight() {
			return feature.QuietHoursPastMidnight
		}
		if c.Plan.UsesScreens() {
			return feature.InformationScreens
		}
		if len(c.Plan.Appointments)+len(c.Plan.Absences) > 0 {
			return feature.Appointments
		}
		if c.Plan.SetsSound() {
			return feature.SpokenCalls
		}
	case queue.IssueTicket:
		return levelOfNeeds(c.Needs)
	case queue.IssueOffline:
		return levelOfNeeds(c.Needs)
	case queue.NoteTicket:
		return levelOfNeeds(c.Needs)
	case machines.ConfirmRecoveryKey:
		return feature.RecoveryKeyCheck
	case queue.LeaveDesk:
		if c.LetGo {
			return feature.FreeingBusyDesks
		}
	case queue.TakeDesk:
		if c.Still {
			return feature.DeskHeartbeats
		}
	case queue.BeginBreak:
		if c.Until != 0 {
			return feature.TimedBreaks
		}
	}
	return feature.Base
}

// levelOfNeeds returns the lowest feature level that knows all of a resident's needs.
func levelOfNeeds(needs []queue.Need) int {
	if slices.Contains(needs, queue.WithoutVoice) {
		return feature.SpokenCalls
	}
	return feature.Base
}

// bookingLevel returns the lowest feature level that supports a command about appointments.
func bookingLevel(c booking.Command) int {
	switch c := c.(type) {
	case booking.Book:
		if len(c.Needs) > 0 {
			return feature.BookingNeeds
		}
	case booking.BookByStaff:
		if len(c.Needs) > 0 {
			return feature.BookingNeeds
		}
	case booking.ReturnBookings:
		if slices.ContainsFunc(c.Bookings, func(r booking.Returned) bool { return len(r.Needs) > 0 }) {
			return feature.BookingNeeds
		}
		return feature.ReturningBookings
	case booking.ReportPages, booking.ReportFlood, booking.EndFlood, booking.ReportContacts, booking.DismissTroubles:
		return feature.BookingTroubles
	case booking.EndMail:
		if c.Trouble != "" {
			return feature.MailOutcomes
		}
	}
	return feature.Appointments
}

// usesPlacesOrSecretChange reports whether c uses a command or field for where a machine stands, or for replacing
// secrets. Those need feature.PublicPlaces.
func usesPlacesOrSecretChange(c Command) bool {
	hasPlaceOrKeys := func(m machines.Machine) bool {
		return m.Place != "" || m.WasPublic || m.Exposed != "" || m.Keys != machines.Keys{}
	}

	switch c := c.(type) {
	case machines.SetPlace, machines.ChangeSecrets, machines.ReportKeys, signage.SealLink:
		return true
	case machines.FoundOffice:
		return c.Authority.Exposure != 0 || slices.ContainsFunc(c.Machines, hasPlaceOrKeys)
	case machines.RegisterMachine:
		return hasPlaceOrKeys(c.Machine)
	case machines.AdmitMachine:
		return hasPlaceOrKeys(c.Machine)
	case machines.InviteMachine:
		return c.Invitation.Place != ""
	case machines.ChangeAuthority:
		return c.Authority.Exposure != 0
	case machines.SealAuthority:
		return c.Since != 0
	case people.ShareSecret:
		return c.Secret.Exposure != 0 || len(c.Secret.Former) > 0
	case signage.SetSource:
		return c.Link.Sealed() || len(c.Link.To) > 0
	}
	return false
}
