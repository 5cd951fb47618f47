package machines

import (
	"slices"

	"okienko/office/feature"
	"okienko/office/queue"
)

// Some warnings in the manager's window cannot or need not be fixed, such as a past event or an
// accepted risk. The manager acknowledges such a notice, and the register remembers that for all
// windows.

// NoticeKind is the subject of a [Notice].
type NoticeKind string

// The kinds that report an event or a condition.
const (
	KeyUsed        NoticeKind = "key_used"         // somebody has used the recovery key
	KeyReplaced    NoticeKind = "key_replaced"     // somebody has replaced the recovery key without a PIN
	HolderRemoved  NoticeKind = "holder_removed"   // a removed machine knew the secrets
	LastRemoved    NoticeKind = "last_removed"     // residents have lost the last machine of a role
	FileAdopted    NoticeKind = "file_adopted"     // an office file has replaced the plan
	DataLost       NoticeKind = "data_lost"        // a machine was put back from an old copy
	DataReplaced   NoticeKind = "data_replaced"    // a restore or a rescue has set newer data aside
	DataRepaired   NoticeKind = "data_repaired"    // a machine has repaired its store
	BookingPaused  NoticeKind = "booking_paused"   // the web pages could not book for a while
	SoundMissing   NoticeKind = "sound_missing"    // a kiosk or display cannot speak
	OpenWithoutPIN NoticeKind = "open_without_pin" // every account of a machine can manage the office
	NoSurnames     NoticeKind = "no_surnames"      // the office has not agreed to surnames in appointments
	ContactsLost   NoticeKind = "contacts_lost"    // no machine can decrypt some residents' contacts any more

	FrontOfficeLimited NoticeKind = "front_office_limited" // a clerk of the front office cannot find every appointment
)

// The kinds that report two settings which differ, perhaps on purpose.
const (
	RoomsDiffer   NoticeKind = "rooms_differ"    // a department's room is not that of its desks
	TimesDiffer   NoticeKind = "times_differ"    // bookable hours are not the opening hours
	DarkWhileOpen NoticeKind = "dark_while_open" // a display's own hours leave it dark while the office is open
)

var differenceKinds = []NoticeKind{RoomsDiffer, TimesDiffer, DarkWhileOpen}

// The kinds that report a risk. An office accepts the risk by acknowledging the notice.
const (
	FewComputers       NoticeKind = "few_computers"        // one failure would stop the office
	OneManagerComputer NoticeKind = "one_manager_computer" // one machine alone manages the office, or holds its secrets
	OneManager         NoticeKind = "one_manager"          // one person alone can issue PINs
	LocalBackups       NoticeKind = "local_backups"        // all backups are on the machines' own disks
	NoAutostart        NoticeKind = "no_autostart"         // a machine's programs were not started by their package
	MaySleep           NoticeKind = "may_sleep"            // a machine that stays on cannot be kept awake
	NoPrinter          NoticeKind = "no_printer"           // a kiosk has none
	VoiceMissing       NoticeKind = "voice_missing"        // a kiosk or display cannot speak some language
)

var riskKinds = []NoticeKind{FewComputers, OneManagerComputer, OneManager, LocalBackups, NoAutostart, MaySleep, NoPrinter, VoiceMissing}

// IsRisk reports whether the kind is a risk that can be accepted.
func (k NoticeKind) IsRisk() bool { return slices.Contains(riskKinds, k) }

// FeatureLevel returns the level that brought the kind.
func (k NoticeKind) FeatureLevel() int {
	switch {
	case k == FrontOfficeLimited:
		return feature.FrontOfficeQuestion
	case k == KeyReplaced:
		return feature.KeyReplacedByMember
	case k == ContactsLost:
		return feature.AcknowledgedLostContacts
	case k == NoSurnames:
		return feature.Surnames
	case k.IsRisk() || slices.Contains(differenceKinds, k):
		return feature.AcceptedRisks
	default:
		return feature.AcknowledgedNotices
	}
}

// NoticeKinds lists the kinds of notices.
func NoticeKinds() []NoticeKind {
	reports := []NoticeKind{
		KeyUsed, HolderRemoved, LastRemoved, FileAdopted, DataLost, DataReplaced, DataRepaired, BookingPaused,
		SoundMissing, OpenWithoutPIN, NoSurnames, ContactsLost, FrontOfficeLimited, KeyReplaced,
	}
	return slices.Concat(reports, differenceKinds, riskKinds)
}

// Notice identifies one warning that can be acknowledged.
type Notice struct {
	Kind    NoticeKind   `json:"kind"`
	Machine ID           `json:"machine,omitempty"` // the machine that it is about, if any
	At      queue.Moment `json:"at,omitempty"`      // when it happened; the next time is another notice
	For     string       `json:"for,omitempty"`     // the reader, if each person must acknowledge it separately
}

// AcknowledgeNotice records that a notice has been read, so that no window warns of it again.
type AcknowledgeNotice struct {
	Notice Notice `json:"notice"`
}

// maxAcknowledged is how many acknowledged notices are remembered. Beyond that, the oldest is shown
// again.
const maxAcknowledged = 1000

// Kind names the command in the log.
func (AcknowledgeNotice) Kind() string { return "acknowledge_notice" }

// FeatureLevel returns the level that brought the command.
func (AcknowledgeNotice) FeatureLevel() int { return feature.AcknowledgedNotices }

func (c AcknowledgeNotice) apply(s *State, _ queue.Moment) ([]queue.Event, *queue.Refusal) {
	n := c.Notice
	switch {
	case !slices.Contains(NoticeKinds(), n.Kind) || len(n.For) > maxTextLength:
		return nil, wrongField("notice")
	case n.Machine != "" && s.machine(n.Machine) == nil:
		return nil, refuse(UnknownMachine, "machine", string(n.Machine))
	}

	// The notice replaces an earlier one on the same matter, which differs only in At.
	others := slices.DeleteFunc(slices.Clone(s.Acknowledged), func(old Notice) bool {
		return old.Kind == n.Kind && old.Machine == n.Machine && old.For == n.For
	})
	tooMany := max(0, len(others)+1-maxAcknowledged)
	s.Acknowledged = append(others[tooMany:], n)
	return nil, nil
}
