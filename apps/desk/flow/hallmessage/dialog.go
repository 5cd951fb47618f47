package hallmessage

import (
	"cmp"
	"slices"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/periodtext"
	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The dialog has a text field for each language, a duration, and a list of halls. Three pieces of
// state are independent of each other:
//   - input.Halls holds the ticked halls, which will get the message.
//   - Dialog.Focus is the ID of the field that receives typing.
//   - Dialog.IsSelected says that the list's row at Dialog.Cursor is highlighted. The desk's shared
//     dialog code sets both, through Dialog.Select, on an arrow key or a click on a row.
//
// Enter ticks or unticks the highlighted hall, and sends the message if no hall is highlighted. So
// this file clears IsSelected whenever the clerk is done with the list: after a tick, on typing, and
// on moving to another language. The next Enter then sends.

// maxLength is the queue's limit on a message, in characters.
const maxLength = 140

// Truncate shortens a message to the length that the queue accepts.
func Truncate(text string) string {
	if runes := []rune(text); len(runes) > maxLength {
		return string(runes[:maxLength])
	}
	return text
}

// typedMessage returns the typed message in all languages.
func typedMessage(w part.Env) plan.Names {
	text := inputOf(w).Translations
	*text.At(w.OfficeLang()) = w.Dialog.Text
	return text
}

// fieldID returns the ID of a language's field. The office's language uses the dialog's own field.
func fieldID(w part.Env, lang string) string {
	if lang == w.OfficeLang() {
		return viewmodel.DialogFieldID
	}
	return "text_" + lang
}

// nextLanguage gives the keyboard to the next language's field.
func nextLanguage(w part.Env) {
	all := w.OfficeLanguages()
	at := max(0, slices.IndexFunc(all, func(lang string) bool { return fieldID(w, lang) == w.Dialog.Focus }))
	w.FocusOn(fieldID(w, all[(at+1)%len(all)]))
	w.Dialog.IsSelected = false
	w.Status = part.Status{}
}

func lengthError(text string) phrase.Text { return part.TooLongText(text, Truncate(text)) }

// openOrSend opens the dialog with this desk's halls ticked. A second press sends the message.
func openOrSend(w part.Env) []part.Intent {
	if w.Dialog.Kind == dialog.HallMessage {
		return sendMessage(w)
	}

	w.OpenDialog(dialog.HallMessage, "")
	if w.Dialog.HasInput() { // OpenDialog has restored a draft, with its halls
		return nil
	}

	halls := slices.Clone(w.Desk().Halls)
	if len(halls) == 0 {
		halls = allHalls(w)
	}
	w.EditInput(func(in *input) { in.Halls = halls })
	return nil
}

func allHalls(w part.Env) []plan.HallID {
	var all []plan.HallID
	for _, h := range w.Office.Plan.Halls {
		all = append(all, h.ID)
	}
	return all
}

// hallChoices returns the rows of the list: every hall with its current message. They are in the
// order of allHalls, so Dialog.Cursor is an index into both.
func hallChoices(w part.Env) []viewmodel.Choice {
	var all []viewmodel.Choice
	for _, h := range w.Office.Plan.Halls {
		c := viewmodel.Choice{
			ID:     string(h.ID),
			Glyph:  "screen",
			Text:   phrase.Literal(h.Name.In(w.Lang)),
			Detail: phrase.T("desk.shows_nothing"),
			On:     slices.Contains(inputOf(w).Halls, h.ID),
		}
		if shown, ok := w.Office.Message(h.ID, w.Now); ok {
			c.Detail = phrase.Literal(shown.Text.In(w.Lang))
			c.End = phrase.T("desk.message_today")
			if shown.Until != 0 && shown.Until != periodtext.EndOfDay(w.Now, w.Zone) {
				c.End = phrase.T("desk.parked_until", "Time", w.FormatTime(shown.Until))
			}
		}
		all = append(all, c)
	}
	return all
}

// toggleHall ticks or unticks the highlighted hall, and ends the highlight.
func toggleHall(w part.Env) {
	all := allHalls(w)
	if w.Dialog.Cursor >= len(all) {
		return
	}

	list := slices.Clone(inputOf(w).Halls)
	if i := slices.Index(list, all[w.Dialog.Cursor]); i >= 0 {
		list = slices.Delete(list, i, i+1)
	} else {
		list = append(list, all[w.Dialog.Cursor])
	}
	w.EditInput(func(in *input) { in.Halls = list })
	w.Dialog.IsSelected = false
}

// accept handles Enter. It toggles the highlighted hall, or sends the message if there is none.
func accept(w part.Env) []part.Intent {
	if w.Dialog.IsSelected {
		toggleHall(w)
		return nil
	}
	return sendMessage(w)
}

// sendMessage sends the message to the ticked halls, or shows what is missing or too long.
func sendMessage(w part.Env) []part.Intent {
	text := typedMessage(w)
	switch {
	case text.Only(w.OfficeLang()) == "":
		w.FocusOnDialogField()
		w.Status = part.WarningStatus("deskforms.no_text")
		return nil
	case len(inputOf(w).Halls) == 0:
		w.Status = part.WarningStatus("deskforms.no_hall")
		return nil
	}

	for _, lang := range w.OfficeLanguages() {
		if !w.CheckField(fieldID(w, lang), lengthError(text.Only(lang))) {
			return nil
		}
	}

	until := cmp.Or(durationEnd(w), periodtext.EndOfDay(w.Now, w.Zone))
	var all []office.Command
	for _, id := range inputOf(w).Halls {
		all = append(all, queue.ShowMessage{Hall: id, Text: text, Until: until})
	}
	return w.Send(all...)
}

// hallsWithMessage returns the ticked halls that show a message.
func hallsWithMessage(w part.Env) []plan.HallID {
	return slices.DeleteFunc(slices.Clone(inputOf(w).Halls), func(id plan.HallID) bool {
		_, shown := w.Office.Message(id, w.Now)
		return !shown
	})
}

// clearMessages clears the messages of the ticked halls.
func clearMessages(w part.Env) []part.Intent {
	var all []office.Command
	for _, id := range hallsWithMessage(w) {
		all = append(all, queue.ClearMessage{Hall: id})
	}
	return w.Send(all...)
}

// form asks for the message, its duration and its halls.
func form(w part.Env, f *part.Form) {
	f.Page.Title = phrase.T("deskforms.message")
	text := typedMessage(w)
	for _, lang := range w.OfficeLanguages() {
		// The function below stores a translation. The text in the office's language is
		// Dialog.Text, which the desk's shared dialog code stores.
		field := f.Field(fieldID(w, lang), phrase.T("desk.message_in."+lang), text.Only(lang), func(typed string) {
			w.EditInput(func(in *input) { *in.Translations.At(lang) = typed })
			w.Dialog.IsSelected = false
		})
		field.KeepsTextOnFocus = true
		field.Error = lengthError(field.Value)
		if lang != w.OfficeLang() {
			field.Empty = phrase.T("deskforms.optional")
		}
	}

	f.Select("duration", "desk.do.lasting", durationOptions(w))
	f.Choices() // only places the list; its rows come from hallChoices, through Prompt
	f.Keys(action.MessageLanguage, action.Duration)

	if remove := w.Button(action.ClearMessage); !remove.Off {
		f.Buttons(remove)
	}
	if w.Dialog.IsSelected {
		f.Buttons(w.AcceptButton("desk.do.tick"))
	} else {
		f.Buttons(w.AcceptButton("desk.do.show"))
	}
}
