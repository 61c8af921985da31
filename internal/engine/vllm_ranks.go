package engine

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// This file parses vLLM's data parallelism settings. It reads only flags, because the environment variables
// VLLM_DP_SIZE and VLLM_DP_RANK are for offline inference.

// These are vLLM's data parallelism flags.
const (
	VLLMDataSizeFlag  = "--data-parallel-size"
	VLLMLocalSizeFlag = "--data-parallel-size-local"
	// VLLMHybridFlag gives each Pod its own port (PortForEachPod), and VLLMMultiPortFlag gives each rank its own port
	// (PortForEachRank).
	VLLMHybridFlag    = "--data-parallel-hybrid-lb"
	VLLMMultiPortFlag = "--data-parallel-multi-port-external-lb"

	headlessFlag       = "--headless"
	vllmSupervisorFlag = "--data-parallel-supervisor-port"
	vllmElasticFlag    = "--enable-elastic-ep"
)

var (
	vllmDataSize  = []string{VLLMDataSizeFlag, "-dp"}
	vllmLocalSize = []string{VLLMLocalSizeFlag, "-dpl"}

	vllmDataAddress = []string{"--data-parallel-address", "-dpa"}
	vllmDataBackend = []string{"--data-parallel-backend", "-dpb"}

	vllmHybrid    = []string{VLLMHybridFlag, "-dph"}
	vllmMultiPort = []string{VLLMMultiPortFlag, "-dpm"}
	// vllmExternal is the flag that gives each Pod its own port, like vllmHybrid, but with one rank per Pod.
	vllmExternal = []string{"--data-parallel-external-lb", "-dpe"}

	// These flags set a Pod's first data-parallel rank. Unless another flag selects the mode, vllmStartRank implies
	// vllmHybrid, and vllmOwnRank implies vllmExternal.
	vllmStartRank = []string{"--data-parallel-start-rank", "-dpr"}
	vllmOwnRank   = []string{"--data-parallel-rank", "-dpn"}
)

// vllmPortFlags returns the flags on the command line that select how the ranks are exposed on ports. vLLM does not
// start with more than one of them.
func vllmPortFlags(c call) (flags []string) {
	for _, names := range [][]string{vllmMultiPort, vllmHybrid} {
		if c.turnsOn(names...) {
			flags = append(flags, names[0])
		}
	}
	if len(flags) == 0 && c.has(vllmStartRank...) {
		flags = append(flags, vllmStartRank[0])
	}
	switch {
	case c.turnsOn(vllmExternal...):
		return append(flags, vllmExternal[0])
	case c.has(vllmOwnRank...):
		return append(flags, vllmOwnRank[0])
	default:
		return flags
	}
}

func hasOneRankInEachPod(flag string) bool { return flag == vllmExternal[0] || flag == vllmOwnRank[0] }

// vllmWrittenRanks returns the data-parallel ranks that the visible flags configure, assuming that there are no hidden
// flags. Count is 1 without data parallelism.
func vllmWrittenRanks(c call) Ranks {
	size, flags := c.number(1, vllmDataSize...), vllmPortFlags(c)
	if len(flags) == 0 {
		return Ranks{Count: size}
	}
	r := Ranks{Ports: PortForEachPod}
	if flags[0] == VLLMMultiPortFlag {
		r.Ports = PortForEachRank
	}
	nodes := cmp.Or(c.number(0, vllmNodes...), c.groupSize())
	switch {
	case hasOneRankInEachPod(flags[0]):
		r.Count = 1
	case c.has(vllmLocalSize...):
		r.Count = c.number(0, vllmLocalSize...)
	case size%nodes == 0:
		r.Count = size / nodes
	}
	// A script may compute the first rank in a way that Gangway cannot read. Assume that it numbers the Pods in order,
	// as vLLM itself does.
	node := cmp.Or(c.number(0, vllmNodeRank...), commandline.Number(c.arguments.Variable(podmeta.EnvWorkerIndex)))
	r.First = cmp.Or(c.number(0, vllmOwnRank...), c.number(0, vllmStartRank...), node*max(1, r.Count))
	return r
}

