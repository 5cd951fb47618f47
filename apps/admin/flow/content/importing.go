package content

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// importState is the import under way.
type importState struct {
	Progress
	into   signage.ItemID // the work that was open, if any
	turned signage.File   // the picture that is being turned, if any
}

func (i importState) isRunning() bool { return i.Tag != 0 }

// awaitsFile reports whether a file is on its way into the work in the editor.
func (m *Model) awaitsFile() bool {
	return m.currentImport.isRunning() && m.currentImport.into == m.work.Item
}

func (m *Model) beginImport(paths []string) { m.startImport(Import{Paths: paths}) }

func (m *Model) startImport(i Import) {
	switch paths := i.Paths; {
	case len(paths) == 0:
	case len(m.writableUnits()) == 0:
		m.nav.Warn(phrase.T("editor.line_may_not_write"))
	case m.currentImport.isRunning():
		m.nav.Warn(phrase.T("editor.line_importing"))
	case len(paths) > signage.MaxMedia:
		m.nav.Warn(phrase.T("editor.line_many_files", "Most", strconv.Itoa(signage.MaxMedia)))
	default:
		m.seq++
		m.nav.Clear()
		name := paths[0][strings.LastIndexAny(paths[0], `/\`)+1:]
		m.currentImport, m.remarks = importState{Progress: Progress{Tag: m.seq, Name: name}, turned: i.Turn}, nil
		if m.nav.Contains(editPlace) {
			m.currentImport.into = m.work.Item
		}
		i.Tag = m.seq
		i.Zone, i.Lang = m.zone, m.plan.Language
		m.request(i)
	}
}

func (m *Model) stopImport() {
	if m.currentImport.isRunning() {
		m.currentImport = importState{}
		m.request(StopImport{})
	}
}

func (m *Model) onProgress(p Progress) {
	if p.Tag == m.currentImport.Tag {
		m.currentImport.Progress = p
	}
}

// importProgress shows the import under way. The user may go on writing meanwhile.
func (pb *pageBuilder) importProgress() {
	switch {
	case !pb.currentImport.isRunning() || !pb.Page.Line.Text.Empty():
	case pb.currentImport.Percent == 0: // a single page or picture has no steps to count
		pb.Page.Line.Text = phrase.T("editor.line_reading", "Name", pb.currentImport.Name)
	default:
		pb.Page.Line.Text = phrase.T("editor.line_progress", "Name", pb.currentImport.Name, "Percent", strconv.Itoa(pb.currentImport.Percent))
	}
}

// orStop returns a button that chooses a file, or in its place one that ends the import under way.
func (pb *pageBuilder) orStop(choose screen.Item) screen.Item {
	if pb.currentImport.isRunning() {
		return pb.button("stop", pb.stopImport)
	}
	return choose
}

// onImported puts the first file into the work that was open if it fits, and makes new items of the
// others. The last is opened, unless the user is writing something else by now.
func (m *Model) onImported(done Imported) {
	if done.Tag != m.currentImport.Tag {
		return
	}
	if m.currentImport.turned != (signage.File{}) {
		m.onTurned(done.Files[0])
		return
	}
	before := *m
	isWriting := m.work.Item != "" && !m.awaitsFile() || m.at() == returnPlace
	target, isOpen := m.unsavedWork(m.currentImport.into)
	if m.work.Item != "" && m.awaitsFile() {
		target, isOpen = m.work, true
	}
	m.currentImport = importState{}
	done.Files = m.attachSubtitles(done.Files, target.Post.Content)
	if target.Post.Content.Kind != signage.Document {
		done.Files = withPagesAsPosters(done.Files)
	}
	remarks := slices.DeleteFunc(slices.Clone(done.Files), func(f File) bool { return len(f.Remarks) == 0 })
	touched := []signage.ItemID{target.Item}
	for i, f := range withPicturesJoined(done.Files) {
		if i == 0 && isOpen && target.accepts(f) {
			m.openEditor(target)
		} else {
			m.beginItem(f.Kind)
			touched = append(touched, m.work.Item)
		}
		if f.Kind == signage.Gallery && (m.work.Item != target.Item || target.Post.Content.Kind != signage.Gallery) {
			m.work.Posters = pictureTitles(done.Files)
		}
		if m.takeFile(f) > 0 {
			remarks = append(remarks, File{Remarks: []phrase.Text{galleryFull()}})
		}
	}
	if isWriting {
		m.work, m.nav = before.work, before.nav
		m.focus, m.editedField = before.focus, before.editedField
	}
	m.remarks = remarks
	m.nav.Inform(m.waitingText(touched))
}

func galleryFull() phrase.Text {
	return phrase.T("editor.left_out", "Most", strconv.Itoa(signage.MaxMedia))
}

// waitingText names those of some items that wait in the list as unsaved work.
func (m *Model) waitingText(ids []signage.ItemID) phrase.Text {
	var titles []string
	for _, id := range ids {
		if w, waits := m.unsavedWork(id); waits && id != m.work.Item {
			titles = append(titles, m.say(titleOf(&w.Post)))
		}
	}
	if len(titles) == 0 {
		return phrase.Text{}
	}
	return phrase.T("editor.line_set_aside", "Titles", m.joinFew(titles))
}

// takeFile puts a file into the work in the editor, and returns for how many pictures there was no room.
func (m *Model) takeFile(f File) (left int) {
	if m.takeSubtitles(f) {
		return 0
	}
	c := &m.work.Post.Content
	had := c.Data.Table
	m.work.NewFile = len(had.Rows) > 0 || len(c.Media) > 0 && (c.Kind == signage.Picture || c.Kind == signage.Document)
	if m.level < signage.TimingLevel {
		f.Data = f.Data.BeforeTiming()
	}
	if m.level < signage.ContentLevel {
		f.Data.Events = signage.EarlyEvents(f.Data.Events)
	}
	c.Cropped = m.level >= signage.CropLevel && f.Kind != signage.Film && startsCropped(c, f.Media)
	becomesTable := f.Kind == signage.Table && !fits(c.Kind, f)
	left = fill(c, f)
	if becomesTable && m.work.StyleFollows {
		c.Style = m.firstStyle(*c, m.work.Unit)
	}
	m.takeTable(f, had)
	m.files.markPresent(signage.Content{Media: f.Media}.Files())
	if c.MainTitle() == "" && m.work.Typed["title"].Text == "" && c.Kind != signage.Notice {
		if c.Kind == signage.Events || c.Kind == signage.Contacts { // programs name such files, as in basic.ics
			f.Title = sayFor(c, kindName(c.Kind))
		}
		setText(m.mainText(&c.Title), f.Title, signage.MaxTitle)
		delete(m.work.Typed, "title")
		m.hideFileTitle()
	}
	delete(m.work.Typed, "alt")
	delete(m.work.Typed, contactLines)
	if m.work.List != "" && c.Kind != signage.Gallery && c.Kind != signage.Map { // the open row has been replaced
		m.closeRow()
	}
	m.markChanged()
	return left
}

// importRemarks shows what the last import has refused or left out.
func (pb *pageBuilder) importRemarks() {
	const maxShown = 3
	pb.UseColumn(&pb.Page.Top)
	for i, f := range pb.remarks {
		if i == maxShown-1 && len(pb.remarks) > maxShown {
			pb.Caution(phrase.T("editor.more_remarks", "More", strconv.Itoa(len(pb.remarks)-i)))
			return
		}
		text := i18n.SayAll(pb.win.Lang, f.Remarks)
		if !strings.Contains(text, f.Name) {
			text = f.Name + ": " + text
		}
		pb.Caution(phrase.Words(text))
	}
}

// withPicturesJoined returns the files that were read, with all pictures as one gallery if there are several.
func withPicturesJoined(files []File) (all []File) {
	gallery := -1
	for _, f := range files {
		switch {
		case f.Kind == "":
		case f.Kind == signage.Picture && gallery >= 0:
			all[gallery].Kind, all[gallery].Media = signage.Gallery, slices.Concat(all[gallery].Media, f.Media)
		case f.Kind == signage.Picture:
			gallery = len(all)
			fallthrough
		default:
			all = append(all, f)
		}
	}
	return all
}

// fits reports whether a kind can show a file as it is.
func fits(k signage.Kind, f File) bool {
	hasPictures := f.Kind != signage.Film && len(f.Media) > 0
	switch k {
	case signage.Notice, signage.Picture, signage.Map:
		return hasPictures && (len(f.Media) == 1 || k == signage.Map)
	case signage.Gallery:
		return hasPictures
	case signage.Chart:
		return f.Kind == signage.Table
	}
	return k == f.Kind
}

// accepts reports whether a file can go into the work without anything being lost: it fits, or the
// work has only words that every kind shows.
func (w Work) accepts(f File) bool {
	c := &w.Post.Content
	plain := len(c.Media) == 0 && c.At+c.Until == 0 && c.Timing.AsTyped+c.Place+w.Typed["at"].Text+w.Typed["place"].Text == ""
	replacesPoster := c.Kind == signage.Document && len(c.Media) == 1 && f.Kind == signage.Picture
	return fits(c.Kind, f) || replacesPoster || plain && (c.Kind == signage.Notice || c.Kind == signage.Picture || c.Kind == signage.Document)
}

// fill puts a file into content that takes it, and returns for how many pictures there was no room.
func fill(c *signage.Content, f File) (left int) {
	if !fits(c.Kind, f) {
		c.Kind, c.Untitled = f.Kind, c.Untitled && isPictorial(f.Kind)
		c.Closes = false
	}
	f.Media = slices.Clone(f.Media)
	for i, one := range f.Media { // a file that is added again keeps its words
		if was := slices.IndexFunc(c.Media, func(m signage.Media) bool { return m.File == one.File }); was >= 0 {
			f.Media[i] = c.Media[was]
		}
	}
	switch c.Kind {
	case signage.Gallery:
		for _, one := range f.Media { // adding a lost picture again brings back its file, not a second page
			if !slices.Contains(c.Files(), one.File) {
				c.Media = append(c.Media, one)
			}
		}
	case signage.Map:
		c.Media = f.Media[:1]
	default:
		c.Media, c.Data = f.Media, f.Data
	}
	left = len(c.Media) - signage.MaxMedia
	c.Media = c.Media[:min(len(c.Media), signage.MaxMedia)]
	return left
}
