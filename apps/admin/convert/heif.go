package convert

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"image"
	"slices"

	"okienko/internal/signage/media"
)

// HEIC and AVIF, in which telephones save photographs, share the container HEIF. A picture in it is
// one frame of a video codec, or a grid of such frames, called tiles. heif_boxes.go reads the
// container's index.

// decodeHEIF returns a HEIC or AVIF picture, upright and no larger than a screen. Every ffmpeg
// decodes the tiles, but only the newest versions find and join them, so that is done here.
func decodeHEIF(ctx context.Context, data []byte) (image.Image, error) {
	file := indexHEIF(data)
	main := file.item(file.primary)
	picture, err := file.decode(ctx, main, main)
	switch {
	case errors.Is(err, media.ErrTooManyPixels):
		return nil, err
	case errors.Is(err, media.ErrNoFFmpeg):
		return nil, withAdvice(err, needsFFmpeg)
	case err != nil:
		return nil, withAdvice(err, phonePicture)
	}

	// Transparency is a separate grey picture, by which all four channels are multiplied.
	for _, id := range main.auxiliary {
		use := file.item(id).property("auxC")
		isAlpha := bytes.Contains(use, []byte("auxiliary:alpha")) || bytes.Contains(use, []byte("auxid:1"))
		if !isAlpha {
			continue
		}

		mask, err := file.decode(ctx, file.item(id), main)
		if err != nil || mask.Rect != picture.Rect {
			return nil, phonePicture
		}
		for i, v := range picture.Pix {
			alpha := mask.Pix[i&^3] // the first channel of the same pixel
			picture.Pix[i] = uint8(int(v) * int(alpha) / 0xff)
		}
		break
	}
	return main.oriented(picture), nil
}

// decode returns the pixels of item, which is the main picture or its transparency mask. They are
// cropped as main says and shrunk to fit a screen, so that a mask lines up with its picture. An
// item that is not a grid is treated as a grid of one tile.
func (h heif) decode(ctx context.Context, item, main *heifItem) (*image.RGBA, error) {
	tiles := []*heifItem{item}
	columns, rows := 1, 1
	if item.kind == "grid" && len(item.extents) > 0 {
		// A grid's data is: version (1 byte) | flags (1) | rows less 1 (1) | columns less 1 (1).
		grid := cursor(item.extents[0])
		grid.take(2) // version and flags
		rows = grid.number(1) + 1
		columns = grid.number(1) + 1
		tiles = nil
		for _, id := range item.tiles {
			tiles = append(tiles, h.item(id))
		}
	}

	shown := main.cropped()
	if len(tiles) != rows*columns || shown.Empty() {
		return nil, errors.New("its index is damaged")
	}
	tile := tiles[0].size()
	if float64(tile.X)*float64(tile.Y)*float64(len(tiles)) > media.MaxPixels {
		return nil, media.ErrTooManyPixels
	}

	format, stream, err := streamOf(tiles)
	if err != nil {
		return nil, err
	}

	// Crop each frame to the size of a tile, join the tiles, crop the whole and shrink it.
	size := fit(shown.Size())
	filters := fmt.Sprintf("crop=%d:%d:0:0:exact=1,tile=%dx%d,crop=%d:%d:%d:%d:exact=1,scale=%d:%d:flags=area+accurate_rnd%s",
		tile.X, tile.Y, columns, rows, shown.Dx(), shown.Dy(), shown.Min.X, shown.Min.Y, size.X, size.Y, colourOptions(item, tiles[0]))
	return pixelsByFFmpeg(ctx, stream, []string{"-xerror", "-f", format}, filters, size)
}

