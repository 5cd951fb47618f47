package keysheet

import (
	"okienko/internal/text/i18n"
	"okienko/internal/text/printable"
	"okienko/internal/ui/pinslips"
)

// slipsDocument returns a table with a row for each PIN. The manager cuts along its rules, so each
// row says all that its owner needs.
func slipsDocument(sheet pinslips.Sheet) printable.Document {
	translate := func(key string) string { return i18n.Translate(sheet.Lang, key, 0, nil) }
	d := printable.Document{
		Paragraphs: []printable.Paragraph{
			{Style: printable.Title, Text: translate("firstpin.slips_title")},
			{Style: printable.Body, Text: translate("firstpin.slips_cut")},
		},
		Columns: []printable.Column{{Percent: 32}, {Percent: 22}, {Percent: 46}},
	}

	for _, slip := range sheet.Slips {
		pin := translate("pin.field") + ": " + slip.PIN
		d.Rows = append(d.Rows, []string{printable.Sanitize(slip.Name), pin, translate("firstpin.slip_how")})
	}
	return d
}
