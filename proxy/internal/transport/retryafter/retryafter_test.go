package retryafter

import (
	"math"
	"net/http"
	"testing"
	"time"
)

func TestDelay(t *testing.T) {
	now := time.Date(2000, time.January, 1, 0, 1, 0, 0, time.UTC)
	for value, want := range map[string]time.Duration{
		"": 0, "soon": 0, "-5": 0, "NaN": 0,
		"7": 7 * time.Second, "0.5": 500 * time.Millisecond, "1e300": math.MaxInt32 * time.Second,
		"Sat, 01 Jan 2000 00:02:00 GMT": time.Minute,
		"Sat, 01 Jan 2000 00:00:00 GMT": 0,
	} {
		if got := Delay(http.Header{"Retry-After": {value}}, now); got != want {
			t.Errorf("Retry-After: %s gives %s, want %s", value, got, want)
		}
	}
}
