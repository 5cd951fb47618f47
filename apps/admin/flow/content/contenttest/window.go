// Package contenttest runs Management against the real rules of a small office with screens, for
// tests of the section for content. A [Window] plays the user, and stands in for the disk, the
// clipboard, the converters and the code that draws.
package contenttest

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"image"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/content"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/signin"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Zone is the office's time zone.
var Zone = time.FixedZone("CET", 3600)

// Morning is when the window opens: Monday, 23 November 2026, 10:42.
var Morning = queue.At(time.Date(2026, 11, 23, 10, 42, 0, 0, Zone))

// The people of the culture centre, named after their roles.
const (
	Editor   plan.PersonID = "editor"
	Author   plan.PersonID = "author"
	Approver plan.PersonID = "approver"
)

const pin = "735281"

// Window is a window of Management together with its office. It performs each intent at once,
// unless DefersIntents is set.
type Window struct {
	Model     flow.Model
	State     *office.State
	Now       queue.Moment
	Touches   int            // counts every press, pick and filled field
	Saved     content.Drafts // what is on the disk
	Draws     []content.DrawPreview
	Dialog    page.ChooseFile // the last file dialog that was opened
	Closed    bool
	LostFiles []signage.File // what the members have dropped

	Preparations int // counts the requests of content.PrepareImports

	Templates  content.Templates // takes effect at the next Restart
	Clipboard  content.Pasted
	ThumbSpecs []content.ThumbSpec // every thumbnail that was drawn

	EndAnswer string // the button that Press goes on to if the editor asks for an end; "" leaves the question open

	StopsAtPreview bool // Press does not go on publishing when the editor shows a slide that an answer has changed

	DefersIntents bool // intents wait for RunPendingIntents

	t       testing.TB
	seq     uint64
	waiting []flow.Intent
}

// Open returns a window of an office that has a culture centre with two screens and a sports centre
// with one. If guarded, its people have PINs.
func Open(t testing.TB, guarded bool) *Window {
	w := OpenEmpty(t)
	p := officetest.Plan(officetest.WithPeople)
	p.Units = []plan.Unit{
		{ID: "gok", Name: plan.Names{PL: "Gminny Ośrodek Kultury", EN: "Culture Centre", UK: "Центр культури"}, Colour: "purple"},
		{ID: "cs", Name: plan.Names{PL: "Centrum Sportu", EN: "Sports Centre", UK: "Центр спорту"}, Colour: "green"},
	}
	names := map[plan.PersonID]string{Editor: "Redakcja", Author: "Pracownia", Approver: "Dyrekcja"}
	for _, id := range []plan.PersonID{Editor, Author, Approver} {
		p.People = append(p.People, plan.Person{ID: id, Name: names[id], Grants: []plan.Grant{{Role: plan.RoleID(id), Units: []plan.UnitID{"gok"}}}})
	}

	w.State = office.New()
	w.ApplyCommand(queue.AdoptPlan{Plan: p})
	w.AddScreen("foyer", "Foyer", "gok", signage.UsualPanel)
	w.AddScreen("library", "Biblioteka", "gok", signage.Panel{Width: 1080, Height: 1920, Diagonal: 1092, Distance: 4000})
	w.AddScreen("pool", "Pływalnia", "cs", signage.UsualPanel)

	if guarded {
		w.ApplyCommand(people.ShareSecret{For: people.ForPINs, Secret: people.Secret{ID: strings.Repeat("a", 32), To: []string{"age"}, Box: []byte("box")}})
		for _, id := range []plan.PersonID{"zofia", Editor, Author, Approver} {
			w.ApplyCommand(officetest.SetPIN(id, w.State.People.Pepper.ID, pin))
		}
		for i := range w.State.People.PINs {
			w.State.People.PINs[i].Given = false
		}
	}

	w.Restart()
	return w
}

// OpenEmpty returns a window of an office without units, screens or people.
func OpenEmpty(t testing.TB) *Window {
	w := &Window{t: t, State: office.New(), Now: Morning, EndAnswer: "end_month"}
	w.ApplyCommand(queue.AdoptPlan{Plan: officetest.Plan()})
	w.Restart()
	return w
}

