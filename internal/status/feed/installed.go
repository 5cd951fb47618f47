package feed

// Installed names the version that a restart of this window would run. Version is empty if there is no other.
type Installed struct{ Version string }
