package usageapi

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ledger"
)

// slowStore is a ledger that takes a second for each reading.
type slowStore struct {
	Ledger
	reads atomic.Int64
	err   error
}

func (s *slowStore) Read(context.Context, spending.Query) (spending.Report, error) {
	s.reads.Add(1)
	time.Sleep(time.Second)
	return spending.Report{Stored: s.err == nil}, s.err
}

func TestPollingHardlyLoadsTheStore(t *testing.T) {
	for name, tc := range map[string]struct {
		clients     int
		err         error
		least, most int64
	}{
		"one client":         {1, nil, 10, 11},
		"a store that fails": {1, ledger.ErrValkey, 10, 11},
		"many clients":       {50, nil, 20, 65},
	} {
		synctest.Test(t, func(t *testing.T) {
			store := &slowStore{err: tc.err}
			r := NewReader(store)
			var pollers sync.WaitGroup
			for i := range 50 {
				pollers.Go(func() {
					for start := time.Now(); time.Since(start) < time.Minute; time.Sleep(100 * time.Millisecond) {
						_, err := r.read(t.Context(), spending.Query{Client: fmt.Sprint(i % tc.clients)})
						if tc.clients == 1 && !errors.Is(err, tc.err) {
							t.Errorf("%s: got the error %v", name, err)
						}
					}
				})
			}
			pollers.Wait()
			if got := store.reads.Load(); got < tc.least || got > tc.most {
				t.Errorf("%s: %d readings in a minute, want %d to %d", name, got, tc.least, tc.most)
			}
		})
	}
}

func TestManyUsersOfOneClientDelayNoOtherClient(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := NewReader(&slowStore{})
		var users sync.WaitGroup
		for i := range 1000 {
			users.Go(func() { _, _ = r.read(t.Context(), spending.Query{Client: "page", User: fmt.Sprint(i)}) })
		}
		synctest.Wait()
		if _, err := r.read(t.Context(), spending.Query{Client: "other"}); err != nil {
			t.Error(err)
		}
		users.Wait()
	})
}
