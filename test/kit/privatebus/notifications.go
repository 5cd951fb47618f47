package privatebus

import (
	"maps"
	"slices"
	"sync"

	"github.com/godbus/dbus/v5"
)

const notificationsName, notificationsPath = "org.freedesktop.Notifications", "/org/freedesktop/Notifications"

// Notifications stands in for a desktop that shows notifications, and reads markup in them.
type Notifications struct {
	bus Bus

	mu    sync.Mutex // guards what follows
	last  uint32
	shown map[uint32]string
}

// ServeNotifications offers that service on the bus.
func (b Bus) ServeNotifications() *Notifications {
	n := &Notifications{bus: b, shown: make(map[uint32]string)}
	b.Serve(n, notificationsName, notificationsPath, notificationsName)
	return n
}

// Shown returns the title and body of each open notification, with a new line between them.
func (n *Notifications) Shown() []string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.Sorted(maps.Values(n.shown))
}

// Click clicks the newest notification.
func (n *Notifications) Click() error {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.bus.Emit(notificationsPath, notificationsName+".ActionInvoked", n.last, "default")
}

// GetCapabilities is a method of the service.
func (*Notifications) GetCapabilities() ([]string, *dbus.Error) {
	return []string{"actions", "body", "body-markup"}, nil
}

// Notify is a method of the service.
func (n *Notifications) Notify(_ string, _ uint32, _, title, body string, _ []string, _ map[string]dbus.Variant, _ int32) (uint32, *dbus.Error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.last++
	n.shown[n.last] = title + "\n" + body
	return n.last, nil
}

// CloseNotification is a method of the service.
func (n *Notifications) CloseNotification(id uint32) *dbus.Error {
	n.mu.Lock()
	defer n.mu.Unlock()
	delete(n.shown, id)
	return nil
}
