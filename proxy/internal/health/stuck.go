package health

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/health/inferenceprobe"
)

// IsPortStuck examines all ranks at the address of a server that has lost a worker. It reports whether some rank shows
// no activity within the timeout, while no client gets output from any rank. Unlike the keep-alive watch, it does not
// require the engine's counters, because the lost worker explains the silence better than a full queue does.
func (s *Server) IsPortStuck(timeout time.Duration) bool {
	s.group.mu.Lock()
	settings := balancing.HealthCheck{Timeout: timeout, Model: s.group.config.Watch.Model}
	s.group.mu.Unlock()
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()

	began, ranks := time.Now(), s.port.servers
	found := make([]inferenceprobe.Activity, len(ranks))
	var examinations sync.WaitGroup
	for i, rank := range ranks {
		examinations.Go(func() { found[i] = rank.newTokenCheck(settings).Examine(ctx) })
	}
	examinations.Wait()
	hasOutput := slices.ContainsFunc(ranks, func(rank *Server) bool { return checkedServer{rank}.HeardSince(began) })
	return !hasOutput && (slices.Contains(found, inferenceprobe.Frozen) || slices.Contains(found, inferenceprobe.Unknown))
}

// EjectPort ejects all ranks of a stuck port with the reason Silent, if enough other servers are left. New requests
// would otherwise wait at that port until the next check of its engine has ended.
func (s *Server) EjectPort() {
	s.group.mu.Lock()
	defer s.group.mu.Unlock()
	for _, rank := range s.port.servers {
		rank.noteNoWork()
	}
}
