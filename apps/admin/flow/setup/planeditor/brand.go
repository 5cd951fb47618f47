package planeditor

import (
	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/brand"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// A brand is a crest and a colour. The office has one, and so may each unit (an institution with its own
// screens, such as a library). This file has the actions that change them, and brand_page.go draws them.
// i is an index in forms.Brands: 0 is the office, and the units follow.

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
func (m *Model) ReadCrest(p *plan.Plan, path string) Result {
	m.crest = ReadCrest{Unit: forms.BrandOwner(p, m.at.Trail[0].Index), Path: path}
	return Result{Intent: m.crest, Notice: inform(phrase.T("brand.line_reading"))}
}

// TakeCrest puts a crest into the draft. A brand without a colour also gets the crest's leading colour.
// The result of any request but the latest is ignored.
func (m *Model) TakeCrest(f Facts, read CrestRead) Result {
	i, exists := forms.IndexByKey(forms.Brands, f.Draft.Plan())[string(read.Unit)]
	if read.ReadCrest != m.crest || !exists {
		return Result{}
	}
	m.crest = ReadCrest{}

	identity := brand.Of("", read.Crest)
	picture := identity.CrestOn(brand.White)
	if picture == nil {
		return Result{Notice: warn(read.Why)}
	}

	f.Draft.Edit(f.Office.Time(), func(p *plan.Plan) { *forms.BrandCrest(p, i) = read.Crest })
	result := Result{Draft: &f.Draft, Notice: inform(phrase.T("brand.line_crest"))}
	if *forms.BrandColour(f.Draft.Plan(), i) == "" && identity.ProposedColour().IsSet() {
		result = m.setColour(f, i, identity.ProposedColour())
		result.Notice = inform(phrase.T("brand.line_crest_colour"))
	}

	if max(picture.Rect.Dx(), picture.Rect.Dy()) < minSharpCrestSize {
		result.Notice = warn(phrase.T("brand.line_small"))
	}
	return result
}

func (m *Model) removeCrest(f Facts, i int) Result {
	m.crest = ReadCrest{}
	result := changed(f, func(p *plan.Plan) { *forms.BrandCrest(p, i) = "" })
	result.Focus = CrestID
	return result
}

// setColour gives a brand a colour, in place of whatever was typed into the field of its code.
func (m *Model) setColour(f Facts, i int, c brand.Colour) Result {
	m.form.typed = nil
	f.Draft.ForgetInputs(forms.Brands.Item(i) + ".colour")
	return changed(f, func(p *plan.Plan) { *forms.BrandColour(p, i) = forms.PlanColour(c) })
}
