package validating

import (
	"fmt"
	"math"
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/webhooks/internal/firstpod"
)

var warnReplicaRanks = newRule(Rule{
	ID: "engine-replica-ranks", Effect: Warns, Field: serverArgsFields,
	Requirement: "the engine cannot start unless a replica's Pods start each node rank and data-parallel rank exactly once",
	Example:     "--data-parallel-size=16 --data-parallel-size-local=4 with workerReplicas: 1",
	Fix:         "follow the advice in the message",
})

// roleLayout is a role as the user wrote it, with the context that the rank and GPU checks need. Before a check
// suggests another number of workers, all checks run on a candidate copy with that number, so that their advice cannot
// conflict.
type roleLayout struct {
	// ms is the ModelServing that contains the role. It is nil for a VLLMService, which has no workers.
	ms    *workloadv1alpha1.ModelServing
	index int
	state ClusterState
	// isCandidate marks a copy that tries out another number of workers. Such a copy does not create candidates of its
	// own.
	isCandidate bool
}

func (s server) layoutIn(state ClusterState) roleLayout {
	return roleLayout{ms: s.model, index: s.roleIndex, state: state}
}

func (l roleLayout) role() *workloadv1alpha1.Role { return &l.ms.Spec.Template.Roles[l.index] }

// alone returns the roleLayout for a copy of the model that contains only this role, so that the cost of a check does
// not grow with the number of roles.
func (l roleLayout) alone() roleLayout {
	ms := *l.ms
	ms.Spec.Template.Roles = []workloadv1alpha1.Role{*l.role()}
	l.ms, l.index = &ms, 0
	return l
}

// isBroken reports whether validateLayout or rankFailures finds an error in the role's servers.
func (l roleLayout) isBroken(servers []server) bool {
	isRejected := func(r engineRole) bool { return r.entry != nil && len(validateLayout(r, roleLayout{})) > 0 }
	return servers[0].hasPlugin && slices.ContainsFunc(engineRoles(l.alone().ms), isRejected) ||
		slices.ContainsFunc(servers, func(s server) bool { return len(rankFailures(s)) > 0 })
}

// orSetWorkers returns the advice to change workerReplicas so that a replica has the given number of Pods, prefixed with separator. It
// returns "" if the role would still get an error or warning about its ranks or GPUs.
func (l roleLayout) orSetWorkers(separator string, pods int) string {
	if l.ms == nil || l.isCandidate || pods < 1 || pods > math.MaxInt16 {
		return ""
	}
	advice := fmt.Sprintf("%s%s from %d to %d", separator, adviceSetWorkers, l.role().WorkerReplicas, pods-1)
	candidate := l.alone()
	candidate.isCandidate, candidate.role().WorkerReplicas = true, int32(pods-1)
	if candidate.passesChecks() {
		return advice
	}
	// If the user has set --nnodes, it must change together with workerReplicas.
	*candidate.role() = *candidate.role().DeepCopy()
	for _, template := range []*workloadv1alpha1.PodTemplateSpec{&candidate.role().EntryTemplate, candidate.role().WorkerTemplate} {
		if template == nil {
			continue
		}
		if s := engine.Read(&template.Spec); s.Engine != nil && s.Has(s.Engine.NodesFlag...) {
			s.Container().Args = append(s.Container().Args, fmt.Sprint("--nnodes=", pods)) // The last occurrence of a flag wins.
		}
	}
	if candidate.passesChecks() {
		return fmt.Sprintf("%s and --nnodes to %d", advice, pods)
	}
	return ""
}

// passesChecks reports whether a candidate copy, with another number of workers, passes the rank and GPU checks. It
// ignores warnNoGPU, because changing the number of workers does not add GPUs.
func (l roleLayout) passesChecks() bool {
	servers := modelServingServers(l.ms)
	if role := l.role(); role.WorkerReplicas > 0 && role.WorkerTemplate == nil && !servers[0].hasPlugin {
		return false // Only a plugin derives a template for the workers.
	}
	return !l.isBroken(servers) && !slices.ContainsFunc(l.warnings(servers), func(w Warning) bool { return w.Rule != warnNoGPU.ID })
}

// layoutWarnings checks that each role's parallel ranks are consistent and match its number of GPUs. servers must list
// a role's worker directly after its entry.
func layoutWarnings(state ClusterState, servers ...server) (warnings []Warning) {
	for len(servers) > 0 && len(warnings) < maxErrors {
		templates := 1
		if len(servers) > 1 && servers[1].IsWorker {
			templates = 2
		}
		warnings = append(warnings, servers[0].layoutIn(state).warnings(servers[:templates])...)
		servers = servers[templates:]
	}
	return warnings
}

// warnings checks the ranks and GPUs of the servers in the role's user-written templates. It compares the ranks with
// the number of GPUs only if the ranks are consistent, and reports idle GPUs only if no Pod has too few, because each
// fix changes what the next check sees.
func (l roleLayout) warnings(servers []server) (warnings []Warning) {
	var shortages []Warning
	for _, s := range servers {
		shortages = append(shortages, shortageWarnings(s, l)...)
	}
	hasErrors := l.isBroken(servers)
	if !hasErrors {
		warnings = l.rankWarnings(servers)
	}
	switch {
	case hasErrors || len(warnings) > 0:
		return append(warnings, slices.DeleteFunc(shortages, func(w Warning) bool { return w.Rule != warnNoGPU.ID })...)
	case len(shortages) > 0:
		return shortages
	default:
		return idleGPUWarnings(servers, l.state)
	}
}

func (l roleLayout) rankWarnings(servers []server) []Warning {
	failure := l.replica(servers[0]).RankProblem()
	if failure == nil {
		return nil
	}
	at := servers[0]
	if worker := servers[len(servers)-1]; failure.Pod > 0 && worker.IsWorker {
		written := l.role().WorkerTemplate.Spec.Containers[worker.Index]
		if len(written.Command)+len(written.Args) > 0 {
			at = worker
		}
	}
	return []Warning{warnReplicaRanks.warn(at.argsPath, "%s: %s%s", failure.Problem, failure.Fix, l.orSetWorkers(", or ", failure.Nodes))}
}

// replica builds an engine.Replica from the Pods that Gangway would create, because the templates lack the flags and variables that
// Gangway adds.
func (l roleLayout) replica(entry server) engine.Replica {
	replica := engine.Replica{
		Pods: max(1, entry.Pods), Servers: []*engine.Server{engine.Read(entry.pod)}, MayHavePeers: l.ms == nil || len(l.ms.Spec.Template.Roles) > 1,
	}
	if replica.Pods == 1 {
		return replica
	}
	ms := engineplugin.Expand(l.alone().ms)
	for i := 1; i < min(replica.Pods, engine.ComparedPods); i++ {
		replica.Servers = append(replica.Servers, engine.Read(&firstpod.OfRole(ms, &ms.Spec.Template.Roles[0], i).Spec))
	}
	return replica
}
