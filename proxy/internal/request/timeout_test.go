package request

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestTheTimeoutCountsTheTimeBetweenWaits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		req := &Request{Timeout: time.NewTimer(time.Minute), Deadline: start.Add(time.Minute)}
		for range 2 {
			time.Sleep(20 * time.Second)
			resume := req.PauseTimeout()
			time.Sleep(time.Hour)
			resume()
		}
		if expired := <-req.Timeout.C; expired.Sub(start) != 2*time.Hour+time.Minute {
			t.Errorf("it has expired after %s", expired.Sub(start))
		}
	})
}
