package engine

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/internal/words"
)

// ComparedPods is how many of a role replica's Pods are inspected to check its ranks. The entry Pod and two workers are
// enough, because all workers have the same template.
const ComparedPods = 3

// Replica describes the entry and worker Pods of one role replica, which together run one engine.
type Replica struct {
	// Pods is the number of Pods in the replica, including the entry Pod.
	Pods int
	// Servers describes the first ComparedPods Pods, starting with the entry Pod.
	Servers []*Server
	// MayHavePeers is true if another role or model could start the ranks that a single-Pod replica lacks.
	MayHavePeers bool
}

// RankProblem is a reason why the Pods of a Replica do not start each rank exactly once.
type RankProblem struct {
	// Pod is the index of the first Pod whose flags must change.
	Pod int
	// Problem names the flags, and Fix says how to change them.
	Problem, Fix string
	// Nodes is the number of nodes that the flags expect. It is set only if the problem is that this number differs
	// from the number of Pods.
	Nodes int
}

// condition matches a shell conditional, with which a script might run different commands in different Pods.
var condition = regexp.MustCompile(`\b(if|case)\b`)

// RankProblem returns the first problem with the replica's ranks, such as a missing, duplicate or out-of-range rank. It
// returns nil if there is no problem, or if the flags cannot be checked.
func (r Replica) RankProblem() *RankProblem {
	entry := r.Servers[0]
	for _, s := range r.Servers {
		hasCondition := s.IsInScript() && r.Pods > 1 && slices.ContainsFunc(slices.Concat(s.Container().Command, s.Container().Args), condition.MatchString)
		if s.call.form == hidden || s.call.hasBranches() || hasCondition || s.Engine != entry.Engine || s.Engine.rankProblem == nil || s.sharesPodWithEngine() {
			return nil
		}
	}
	return entry.Engine.rankProblem(r)
}

func (s *Server) sharesPodWithEngine() bool {
	for i := range s.template.Spec.Containers {
		if i != s.Index && engineOf(&s.template.Spec.Containers[i]) == s.Engine {
			return true
		}
	}
	return false
}

// integer returns the value of an integer flag, or byDefault if the flag is certain to be absent. It also parses the form -r1, which
// Python accepts for single-letter flags.
func (c call) integer(byDefault int, names ...string) (n int, isKnown bool) {
	flag, found := c.lastInteger(names...)
	if !found {
		return byDefault, c.showsAllFlags()
	}
	value, isInteger := commandline.Integer(flag.Value)
	return int(value), isInteger
}

func (c call) lastInteger(names ...string) (_ commandline.Flag, found bool) {
	const letterFlag = len("-r")
	isJoined := func(word string) bool {
		return len(word) > letterFlag && slices.Contains(names, word[:letterFlag]) && strings.Trim(word[letterFlag:], "0123456789") == ""
	}
	flag, found := c.arguments.Last(func(written string) bool { return matchesFlag(written, names) || isJoined(written) })
	if found && isJoined(flag.Name) {
		flag.Value = flag.Name[letterFlag:]
	}
	return flag, found
}

// has reports whether any inspected Pod of the replica sets a flag with one of the names.
func (r Replica) has(names ...string) bool {
	return slices.ContainsFunc(r.Servers, func(s *Server) bool {
		_, found := s.call.lastInteger(names...)
		return found
	})
}

// isComplete reports whether this replica's own Pods must start all ranks. A single Pod can have peers elsewhere only if it sets one
// of addressFlags, because engines connect to localhost by default.
func (r Replica) isComplete(addressFlags ...string) bool {
	return r.Pods > 1 || !r.MayHavePeers || !r.has(addressFlags...)
}

// passOrRemove returns the advice to set a flag to an environment variable. For a single Pod, it advises removing the flag, because
// the default is correct.
func (r Replica) passOrRemove(flag, variable string) string {
	if r.Pods == 1 {
		return "remove " + flag
	}
	return fmt.Sprintf("pass %s=%s in every Pod", flag, Reference(variable))
}

func podName(index int) string {
	if index == 0 {
		return "the entry Pod"
	}
	return fmt.Sprint("worker ", index)
}

func wrongRank(flag string, got, want, pod int) string {
	return fmt.Sprintf("%s is %d instead of %d in %s", flag, got, want, podName(pod))
}

// nodeProblem checks the flags that set the number of nodes and the node rank. The entry Pod must be node 0, because
// requests and the other nodes connect to it.
func (r Replica) nodeProblem() *RankProblem {
	e := r.Servers[0].Engine
	meansToJoin := r.Pods > 1 && (r.has(e.joinFlag...) || r.has(headlessFlag))
	if !meansToJoin && !r.has(e.NodesFlag...) && !r.has(e.RankFlag...) {
		return nil // Each Pod can be an independent server.
	}
	for i, s := range r.Servers {
		nodes, hasNodes := s.call.integer(1, e.NodesFlag...)
		rank, hasRank := s.call.integer(0, e.RankFlag...)
		switch isComplete := r.isComplete(e.joinFlag...) || hasNodes && nodes <= 1; {
		case isComplete && hasNodes && nodes != r.Pods:
			return &RankProblem{
				Pod: i, Nodes: nodes, Problem: fmt.Sprintf("%s is %d, but the replica has %s", e.NodesFlag[0], nodes, words.Count(r.Pods, "Pod")),
				Fix: r.passOrRemove(e.NodesFlag[0], podmeta.EnvGroupSize),
			}
		case isComplete && hasRank && rank != i:
			return &RankProblem{Pod: i, Problem: wrongRank(e.RankFlag[0], rank, i, i), Fix: r.passOrRemove(e.RankFlag[0], podmeta.EnvWorkerIndex)}
		case hasNodes && hasRank && (rank < 0 || rank >= nodes):
			return &RankProblem{Problem: fmt.Sprintf("%s is %d", e.RankFlag[0], rank), Fix: fmt.Sprintf("use a number from 0 to %d", nodes-1)}
		}
	}
	return nil
}

// sizeProblem checks that all Pods have the same parallel sizes, and that the ranks divide evenly among the nodes.
func (r Replica) sizeProblem(nodes int) *RankProblem {
	entry := r.Servers[0]
	_, sizeFlags := entry.Engine.layout(entry.call)
	if problem := r.differingSize(sizeFlags...); problem != nil {
		return problem
	}
	if ranks, isExact := entry.Layout().Sizes.Product(); isExact && entry.ShowsAllFlags() && nodes > 1 && ranks%nodes != 0 {
		return &RankProblem{
			Problem: fmt.Sprintf("the product of the parallel sizes is %d for %d nodes", ranks, nodes),
			Fix:     fmt.Sprintf("make it a multiple of %d", nodes),
		}
	}
	return nil
}

func (r Replica) differingSize(sizeFlags ...[]string) *RankProblem {
	for i, s := range r.Servers {
		for _, names := range sizeFlags {
			ofEntry, isEntryKnown := r.Servers[0].call.integer(1, names...)
			if size, isKnown := s.call.integer(1, names...); isKnown && isEntryKnown && size != ofEntry {
				return &RankProblem{Pod: i, Problem: fmt.Sprintf("%s is %d here but %d in the entry Pod", names[0], size, ofEntry), Fix: "use the same sizes"}
			}
		}
	}
	return nil
}
