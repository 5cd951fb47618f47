package slide

import (
	"slices"

	"okienko/internal/text/i18n"
	"okienko/office/signage"
)

// setListFrame sets the frame of a table, a list or a chart: margins, credit and link.
func (p *page) setListFrame() {
	p.addMargins()
	p.setCredit(p.staleSince())
}

func (p *page) list(rows []block) { p.setWithHeading(p.heading(), ruled(p.surface, 0.3, rows...), 1.4) }

// contacts have the telephone beside the name if all have room for that, and otherwise below it.
func (p *page) contacts() {
	p.setListFrame()
	name, phone, detail := bold(1.15, p.ink), bold(1.15, p.accent), light(0.9, p.soft)
	upper := func(c signage.Contact) block { return atEnds(name.piece(c.Name), phone.piece(c.Phone)) }
	narrow := slices.ContainsFunc(p.Whole.Contacts, func(c signage.Contact) bool {
		return upper(c)(p.free.w, p.usualSizes()).height == tooWide.height
	})
	var rows []block
	for _, c := range p.Content.Data.Contacts {
		room := i18n.Say(p.lang, i18n.Room(c.Room))
		about, mail := detail.piece(capitalize(joinWithDots(c.Role, room))), detail.piece(c.Mail)
		if narrow {
			rows = append(rows, stack(0, name.text(c.Name), flowing(0.8, phone.piece(c.Phone), about, mail)))
		} else {
			rows = append(rows, stack(0, upper(c), firstThatFits(atEnds(about, mail), flowing(0.8, about, mail))))
		}
	}
	p.list(rows)
}
