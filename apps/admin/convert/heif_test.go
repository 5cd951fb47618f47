package convert

import (
	"bytes"
	"encoding/binary"
	"image"
	"image/color"
	"os"
	"strings"
	"testing"
	"time"

	"okienko/test/kit/suite"
)

func u16(n int) string { return string(binary.BigEndian.AppendUint16(nil, uint16(n))) }
func u32(n int) string { return u16(n>>16) + u16(n) }

// boxed returns a HEIF box; see heif_boxes.go for the layout of each kind.
func boxed(name string, parts ...string) string {
	content := strings.Join(parts, "")
	return u32(8+len(content)) + name + content
}

// telephonePhotograph is stored as an iPhone's is: in tiles that reach past its edge, and lying on its side.
// Its left tile is red and its right one blue.
func telephonePhotograph(t testing.TB) []byte {
	film := must(os.ReadFile(made(t, "-filter_complex", "color=red:s=64x64:d=0.04[a];color=blue:s=64x64:d=0.04[b];[a][b]concat",
		"-c:v", "libx265", "-x265-params", "keyint=1:info=0", "-f", "mp4")))

	config := cursor(film[bytes.Index(film, []byte("hvcC"))-4:])
	sizes := cursor(film[bytes.Index(film, []byte("stsz"))+8:])
	tiles := string(findBox(cursor(film).boxes(), "mdat"))
	first := sizes.number(4)
	sizes.take(4)
	if first == 0 {
		first = sizes.number(4)
	}

	head := boxed("ftyp", "heic", u32(0), "mif1")
	kind := func(id int, name string) string { return boxed("infe", u32(2<<24), u16(id), u16(0), name, "\x00") }
	place := func(id, store, at, length int) string {
		return u16(id) + u16(store) + u16(0) + u16(1) + u32(at) + u32(length)
	}

	return []byte(head + boxed("mdat", tiles) + boxed("meta", u32(0),
		boxed("pitm", u32(0), u16(3)),
		boxed("iinf", u32(0), u16(3), kind(1, "hvc1"), kind(2, "hvc1"), kind(3, "grid")),
		boxed("iref", u32(0), boxed("dimg", u16(3), u16(2), u16(1), u16(2))),
		boxed("iprp",
			boxed("ipco", boxed("hvcC", string(findBox(config.boxes(), "hvcC"))), boxed("ispe", u32(0), u32(64), u32(64)), boxed("ispe", u32(0), u32(120), u32(50)), boxed("irot", "\x03")),
			boxed("ipma", u32(0), u32(3), u16(1), "\x02\x81\x02", u16(2), "\x02\x81\x02", u16(3), "\x02\x03\x84")),
		boxed("iloc", u32(1<<24), "\x44\x00", u16(3), place(1, 0, len(head)+8, first), place(2, 0, len(head)+8+first, len(tiles)-first), place(3, 1, 0, 8)),
		boxed("idat", u32(1), u16(120), u16(50))))
}

func TestATelephonesPhotographIsJoinedAndTurned(t *testing.T) {
	suite.System(t, "ffmpeg")
	data := telephonePhotograph(t)
	got := decoded(t, imported(t, data).Files[0])
	if got.Bounds().Max != image.Pt(50, 120) || !near(got.At(25, 40), red) || !near(got.At(25, 110), blue) {
		t.Errorf("got %v, from %v to %v, want 50×120, from red to blue", got.Bounds(), got.At(25, 40), got.At(25, 110))
	}
	_, err := Import(t.Context(), save(t, "torn.heic", data[:len(data)-6]), time.UTC, nil)
	refused(t, err, "torn.heic", phonePicture)
	t.Setenv("PATH", t.TempDir())
	_, err = Import(t.Context(), save(t, "a.heic", data), time.UTC, nil)
	refused(t, err, "a.heic", needsFFmpeg)
}

func TestAnAVIFPictureIsRead(t *testing.T) {
	suite.System(t, "ffmpeg")
	path := made(t, "-filter_complex", "color=0xc03060:s=64x48", "-frames:v", "1", "-cpu-used", "8", "-f", "avif")
	if got := must(DecodeFile(t.Context(), path, 32)); got.Rect.Dy() != 24 || !near(got.At(9, 9), color.RGBA{0xc0, 0x30, 0x60, 255}) {
		t.Errorf("got %v in %v, want the height 24 and the original colour", got.Rect, got.At(9, 9))
	}
}

func FuzzHEIF(f *testing.F) {
	suite.System(f, "ffmpeg")
	f.Add(telephonePhotograph(f))
	f.Fuzz(func(t *testing.T, data []byte) {
		for _, item := range indexHEIF(data).items {
			if format, stream, err := streamOf([]*heifItem{item}); err == nil && (format == "" || len(stream) == 0) {
				t.Errorf("got %d bytes of format %q without an error, want a stream and a format", len(stream), format)
			}
			if !item.cropped().In(image.Rectangle{Max: item.size()}) {
				t.Errorf("%v is cropped to %v, want a part of the picture", item.size(), item.cropped())
			}
		}
	})
}
