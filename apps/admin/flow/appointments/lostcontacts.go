package appointments

import (
	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/booking"
	"okienko/office/queue"
)

// LostContacts describes the coming appointments whose contacts no computer can read any more.
func (m Model) LostContacts(w section.Env) booking.ContactLoss { return m.bookings.ContactLoss(w.Now) }

// withLostContacts returns the appointments that LostContacts counts.
func (m Model) withLostContacts(now queue.Moment) (list []booking.Booking) {
	for _, b := range m.bookings.Bookings {
		if b.Lost && b.Phase == booking.Booked && !b.Withdrawn && b.Ends() > now {
			list = append(list, b)
		}
	}
	return list
}

// addLostContacts lists the appointments whose contacts are lost. Each can be opened in the diary.
func (pb *pageBuilder) addLostContacts(l displaced.List) {
	table := pb.people.AddContactTable(pb.Builder, l)
	table.Empty = pb.emptyText("loss.none")
	pb.Page.Focus = table.ID
	b, found := pb.people.Selected(l)
	if !found {
		return
	}

	table.Items = []screen.Item{pb.Button("open", phrase.T("loss.do_open"), func() {
		*pb.Model = pb.withList(inDiary)
		pb.addIntents(pb.diary.Open(pb.session(pb.env), b.ID))
	})}
	pb.Page.Buttons = table.Items
}
