package screens

import (
	"image"

	"golang.org/x/image/font"
	"golang.org/x/image/font/opentype"
	"golang.org/x/image/math/fixed"

	"okienko/office/plan"
	"okienko/office/signage"
	"okienko/widgets/fonts"
)

// Poster stores a poster whose whole message is in the picture. It returns the command that
// publishes the poster, with a description for people who cannot see it.
func (w Week) Poster() (signage.SaveItem, error) {
	picture := w.picture(choirPoster, signage.Text{})
	picture.Description = signage.Text{
		PL: "Zaśpiewaj z nami! Chór ma próby w czwartki o 17:00. Na plakacie ktoś gra na fortepianie.",
		EN: "Sing with us! The choir rehearses on Thursdays at 17:00. The poster shows somebody at a piano.",
		UK: "Співайте з нами! Репетиції хору щочетверга о 17:00. На плакаті хтось грає на роялі.",
	}

	return published(CultureCentre, "choir", signage.Edition{
		Audience: signage.Audience{Units: []plan.UnitID{CultureCentre}},
		Content: signage.Content{
			Kind: signage.Picture, Media: []signage.Media{picture},
			Title: signage.Text{PL: "Chór zaprasza", EN: "Join the choir", UK: "Хор запрошує"},
		},
	}), w.err
}

func choirPoster(c *canvas) {
	stage(c)
	c.rect(navy, 0, 0, width, 46)
	c.rect(navy, 0, 284, width, 36)
	c.centredLine("Zaśpiewaj z nami!", 32, 34)
	c.centredLine("Próby chóru: czwartki, 17:00", 22, 309)
}

// centredLine writes a line of white text across the picture.
func (c *canvas) centredLine(text string, size, baseline int) {
	// The font is built in, so neither call can fail.
	typeface, _ := opentype.Parse(fonts.SemiBold)
	face, _ := opentype.NewFace(typeface, &opentype.FaceOptions{Size: float64(size * scale), DPI: 72})

	pen := font.Drawer{Dst: c.RGBA, Src: image.White, Face: face}
	pen.Dot = fixed.P((c.Rect.Dx()-pen.MeasureString(text).Round())/2, baseline*scale)
	pen.DrawString(text)
}