// streamOf returns the tiles as the frames of a film, and ffmpeg's name for the film's format.
func streamOf(tiles []*heifItem) (format string, stream []byte, err error) {
	for _, tile := range tiles {
		var coded cursor
		for _, extent := range tile.extents {
			coded = append(coded, extent...)
			if len(stream)+len(coded) > maxBytes {
				return "", nil, errors.New("its tiles are too large")
			}
		}

		switch {
		case len(coded) == 0:
			return "", nil, errors.New("a tile is missing")
		case tile.kind == "hvc1":
			format, stream = "hevc", appendHEVC(stream, tile.property("hvcC"), coded)
		case tile.kind == "av01":
			const delimiter = "\x12\x00" // AV1's temporal delimiter, which must begin each frame
			format = "obu"
			stream = append(append(stream, delimiter...), bytes.TrimPrefix(coded, []byte(delimiter))...)
		default:
			return "", nil, fmt.Errorf("it is coded as %q", tile.kind)
		}
	}
	return format, stream, nil
}

// appendHEVC appends a picture's parameter sets and coded units to stream, each with a start code
// in place of its length. config is the "hvcC" property (sizes in bytes):
//
//	profile etc. (21) | size of a length in coded, less 1 (low 2 bits of 1) | groups (1)
//	each group: type (1) | units (2) | for each unit: length (2), data
func appendHEVC(stream []byte, config, coded cursor) []byte {
	add := func(unit cursor) { stream = append(append(stream, 0, 0, 0, 1), unit...) } // 0, 0, 0, 1 is the start code
	config.take(21)
	lengthBytes := config.number(1)&3 + 1
	for range config.number(1) {
		config.take(1)
		for range config.number(2) {
			add(config.take(config.number(2)))
		}
	}

	for len(coded) > 0 {
		add(coded.take(coded.number(lengthBytes)))
	}
	return stream
}

// colourOptions returns the options of ffmpeg's scale filter for the colours that the index
// declares, which take precedence over the stream's own. The "colr" property is (sizes in bytes):
//
//	"nclx" | primaries (2) | transfer (2) | matrix (2) | full range (top bit of 1)
func colourOptions(item, tile *heifItem) (options string) {
	matrices := map[int]string{1: "bt709", 5: "bt601", 6: "bt601", 9: "bt2020"}
	for _, p := range slices.Concat(item.properties, tile.properties) {
		if p.name != "colr" {
			continue
		}
		kind := string(p.take(4))
		if kind != "nclx" {
			continue
		}

		p.take(4) // primaries and transfer
		matrix := matrices[p.number(2)]
		fullRange := p.number(1) >> 7
		if matrix != "" {
			options = ":in_color_matrix=" + matrix
		}
		return options + ":in_range=" + []string{"tv", "pc"}[fullRange] // ffmpeg's names for limited and full range
	}
	return ""
}

// size returns the item's width and height in pixels.
func (i *heifItem) size() image.Point {
	f := i.property("ispe")
	f.take(4) // version and flags
	return image.Pt(f.number(4), f.number(4))
}

// cropped returns the part of the item that is meant to be seen. Its "clap" property has four
// fractions: the width, the height, and the offsets of the centre in x and y.
func (i *heifItem) cropped() image.Rectangle {
	whole := image.Rectangle{Max: i.size()}
	f := i.property("clap")
	if f == nil {
		return whole
	}

	fraction := func() float64 { return float64(int32(f.number(4))) / float64(max(1, f.number(4))) }
	width, height := fraction(), fraction()
	offsetX, offsetY := fraction(), fraction()
	corner := image.Pt(int(offsetX+(float64(whole.Dx())-width)/2), int(offsetY+(float64(whole.Dy())-height)/2))
	return image.Rect(0, 0, int(width), int(height)).Add(corner).Intersect(whole)
}

// oriented applies the item's rotation and then its mirroring, each as an EXIF orientation. The
// tables map a property's value to that orientation: 1 is upright, and a missing "irot" reads as
// zero turns.
func (i *heifItem) oriented(picture *image.RGBA) *image.RGBA {
	byQuarterTurns := []int{1, 8, 3, 6} // anticlockwise
	byMirrorAxis := []int{4, 2}         // top to bottom, left to right

	rotation := i.property("irot")
	mirror := i.property("imir")
	picture = media.ApplyOrientation(picture, byQuarterTurns[rotation.number(1)&3])
	if mirror != nil {
		picture = media.ApplyOrientation(picture, byMirrorAxis[mirror.number(1)&1])
	}
	return picture
}
