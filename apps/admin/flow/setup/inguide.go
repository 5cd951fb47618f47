package setup

// InGuide reports whether a step of the guide is shown.
func (m Model) InGuide() bool { return m.nav.Current() == guidePlace }
