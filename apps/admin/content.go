//go:build cgo

package main

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"okienko/apps/admin/convert"
	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/screens"
	"okienko/apps/admin/preview"
	"okienko/cluster"
	"okienko/cluster/filecache"
	"okienko/internal/sys/statefile"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textfile"
	"okienko/internal/window/appshell"
	"okienko/internal/window/keysheet"
	"okienko/office/signage"
)

// editor performs the side effects of the sections for content and screens. It stores unsaved work,
// draws previews, and converts files and uploads them to the office.
type editor struct {
	log    *slog.Logger
	data   string // the machine's data folder
	send   func(flow.Msg)
	drafts *statefile.File[content.Drafts]

	client     *cluster.Client
	cache      *filecache.Cache // has the files of unsaved work; nil if its folder cannot be used
	previews   *preview.Renderer
	thumbs     *preview.ThumbRenderer
	stopImport context.CancelFunc
}

func newEditor(s *appshell.Shell, send func(flow.Msg)) *editor {
	return &editor{
		log:        s.Log,
		data:       s.Machine.Data,
		send:       send,
		drafts:     statefile.Open[content.Drafts](s.Machine.Data, "manager-content"),
		stopImport: func() {},
	}
}

// start begins the work in the background. It must be called before perform.
func (e *editor) start(ctx context.Context, c *cluster.Client) {
	e.client = c

	cache, err := filecache.Open(filepath.Join(e.data, "manager-files"), c)
	fetch := func(context.Context, signage.File) ([]byte, error) { return nil, err } // without a cache, each fetch fails with the error of Open
	if err != nil {
		e.log.Warn("previews have no pictures", "error", err)
	} else {
		e.cache = cache
		fetch = cache.Fetch
		cache.Want(e.drafts.Read().Files())
		go cache.Run(ctx, func() {})
	}

	_ = os.RemoveAll(e.pastedFolder()) // left by a crash, if it exists at all
	e.previews = preview.NewRenderer(fetch)
	e.thumbs = preview.NewThumbRenderer(fetch)
	go e.thumbs.Run(ctx, func(d content.ThumbDrawn) { e.send(d) })
	go e.previews.Run(ctx, func(d content.PreviewDrawn) { e.send(d) })
}

// perform performs an intent of those sections, and reports whether it was one.
func (e *editor) perform(ctx context.Context, i flow.Intent) bool {
	switch i := i.(type) {
	case content.SaveDrafts:
		e.saveDrafts(i.Drafts)
	case content.DrawPreview:
		e.previews.Request(i)
	case content.DrawThumbs:
		e.thumbs.Request(i)
	case content.Paste:
		go e.paste(ctx)
	case screens.DrawAlert:
		go func() { e.send(drawAlert(i)) }()
	case content.PrepareImports:
		go e.prepareImports(ctx)
	case content.Import:
		e.stopImport()
		ctx, e.stopImport = context.WithCancel(ctx)
		go e.runImport(ctx, i)
	case content.CheckFiles:
		go func() { e.send(e.checkFiles(ctx, i)) }()
	case content.StopImport:
		e.stopImport()
	default:
		return false
	}
	return true
}

func (e *editor) prepareImports(ctx context.Context) {
	if err := convert.PreparePDF(ctx); err != nil && ctx.Err() == nil {
		e.log.Warn("PDF files may open slowly", "error", err)
	}
}

// saveDrafts stores the unsaved work on this computer, and keeps its files in the cache.
func (e *editor) saveDrafts(drafts content.Drafts) {
	err := e.drafts.Update(func(d *content.Drafts) { *d = drafts })
	if err != nil {
		e.log.Warn("unsaved content is not kept", "error", err)
	}
	if e.cache != nil {
		e.cache.Want(drafts.Files())
	}
	e.send(flow.DraftSaved{Failed: err != nil, Content: true})
}

// checkFiles asks which of check.Files no member within reach has. Before that, it uploads the
// files in check.Renew again from this computer's cache.
func (e *editor) checkFiles(ctx context.Context, check content.CheckFiles) content.FilesChecked {
	renewed := e.renew(ctx, check.Renew)
	missing, err := e.client.MissingFiles(ctx, check.Files)
	return content.FilesChecked{Missing: missing, Failed: err != nil, Renewed: renewed}
}

// renew uploads files to the office again. It skips a file that is not in the cache, and reports
// false if an upload fails or there is no cache.
func (e *editor) renew(ctx context.Context, files []signage.File) bool {
	if e.cache == nil {
		return false
	}
	for _, f := range files {
		data, err := e.cache.Get(f)
		if err != nil {
			continue
		}
		if _, err := e.client.PutFile(ctx, data); err != nil {
			return false
		}
	}
	return true
}

