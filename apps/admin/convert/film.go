package convert

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"okienko/internal/signage/media"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textfile"
	"okienko/office/signage"
	"okienko/sounds"
)

// Screens play only one film format, with MPEG-1 video and MP2 sound (see package media). This file
// has ffmpeg convert any film to it, and extracts a still and the subtitles.

const (
	maxFilmLength = 10 * time.Minute
	filmTimeout   = time.Hour
	maxVideoRate  = 6_000_000 // bits a second; more is slow to decode
)

// filmInfo is what ffmpeg says about a film before converting it.
type filmInfo struct {
	length    time.Duration // 0 if the file does not say
	hasSound  bool
	isHDR     bool
	subtitles []string // a description of each track
}

// readFilm converts a film. The notes report what was lost on the way.
func readFilm(ctx context.Context, path string, progress func(done, total int)) (Imported, error) {
	ctx, stop := context.WithTimeout(ctx, filmTimeout)
	defer stop()

	info, err := probeFilm(ctx, path)
	if err != nil {
		return Imported{}, err
	}

	lacksToneMapping := info.isHDR && !canMapTones(ctx, path)
	info.isHDR = info.isHDR && !lacksToneMapping
	data, err := transcode(ctx, path, info, progress)
	if err != nil {
		return Imported{}, err
	}

	film, err := media.OpenFilm(data)
	if err != nil {
		return Imported{}, fmt.Errorf("%w: %w", damagedFilm, err)
	}
	if film.Length > maxFilmLength+time.Second || len(data) > signage.MaxFile { // a second of slack for rounding
		return Imported{}, longFilm
	}

	still, err := stillOf(film)
	imported := Imported{
		Kind:  signage.Film,
		Files: []Converted{{data, film.Width, film.Height, int(film.Length.Milliseconds())}, still},
	}

	// Report sound that outlasts the picture by over a second, or else a result that is more than a
	// tenth (and a second) shorter than the original claims to be.
	if film.SoundLength() > film.Length+time.Second {
		imported.Notes = append(imported.Notes, phrase.T("convert.note_sound_cut"))
	} else if film.Length < info.length*9/10-time.Second {
		imported.Notes = append(imported.Notes, phrase.T("convert.note_film_ends"))
	}
	if lacksToneMapping {
		imported.Notes = append(imported.Notes, phrase.T("convert.note_hdr"))
	}
	if len(info.subtitles) > 0 {
		own := embeddedSubtitles(ctx, path, info.subtitles)
		imported.Subtitles = own.Subtitles
		imported.Notes = append(imported.Notes, own.Notes...)
	}
	return imported, err
}

// canMapTones reports whether ffmpeg can apply toneMapping, by trying it on one frame of the film.
func canMapTones(ctx context.Context, path string) bool {
	arguments := []string{"-an", "-vf", "scale=64:64," + toneMapping, "-frames:v", "1", "-f", "null", "-"}
	return runFFmpeg(ctx, path, arguments, func(time.Duration) {}) == nil
}

// embeddedSubtitles reads the best subtitle track that contains text. Tracks in the office's
// language come first, and complete tracks come before "forced" tracks, which only translate signs.
// If no track can be read, the result has only a note.
func embeddedSubtitles(ctx context.Context, path string, tracks []string) Imported {
	// A lower rank is better: the office's language subtracts 2, and "forced" adds 1.
	rank := func(track string) int {
		return strings.Count(track, "(forced)") - 2*len(trackPatterns[languageOf(ctx)].FindAllString(track, 1))
	}
	ranked := slices.SortedStableFunc(slices.Values(tracks), func(a, b string) int { return rank(a) - rank(b) })

	for _, track := range ranked {
		// "0:s:N" selects the file's Nth subtitle track, and -fs limits the output to 1 MB.
		cmd, err := media.FFmpeg(ctx, path, "-map", fmt.Sprint("0:s:", slices.Index(tracks, track)), "-fs", "1M", "-f", "srt", "-")
		if err != nil {
			break
		}
		text, _ := cmd.Output() // a track of pictures gives none
		if read, err := readSubtitles(text, textfile.UTF8); err == nil {
			return read
		}
	}
	return Imported{Notes: []phrase.Text{phrase.T("convert.note_subtitles")}}
}

