package audittrail

import (
	"strconv"
	"strings"

	"okienko/office/feature"
	"okienko/office/machines"
)

// This file has the facts for the commands of package machines. A [Fact] is an audited value with
// its path. These functions run before and after a command, and each difference becomes an entry of
// the audit trail. An empty value means that the thing does not exist, so the zero Machine that the
// lookup of an unknown ID returns needs no special case.

// noticeFacts names a notice, and the machine that it is about.
func noticeFacts(o Office, c machines.AcknowledgeNotice) []Fact {
	m, _ := o.Machines.Machine(c.Notice.Machine)
	return []Fact{{"notice_" + string(c.Notice.Kind), m.Title()}}
}

func backupFolderFacts(o Office, _ machines.SetBackupFolder) []Fact {
	return []Fact{{"backup_folder", o.Machines.BackupFolder}}
}

// backupMoveFacts names the kind of folder, and the machine whose backups go there.
func backupMoveFacts(o Office, c machines.RecordBackupMove) []Fact {
	m, _ := o.Machines.Machine(c.Machine)
	if c.Away {
		return []Fact{{"backups_away", m.Title()}}
	}
	return []Fact{{"backups_local", m.Title()}}
}

// webChangeFacts names a setting, and the web machine on which it has changed.
func webChangeFacts(o Office, c machines.RecordWebChange) []Fact {
	m, _ := o.Machines.Machine(c.Machine)
	return []Fact{{"web_" + string(c.Setting), m.Title()}}
}

func technicianFacts(o Office, _ machines.SetTechnician) []Fact {
	return []Fact{{"technician", o.Machines.Technician}}
}

func startOverFacts(o Office, c machines.StartOver) []Fact {
	m, _ := o.Machines.Machine(c.Machine)
	return []Fact{{"starts_over", m.Title()}}
}

// officeFacts returns the office's identifier, its certificate authorities, its feature level and
// its incarnation, which counts its recoveries from the loss of most of its computers.
func officeFacts(o Office) []Fact {
	m := o.Machines
	var roots []string
	seal := ""
	for _, a := range m.Authorities {
		roots = append(roots, shortHash(a.Certificate))
		seal = shortHash(a.Sealed) // its encrypted key; only the last authority's is recorded
	}

	return []Fact{
		{"office", m.Office},
		{"office/authority", strings.Join(roots, ", ")},
		{"office/authority/sealed", seal},
		{"office/level", formatNumber(m.Level)},
		{"office/incarnation", formatNumber(m.Incarnation)},
	}
}

// machineFacts returns a machine's entry in the register.
func machineFacts(o Office, id machines.ID) []Fact {
	m, _ := o.Machines.Machine(id)
	path := "machine/" + string(id)
	state := ""
	switch {
	case m.ID == "": // it is not registered, so the value stays empty
	case !m.Belongs():
		state = "removed"
	case m.Copied > 0: // its key was found in use on two computers
		state = "copied"
	default:
		state = "belongs"
	}

	return []Fact{
		{path, state},
		{path + "/name", m.Name},
		{path + "/role", string(m.Role)},
		{path + "/stays_on", formatFlag(m.StaysOn)}, // it is not switched off, so it may vote in the cluster
		{path + "/version", m.Version},
		{path + "/addresses", strings.Join(m.Addresses, ", ")},
		{path + "/certificate", m.Serial},
		{path + "/place", string(m.Place)},
	}
}

// secretChangeFacts returns how many times a change of the office's secrets has been called for.
func secretChangeFacts(o Office) []Fact {
	return []Fact{{"secret/changes", formatNumber(o.Machines.Exposure.Count)}}
}

// setupFacts returns which printer or hall a kiosk or display has.
func setupFacts(o Office, id machines.ID) []Fact {
	setup, _ := o.Machines.Setup(id)
	parts := strings.Fields(strings.Join([]string{setup.Kiosk, setup.Printer, setup.Hall, setup.Layout, setup.Unit}, " "))
	path := "machine/" + string(id)
	facts := []Fact{{path + "/setup", strings.Join(parts, ", ")}}

	if o.Queue.AtLevel(feature.DetailedAudit) {
		diagonalMM := setup.Diagonal * 254 / 100 // from tenths of an inch
		facts = append(facts,
			Fact{path + "/paper_mm", formatNumber(setup.Paper)},
			Fact{path + "/over_desk", formatNumber(setup.Desk)},
			Fact{path + "/diagonal_mm", formatNumber(diagonalMM)},
			Fact{path + "/distance_mm", formatNumber(setup.Distance)},
		)
	}
	return facts
}

// invitationFacts returns the status of an invitation, under the name of the invited machine.
func invitationFacts(o Office, id string) []Fact {
	invitation, known := o.Machines.Invitation(id)

	value := ""
	switch {
	case !known: // the value stays empty
	case invitation.Machine != "":
		value = "used"
	case invitation.Tries <= 0: // no attempts are left
		value = Locked
	case o.Queue.Now >= invitation.Expires:
		value = "ended"
	default:
		value = "open " + strconv.Itoa(invitation.Tries)
	}

	name := invitation.Name
	if name == "" {
		name = id[:min(8, len(id))]
	}
	return []Fact{{"invitation/" + name, value}}
}

// keyAdmissionFacts returns the name of a machine that the recovery key has admitted.
func keyAdmissionFacts(o Office, c machines.AdmitWithKey) []Fact {
	m, _ := o.Machines.Machine(c.Machine)
	return []Fact{{"machine/" + string(c.Machine) + "/name", m.Name}}
}
