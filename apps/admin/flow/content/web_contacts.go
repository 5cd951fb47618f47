package content

import (
	"regexp"
	"slices"

	"okienko/internal/text/contact"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// A table that goes to the web is public for good, and may be a list of people. Publishing therefore
// stops once if a table would bring several new telephone numbers or mail addresses there.

// webContactsPrompt asks before a table brings several new telephone numbers or mail addresses to
// the web. Only the user knows whether they are an institution's or private.
func (it editedItem) webContactsPrompt() (textPrompt, bool) {
	answered := contactsOnWeb(it.sentEdition())
	added := slices.DeleteFunc(contactsOnWeb(&it.buffer.Edition), func(one string) bool { return slices.Contains(answered, one) })
	return textPrompt{
		id:        "web_contacts",
		text:      phrase.T("onweb.contacts.question"),
		fixLabel:  phrase.T("onweb.contacts.only_screens"),
		fix:       func() { it.buffer.IsWebTicked = false },
		keepLabel: phrase.T("onweb.contacts.public"),
	}, len(added) > 1
}

// contactsOnWeb returns the telephone numbers and mail addresses that an edition's table makes public.
// The edition may be nil. Nine digits are an amount if their heading does not say otherwise.
func contactsOnWeb(e *signage.Edition) (all []string) {
	if e == nil || len(e.Audience.Web) == 0 || e.Content.Kind != signage.Table {
		return nil
	}
	g := e.Content.Data.Table
	for _, row := range g.Rows {
		for n, cell := range row {
			isAmount := n < len(g.Columns) && len(g.Columns[n].Values) > 0 && g.Header[n] != ""
			if !isAmount {
				all = append(all, contactsIn(cell)...)
			}
		}
	}
	return all
}

// betweenContacts divides a cell such as "Ewa Lis, tel. 601 234 567".
var betweenContacts = regexp.MustCompile(`(?i)[,;:] |\n|\b(?:tel|kom)\b[.:]*`)

func contactsIn(cell string) (all []string) {
	for _, part := range betweenContacts.Split(cell, -1) {
		number, _ := contact.ParsePhone(part)
		address, _ := contact.ParseMail(part)
		if number+address != "" {
			all = append(all, number+address)
		}
	}
	return all
}
