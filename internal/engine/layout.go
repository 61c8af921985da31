package engine

import (
	"math"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
)

// Layout describes how an engine's parallelism flags divide a model among the Pods of a role replica.
type Layout struct {
	// Sizes lists the parallel sizes that the command line sets, such as the tensor-parallel size.
	Sizes Sizes
	// WorldSize is the number of GPUs that the role replica needs, which is the product of Sizes. It is 0 if it is
	// unknown.
	WorldSize int
	// DataSize is the total number of vLLM's data-parallel ranks across all Pods, or 0 if it is unknown.
	DataSize int
	// Nodes is the number of nodes that the command line sets, or 0. FixedRank is the node rank that the command line
	// sets, or "" if the rank is absent or comes from a variable.
	Nodes     int
	FixedRank string
	// PortsFlag is the flag that makes data-parallel ranks accept requests on more than one port (any Ports other than
	// OnePort), or "" if there is none.
	PortsFlag string
	// FixedFirstRank is the flag, with its value, that sets the Pod's first data-parallel rank. It is "" if the flag is
	// absent or its value comes from a variable.
	FixedFirstRank string
	// LocalCopies is the number of data-parallel copies of the model, if the engine can run those copies only within a
	// single Pod. Otherwise, it is 0.
	LocalCopies int
	// HasOwnCluster is true if the user's flags set up their own way to connect the Pods, such as a Ray cluster,
	// instead of the way that a Pod plugin would configure.
	HasOwnCluster bool
	// MaySpread is true if the flags can place ranks in Pods that are not part of the role replica.
	MaySpread bool
}

// ParallelSize is a parallelism flag, such as --tensor-parallel-size, whose value is one factor of the total number of
// ranks.
type ParallelSize struct {
	// Names lists all spellings of the flag. The first is the usual spelling.
	Names   []string
	Written commandline.Flag
}

// Sizes is a list of parallel sizes, whose product is the total number of ranks.
type Sizes []ParallelSize

// Product returns the total number of ranks. If a size cannot be read, isExact is false and the result is a lower
// bound.
func (sizes Sizes) Product() (ranks int, isExact bool) {
	ranks, isExact = 1, true
	for _, size := range sizes {
		n := commandline.Number(size.Written.Value)
		ranks, isExact = min(ranks*max(n, 1), math.MaxInt32), isExact && n > 0
	}
	return ranks, isExact
}

// String formats the sizes as command-line flags.
func (sizes Sizes) String() string {
	var flags []string
	for _, size := range sizes {
		flags = append(flags, size.Names[0]+"="+size.Written.Value)
	}
	return strings.Join(flags, " ")
}

// Layout returns how the server's flags divide the model among GPUs and Pods. The result is zero for an engine that is
// unknown or does not divide models.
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

// GPUs returns the resource name and the number of whole GPUs that the server's container requests. The number is 0 if
// the container requests none, or if it can have devices that its limits do not show.
func (s *Server) GPUs() (resource corev1.ResourceName, gpus int) {
	for _, name := range dra.WholeGPUResources {
		if limit := s.Container().Resources.Limits[name]; limit.Sign() > 0 && !s.HasUncountedDevices() {
			return name, int(limit.Value())
		}
	}
	return "", 0
}

// HasUncountedDevices reports whether the server can have more devices than its container's limits show.
func (s *Server) HasUncountedDevices() bool {
	return len(s.Container().Resources.Claims) > 0 || s.ReachesOtherDevices()
}

// ReachesOtherDevices reports whether the server can use devices that its container neither requests nor claims.
func (s *Server) ReachesOtherDevices() bool {
	c := s.Container()
	isPrivileged := c.SecurityContext != nil && ptr.Deref(c.SecurityContext.Privileged, false)
	own := commandline.Own(c)
	return isPrivileged || showsDevices(own) || own.Variable("RAY_ADDRESS") != ""
}
