package feed

// Deprecated: use [Contact.ViaOtherMembers].
func (c Contact) Carried() bool { return c.ViaOtherMembers() }
