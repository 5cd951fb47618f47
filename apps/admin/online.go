package main

import (
	"context"

	"okienko/apps/admin/flow/online"
	"okienko/cluster"
)

// carryOnline performs an intent of the section Online, and reports whether i is one.
func (m *manager) carryOnline(ctx context.Context, i any) bool {
	switch i := i.(type) {
	case online.CheckMail:
		go m.checkMail(ctx, i)
	default:
		return false
	}
	return true
}

// checkMail has a member try a mail server.
func (m *manager) checkMail(ctx context.Context, c online.CheckMail) {
	check, err := m.link.Client().CheckMailServer(ctx, cluster.MailSetup{Server: c.Server, Password: c.Password, TestTo: c.TestTo, Lang: c.Lang})
	told := online.MailChecked{Tag: c.Tag, Server: check.Server, Why: whyNot(err, "online.mail_no_answer"), Detail: check.Detail, Offered: check.Offered}
	if check.Problem != "" {
		told.Why = "mail.problem." + check.Problem
	}
	m.loop.Send(told)
}