// stillOf returns a frame that represents the film. It is taken a little way in, since films often
// begin with a fade.
func stillOf(film *media.Film) (Converted, error) {
	frame, err := film.Frame(min(film.Length/3, 5*time.Second))
	if err != nil {
		return Converted{}, fmt.Errorf("%w: %w", damagedFilm, err)
	}
	return encode(frame, true)
}

// These patterns match parts of ffmpeg's description of a file.
var (
	durationLine = regexp.MustCompile(`(?m)^  Duration: (\d+):(\d+):([\d.]+)`)               // "  Duration: 00:01:30.04"
	polishTrack  = regexp.MustCompile(`\(po?l\)`)                                            // "(pol)" or "(pl)"
	hdrTrack     = regexp.MustCompile(`arib-std-b67|smpte2084`)                              // the transfer curves HLG and PQ
	streamLine   = regexp.MustCompile(`(?m)^ {2,4}Stream #0:\S+ (Video|Audio|Subtitle): .*`) // "  Stream #0:1(pol): Audio: aac"
)

// probeFilm reads ffmpeg's description of its input, so that ffprobe need not be installed too.
func probeFilm(ctx context.Context, path string) (info filmInfo, err error) {
	cmd, err := media.FFmpeg(ctx, path)
	if err != nil {
		return info, err
	}

	output, err := cmd.CombinedOutput()       // it fails for want of an output
	if len(output) == 0 && ctx.Err() == nil { // it is blocked, or was copied without its libraries
		return info, fmt.Errorf("%w: %w", media.ErrNoFFmpeg, err)
	}

	if d := durationLine.FindSubmatch(output); d != nil {
		info.length, _ = time.ParseDuration(fmt.Sprintf("%sh%sm%ss", d[1], d[2], d[3]))
	}

	var streams []string
	for _, match := range streamLine.FindAllStringSubmatch(string(output), -1) {
		line, kind := match[0], match[1]
		if !strings.Contains(line, "(attached pic)") { // a song's cover is not a video
			streams = append(streams, kind)
		}
		if kind == "Subtitle" {
			info.subtitles = append(info.subtitles, line)
		}
		info.isHDR = info.isHDR || hdrTrack.MatchString(line)
	}
	info.hasSound = slices.Contains(streams, "Audio")

	switch {
	case !slices.Contains(streams, "Video") && info.hasSound:
		return info, soundOnly
	case !slices.Contains(streams, "Video"):
		return info, fmt.Errorf("%w: %s", damagedFilm, lastLine(string(output)))
	case info.length > maxFilmLength+time.Second:
		return info, longFilm
	}
	return info, nil
}

func lastLine(text string) string {
	text = strings.TrimSpace(text)
	return text[strings.LastIndexByte(text, '\n')+1:]
}

