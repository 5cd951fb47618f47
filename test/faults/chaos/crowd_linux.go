package chaos

import (
	"context"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/internal/status/feed"
	"okienko/internal/sys/sleep"
)

// crowdSize is the number of clients that connect at once, like a town hall's clerks in the
// morning.
const crowdSize = 57

// crowd opens many clients at once and closes each after it has received the state.
func (r *run) crowd(ctx context.Context, t Trouble) {
	ctx, cancel := context.WithTimeout(ctx, t.Hold+10*time.Second)
	defer cancel()
	var know sync.WaitGroup
	for i := range crowdSize {
		know.Add(1)
		go func() {
			defer know.Done()
			heard := make(chan struct{}, 1)
			c := cluster.Open(cluster.ClientConfig{
				Identity: r.site.identity, Members: r.site.list(i),
				News: func(feed.News) {
					select {
					case heard <- struct{}{}:
					default:
					}
				},
			})
			defer c.Close()
			select {
			case <-heard:
				sleep.For(ctx, t.Hold/4)
			case <-ctx.Done():
			}
		}()
	}
	know.Wait()
}
