package flow

// The account menu lets the user choose the window's language, contrast and zoom. The choices are
// stored on this computer, and not in the office.

// SavePreferences asks to store the window's language, contrast and zoom. They come back in
// [Config] at the next start.
type SavePreferences struct {
	Lang       string `json:"Lang"`
	Contrast   bool   `json:"Contrast"`             // the user has chosen high contrast
	NoContrast bool   `json:"NoContrast,omitempty"` // the user has turned it off; if neither is set, the system decides
	Zoom       int    `json:"Zoom,omitempty"`       // steps from the usual size
}

// zooms are the available sizes in per cent.
var zooms = []int{80, 90, 100, 110, 125, 150, 175, 200}

// defaultZoom is the index of 100 per cent in zooms.
const defaultZoom = 2

// clampZoom limits a number of steps from the default size to the range of zooms.
func clampZoom(steps int) int { return min(max(steps, -defaultZoom), len(zooms)-1-defaultZoom) }

// changePreferences handles a button for language, contrast or zoom. It returns false for any other ID.
func (m Model) changePreferences(id string) (_ Model, changed bool) {
	switch id {
	case zoomInID:
		m.zoom = clampZoom(m.zoom + 1)
	case zoomOutID:
		m.zoom = clampZoom(m.zoom - 1)
	case zoomResetID:
		m.zoom = 0
	default:
		m.prefs, changed = m.prefs.Pressed(id)
		return m, changed
	}
	return m, true
}

// onPreferencesChanged tells the sections of the new preferences, and has them stored.
func (m Model) onPreferencesChanged() (Model, []Intent) {
	m, intents := m.updateTabs(nil) // an empty message lets every section learn the window's language
	choice := m.prefs.Contrast.Choice
	save := SavePreferences{Lang: m.prefs.ChosenLanguage(), Contrast: choice.On, NoContrast: choice.Off, Zoom: m.zoom}
	return m, append(intents, save)
}
