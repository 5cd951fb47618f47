package device

import (
	"os"
	"path/filepath"
)

// findLoudspeaker checks for a loudspeaker with the sound service, or with the kernel if there is
// no service and none is named.
func findLoudspeaker() error {
	s, err := dialServer()
	if err != nil {
		if outputs, _ := filepath.Glob("/dev/snd/pcmC*D*p"); len(outputs) > 0 && os.Getenv("PULSE_SERVER") == "" {
			return nil
		}
		return err
	}
	return s.findDefault()
}
