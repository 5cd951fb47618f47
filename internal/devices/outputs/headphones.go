package outputs

import (
	"errors"
	"slices"
	"strings"
)

// Most sound cards play either to their socket or to HDMI. On a kiosk the socket wins whenever headphones may be in it.

// socketInUse returns a card's socket in which a resident may have headphones now, if any, and the profiles that play to it.
// One that cannot sense a plug always counts, unless the kiosk has a USB card for them, as in an accessible keypad.
func (m *mixer) socketInUse(c *card) (id string, profiles []profileName) {
	hasUSBCard := slices.ContainsFunc(m.cards, func(other *card) bool {
		return other.CardName != c.CardName && strings.Contains(other.CardName, ".usb-")
	})
	for _, port := range c.Ports {
		name := strings.ToLower(port.Name)
		isSocket := port.Direction == portIsOutput && (strings.Contains(name, "headphone") || strings.Contains(name, "headset"))
		if m.isKiosk && isSocket && (port.Available == portPlugged || port.Available != portUnplugged && !hasUSBCard) {
			return c.CardName + "/" + port.Name, port.Profiles
		}
	}
	return "", nil
}

// wakeHeadphones lets each socket in use play. If no loudspeaker of this computer was chosen, the profiles are left
// to the sound server, since nothing here would switch them back.
func (m *mixer) wakeHeadphones(chosen string) (err error) {
	if !slices.ContainsFunc(m.cards, func(c *card) bool { return strings.HasPrefix(chosen, c.CardName+"/") }) {
		return nil
	}
	for _, c := range m.cards {
		socket, _ := m.socketInUse(c)
		err = errors.Join(err, m.wake(socket))
	}
	return err
}