// AddScreen adds a screen, of which the window learns at Restart.
func (w *Window) AddScreen(id signage.ScreenID, name string, unit plan.UnitID, panel signage.Panel) {
	w.State.Machines.Machines = append(w.State.Machines.Machines, machines.Machine{ID: machines.ID(id), Name: name, Role: machines.Hall})
	w.State.Signage.Screens = append(w.State.Signage.Screens, signage.Screen{ID: id, Panel: panel, Settings: signage.Settings{Unit: unit, Layout: signage.ContentAlone}})
}

// Restart starts the window anew, with the drafts that it has saved.
func (w *Window) Restart() {
	w.State.Machines.Level = office.Level
	w.State.People.SignedIn = nil
	w.Closed = false
	if len(w.State.Machines.Machines) == 0 || w.State.Machines.Machines[0].ID != "a" {
		w.State.Machines.Machines = append([]machines.Machine{{ID: "a", Name: "Biuro", Role: machines.Admin, Keeps: true}}, w.State.Machines.Machines...)
	}

	// The drafts are read back as they are from the disk.
	var drafts content.Drafts
	stored, err := json.Marshal(w.Saved)
	if err == nil {
		err = json.Unmarshal(stored, &drafts)
	}
	if err != nil {
		w.t.Fatal(err)
	}

	w.Model = flow.New(flow.Config{Languages: []string{"pl", "en", "uk"}, Zone: Zone, Self: "a", ContentDrafts: drafts, Templates: w.Templates})
	w.Send(feed.Tick{Now: w.Now}, feed.Contact{Current: true}, flow.ClientNamed{Client: "w"}, feed.Update{State: w.State, Now: w.Now})
}

// ApplyCommand applies a command of somebody else, and tells the window.
func (w *Window) ApplyCommand(c office.Command) {
	w.t.Helper()
	if r := w.apply(office.Envelope{Client: "member", Own: true, Command: c}).Refusal; r != nil {
		w.t.Fatalf("%s is refused: %v", c.Kind(), r)
	}
}

func (w *Window) apply(e office.Envelope) office.Answer {
	w.seq++
	e.At, e.Seq, e.Level = w.Now, w.seq, office.Level
	a := w.State.Apply(e).Answer
	if w.State.Machines.Level != 0 {
		w.Send(feed.Update{State: w.State, Now: w.Now})
	}
	return a
}

// Send passes messages to the window and performs its intents.
func (w *Window) Send(msgs ...flow.Msg) {
	for _, msg := range msgs {
		var intents []flow.Intent
		w.Model, intents = flow.Update(w.Model, msg)
		w.waiting = append(w.waiting, intents...)
		if !w.DefersIntents {
			w.RunPendingIntents()
		}
	}
}

// RunPendingIntents performs the intents that wait, and clears DefersIntents.
func (w *Window) RunPendingIntents() {
	w.DefersIntents = false
	for len(w.waiting) > 0 {
		i := w.waiting[0]
		w.waiting = w.waiting[1:]
		w.perform(i)
	}
}

// PendingIntents returns the intents that DefersIntents holds back.
func (w *Window) PendingIntents() []flow.Intent { return w.waiting }

// perform carries out an intent, and sends its result to the window.
func (w *Window) perform(i flow.Intent) {
	send := func(tag string, c office.Command) {
		w.Send(feed.Answered{Tag: tag, Answer: w.apply(office.Envelope{Origin: "a", Client: "w", Command: c})})
	}
	switch i := i.(type) {
	case feed.Send:
		send(i.Tag, i.Command)
	case signin.Prove:
		send(i.Tag, officetest.SignIn(i.PIN, i.PIN.Person, "a", "w", i.Digits))
	case content.SaveDrafts:
		w.Saved = i.Drafts
		w.Send(flow.DraftSaved{Content: true})
	case content.DrawPreview:
		w.Draws = append(w.Draws, i)
		w.Send(content.PreviewDrawn{Tag: i.Tag, Image: image.NewGray(image.Rect(0, 0, 16, 9))})
	case content.DrawThumbs:
		for _, s := range i.Specs {
			w.ThumbSpecs = append(w.ThumbSpecs, s)
			w.Send(content.ThumbDrawn{Tag: s.Tag, Image: image.NewGray(image.Rect(0, 0, 16, 9))})
		}
	case content.Paste:
		w.Send(w.Clipboard)
	case page.ChooseFile:
		w.Dialog = i
	case content.PrepareImports:
		w.Preparations++
	case content.Import:
		done := content.Imported{Tag: i.Tag}
		if i.Rotate.Sum != "" {
			i.Paths = []string{i.Rotate.Sum + ".jpg"}
		} else if i.Data != nil {
			i.Paths = []string{i.Paths[0] + ".jpg"}
		} else if path.Ext(i.Paths[0]) == "" { // a folder
			i.Paths = []string{"a.jpg", "b.jpg"}
		}

		for _, p := range i.Paths {
			f := read(path.Base(p))
			w.hand(signage.Content{Media: f.Media}.Files())
			done.Files = append(done.Files, f)
		}
		w.Send(done)
	case content.CheckFiles:
		w.hand(i.Renew)
		w.Send(content.FilesChecked{Missing: w.LostFiles, Renewed: true})
	case flow.CloseWindow:
		w.Closed = true
	}
}

