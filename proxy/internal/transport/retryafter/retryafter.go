// Package retryafter reads the Retry-After header of a response.
package retryafter

import (
	"math"
	"net/http"
	"strconv"
	"time"
)

// Delay returns how long the server asks its client to wait, or 0 if the header is missing, invalid, or in the past.
func Delay(h http.Header, now time.Time) time.Duration {
	value := h.Get("Retry-After")
	// The standard allows only whole seconds, but some providers send fractions.
	if seconds, err := strconv.ParseFloat(value, 64); err == nil && seconds > 0 {
		return time.Duration(min(seconds, math.MaxInt32) * float64(time.Second))
	}
	if date, err := http.ParseTime(value); err == nil {
		return max(0, date.Sub(now))
	}
	return 0
}
