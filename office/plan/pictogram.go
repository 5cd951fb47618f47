package plan

// PictogramOf returns the name of the drawing on a tile of the kiosk's menu: its service's
// pictogram, or a group's own. It returns "" if there is none.
func (p *Plan) PictogramOf(tile MenuItem) string {
	if service, ok := p.Service(tile.Service); ok {
		return service.Pictogram
	}
	return tile.Pictogram
}

// checkPictogram checks only the form of a name. The rules do not know the drawings, so a new one needs no feature level.
func (c *checker) checkPictogram(owner, name string) {
	if !isID(name) {
		c.report(owner+".pictogram", NotAnID, "%q is not the name of a pictogram, such as identity-card", name)
	}
}