// hand uploads files, so that they are no longer lost.
func (w *Window) hand(files []signage.File) {
	w.LostFiles = slices.DeleteFunc(slices.Clone(w.LostFiles), func(f signage.File) bool { return slices.Contains(files, f) })
}

// read makes up a file's content from its name. The extension decides the kind.
func read(name string) content.ImportedFile {
	title, ending, _ := strings.Cut(name, ".")
	picture := func(of string) signage.Media {
		return signage.Media{File: signage.File{Sum: fmt.Sprintf("%x", sha256.Sum256([]byte(of))), Size: 1000}, Width: 1600, Height: 1000}
	}

	f := content.ImportedFile{Name: name, Title: title}
	switch ending {
	case "jpg":
		f.Kind, f.Media = signage.Picture, []signage.Media{picture(name)}
	case "upright.jpg":
		f.Kind, f.Media = signage.Picture, []signage.Media{picture(name)}
		f.Media[0].Height = 2260
	case "pdf":
		f.Kind, f.Media = signage.Document, []signage.Media{picture(name + "1"), picture(name + "2")}
	case "1.pdf": // of one page
		f.Kind, f.Media = signage.Document, []signage.Media{picture(name)}
	case "srt":
		f.Subtitles = []signage.Cue{{From: 50, Until: 2000, Text: "Dzień dobry.\n" + name}}
	case "mp4":
		f.Kind, f.Media = signage.Film, []signage.Media{picture(name), picture(name + "still")}
		f.Media[0].Millis = 5000
	case "vcf":
		f.Kind, f.Data.Contacts = signage.Contacts, []signage.Contact{{Name: "Anna Nowak"}}
	case "csv", "xlsx":
		f.Kind, f.Book = signage.Table, book(name)
	default:
		f.Remarks = []phrase.Text{phrase.T("editor.not_uploaded")}
	}

	return f
}

// Advance lets time pass.
func (w *Window) Advance(d time.Duration) {
	w.Now = w.Now.Add(d)
	w.Send(feed.Tick{Now: w.Now})
}

func (w *Window) touch(msg flow.Msg) {
	w.Touches++
	w.Send(msg)
}

// HasControl reports whether the page has a button or a block.
func (w *Window) HasControl(id string) bool {
	p := w.Model.Page()
	_, button := p.Item(id)
	_, block := p.Block(id)
	return button || block
}

func (w *Window) must(id string) {
	w.t.Helper()
	if !w.HasControl(id) {
		w.t.Fatalf("page %s has no %q; it says: %s", w.Model.Page().Name, id, w.Text())
	}
}

// namedEnd is the button for the first end that an item's text names.
const namedEnd = "end_date0"

// Press presses buttons. If the editor then asks for an end, Press answers with EndAnswer, or with
// the date that the text names if EndAnswer is not offered. If an answer changes the slide, Press
// then presses the main button again.
func (w *Window) Press(ids ...string) {
	w.t.Helper()
	for _, id := range ids {
		w.must(id)
		mayAnswer := w.EndAnswer != "" && !w.HasControl(w.EndAnswer)
		wasAsked := w.HasControl(namedEnd)
		w.touch(page.Pressed{ID: id})
		switch {
		case mayAnswer && w.HasControl(w.EndAnswer):
			w.touch(page.Pressed{ID: w.EndAnswer})
		case mayAnswer && !wasAsked && w.HasControl(namedEnd): // the words name a later day
			w.touch(page.Pressed{ID: namedEnd})
		}
		if p := w.Model.Page(); p.Line.Text.Key == "editor.line_new_preview" && !w.StopsAtPreview {
			w.touch(page.Pressed{ID: p.Buttons[len(p.Buttons)-1].ID})
		}
	}
}

