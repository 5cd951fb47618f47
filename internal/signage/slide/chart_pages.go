package slide

import "okienko/office/signage"

// rowsContinue reports whether a slide's rows may go on over several pages. A line and shares are one figure.
func rowsContinue(s signage.Slide) bool {
	c := s.Content
	return c.Kind != signage.Chart || c.Shape != signage.Line && c.Shape != signage.Shares
}
