package engine

import (
	"math"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
)

// Layout is how the flags divide a model among the Pods of a role replica.
type Layout struct {
	// Sizes are the written parallel sizes.
	Sizes Sizes
	// WorldSize is their product, or 0 if it is not known. It is the number of devices that the role replica needs.
	WorldSize int
	// DataSize is vLLM's number of data-parallel ranks in all Pods, or 0 if it is not known.
	DataSize int
	// Nodes is the written number of nodes, or 0. FixedRank is the written rank of the node, unless that is a variable.
	Nodes     int
	FixedRank string
	// PortsFlag is the flag that chooses other Ports than OnePort, or "".
	PortsFlag string
	// FixedFirstRank is the flag that numbers the data-parallel ranks of the Pod, with its value, unless that is a variable.
	FixedFirstRank string
	// LocalCopies is the number of data-parallel copies of the model that the engine can run only within one Pod, or 0.
	LocalCopies int
	// HasOwnCluster says that the flags connect Pods in another way than a plugin would, such as with Ray.
	HasOwnCluster bool
	// MaySpread says that the flags can put ranks into Pods that the model does not count.
	MaySpread bool
}

// ParallelSize is one factor of the number of ranks.
type ParallelSize struct {
	// Names are all that its flag has. The first is the usual one.
	Names   []string
	Written commandline.Flag
}

// Sizes are the factors of a number of ranks.
type Sizes []ParallelSize

// Product returns the least number of ranks. It is not exact if a size cannot be read.
func (sizes Sizes) Product() (ranks int, isExact bool) {
	ranks, isExact = 1, true
	for _, size := range sizes {
		n := commandline.Number(size.Written.Value)
		ranks, isExact = min(ranks*max(n, 1), math.MaxInt32), isExact && n > 0
	}
	return ranks, isExact
}

// String returns the sizes as flags.
func (sizes Sizes) String() string {
	var flags []string
	for _, size := range sizes {
		flags = append(flags, size.Names[0]+"="+size.Written.Value)
	}
	return strings.Join(flags, " ")
}

// Layout is zero for an engine that does not divide models.
func (s *Server) Layout() Layout {
	if s.Engine == nil || s.Engine.layout == nil {
		return Layout{}
	}
	l, sizeFlags := s.Engine.layout(s.call)
	for _, names := range sizeFlags {
		if written, found := s.call.last(names...); found {
			l.Sizes = append(l.Sizes, ParallelSize{names, written})
		}
	}
	l.HasOwnCluster = l.HasOwnCluster || s.HasOwnCluster
	hasRanksElsewhere := l.PortsFlag != "" && s.Pods <= 1 && s.Ranks().Count != l.DataSize
	if ranks, isExact := l.Sizes.Product(); isExact && s.ShowsAllFlags() && !l.HasOwnCluster && !hasRanksElsewhere {
		l.WorldSize = ranks
	}
	nodes, hasNodes := s.Value(s.Engine.NodesFlag...)
	l.Nodes, l.MaySpread = commandline.Number(nodes), l.MaySpread || hasNodes && s.Pods <= 1
	if rank, _ := s.Value(s.Engine.RankFlag...); !strings.Contains(rank, commandline.Unreadable) {
		l.FixedRank = rank
	}
	return l
}

// GPUs returns those that the server's container requests. It returns 0 if it has none, or if they cannot be counted.
func (s *Server) GPUs() (resource corev1.ResourceName, gpus int) {
	for _, name := range dra.WholeGPUResources {
		if limit := s.Container().Resources.Limits[name]; limit.Sign() > 0 && !s.HasUncountedDevices() {
			return name, int(limit.Value())
		}
	}
	return "", 0
}

// HasUncountedDevices reports whether the server can have more devices than the limits of its container show.
func (s *Server) HasUncountedDevices() bool {
	return len(s.Container().Resources.Claims) > 0 || s.ReachesOtherDevices()
}

// ReachesOtherDevices reports whether the server can use devices that its container neither requests nor claims.
func (s *Server) ReachesOtherDevices() bool {
	c := s.Container()
	return c.SecurityContext != nil && ptr.Deref(c.SecurityContext.Privileged, false) ||
		slices.ContainsFunc(c.Env, func(e corev1.EnvVar) bool { return e.Name == "NVIDIA_VISIBLE_DEVICES" || e.Name == "RAY_ADDRESS" })
}