func droppedFiles(files []fyne.URI) (d content.FilesDropped) {
	for _, f := range files {
		d.Paths = append(d.Paths, filepath.FromSlash(f.Path()))
	}
	return d
}

// putFile hands a picture or film to the office.
type putFile func(context.Context, []byte) (signage.File, error)

// importFiles imports the files one by one, and sends their progress and the result. It sends no
// result if ctx is done first.
func importFiles(ctx context.Context, i content.Import, put putFile, send func(flow.Msg)) {
	done := content.Imported{Tag: i.Tag}
	i.Paths = expandFolders(i.Paths)
	for n, path := range i.Paths {
		progress := func(percent int) {
			// Each file has an equal share of the progress: halfway through the second of two files is 75 %.
			send(content.Progress{Tag: i.Tag, Name: filepath.Base(path), Percent: (100*n + percent) / len(i.Paths)})
		}
		fileCtx := convert.WithEncoding(convert.WithLanguage(ctx, i.Lang), i.Encodings[path])
		done.Files = append(done.Files, importFile(fileCtx, path, i.Zone, put, progress))
		if ctx.Err() != nil {
			return
		}
	}
	send(done)
}

// expandFolders replaces each folder that has pictures with those pictures, in the order of their
// names. Any other path stays as it is. From a folder it takes at most one picture more than an
// item can hold (signage.MaxMedia), so that the content editor notices the excess and says that
// some were left out.
func expandFolders(paths []string) (all []string) {
	for _, path := range paths {
		entries, _ := os.ReadDir(path) // a file has none
		entries = slices.DeleteFunc(entries, func(e os.DirEntry) bool { return e.IsDir() || !content.IsPicture(e.Name()) })
		if len(entries) == 0 {
			all = append(all, path)
		}
		for _, e := range entries[:min(len(entries), signage.MaxMedia+1)] {
			all = append(all, filepath.Join(path, e.Name()))
		}
	}
	return all
}

// importFile converts one file and uploads the resulting media. A failure is returned as a remark.
func importFile(ctx context.Context, path string, zone *time.Location, put putFile, progress func(percent int)) content.ImportedFile {
	const converting = 80 // per cent of the work; the rest is uploading
	name := filepath.Base(path)
	if keysheet.IsSheet(path) {
		return content.ImportedFile{Name: name, Remarks: []phrase.Text{phrase.T("editor.key_sheet")}}
	}
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		return content.ImportedFile{Name: name, Remarks: []phrase.Text{phrase.T("editor.no_pictures")}}
	}

	progress(0)
	read, err := convert.Import(ctx, path, zone, func(done, total int) { progress(converting * done / max(1, total)) })
	if ambiguous, ok := errors.AsType[*textfile.AmbiguousError](err); ok {
		return content.ImportedFile{Name: name, Path: path, Sample: ambiguous.Sample}
	}
	if err != nil {
		return content.ImportedFile{Name: name, Remarks: []phrase.Text{convert.ErrorText(err)}}
	}

	file := content.ImportedFile{
		Name:      name,
		Path:      path,
		Encoding:  read.Encoding,
		Kind:      read.Kind,
		Title:     read.Title,
		Data:      read.Data,
		Book:      read.Book,
		Remarks:   read.Notes,
		Subtitles: read.Subtitles,
	}
	for n, c := range read.Files {
		progress(converting + (100-converting)*n/len(read.Files))
		stored, err := put(ctx, c.Bytes)
		if err != nil {
			return content.ImportedFile{Name: name, Remarks: []phrase.Text{uploadFailure(err)}}
		}
		file.Media = append(file.Media, signage.Media{File: stored, Width: c.Width, Height: c.Height, Millis: c.Millis})
	}
	return file
}

// rotate uploads a copy of one of the office's pictures, turned clockwise.
func (e *editor) rotate(ctx context.Context, f signage.File) content.ImportedFile {
	failed := content.ImportedFile{Remarks: []phrase.Text{phrase.T("editor.no_picture")}}
	if e.cache == nil {
		return failed
	}
	data, err := e.cache.Fetch(ctx, f)
	if err != nil {
		return failed
	}

	turned, err := convert.RotateClockwise(data)
	if err != nil {
		return failed
	}
	stored, err := e.client.PutFile(ctx, turned.Bytes)
	if err != nil {
		return content.ImportedFile{Remarks: []phrase.Text{uploadFailure(err)}}
	}
	media := signage.Media{File: stored, Width: turned.Width, Height: turned.Height}
	return content.ImportedFile{Kind: signage.Picture, Media: []signage.Media{media}}
}

func uploadFailure(err error) phrase.Text {
	if refused, ok := errors.AsType[*cluster.RefusedError](err); ok {
		return phrase.T("refusal." + refused.Code)
	}
	return phrase.T("editor.not_uploaded")
}
