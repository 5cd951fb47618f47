//go:build cgo

package main

import (
	"context"
	"log/slog"
	"time"

	"okienko/apps/desk/flow/appointments"
	"okienko/cluster"
	"okienko/office/booking"
)

// contactTimeout is how long the window waits for a member to seal, open or find a contact.
const contactTimeout = 5 * time.Second

func sealContact(c *cluster.Client, log *slog.Logger, i appointments.SealContact) appointments.ContactSealed {
	ctx, cancel := context.WithTimeout(context.Background(), contactTimeout)
	defer cancel()
	sealed, err := c.SealContact(ctx, i.Contact)
	if err != nil {
		log.Warn("a booking is not sent: its contact is not sealed", "error", err)
		return appointments.ContactSealed{Tag: i.Tag}
	}
	return appointments.ContactSealed{Tag: i.Tag, Sealed: sealed}
}

func openContact(c *cluster.Client, log *slog.Logger, i appointments.OpenContact) appointments.ContactOpened {
	ctx, cancel := context.WithTimeout(context.Background(), contactTimeout)
	defer cancel()
	contacts, err := c.OpenContacts(ctx, []booking.ID{i.Booking})
	if err != nil {
		log.Warn("a booking's contact is not shown", "error", err)
		return appointments.ContactOpened{Booking: i.Booking}
	}
	return appointments.ContactOpened{Booking: i.Booking, Contact: contacts[i.Booking]}
}

func findPhone(c *cluster.Client, log *slog.Logger, i appointments.FindPhone) appointments.PhoneFound {
	ctx, cancel := context.WithTimeout(context.Background(), contactTimeout)
	defer cancel()
	ids, err := c.FindPhone(ctx, i.Number)
	if err != nil {
		log.Warn("appointments are not searched by telephone", "error", err)
	}
	return appointments.PhoneFound{Number: i.Number, Bookings: ids, Failed: err != nil}
}
