package convert

import (
	"bytes"
	"context"
	"image"
	"image/draw"
	_ "image/gif" // formats beside those of package media
	"image/jpeg"
	"image/png"
	"slices"

	_ "golang.org/x/image/bmp"
	_ "golang.org/x/image/tiff"
	_ "golang.org/x/image/webp"

	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// A picture fits a 4K screen in one of its orientations.
const longSide, shortSide = 3840, 2160

// readPicture encodes the pixels anew, so that no metadata is left, such as where a photograph was taken.
func readPicture(ctx context.Context, data []byte) (Imported, error) {
	source, tags, err := decode(ctx, data, pageSide)
	if err != nil {
		return Imported{}, err
	}
	file, err := encode(upright(shrink(source, fit(source.Bounds().Size())), tags.orientation), tags.photograph)
	imported := Imported{Kind: signage.Picture, Files: []Converted{file}}
	if tags.more {
		imported.Notes = append(imported.Notes, phrase.T("convert.note_first_picture"))
	}
	return imported, err
}

// widenRange mends a lossy WebP, whose white would be grey: its luma runs from 16 to 235, as in video, but
// the decoder returns it as that of a JPEG.
func widenRange(picture image.Image) {
	if transparent, ok := picture.(*image.NYCbCrA); ok {
		picture = &transparent.YCbCr
	}
	stretch := func(plane []uint8, from, to, span float32) {
		for i, v := range plane {
			plane[i] = uint8(max(0, min(255, (float32(v)-from)*255/span+to+0.5)))
		}
	}
	if planes, ok := picture.(*image.YCbCr); ok {
		stretch(planes.Y, 16, 0, 219)
		stretch(planes.Cb, 128, 128, 224)
		stretch(planes.Cr, 128, 128, 224)
	}
}

// fit returns the size of a picture that is made no larger than a screen.
func fit(size image.Point) image.Point { return within(size, longSide, shortSide) }

func within(size image.Point, long, short int) image.Point {
	factor := min(1, float64(long)/float64(max(size.X, size.Y)), float64(short)/float64(min(size.X, size.Y)))
	return image.Pt(max(1, int(float64(size.X)*factor+0.5)), max(1, int(float64(size.Y)*factor+0.5)))
}

// shrink averages the pixels that each new one covers. It works row by row:
// the scalers of x/image/draw either skip pixels or take 600 MB for the largest photographs.
func shrink(source image.Image, size image.Point) *image.RGBA {
	from, out := source.Bounds(), image.NewRGBA(image.Rectangle{Max: size})
	if from.Size() == size {
		draw.Draw(out, out.Rect, source, from.Min, draw.Src)
		return out
	}
	row := image.NewRGBA(image.Rect(0, 0, from.Dx(), 1))
	sums, loaded := make([]float32, len(row.Pix)), -1
	columns := shares(from.Dx(), size.X)
	for y, rows := range shares(from.Dy(), size.Y) {
		clear(sums)
		for _, r := range rows {
			if r.index != loaded {
				draw.Draw(row, row.Rect, source, from.Min.Add(image.Pt(0, r.index)), draw.Src)
				loaded = r.index
			}
			for i, v := range row.Pix {
				sums[i] += r.weight * float32(v)
			}
		}
		for x, covered := range columns {
			var r, g, b, a float32
			for _, c := range covered {
				p := sums[4*c.index:][:4]
				r, g, b, a = r+c.weight*p[0], g+c.weight*p[1], b+c.weight*p[2], a+c.weight*p[3]
			}
			p := out.Pix[out.PixOffset(x, y):][:4]
			p[0], p[1], p[2], p[3] = uint8(r+0.5), uint8(g+0.5), uint8(b+0.5), uint8(a+0.5)
		}
	}
	return out
}

// onWhite lays a picture on paper.
func onWhite(picture *image.RGBA) *image.RGBA {
	for p := range slices.Chunk(picture.Pix, 4) {
		paper := 0xff - p[3]
		p[0], p[1], p[2], p[3] = p[0]+paper, p[1]+paper, p[2]+paper, 0xff
	}
	return picture
}

// share is the part that an old pixel has in a new one.
type share struct {
	index  int
	weight float32
}

// shares returns, for each pixel of a line after shrinking, those before that it covers.
func shares(before, after int) [][]share {
	all := make([][]share, after)
	for i := range all {
		begin, end := i*before, (i+1)*before // in parts of which an old pixel has after
		for old := begin / after; old*after < end; old++ {
			covered := min(end, (old+1)*after) - max(begin, old*after)
			all[i] = append(all[i], share{old, float32(covered) / float32(before)})
		}
	}
	return all
}

// upright undoes an EXIF orientation.
func upright(stored *image.RGBA, orientation int) *image.RGBA {
	if orientation < 2 || orientation > 8 {
		return stored
	}
	mirrored := orientation == 2 || orientation == 3 || orientation == 7 || orientation == 8
	flipped := orientation == 3 || orientation == 4 || orientation == 6 || orientation == 7
	transposed := orientation >= 5
	width, height := stored.Rect.Dx(), stored.Rect.Dy()
	bounds := stored.Rect
	if transposed {
		bounds = image.Rect(0, 0, height, width)
	}
	out := image.NewRGBA(bounds)
	for y := range height {
		for x := range width {
			toX, toY := x, y
			if mirrored {
				toX = width - 1 - x
			}
			if flipped {
				toY = height - 1 - y
			}
			if transposed {
				toX, toY = toY, toX
			}
			out.SetRGBA(toX, toY, stored.RGBAAt(x, y))
		}
	}
	return out
}

// encode keeps letters and drawings sharp as PNG, unless that is large, as it is with photographs.
func encode(picture *image.RGBA, photograph bool) (Converted, error) {
	const largePNG = 2 << 20
	var file bytes.Buffer
	var err error
	opaque := picture.Opaque() // as every JPEG is
	if !photograph || !opaque {
		err = (&png.Encoder{CompressionLevel: png.BestSpeed}).Encode(&file, picture)
	}
	if opaque && (photograph || file.Len() > largePNG) {
		file.Reset()
		err = jpeg.Encode(&file, picture, &jpeg.Options{Quality: 90})
	}
	return Converted{Bytes: file.Bytes(), Width: picture.Rect.Dx(), Height: picture.Rect.Dy()}, err
}
