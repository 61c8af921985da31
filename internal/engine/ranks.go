package engine

import (
	"math"
	"slices"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// An engine with data parallelism has several ranks, each with a cache and a queue of its own. This file says how requests reach
// them. For four ranks in two Pods:
//
//	OnePort          entry:8000 has ranks 0 to 3, and the worker takes no requests
//	PortForEachPod   entry:8000 has ranks 0 and 1, and worker:8000 has 2 and 3
//	PortForEachRank  entry:8000, entry:8001, worker:8000 and worker:8001 have one each

// Ports says at which ports the ranks of a role replica take requests.
type Ports int

// The values of Ports.
const (
	OnePort Ports = iota
	PortForEachPod
	PortForEachRank
)

// maxRanks is more than any role replica has. Each of them costs memory in the control plane and in all data planes.
const maxRanks = 1024

// Ranks are the data-parallel ranks for which a Pod takes requests. They are zero if it has only one, and if nothing is known.
type Ranks struct {
	Ports Ports
	// Count is 0 if it is unknown. The Pod's port is then one server.
	Count int
	// First is the number of the first one within the role replica. A template has that of the entry Pod.
	First int
}

// AreOnWorkers reports whether the workers of a role replica take requests too.
func (r Ranks) AreOnWorkers() bool { return r.Ports != OnePort }

// PortCount returns on how many consecutive ports the Pod takes requests.
func (r Ranks) PortCount() int {
	if r.Ports == PortForEachRank {
		return max(1, r.Count)
	}
	return 1
}

// PerPort returns how many servers are behind each of these ports.
func (r Ranks) PerPort() int { return max(1, r.Count) / r.PortCount() }

// Ranks returns those of the engine itself.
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

// RanksAt returns the Ranks for requests to a port of the Pod. Their number is unknown behind a sidecar, which may choose among them
// itself.
func (s *Server) RanksAt(port int32) Ranks {
	r, listens := s.Ranks(), s.ListenPort()
	isOtherPort := listens > 0 && listens != port || s.IsPortOfSidecar(port)
	if isOtherPort || int(port)+r.PortCount()-1 > math.MaxUint16 {
		r.Count = 0
	}
	return r
}

// ReplicaPorts returns on how many ports the role replica of an entry Pod takes requests. Each of them has the server's Size.
func (s *Server) ReplicaPorts() int {
	r := s.Ranks()
	if r.AreOnWorkers() {
		return min(r.PortCount()*s.call.groupSize(), maxRanks)
	}
	return 1
}

// groupSize returns the number of Pods in the role replica. A Pod that is read alone has it as a variable too.
func (c call) groupSize() int {
	return max(1, commandline.Number(c.arguments.Variable(podmeta.EnvGroupSize)))
}

// SupervisorPort returns where a Pod with a PortForEachRank reports the health of all of them. It is 0 for other Pods, and if it is
// unknown.
func (s *Server) SupervisorPort() int32 {
	if s.Ranks().Ports != PortForEachRank {
		return 0
	}
	return vllmSupervisorPort(s.call)
}

// FlagConflict is a reason why some flags cannot start an engine together.
type FlagConflict struct {
	// Flags are the written ones, and Fix is the way out.
	Flags, Fix string
}

// RankFlagConflict returns the first conflict among the data parallelism flags, or nil.
func (s *Server) RankFlagConflict() *FlagConflict {
	if s.call.form == hidden || s.call.hasBranches() || s.Engine.ranksContradiction == nil {
		return nil
	}
	return s.Engine.ranksContradiction(s)
}
