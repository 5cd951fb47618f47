package planeditor

import (
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/internal/brand"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// A brand is a crest and a colour. The office has one, and so may each unit (an institution with its own
// screens, such as a library). This file has the actions that change them, and brand_page.go draws them.
// i is an index in forms.Brands: 0 is the office, and the units follow.

// brandState is what the page of brands remembers.
type brandState struct {
	awaited ReadCrest // the latest request, until its result arrives
}

// ReadCrest is an intent to read a picture file as the crest of a unit, or of the office if Unit is
// empty.
type ReadCrest struct {
	Unit plan.UnitID
	Path string
}

// CrestRead is the result of ReadCrest: a crest, or why there is none.
type CrestRead struct {
	ReadCrest
	Crest plan.Crest
	Why   phrase.Text
}

// CrestID is the ID of the button that chooses a crest, and of its file dialog.
const CrestID = "choose_crest"

// minSharpCrestSize is the longer side, in pixels, below which a crest is blurred on a screen.
const minSharpCrestSize = 120

// ReadCrest requests that a file is read as the crest of the selected brand of p. The part with the
// brands must be shown.
func (m *Model) ReadCrest(p *plan.Plan, path string) listform.Result {
	m.brand.awaited = ReadCrest{Unit: forms.BrandOwner(p, m.Position().Trail[0].Index), Path: path}
	return listform.Result{Intent: m.brand.awaited, Notice: listform.Inform(phrase.T("brand.line_reading"))}
}

// TakeCrest puts a crest into the draft. A brand without a colour also gets the crest's leading colour.
// The result of any request but the latest is ignored.
func (m *Model) TakeCrest(f listform.Facts, read CrestRead) listform.Result {
	i, exists := forms.IndexByKey(forms.Brands, f.Draft.Plan())[string(read.Unit)]
	if read.ReadCrest != m.brand.awaited || !exists {
		return listform.Result{}
	}
	m.brand.awaited = ReadCrest{}

	identity := brand.Of("", read.Crest)
	picture := identity.CrestOn(brand.White)
	if picture == nil {
		return listform.Result{Notice: listform.Warn(read.Why)}
	}

	f.Draft.Edit(f.Office.Time(), func(p *plan.Plan) { *forms.BrandCrest(p, i) = read.Crest })
	result := listform.Result{Draft: &f.Draft, Notice: listform.Inform(phrase.T("brand.line_crest"))}
	if *forms.BrandColour(f.Draft.Plan(), i) == "" && identity.ProposedColour().IsSet() {
		result = setColour(&m.Model, f, i, identity.ProposedColour())
		result.Notice = listform.Inform(phrase.T("brand.line_crest_colour"))
	}

	if max(picture.Rect.Dx(), picture.Rect.Dy()) < minSharpCrestSize {
		result.Notice = listform.Warn(phrase.T("brand.line_small"))
	}
	return result
}

// removeCrest removes a brand's crest, and gives up any crest that is still being read.
func (pg brandPage) removeCrest(i int) listform.Result {
	pg.own.awaited = ReadCrest{}
	result := pg.Edited(func(p *plan.Plan) { *forms.BrandCrest(p, i) = "" })
	result.Focus = CrestID
	return result
}

// setColour gives a brand a colour, in place of whatever was typed into the field of its code.
func setColour(form *listform.Model, f listform.Facts, i int, c brand.Colour) listform.Result {
	form.ForgetTyped()
	f.Draft.ForgetInputs(forms.Brands.Item(i) + ".colour")
	return f.Edited(func(p *plan.Plan) { *forms.BrandColour(p, i) = forms.PlanColour(c) })
}