// Type fills fields, given as IDs and texts in turn.
func (w *Window) Type(pairs ...string) {
	w.t.Helper()
	for i := 0; i < len(pairs); i += 2 {
		w.must(pairs[i])
		w.touch(page.Typed{ID: pairs[i], Text: pairs[i+1]})
	}
}

// Pick picks the row of a list whose ID is row, or whose text begins with row.
func (w *Window) Pick(list, row string) {
	w.t.Helper()
	p := w.Model.Page()
	b, _ := p.Block(list)
	for _, r := range b.Rows {
		if r.ID == row || strings.HasPrefix(i18n.Localize(p.Lang, r.Text), row) {
			w.touch(page.Picked{ID: list, Row: r.ID})
			return
		}
	}
	w.t.Fatalf("list %q has no %q; the page says: %s", list, row, w.Text())
}

// ChooseImportance chooses how the edited item is shown, such as "urgent". It opens the editor's
// first tab if the control is not on the page.
func (w *Window) ChooseImportance(name string) {
	w.t.Helper()
	if !w.HasControl("importance") {
		w.Press("part_content")
	}

	b, _ := w.Model.Page().Block("importance")
	option := slices.IndexFunc(b.Options, func(label phrase.Text) bool { return label.Key == "editor.importance."+name })
	if option < 0 {
		w.t.Fatalf("the editor does not offer the importance %q; the page says: %s", name, w.Text())
	}
	w.touch(page.Chose{ID: "importance", Option: option})
}

// TickScreens ticks or unticks a row in the choice of screens, on the editor's first tab.
func (w *Window) TickScreens(row string) {
	w.t.Helper()
	w.Press("part_content")
	w.Pick("audience", row)
}

// Edit opens an item of the list, as Enter does.
func (w *Window) Edit(row string) {
	w.t.Helper()
	w.Pick("items", row)
	w.Send(page.Opened{ID: "items"})
}

// ChooseFile answers the file dialog.
func (w *Window) ChooseFile(path string) {
	w.touch(page.FileChosen{ID: w.Dialog.ID, Path: path})
}

// SignIn signs a person in, after signing out whoever is there.
func (w *Window) SignIn(who plan.PersonID) {
	w.t.Helper()
	if w.HasControl("sign_out") {
		w.Press("sign_out")
	}
	if w.HasControl("pin") { // the window asks for the last person's PIN
		w.Press("back")
	}
	if w.HasControl("names") {
		w.Pick("names", string(who))
	}
	w.Type("pin", pin)
	w.Press("next")
}

// Text returns all that the page says.
func (w *Window) Text() string {
	p := w.Model.Page()
	all := []phrase.Text{p.Title, p.Line.Text, p.Bar}
	for _, b := range p.Blocks() {
		all = append(all, b.Text, phrase.Literal(b.Value), b.Error)
		for _, r := range b.Rows {
			if b.Kind == page.Select && !r.On {
				continue
			}
			all = append(all, r.Text)
			for _, c := range r.Cells {
				all = append(all, c.Text)
			}
			all = append(all, r.Detail, r.End)
		}
	}
	return i18n.LocalizeAll(p.Lang, all)
}

// WantText checks that the page says each of some texts.
func (w *Window) WantText(texts ...string) {
	w.t.Helper()
	for _, text := range texts {
		if !strings.Contains(w.Text(), text) {
			w.t.Fatalf("page %s does not say %q, but: %s", w.Model.Page().Name, text, w.Text())
		}
	}
}

// Item returns the item whose newest edition has a title.
func (w *Window) Item(title string) signage.Item {
	w.t.Helper()
	for _, i := range w.State.Signage.Items {
		if i.Edition().Content.Title.PL == title {
			return i
		}
	}
	w.t.Fatalf("the office has no %q; the page says: %s", title, w.Text())
	return signage.Item{}
}

// ShownTitle returns the title that a screen shows now, or "".
func (w *Window) ShownTitle(id signage.ScreenID) string {
	screen, _ := w.State.Signage.Screen(id)
	if s := w.State.Signage.What(signage.Query{Screen: screen, At: w.Now, Zone: Zone}).Slide; s != nil {
		return s.Content.Title.PL
	}
	return ""
}
