package engine

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/internal/words"
)

// vllmRankProblem checks the flags that assign vLLM's ranks to Pods, for which there are two methods. With --nnodes,
// vLLM divides the data-parallel ranks evenly by node rank. Without that flag, each Pod specifies its number of ranks
// and its first rank. The entry Pod waits forever for a missing rank, and exits if a duplicate or unknown rank
// connects.

func vllmRankProblem(r Replica) *RankProblem {
	entry := r.Servers[0].call
	if slices.ContainsFunc(r.Servers, func(s *Server) bool { return vllmUsesLauncher(s.call) }) {
		return nil
	}
	nodes, _ := entry.integer(1, vllmNodes...)
	size, hasSize := entry.integer(1, vllmDataSize...)
	expectsNodes := slices.ContainsFunc(r.Servers, func(s *Server) bool {
		n, _ := s.call.integer(1, vllmNodes...)
		return n != 1
	})
	statesRanks := r.has(slices.Concat(vllmLocalSize, vllmStartRank, vllmOwnRank)...) || size > 1 && r.has(vllmDataAddress...)
	var problem *RankProblem
	if expectsNodes || !statesRanks || r.Pods == 1 {
		problem = r.nodeProblem()
	}
	if problem == nil && (nodes > 1 || statesRanks) {
		problem = r.sizeProblem(nodes)
	}
	switch {
	case problem != nil, !hasSize, size < 1, entry.turnsOn(vllmElasticFlag):
		return problem
	case nodes > 1:
		return vllmDividedRanksProblem(r, size, nodes)
	case !expectsNodes && (statesRanks || r.Pods == 1):
		return vllmStatedRanksProblem(r, size)
	default:
		return nil
	}
}

// vllmFirstRank returns a Pod's first data-parallel rank and the flag that sets it. flag is "" if the Pod has no such flag.
func vllmFirstRank(c call) (flag string, first int, isKnown bool) {
	for _, names := range [][]string{vllmOwnRank, vllmStartRank} {
		if first, isKnown = c.integer(0, names...); c.has(names...) {
			return names[0], first, isKnown
		}
	}
	return "", 0, isKnown
}

func vllmHasOneRank(c call) bool { return slices.ContainsFunc(vllmPortFlags(c), hasOneRankInEachPod) }

// vllmDividedRanksProblem checks that no flag conflicts with an even division of the data-parallel ranks among the
// nodes.
func vllmDividedRanksProblem(r Replica, size, nodes int) *RankProblem {
	ofSize, each := fmt.Sprint(VLLMDataSizeFlag, "=", size), max(1, size/nodes)
	if size%nodes != 0 && nodes%size != 0 {
		return &RankProblem{
			Problem: fmt.Sprintf("%s cannot be divided evenly among %d nodes", ofSize, nodes), Fix: fmt.Sprintf("use a multiple or a divisor of %d", nodes),
		}
	}
	for i, s := range r.Servers {
		local, hasLocal := s.call.integer(each, vllmLocalSize...)
		node, hasNode := s.call.integer(0, vllmNodeRank...)
		flag, first, hasFirst := vllmFirstRank(s.call)
		switch {
		case hasLocal && local != each:
			return &RankProblem{
				Pod: i, Problem: fmt.Sprintf("%s is %d, but %s leaves %d for each of the %d nodes", VLLMLocalSizeFlag, local, ofSize, each, nodes),
				Fix: fmt.Sprintf("pass %s=%d in every Pod", VLLMLocalSizeFlag, each),
			}
		case each > 1 && vllmHasOneRank(s.call):
			return &RankProblem{
				Pod: i, Problem: fmt.Sprintf("%s allows one rank per Pod, but %s needs %d", s.Layout().PortsFlag, ofSize, each),
				Fix: vllmDropFix(s, s.Layout().PortsFlag),
			}
		case flag != "" && hasFirst && hasNode && first != node*size/nodes:
			return &RankProblem{Pod: i, Problem: wrongRank(flag, first, node*size/nodes, i), Fix: vllmDropFix(s, flag)}
		}
	}
	return nil
}

