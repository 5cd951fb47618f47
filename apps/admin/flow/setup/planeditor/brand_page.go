package planeditor

import (
	"image/color"
	"slices"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/apps/admin/flow/setup/preview"
	"okienko/internal/brand"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// A brand is the crest and colour of the office, or of one of its units. This file draws their controls
// beside a preview. i is an index in forms.Brands: 0 is the office, and the units follow.

// SwatchesID is the ID of the choice of colours.
const SwatchesID = "swatches"

// brandPage is the selected brand's controls beside its preview.
type brandPage struct {
	*listform.Page
	own *brandState
}

func (pg brandPage) draw() {
	i := pg.Index
	pg.Tabs()

	const formShare = 0.42 // of the page's width
	pg.Out.LeftShare = formShare
	pg.Out.Focus = listform.TabID + forms.BrandPart

	if len(pg.Plan.Units) > 0 {
		pg.ownerSelect(i)
	}

	const crestField, colourField = 0, 1
	fields := pg.WithErrors(forms.Brands.Form(pg.Plan, i)...)
	pg.crestControls(i, fields[crestField].Error)
	pg.swatchChoice(i)

	code := pg.Control(fields[colourField])
	code.Text = phrase.T("brand.code")
	code.Empty = phrase.Literal("#rrggbb")

	hint := "brand.shades"
	colour, _ := pg.Plan.BrandOf(forms.BrandOwner(pg.Plan, i))
	if brand.ResemblesCallColour(color.RGBA(brand.ParseColour(colour))) { // it resembles the amber that marks calls
		hint = "brand.amber"
	}
	pg.Add(page.Block{Kind: page.SecondaryText, ID: "shades", Text: phrase.T(hint)})

	pg.Out.Right = brandPreview(previewer(pg.Page), i)
}

// ownerSelect adds the drop-down that chooses between the office and its units.
func (pg brandPage) ownerSelect(selected int) {
	l := forms.Brands
	var options []builder.Option
	for i := range l.Size(pg.Plan) {
		options = append(options, builder.Option{
			ID:    l.Item(i),
			Label: l.Row(pg.Plan, i, pg.Lang).Text,
			On:    i == selected,
			Choose: func() {
				if i != selected {
					pg.State.SelectItem(l, i)
				}
			},
		})
	}
	pg.Select(forms.BrandPart, "brand.whose", options)
}

// crestControls adds the buttons that choose and remove the crest of brand i, and the crest's
// error, if any.
func (pg brandPage) crestControls(i int, errText phrase.Text) {
	hint := "brand.crest_hint"
	dialog := page.ChooseFile{
		ID:      CrestID,
		Title:   phrase.T("setup.field.crest"),
		Folder:  pg.Folder,
		Endings: []string{".svg", ".png", ".jpg", ".jpeg", ".gif", ".webp"},
	}
	chooseFile := func() listform.Result { return listform.Result{Intent: dialog} }
	buttons := []screen.Item{pg.ActionButton(CrestID, "brand.do_choose", "document", chooseFile)}
	if *forms.BrandCrest(pg.Plan, i) != "" {
		buttons = append(buttons, pg.ActionButton("remove_crest", "brand.do_remove", "cross", func() listform.Result { return pg.removeCrest(i) }))
	} else if i > 0 && pg.Plan.Crest != "" {
		hint = "brand.crest_of_office"
	}

	pg.Add(page.Block{Kind: page.Lead, ID: "crest", Text: phrase.T("brand.crest"), Hint: phrase.T(hint)})
	pg.Actions(forms.ItemPath("brands", i)+".crest", buttons...)
	if !errText.Empty() {
		pg.Note(page.Warning, errText).ID = "crest fault"
	}
}

// swatchChoice adds the choice of colours for brand i.
func (pg brandPage) swatchChoice(i int) {
	swatches := swatchesOf(pg.Plan, i)
	current := brand.ParseColour(*forms.BrandColour(pg.Plan, i))
	b := pg.Choice(SwatchesID, "setup.field.colour", builder.Map(swatches, func(one swatch) builder.Option {
		choose := func() { pg.Report(setColour(pg.State, pg.Facts, i, one.colour)) }
		return builder.Option{Label: one.name, On: one.colour == current, Choose: choose}
	}))
	b.Swatches = builder.Map(swatches, func(one swatch) brand.Colour { return one.colour })
	if i > 0 { // a unit without a colour has the office's
		b.Swatches[0] = brand.ParseColour(pg.Plan.Colour)
	}
}

// brandPreview returns the previews of a brand. Only the office, item 0, also gets a ticket and two sample services.
func brandPreview(v preview.Previewer, i int) []page.Block {
	b := page.Block{
		Kind:  page.BrandPreview,
		ID:    "branded",
		Text:  forms.Brands.Row(v.Plan, i, v.Lang).Text,
		Brand: brand.Of(v.Plan.BrandOf(forms.BrandOwner(v.Plan, i))),
	}

	where := phrase.T("brand.where_unit")
	if i == 0 {
		b.Ticket = v.Ticket(forms.FirstService(v.Plan))[0].Ticket
		where = phrase.T("brand.where")
		const maxSamples = 2
		for _, s := range v.Plan.Services[:min(maxSamples, len(v.Plan.Services))] {
			b.Rows = append(b.Rows, page.Row{Letter: s.Series, Text: phrase.Literal(s.Name.In(v.Lang))})
		}
	}
	return []page.Block{b, {Kind: page.SecondaryText, ID: "where", Text: where}}
}

// swatch is a colour that the user can pick.
type swatch struct {
	colour brand.Colour
	name   phrase.Text
}

// swatchesOf returns the choices for the colour of brand i: no colour, the named colours, and the
// crest's colour if it is another.
func swatchesOf(p *plan.Plan, i int) []swatch {
	all := []swatch{{name: phrase.T("brand.usual")}}
	if i > 0 {
		all[0].name = phrase.T("brand.as_office")
	}
	for _, c := range plan.Colours() {
		all = append(all, swatch{brand.ParseColour(c), phrase.T("setup.colour." + string(c))})
	}

	own := brand.Of("", *forms.BrandCrest(p, i)).ProposedColour()
	if !slices.ContainsFunc(all, func(s swatch) bool { return s.colour == own }) {
		all = append(all, swatch{own, phrase.T("brand.from_crest")})
	}
	return all
}
