package mail

import (
	"fmt"
	"html"
	"strings"

	"okienko/internal/brand"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// crestName is the crest's file name and content ID. The crest travels in the message, so opening it
// asks no server for anything.
const crestName = "crest.png"

// withLetterhead adds an HTML version of the text, under the office's name, crest and colour. It
// shows the appointment's code large, and a label in place of each address.
func (w writer) withLetterhead(m Message) Message {
	identity := brand.Of(w.Plan.BrandOf("")) // no unit: the office's own
	colour := brand.ParseColour(identity.Colour)
	ink := brand.RGB(0x10233F)
	strong := brand.Hex(colour.Strong(brand.RGB(0x0B4A6F)))

	var b strings.Builder
	fmt.Fprintf(&b, `<!doctype html><html lang="%s"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>%s</title></head>`+
		`<body style="margin:0;background:#ffffff"><div style="max-width:600px;padding:16px;background:#ffffff;color:%s;font:16px/1.5 Arial,sans-serif">`+
		`<table role="presentation" width="100%%" cellspacing="0" style="border-bottom:4px solid %s"><tr>`,
		m.Lang, html.EscapeString(m.Subject), brand.Hex(colour.Muted(ink)), brand.Hex(colour.Trim(ink)))

	if crest := identity.CrestOn(brand.White); crest != nil {
		const maxWidth, maxHeight = 160, 56
		doubled := brand.Scaled(crest, 2*maxWidth, 2*maxHeight) // to stay sharp on dense screens
		m.Crest = brand.PNG(brand.Opaque(doubled))
		width, height := brand.Fit(crest, maxWidth, maxHeight)
		fmt.Fprintf(&b, `<td width="%.0[1]f" style="padding:0 14px 12px 0"><img src="cid:%[3]s" width="%.0[1]f" height="%.0[2]f" alt="" style="display:block"></td>`,
			width, height, crestName)
	}
	fmt.Fprintf(&b, `<td style="padding:0 0 12px;font:bold 19px Arial,sans-serif;color:%s">%s</td></tr></table>`, strong, html.EscapeString(m.Office))

	markup := w.markup(strong)
	for paragraph := range strings.SplitSeq(strings.TrimSpace(m.Text), "\n\n") {
		var lines []string
		for line := range strings.SplitSeq(paragraph, "\n") {
			marked, isSpecial := markup[line]
			if !isSpecial {
				marked = html.EscapeString(line)
			}
			lines = append(lines, marked)
		}
		fmt.Fprintf(&b, "\n<p>%s</p>", join("<br>\n", lines...))
	}
	m.HTML = b.String() + "</div></body></html>\n"
	return m
}

// markup returns the HTML for those lines of the plain text that look different in HTML: the code
// and the links. A line whose HTML is "" is left out. colour is the colour of links.
func (w writer) markup(colour string) map[string]string {
	link := func(address, labelKey, style string) string {
		return fmt.Sprintf(`<a href="%s" style="%s">%s</a>`, html.EscapeString(address), style, html.EscapeString(w.translate(labelKey)))
	}
	plain := "color:" + colour
	button := "display:inline-block;margin:8px 0;padding:12px 20px;border-radius:8px;color:#ffffff;font-weight:bold;text-decoration:none;background:" + colour

	// The labels of the map and the privacy notice replace the words that introduce their addresses.
	markup := map[string]string{w.translate("mail.map"): "", w.translate("mail.privacy"): ""}
	markup[w.link("privacy")] = link(w.link("privacy"), "site.privacy_link", plain)
	for _, site := range append([]plan.Site{w.building()}, w.Plan.Sites...) {
		markup[site.MapLink()] = link(site.MapLink(), "mail.show_map", plain)
	}

	markup[w.confirmLink()] = link(w.confirmLink(), "book.confirm_heading", button)
	markup[w.ownLink()] = link(w.ownLink(), "mail.open", button)
	markup[w.bookAgainLink()] = link(w.bookAgainLink(), "book.start", button)
	delete(markup, "") // the links that this office does not have

	if w.Booking.Code != "" && !w.isCalledOff() {
		code := phrase.Code(w.Booking.Code)
		large := `<br><b style="font-size:44px;line-height:1.2;white-space:nowrap">` + code + "</b>"
		markup[w.code()] = strings.Replace(html.EscapeString(w.code()), code, large, 1)
	}
	return markup
}
