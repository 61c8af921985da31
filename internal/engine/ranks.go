package engine

import (
	"math"
	"slices"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// An engine with data parallelism has several ranks, each with its own KV cache and queue. This file determines how
// requests reach those ranks. For four ranks in two Pods:
//
//   - OnePort: entry:8000 serves ranks 0 to 3, and the worker does not accept requests.
//   - PortForEachPod: entry:8000 serves ranks 0 and 1, and worker:8000 serves ranks 2 and 3.
//   - PortForEachRank: entry:8000, entry:8001, worker:8000 and worker:8001 serve one rank each.

// Ports describes on which ports the data-parallel ranks of a role replica accept requests.
type Ports int

// These are the values of Ports: all ranks share one port on the entry Pod, each Pod has one port for its ranks, or
// each rank has its own port.
const (
	OnePort Ports = iota
	PortForEachPod
	PortForEachRank
)

// maxRanks limits the number of data-parallel ranks, because each rank costs memory in the control plane and in every
// proxy Pod. It is higher than any real role replica needs.
const maxRanks = 1024

// Ranks describes the data-parallel ranks for which a Pod accepts requests. It is zero if the engine has only one rank,
// or if nothing is known about its ranks.
type Ranks struct {
	Ports Ports
	// Count is the number of ranks, or 0 if it is unknown. In that case, the Pod's port is treated as a single server.
	Count int
	// First is the index of the Pod's first rank within the role replica. For a Pod template, it is the entry Pod's
	// value.
	First int
}

// AreOnWorkers reports whether a role replica's worker Pods accept requests too, and not only its entry Pod.
func (r Ranks) AreOnWorkers() bool { return r.Ports != OnePort }

// PortCount returns the number of consecutive ports on which the Pod accepts requests.
func (r Ranks) PortCount() int {
	if r.Ports == PortForEachRank {
		return max(1, r.Count)
	}
	return 1
}

// PerPort returns how many ranks are behind each port on which the Pod accepts requests.
func (r Ranks) PerPort() int { return max(1, r.Count) / r.PortCount() }

// Ranks returns the data-parallel ranks that the engine's flags configure, ignoring any sidecar in front of the engine.
func (s *Server) Ranks() Ranks {
	if s.call.form == hidden || s.Engine.ranks == nil {
		return Ranks{}
	}
	var all []Ranks
	branches := s.call.branches()
	for _, branch := range branches {
		if !branch.has(headlessFlag) {
			all = append(all, s.Engine.ranks(branch))
		}
	}
	hasHeadlessBranch := len(all) < len(branches)
	all = slices.Compact(all)
	if len(all) != 1 {
		return Ranks{}
	}
	r := all[0]
	if hasHeadlessBranch && r.AreOnWorkers() || r.Count == 1 && !r.AreOnWorkers() {
		return Ranks{}
	}
	if r.Count > maxRanks {
		r.Count = 0
	}
	return r
}

// RanksAt returns the data-parallel ranks behind one of the Pod's ports. Their number is unknown if the port belongs to
// a sidecar, because the sidecar may choose among the ranks itself.
func (s *Server) RanksAt(port int32) Ranks {
	r, listens := s.Ranks(), s.ListenPort()
	isOtherPort := listens > 0 && listens != port || s.IsPortOfSidecar(port)
	if isOtherPort || int(port)+r.PortCount()-1 > math.MaxUint16 {
		r.Count = 0
	}
	return r
}

// ReplicaPorts returns the total number of ports on which a role replica accepts requests, where s is the replica's
// entry Pod. The server's Size applies to each of those ports.
func (s *Server) ReplicaPorts() int {
	r := s.Ranks()
	if r.AreOnWorkers() {
		return min(r.PortCount()*s.call.groupSize(), maxRanks)
	}
	return 1
}

// groupSize returns the number of Pods in the role replica. It reads an environment variable, so it also works for a
// Pod that is read without its model.
func (c call) groupSize() int {
	return max(1, commandline.Number(c.arguments.Variable(podmeta.EnvGroupSize)))
}

// SupervisorPort returns the port on which a Pod with PortForEachRank reports the health of all of its ranks. It
// returns 0 for other Pods, or if the port is unknown.
func (s *Server) SupervisorPort() int32 {
	if s.Ranks().Ports != PortForEachRank {
		return 0
	}
	return vllmSupervisorPort(s.call)
}

// FlagConflict describes a combination of flags with which an engine cannot start.
type FlagConflict struct {
	// Flags quotes the conflicting flags, and Fix says how to resolve the conflict.
	Flags, Fix string
}

// RankFlagConflict returns the first conflict among the data parallelism flags, or nil.
func (s *Server) RankFlagConflict() *FlagConflict {
	if s.call.form == hidden || s.call.hasBranches() || s.Engine.rankFlagConflict == nil {
		return nil
	}
	return s.Engine.rankFlagConflict(s)
}
