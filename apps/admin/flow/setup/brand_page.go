package setup

import (
	"image/color"

	"okienko/internal/brand"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// swatchesID is the ID of the choice of colours.
const swatchesID = "swatches"

// brandPage shows the crest and colour of the office or of a unit, beside what they will look like.
// Item 0 of the list is the office, and the units follow.
func (pb *pageBuilder) brandPage(l list, i int) {
	const formShare = 0.42 // of the page's width
	pb.Page.LeftShare = formShare
	pb.Page.Focus = partID + pb.part

	if len(pb.draft.Units) > 0 {
		pb.ownerSelect(l, i)
	}

	const crestField, colourField = 0, 1
	fields := l.form(&pb.draft, i)
	errs := pb.fieldErrors(fields, pb.visibleProblems())
	pb.crestControls(i, errs[crestField])
	pb.swatchChoice(i)

	code := pb.control(fields[colourField])
	code.Text = phrase.T("brand.code")
	code.Empty = phrase.Literal("#rrggbb")
	code.Error = errs[colourField]

	hint := "brand.shades"
	colour, _ := pb.draft.BrandOf(ownerAt(&pb.draft, i))
	if brand.ResemblesCallColour(color.RGBA(brand.ParseColour(colour))) { // it resembles the amber that marks calls
		hint = "brand.amber"
	}
	pb.Add(page.Block{Kind: page.SecondaryText, ID: "shades", Text: phrase.T(hint)})

	pb.Page.Right = pb.previewer().brandPreview(l, i)
}

// ownerSelect adds the drop-down that chooses between the office and its units.
func (pb *pageBuilder) ownerSelect(l list, selected int) {
	var options []builder.Option
	for i := range l.size(&pb.draft) {
		options = append(options, builder.Option{
			ID:    l.item(i),
			Label: l.row(&pb.draft, i, pb.lang).Text,
			On:    i == selected,
			Choose: func() {
				if i != selected {
					pb.selectItem(itemRef{l.path, i})
				}
			},
		})
	}
	pb.Select(brandPart, "brand.whose", options)
}

// crestControls adds the buttons that choose and remove the crest of brand i, and the crest's
// error, if any.
func (pb *pageBuilder) crestControls(i int, errText phrase.Text) {
	hint := "brand.crest_hint"
	buttons := []screen.Item{pb.button(crestID, "brand.do_choose", "document", pb.chooseCrestFile)}
	if *crestAt(&pb.draft, i) != "" {
		buttons = append(buttons, pb.button("remove_crest", "brand.do_remove", "cross", func() { pb.removeCrest(i) }))
	} else if i > 0 && pb.draft.Crest != "" {
		hint = "brand.crest_of_office"
	}

	pb.Add(page.Block{Kind: page.Lead, ID: "crest", Text: phrase.T("brand.crest"), Hint: phrase.T(hint)})
	pb.Actions(itemPath("brands", i)+".crest", buttons...)
	if !errText.Empty() {
		pb.Note(page.Warning, errText).ID = "crest fault"
	}
}

// swatchChoice adds the choice of colours for brand i.
func (pb *pageBuilder) swatchChoice(i int) {
	swatches := pb.swatches(i)
	current := brand.ParseColour(*colourAt(&pb.draft, i))
	b := pb.Choice(swatchesID, "setup.field.colour", builder.Map(swatches, func(one swatch) builder.Option {
		return builder.Option{Label: one.name, On: one.colour == current, Choose: func() { pb.setColour(i, one.colour) }}
	}))
	b.Swatches = builder.Map(swatches, func(one swatch) brand.Colour { return one.colour })
	if i > 0 { // a unit without a colour has the office's
		b.Swatches[0] = brand.ParseColour(pb.draft.Colour)
	}
}

// brandPreview returns the previews of a brand. Only the office, item 0, also gets a ticket and two sample services.
func (v previewer) brandPreview(l list, i int) []page.Block {
	b := page.Block{
		Kind:  page.BrandPreview,
		ID:    "branded",
		Text:  l.row(v.plan, i, v.lang).Text,
		Brand: brand.Of(v.plan.BrandOf(ownerAt(v.plan, i))),
	}

	where := phrase.T("brand.where_unit")
	if i == 0 {
		b.Ticket = v.ticket(firstService(v.plan))[0].Ticket
		where = phrase.T("brand.where")
		const maxSamples = 2
		for _, s := range v.plan.Services[:min(maxSamples, len(v.plan.Services))] {
			b.Rows = append(b.Rows, page.Row{Letter: s.Series, Text: phrase.Literal(s.Name.In(v.lang))})
		}
	}
	return []page.Block{b, {Kind: page.SecondaryText, ID: "where", Text: where}}
}
