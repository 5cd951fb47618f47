package e2e

import (
	"context"
	"fmt"
	"image/color"
	"os/exec"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/internal/signage/media"
	"okienko/office/signage"
	"okienko/test/kit/lab"
)

// The stripes along the edges of a film.
var filmTop, filmBottom = color.RGBA{200, 0, 200, 255}, color.RGBA{0, 100, 200, 255}

// film stores a lively film.
func film(t testing.TB, client *cluster.Client, width, height, seconds int) signage.Content {
	t.Helper()
	return storedFilm(t, client, lively(t, width, height, seconds), width, height, seconds)
}

// lively returns a video of 4 Mbit/s. A patch in its middle has another grey in each frame.
func lively(t testing.TB, width, height, seconds int) []byte {
	t.Helper()
	if _, err := exec.LookPath("ffmpeg"); err != nil {
		t.Skip("ffmpeg is not installed")
	}
	stripe := func(y string, c color.RGBA) string {
		return fmt.Sprintf("drawbox=y=%s:h=32:t=fill:c=0x%02x%02x%02x", y, c.R, c.G, c.B)
	}
	scene := fmt.Sprintf("testsrc2=s=%dx%d:r=25,%s,%s[a];", width, height, stripe("0", filmTop), stripe("ih-32", filmBottom)) +
		"color=s=64x64:r=25,format=yuv420p,geq=lum='32+mod(N,8)*24':cb=128:cr=128[b];[a][b]overlay=(W-w)/2:(H-h)/2"
	video, err := exec.CommandContext(t.Context(), "ffmpeg", "-f", "lavfi", "-i", scene, "-t", fmt.Sprint(seconds),
		"-g", "12", "-bf", "0", "-b:v", "4M", "-f", "mpeg1video", "-").Output()
	must(t, err)
	return video
}

func storedFilm(t testing.TB, client *cluster.Client, video []byte, width, height, seconds int) signage.Content {
	t.Helper()
	file, err := client.PutFile(t.Context(), media.JoinFilm(video, nil))
	must(t, err)
	return signage.Content{Kind: signage.Film, Title: signage.Text{PL: "Film"}, Untitled: true, Media: []signage.Media{{File: file, Width: width, Height: height, Millis: 1000 * seconds}}}
}

// isNear reports whether a point of a screen has a colour, but for what compression changes.
func isNear(d *lab.Display, x, y int, want color.RGBA) bool {
	near := func(a, b uint8) bool { return max(a, b)-min(a, b) <= 10 }
	got, err := d.Pixel(x, y)
	return err == nil && near(got.R, want.R) && near(got.G, want.G) && near(got.B, want.B)
}

// countFrames counts the frames of a film whose middle is at x, until there are enough or ctx is done.
func countFrames(ctx context.Context, d *lab.Display, x, enough int) (frames int) {
	var last color.RGBA
	for ; frames < enough && ctx.Err() == nil; time.Sleep(4 * time.Millisecond) {
		if y := d.Height / 2; !isNear(d, x, y, last) {
			last, _ = d.Pixel(x, y)
			frames++
		}
	}
	return frames
}
