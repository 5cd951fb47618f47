package hallmessage

import (
	"slices"

	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// Notices returns the messages of the halls that the desk calls into, so that its clerk knows what
// residents have been told. A message that several of these halls show is listed once.
func Notices(w part.Env) (notices []viewmodel.Notice) {
	if w.Dialog.Kind == dialog.HallMessage { // the form lists the messages itself
		return nil
	}

	var listed []plan.Names
	for _, hall := range w.Office.Plan.Halls {
		message, isShown := w.Office.Message(hall.ID, w.Now)
		if !isShown || !callsInto(w, hall.ID) || slices.Contains(listed, message.Text) {
			continue
		}

		listed = append(listed, message.Text)
		notices = append(notices, viewmodel.Notice{
			Glyph:         "screen",
			Text:          phrase.T("desk.hall_shows", "Text", message.Text.In(w.Lang)),
			AlwaysVisible: true, // it may ask residents to leave
		})
	}
	return notices
}

// callsInto reports whether a hall shows the desk's calls, including those that it makes as a stand-in.
func callsInto(w part.Env, hall plan.HallID) bool {
	return slices.ContainsFunc(w.Desk().Services, func(id plan.ServiceID) bool {
		return w.Office.CallsInto(w.Seat.Desk, id, hall)
	})
}
