package member

import (
	"context"

	"okienko/internal/mail"
	"okienko/office/booking"
)

// tryServer sends mail over one connection, and pauses after a problem with the server.
func (m *Member) tryServer(ctx context.Context, o *outbox, ready []booking.Mail) {
	p := m.sendAll(ctx, o.server, ready)
	if p != nil && p.Code == mail.Login && p.Status >= 500 {
		o.connect.pause = o.connect.longest // servers lock an account after a few wrong passwords
	}
	o.connect.after(p == nil)
	if p != nil && ctx.Err() == nil {
		m.cfg.Log.Warn("mail waits, because the mail server cannot be used; try its settings in the manager's window",
			"server", o.server.Address, "problem", p.Error(), "next try in", o.connect.pause)
	}
}

// sendAll claims each mail only once the server is ready to take it, since a claim that is never
// ended loses its mail.
func (m *Member) sendAll(ctx context.Context, server booking.MailServer, ready []booking.Mail) *mail.Problem {
	password, p := m.storedPassword(ctx, server)
	if p != nil {
		return p
	}
	session, p := mail.Connect(ctx, server, password)
	if p != nil {
		return p
	}
	defer session.Close()
	for _, one := range ready {
		if p := session.Ready(); p != nil {
			return p
		}
		if !m.withClaim(ctx, one, func() bool { return m.send(session, one) }) {
			break // the outbox has changed
		}
	}
	return nil
}

// send writes a claimed mail from the present state and sends it. It reports whether to try again.
func (m *Member) send(session *mail.Session, one booking.Mail) (again bool) {
	log, l := m.cfg.Log.With("mail", one.No, "kind", one.Kind), m.letter(one)
	to, opened := m.openContact(l.Booking)
	if l.Stale() || !opened || to.Mail == "" {
		log.Info("a mail is not sent", "why", "it is out of date, or its booking has no address")
		return false
	}
	p := session.Send(l.Write(to))
	if p == nil {
		log.Info("a mail was sent")
		return false
	}
	log.Warn("the mail server did not confirm a mail", "problem", p.Error(), "again", p.Again)
	return p.Again
}
