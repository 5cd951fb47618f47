package power

import (
	"context"
	"log/slog"
	"time"

	"okienko/internal/sys/sleep"
)

// renewInterval is how often Hold asks anew, since Windows ends a request when somebody presses
// Sleep. It is well under a minute, the shortest idle time after which a computer sleeps.
const renewInterval = 20 * time.Second

// Hold keeps the computer awake until ctx is done. It logs the first refusal, and keeps trying.
func Hold(ctx context.Context, why string, log *slog.Logger) {
	hold(ctx, func() (func(), error) { return KeepAwake(why) }, log)
}

func hold(ctx context.Context, request func() (release func(), err error), log *slog.Logger) {
	release := func() {}
	hasWarned := false
	for ; ctx.Err() == nil; sleep.For(ctx, renewInterval) {
		next, err := request()
		switch {
		case err == nil:
			release() // only now, so that there is no gap
			release = next
		case !hasWarned:
			hasWarned = true
			log.Warn("this computer may fall asleep; turn sleep off in the system's settings", "error", err)
		}
	}
	release()
}