func vllmRanks(c call) Ranks {
	r := vllmWrittenRanks(c)
	if !r.AreOnWorkers() && c.turnsOn(vllmElasticFlag) {
		return Ranks{} // The number of ranks changes at runtime.
	}
	switch isChosen := c.turnsOn(vllmMultiPort...) || c.turnsOn(vllmHybrid...) || c.turnsOn(vllmExternal...); {
	case !c.mayHideFlags():
	case !isChosen:
		return Ranks{} // A hidden flag could select a different Ports mode, or make the Pod headless.
	case !c.has(vllmLocalSize...):
		r.Count = 0
	}
	return r
}

// vllmReducedRanks returns the minimal flags for which vllmRanks returns r again.
func vllmReducedRanks(r Ranks) []string {
	count := strconv.Itoa(r.Count)
	if !r.AreOnWorkers() {
		return []string{VLLMDataSizeFlag, count}
	}
	flag := map[Ports]string{PortForEachPod: VLLMHybridFlag, PortForEachRank: VLLMMultiPortFlag}[r.Ports]
	return []string{flag, VLLMLocalSizeFlag, count, vllmStartRank[0], strconv.Itoa(r.First)}
}

// vllmRankSettings returns the flag that sets the number of data-parallel ranks per Pod, if the server needs it. The
// other values are left to vLLM. It computes each Pod's first rank by multiplying --node-rank by the local size, which
// the kubelet's variable expansion could not do. It also takes the ranks' address from --master-addr, and adds each
// rank to the port of NIXL's side channel.
func vllmRankSettings(s *Server) []Setting {
	if r := s.Ranks(); r.AreOnWorkers() && r.Count > 1 && !s.IsHeadless {
		return []Setting{{vllmLocalSize, []string{strconv.Itoa(r.Count)}, Required}}
	}
	return nil
}

func vllmSupervisorPort(c call) int32 {
	const byDefault = 9256
	if port := c.number(byDefault, vllmSupervisorFlag); port <= math.MaxUint16 {
		return int32(port)
	}
	return 0
}

// LacksLocalSize reports whether vLLM is certain to fail at startup for lack of --data-parallel-size-local, which sets
// the number of ranks in its Pod. In that case, the user has not set the flag, and only a Pod plugin would add it.
func (s *Server) LacksLocalSize() bool {
	if s.Engine != VLLM || !s.ShowsAllFlags() || s.Has(vllmLocalSize...) {
		return false
	}
	flags := vllmPortFlags(s.call)
	return slices.Contains(flags, VLLMMultiPortFlag) || slices.Contains(flags, VLLMHybridFlag) && !s.Has(vllmNodes...)
}

func vllmRankFlagConflict(s *Server) *FlagConflict {
	c, r := s.call, s.Ranks()
	flags, size := vllmPortFlags(c), c.number(1, vllmDataSize...)
	switch {
	case len(flags) == 0, c.has(headlessFlag):
		return nil
	case len(flags) > 1:
		return &FlagConflict{flags[0] + " " + flags[1], fmt.Sprintf("vLLM accepts only one of them: remove %s", flags[1])}
	case size == 1 && s.ShowsAllFlags() && (flags[0] == VLLMMultiPortFlag || s.Pods > 1):
		return &FlagConflict{flags[0], fmt.Sprintf("it needs several ranks: set %s, or remove the flag", VLLMDataSizeFlag)}
	case r.Ports != PortForEachRank:
		return nil
	case r.Count == 1 && s.Pods > 1 && size/s.Pods > 1:
		return &FlagConflict{flags[0], fmt.Sprintf("it needs at least two ranks in each Pod: pass %s=%d in every Pod", VLLMLocalSizeFlag, size/s.Pods)}
	case r.Count == 1:
		return &FlagConflict{flags[0], fmt.Sprintf("it needs at least two ranks in each Pod: replace it with %s", VLLMHybridFlag)}
	}
	if servers := c.number(1, vllmServerCount...); servers > 1 {
		return &FlagConflict{fmt.Sprintf("%s %s=%d", flags[0], vllmServerCount[0], servers), "each rank has one API server: remove " + vllmServerCount[0]}
	}
	first, supervisor := int(s.ListenPort()), int(vllmSupervisorPort(c))
	if last := first + r.PortCount() - 1; first > 0 && first <= supervisor && supervisor <= last {
		return &FlagConflict{
			fmt.Sprintf("%s=%d", vllmSupervisorFlag, supervisor),
			fmt.Sprintf("the ranks listen on ports %d to %d: set the flag to a different port", first, last),
		}
	}
	return nil
}
