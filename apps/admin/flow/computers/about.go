package computers

import (
	"cmp"
	"strconv"
	"strings"
	"unicode/utf8"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/machines"
)

// The page About shows the program's version and age, and lets a manager set the support contact.

const supportContactID = "support_contact"

func (pb *pageBuilder) aboutPage() {
	pb.page.Title = phrase.T("frame.about")
	pb.page.Header = link(supportID, "admin.way_support")
	pb.Heading(phrase.T("admin.about_lead"))
	pb.Add(labelValuesBlock(append(pb.versionRows(), labelRow("admin.fact_commit", pb.cfg.Build.Commit), labelRow("admin.fact_licence", "EUPL-1.2"))))

	pb.buttons(pb.backButton(pb.leave))
	setSupport := machines.SetSupport{}
	if pb.office.level >= office.Needs(setSupport) && pb.env.Forbids(setSupport) == nil {
		pb.supportForm()
	}
}

// supportForm adds the form that sets whom the office asks for help.
func (pb *pageBuilder) supportForm() {
	field := pb.Field(supportContactID, phrase.T("computers.field_support"), pb.typed, builder.Setter(&pb.typed))
	field.Hint = phrase.T("computers.support_hint")

	save := pb.nextButton("admin.do_save", "check", func() {
		pb.send(machines.SetSupport{Contact: strings.Join(strings.Fields(pb.typed), " ")}, about)
	})
	if utf8.RuneCountInString(pb.typed) > machines.MaxSupport {
		field.Error = phrase.T("screens.too_long", "Most", strconv.Itoa(machines.MaxSupport))
		save.Off = true
	}

	pb.buttons(save)
}

// versionRows returns the program's version, its age, the support contact and the home page.
func (f fleet) versionRows() []page.Row {
	b := f.cfg.Build
	support := labelRow("computers.fact_support", cmp.Or(f.office.support, b.Maintainer))
	if support.End.Empty() {
		support.End = phrase.T("computers.no_support")
	}

	return []page.Row{
		labelRow("admin.fact_version", b.Number),
		{Text: phrase.T("admin.fact_built"), End: f.buildAge()},
		support,
		labelRow("computers.fact_homepage", b.Homepage),
	}
}

// buildAge returns the date of the build and how long ago that was. The text is empty if the build
// has no date.
func (f fleet) buildAge() phrase.Text {
	built := f.cfg.Build.Date
	date := built.Format(page.DateLayout)
	days := int(f.now.Time().Sub(built).Hours() / 24)

	const twoMonths = 61 // in days
	switch {
	case built.IsZero():
		return phrase.Text{}
	case days < 1:
		return phrase.Literal(date)
	case days < twoMonths:
		return phrase.Plural("computers.days_ago", days, "Date", date)
	default:
		return phrase.Plural("computers.months_ago", days*12/365, "Date", date)
	}
}
