package device

import (
	"os"
	"path/filepath"

	"github.com/jfreymuth/pulse"
)

// findLoudspeaker checks for a loudspeaker with the sound service, or with the kernel if there is
// no service and none is named.
func findLoudspeaker() error {
	client, err := pulse.NewClient(pulse.ClientApplicationName("Okienko"), pulse.ClientTimeout(openTime))
	if err != nil {
		if outputs, _ := filepath.Glob("/dev/snd/pcmC*D*p"); len(outputs) > 0 && os.Getenv("PULSE_SERVER") == "" {
			return nil
		}
		return err
	}
	defer client.Close()
	sink, err := client.DefaultSink()
	if err != nil {
		return err
	}
	if isFallback(sink.ID()) {
		return errNone
	}
	return nil
}
