package main

import (
	"fmt"
	"image"
	"image/color"
	"image/png"
	"os"
	"path/filepath"

	"golang.org/x/image/draw"
	"golang.org/x/image/font"
	"golang.org/x/image/font/opentype"
	"golang.org/x/image/math/fixed"

	"okienko/office/plan"
	"okienko/widgets/fonts"
)

// poster lays out the morning's screenshots as one image of the office. All sizes are in pixels.
var poster = struct {
	size       image.Point
	background color.Color
	parts      []posterPart
}{
	size:       image.Pt(2000, 900),
	background: color.NRGBA{R: 0xD9, G: 0xD4, B: 0xC7, A: 0xFF},
	parts: []posterPart{
		{"kiosk-start.png", image.Rect(30, 66, 480, 866), plan.Names{PL: "Biletomat", EN: "Kiosk", UK: "Термінал"}},
		{ticketPicture, image.Rectangle{Min: image.Pt(500, 66), Max: image.Pt(710, 0)}, plan.Names{PL: "Bilet", EN: "Ticket", UK: "Талон"}},
		{"hall-calling.png", image.Rect(730, 66, 1338, 408), plan.Names{PL: "Ekran w poczekalni", EN: "Hall display", UK: "Екран у залі"}},
		{"screen-gok.png", image.Rect(1362, 66, 1970, 408), plan.Names{PL: "Ekran informacyjny", EN: "Information screen", UK: "Інформаційний екран"}},
		{"desk-called.png", image.Rect(730, 468, 1338, 866), plan.Names{PL: "Stanowisko", EN: "Clerk’s desk", UK: "Вікно працівника"}},
		{"manager-now.png", image.Rect(1362, 468, 1970, 866), plan.Names{PL: "Zarządzanie", EN: "Management", UK: "Керування"}},
	},
}

// A caption stands above its picture.
const (
	captionSize = 30
	captionGap  = 12 // between the caption's baseline and the picture
)

// posterPart is an image file and its area on the poster. If the area's Max.Y is zero, the height
// follows from the image's aspect ratio.
type posterPart struct {
	file    string
	area    image.Rectangle
	caption plan.Names
}

// writePoster composes the poster from the images in folder and writes it there as office.png.
func writePoster(folder, lang string) error {
	sheet := image.NewNRGBA(image.Rectangle{Max: poster.size})
	draw.Draw(sheet, sheet.Bounds(), image.NewUniform(poster.background), image.Point{}, draw.Src)

	// The font is built in, so neither call can fail.
	typeface, _ := opentype.Parse(fonts.SemiBold)
	face, _ := opentype.NewFace(typeface, &opentype.FaceOptions{Size: captionSize, DPI: 72})
	pen := font.Drawer{Dst: sheet, Src: image.Black, Face: face}

	for _, part := range poster.parts {
		picture, err := readPicture(filepath.Join(folder, part.file))
		if err != nil {
			return err
		}
		area := part.area
		if area.Max.Y <= area.Min.Y {
			area.Max.Y = area.Min.Y + area.Dx()*picture.Bounds().Dy()/picture.Bounds().Dx()
		}
		draw.CatmullRom.Scale(sheet, area, picture, picture.Bounds(), draw.Over, nil)

		pen.Dot = fixed.P(area.Min.X, area.Min.Y-captionGap)
		pen.DrawString(part.caption.In(lang))
	}

	f, err := os.Create(filepath.Join(folder, "office.png"))
	if err != nil {
		return err
	}
	if err := png.Encode(f, sheet); err != nil {
		f.Close()
		return err
	}
	return f.Close()
}

func readPicture(path string) (image.Image, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("the poster lacks a picture: %w", err)
	}
	defer f.Close()
	return png.Decode(f)
}
