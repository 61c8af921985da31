package gangwaytesting

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

// WaitLimit is how long Eventually waits. Its only purpose is to end a test that hangs, so it has a margin for a busy
// machine. Only TestMain may change it.
var WaitLimit = 2 * time.Minute

// The polling interval grows from firstInterval to lastInterval, because most waits are short.
const (
	firstInterval = 10 * time.Millisecond
	lastInterval  = 250 * time.Millisecond
)

// Eventually waits until check returns nil. After WaitLimit, the test fails with the last error.
func Eventually(t testing.TB, what string, check func(context.Context) error) {
	t.Helper()
	EventuallyWithin(t, WaitLimit, what, check)
}

// EventuallyWithin waits until check returns nil. After limit, the test fails with the last error.
func EventuallyWithin(t testing.TB, limit time.Duration, what string, check func(context.Context) error) {
	t.Helper()
	// Do not use t.Context, which is already canceled when a cleanup function waits.
	if err := Await(context.Background(), limit, check); err != nil {
		t.Fatalf("%s: %v", what, err)
	}
}

// Await waits until check returns nil, and returns the last error if limit passes or ctx ends first. Use it in code
// that has no test to fail, such as TestMain.
func Await(ctx context.Context, limit time.Duration, check func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	var last error
	for interval := firstInterval; ; interval = min(interval*9/8, lastInterval) {
		err := check(ctx)
		if err == nil {
			return nil
		}
		// Keep the earlier error if the timeout interrupted this check, because an interrupted check does not say what
		// is missing.
		if ctx.Err() == nil || last == nil {
			last = err
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("not within %s: %w", limit, last)
		case <-time.After(interval):
		}
	}
}

// Consistently fails the test if check returns an error during the period or at its end.
func Consistently(t testing.TB, period time.Duration, what string, check func(context.Context) error) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), period+WaitLimit)
	defer cancel()
	for end := time.Now().Add(period); ; {
		left := time.Until(end)
		if err := check(ctx); err != nil {
			t.Fatalf("%s: %v", what, err)
		}
		if left <= 0 {
			return
		}
		time.Sleep(min(left, 100*time.Millisecond))
	}
}

// Equal returns nil if want and got are equal, and otherwise an error that shows the difference.
func Equal[T any](want, got T) error {
	if diff := cmp.Diff(want, got); diff != "" {
		return fmt.Errorf("(-want +got):\n%s", diff)
	}
	return nil
}
