//go:build cgo

package main

import (
	"context"
	"io"
	"slices"

	"okienko/apps/admin/flow/computers"
	"okienko/cluster"
	"okienko/internal/machine/config"
	"okienko/office/machines"
)

// exampleSettings shows, as comments, what an answer file can say besides the invitation. An answer file lets a new
// computer join the office without anybody answering the questions of its first start.
var exampleSettings = map[machines.Role]string{
	machines.Kiosk: "# kiosk:\n#   printer: tcp:10.0.0.9:9100\n#   head: 80\n",
	machines.Desk:  "# desk:\n#   number: 3\n",
	machines.Hall:  "# hall:\n#   hall: main\n#   layout: hall\n#   diagonal_inch: 43\n#   monitor: 1\n",
}

// newAnswerFile returns the content of an answer file: a new invitation, and the addresses of all trusted members. Any of
// them can admit the new computer, which matters if the inviting member is switched off by then. For a
// computer in another building, the file also has the outside address.
func (m *manager) newAnswerFile(ctx context.Context, w cluster.Wanted) (config.AnswerFile, error) {
	ctx, cancel := context.WithTimeout(ctx, inviteTimeout)
	defer cancel()
	invitation, err := m.link.Client().Invite(ctx, w)
	if err != nil {
		return config.AnswerFile{}, err
	}

	file := config.AnswerFile{Invitation: invitation.Text, Settings: exampleSettings[w.Role]}
	if w.OutsideAddress != "" {
		file.At = []string{w.OutsideAddress}
	}
	for _, machine := range m.rescuer.lastRegister().Machines {
		if machine.SharesSecrets() {
			file.At = append(file.At, machine.Addresses...)
		}
	}
	// The addresses that the invitation already has are not repeated.
	file.At = slices.DeleteFunc(file.At, func(address string) bool { return slices.Contains(invitation.Addresses, address) })
	return file, nil
}

// saveAnswerFile makes an invitation, and saves it as an answer file.
func (m *manager) saveAnswerFile(ctx context.Context, s computers.SaveAnswerFile) {
	wanted := wantedBy(s.Invite)
	wanted.Places = s.MaxMachines
	a, err := m.newAnswerFile(ctx, wanted)
	if err != nil {
		m.loop.Send(computers.FileSaved{Failure: inviteFailure(err)})
		return
	}
	if s.IsForOne {
		a.Name = s.Name
	}

	saved := m.saveDocument(s.FileName(), func(w io.Writer) error {
		_, err := io.WriteString(w, config.FormatAnswerFile(a))
		return err
	})
	m.loop.Send(saved)
}
