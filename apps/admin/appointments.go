package main

import (
	"context"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/displaced"
	"okienko/cluster"
	"okienko/internal/phrase"
)

// openContacts asks a member how the holders of bookings can be reached.
func (m *manager) openContacts(ctx context.Context, o displaced.OpenContacts) {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	found, err := m.link.Client().OpenContacts(ctx, o.Bookings)
	told := displaced.Contacts{Asked: o.Bookings, Found: found}
	if err != nil {
		told.Why = phrase.T(whyNot(err, "displaced.line_no_answer"))
	}
	m.loop.Send(told)
}

// checkMail has a member try a mail server.
func (m *manager) checkMail(ctx context.Context, c flow.CheckMail) {
	check, err := m.link.Client().CheckMailServer(ctx, cluster.MailSetup{Server: c.Server, Password: c.Password, TestTo: c.TestTo, Lang: c.Lang})
	told := flow.MailChecked{Tag: c.Tag, Server: check.Server, Why: whyNot(err, "admin.mail_no_answer"), Detail: check.Detail, Offered: check.Offered}
	if check.Problem != "" {
		told.Why = "mail.problem." + check.Problem
	}
	m.loop.Send(told)
}
