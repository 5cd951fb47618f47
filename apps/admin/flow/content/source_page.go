package content

import (
	"okienko/apps/admin/flow/sourceform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// A source is an outside address, such as a news feed or a spreadsheet, that fills items with data.
// Several items may share one, so it is saved in the office by itself, and at once. This file opens
// the source's form, which package sourceform builds, and saves it. The edited item waits meanwhile.

func (ov *officeView) sourceOffice() sourceform.Env {
	return sourceform.Env{Plan: ov.plan, Sources: ov.signage.Sources, Items: ov.signage.Items}
}

// sourceButtons adds the buttons that edit the item's source and add a new one, if the user may.
func (pb *sourcePages) sourceButtons(source signage.Source, hasSource bool) {
	var buttons []screen.Item
	offer := func(id, label string, o signage.Origin, form func() sourceform.Form) {
		if pb.office.env.Forbids(signage.SetSource{Origin: o}) == nil {
			buttons = append(buttons, pb.Button(id, phrase.T(label), func() {
				*pb.form = form()
				pb.route.open(pageSource)
			}))
		}
	}

	label := "feeds.do_first"
	if hasSource {
		offer("source_edit", "feeds.do_edit", source.Origin, func() sourceform.Form { return sourceform.Edit(source.Origin) })
		label = "screens.page.source_add"
	}
	offer("source_add", label, signage.Origin{Unit: pb.editor.buffer.Unit}, func() sourceform.Form {
		return sourceform.New(pb.office.sourceOffice(), pb.editor.buffer.Edition.Content.Kind, signage.SourceID(pb.ids.newID()), pb.editor.buffer.Unit)
	})
	pb.Actions("source_actions", buttons...)
	if len(buttons) == 0 && !hasSource {
		pb.SmallPrint(phrase.T("feeds.ask_editor"))
	}
}

func (pb *sourcePages) sourcePage() {
	pb.Page.Subtitle = sourceform.FormatName(pb.form.Format)
	pb.Page.Focus = pb.form.Build(pb.Builder, pb.office.sourceOffice())
	save := pb.Button("source_save", phrase.T("screens.do_save"), func() {
		if c, ok := pb.form.Save(); ok {
			pb.sender.send(c, pb.editor.buffer.Ref, phrase.T("screens.line_source_saved"))
		}
	})

	key := page.ForwardKey
	if _, known := pb.office.signage.Source(pb.form.ID); known {
		pb.SmallPrint(phrase.T("feeds.shared"))
		key = mainKey // not Enter, since changing an existing source changes what screens show
	}
	if r := pb.office.env.Forbids(signage.SetSource{Origin: pb.form.Origin}); r != nil {
		pb.Warning(refusal.Text(r))
		save.Off = true
	}

	pb.FooterButton(pb.Back(pb.route.back), page.BackKey)
	pb.PrimaryButton(save, key)
}

// sourceSaver returns a function that saves a change of a source at once, or nil if the user may
// not change it.
func (pb *sourcePages) sourceSaver(source signage.Source) func(signage.Origin) {
	if pb.office.env.Forbids(signage.SetSource{Origin: source.Origin}) != nil {
		return nil
	}
	return func(o signage.Origin) {
		pb.sender.send(signage.SetSource{Origin: o}, pb.editor.buffer.Ref, phrase.T("screens.line_source_saved"))
	}
}

// onSourceSaved returns to the item for which a source was made, unless the user has left it.
func (sv *saver) onSourceSaved(done job, id signage.SourceID) {
	if done.by != sv.office.owner || sv.editor.buffer.Item != done.item.Item {
		return
	}
	if sv.route.current() == pageSource {
		sv.route.back()
	}
	if done.isFromEditor && sv.editor.buffer.Edition.Content.Source != id {
		*sv.editor.buffer = sv.editor.buffer.clone() // the stored draft shares its map
		sv.editor.setSource(id)
	}
	sv.route.nav.Inform(done.notice)
}
