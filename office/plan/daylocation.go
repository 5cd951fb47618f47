package plan

// LocationFor is DeskLocation for a desk that serves one service, which may have moved alone.
func (d Day) LocationFor(desk Desk, id ServiceID) Location {
	desk = d.LocatedFor(desk, id)
	return Location{desk.Room, desk.Floor}
}