// transcode converts a film to the format of package media. Progress is in seconds of the film.
func transcode(ctx context.Context, path string, info filmInfo, progress func(done, total int)) ([]byte, error) {
	folder, err := os.MkdirTemp("", "okienko-film-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(folder)

	videoPath := filepath.Join(folder, "video")
	soundPath := filepath.Join(folder, "sound")
	arguments := slices.Concat([]string{"-loglevel", "fatal", "-progress", "pipe:1"}, videoOptions(info), outputOptions(videoPath))
	if info.hasSound {
		arguments = slices.Concat(arguments, soundOptions(), outputOptions(soundPath))
	}

	total := int(info.length/time.Second) + 1
	err = runFFmpeg(ctx, path, arguments, func(done time.Duration) { progress(min(int(done/time.Second), total), total) })
	if err != nil {
		return nil, err
	}

	video, err := os.ReadFile(videoPath)
	if err != nil {
		return nil, err
	}
	sound, err := os.ReadFile(soundPath)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	return media.JoinFilm(video, sound), nil
}

// runFFmpeg runs ffmpeg on a film. If the arguments ask for progress reports, it calls progress
// with the length that has been converted so far.
func runFFmpeg(ctx context.Context, path string, arguments []string, progress func(done time.Duration)) error {
	cmd, err := media.FFmpeg(ctx, path, arguments...)
	if err != nil {
		return err
	}

	var output strings.Builder
	cmd.Stderr = &output
	reports, err := cmd.StdoutPipe()
	err = errors.Join(err, cmd.Start())
	if err != nil {
		return err
	}

	lines := bufio.NewScanner(reports)
	for lines.Scan() {
		if value, ok := strings.CutPrefix(lines.Text(), "frame="); ok {
			frames, _ := strconv.Atoi(value)
			progress(time.Duration(frames) * media.FrameTime)
		}
	}

	err = cmd.Wait()
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if err != nil {
		return fmt.Errorf("%w: ffmpeg: %w: %s", damagedFilm, err, lastLine(output.String()))
	}
	return nil
}

// outputOptions returns ffmpeg's options for an output file. They end the file just past the
// limits, so that a film that hides its length is still refused.
func outputOptions(path string) []string {
	return []string{"-t", fmt.Sprint((maxFilmLength + 2*time.Second).Seconds()), "-fs", strconv.Itoa(signage.MaxFile), "file:" + path}
}

// toneMapping brings HDR, whose white is 203 cd/m² (ITU-R BT.2408), to an ordinary screen. Not every ffmpeg has zscale.
const toneMapping = "zscale=t=linear:npl=203,format=gbrpf32le,zscale=p=bt709,tonemap=mobius:param=0.6:desat=0:peak=5,zscale=t=bt709:m=470bg:r=tv,format=yuv420p"

// videoOptions returns ffmpeg's options for the video. If the film does not state its length, the
// bit rate is chosen for the longest film allowed.
func videoOptions(info filmInfo) []string {
	length := cmp.Or(info.length, maxFilmLength)
	colours := ":out_color_matrix=bt601:out_range=tv,format=yuv420p"
	if info.isHDR {
		colours = "," + toneMapping
	}

	// Choose a bit rate at which the video and the sound fill at most 95 % of the largest file.
	const bitBudget = 0.95 * 8 * signage.MaxFile
	rate := min(maxVideoRate, int(bitBudget/(length.Seconds()+1))-media.SoundBitRate)

	// Deinterlace, fix the frame rate, and shrink to square pixels and even sides of at least 16.
	// In ffmpeg's expressions, iw and ih are the input's size, and iw*sar is its width in square
	// pixels. factor is the largest scale, at most 1, at which both the longer and the shorter side fit.
	factor := fmt.Sprintf("min(1,min(%d/max(iw*sar,ih),%d/min(iw*sar,ih)))", media.FilmLongSide, media.FilmShortSide)
	filters := fmt.Sprintf("yadif=deint=interlaced,fps=%d:start_time=0:eof_action=pass,", time.Second/media.FrameTime) +
		fmt.Sprintf("scale=w='2*max(8,round(iw*sar*%[1]s/2))':h='2*max(8,round(ih*%[1]s/2))'", factor) +
		colours + ",setsar=1"

	// Take the first video stream that is not a cover picture (0:V:0). A key frame every 12 frames
	// (-g), about half a second, and no B-frames (-bf) bound the work of seeking and of catching up.
	return []string{"-map", "0:V:0", "-vf", filters, "-c:v", "mpeg1video", "-g", "12", "-bf", "0", "-qmin", "2",
		"-b:v", strconv.Itoa(rate), "-maxrate", strconv.Itoa(rate), "-bufsize", strconv.Itoa(rate), "-f", "mpeg1video"}
}

// soundOptions returns ffmpeg's options for the sound. They bring every film to the loudness of
// broadcasts (EBU R 128), so that no film startles the hall.
func soundOptions() []string {
	return []string{"-map", "0:a:0", "-af", "aresample=async=1:first_pts=0,loudnorm=I=-23", "-c:a", "mp2",
		"-ar", strconv.Itoa(sounds.Rate), "-ac", strconv.Itoa(sounds.Channels), "-b:a", strconv.Itoa(media.SoundBitRate), "-f", "mp2"}
}
