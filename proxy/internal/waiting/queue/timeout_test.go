package queue

import (
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

func TestMinTimeoutExtendsOnlyAShorterTimeout(t *testing.T) {
	for minTimeout, want := range map[time.Duration]time.Duration{second: time.Minute, 5 * time.Minute: 5 * time.Minute} {
		simulate(t, balancing.Queue{RequestsPerServer: 1, Timeout: time.Minute}, 1, func(b *bed) {
			b.send(of("a", 0, time.Hour))
			part := of("a", 0, second)
			part.MinTimeout = minTimeout
			b.expect(b.send(part), want, &Refusal{Reason: TimedOut})
		})
	}
}
