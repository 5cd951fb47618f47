package cluster

import "okienko/internal/status/feed"

// These types are declared under internal/, so that the logic of a window can use them without
// importing network code. The aliases let other modules name them.
type (
	// News reports that the office has changed; see [ClientConfig].
	News = feed.Update
	// Contact reports whether the client's copy of the office is current; see [ClientConfig].
	Contact = feed.Contact
)

// NoTrouble is the Trouble of a [Contact] while nothing on the machine needs a person's attention.
const NoTrouble = feed.NoTrouble