// vllmDropFix returns the advice to remove a flag. If that flag is also what makes the Pod accept requests, the advice is to replace
// it with VLLMHybridFlag.
func vllmDropFix(s *Server, flag string) string {
	if layout := s.Layout(); layout.PortsFlag == flag && layout.DataSize > 1 && !s.Has(headlessFlag) {
		return "replace it with " + VLLMHybridFlag
	}
	return "remove " + flag
}

// vllmStatedRanksProblem checks that the ranks that the Pods specify are consecutive, and that their number equals the
// data-parallel size.
func vllmStatedRanksProblem(r Replica, size int) *RankProblem {
	locals, total := make([]int, len(r.Servers)), 0
	for i, s := range r.Servers {
		byDefault := size
		if vllmHasOneRank(s.call) {
			byDefault = 1
		}
		var isKnown bool
		if locals[i], isKnown = s.call.integer(byDefault, vllmLocalSize...); !isKnown {
			return nil
		}
		total = locals[0] + (r.Pods-1)*locals[i]
	}
	isComplete := r.isComplete(vllmDataAddress[0], vllmDataAddress[1], vllmJoinFlag)
	if total > size || isComplete && total < size {
		return vllmRankCountProblem(r, size, total)
	}
	next := 0
	for i, s := range r.Servers {
		flag, first, isKnown := vllmFirstRank(s.call)
		if flag == "" && s.call.turnsOn(vllmMultiPort...) {
			node, hasNode := s.call.integer(0, vllmNodeRank...)
			first, isKnown = node*locals[i], isKnown && hasNode
		}
		if flag == "" && vllmHasOneRank(s.call) {
			flag = vllmOwnRank[0]
		}
		flag = cmp.Or(flag, vllmStartRank[0])
		switch {
		case !isKnown, locals[i] == 0:
		case isComplete && first != next:
			return &RankProblem{Pod: i, Problem: wrongRank(flag, first, next, i), Fix: vllmFirstRankFix(r, flag, i, next)}
		case first < 0 || first+locals[i] > size:
			return &RankProblem{Problem: fmt.Sprintf("%s is %d", flag, first), Fix: fmt.Sprintf("use a number from 0 to %d", size-locals[i])}
		}
		next += locals[i]
	}
	return nil
}

func vllmRankCountProblem(r Replica, size, total int) *RankProblem {
	problem := &RankProblem{Problem: fmt.Sprintf("%s is %d, but the replica starts %s", VLLMDataSizeFlag, size, words.Count(total, "rank"))}
	if size%r.Pods == 0 && (size == r.Pods || !slices.ContainsFunc(r.Servers, func(s *Server) bool { return vllmHasOneRank(s.call) })) {
		problem.Fix = fmt.Sprintf("pass %s=%d in every Pod", VLLMLocalSizeFlag, size/r.Pods)
	} else {
		problem.Fix = fmt.Sprintf("pass %s=%d and %s=1 in every Pod", VLLMDataSizeFlag, r.Pods, VLLMLocalSizeFlag)
	}
	return problem
}

// vllmFirstRankFix returns the advice for a wrong first rank. If several workers share a template, it advises letting vLLM assign the
// ranks, because variable expansion cannot multiply the worker index by the ranks per Pod.
func vllmFirstRankFix(r Replica, flag string, pod, first int) string {
	if pod == 0 || r.Pods == 2 {
		return fmt.Sprintf("pass %s=%d in %s", flag, first, podName(pod))
	}
	return fmt.Sprintf("pass %s=%s %s=%s %s=%s in every Pod", vllmNodes[0], Reference(podmeta.EnvGroupSize),
		vllmNodeRank[0], Reference(podmeta.EnvWorkerIndex), vllmJoinFlag, Reference(podmeta.EnvEntryAddress))
}
