package life_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// This file checks GPU failures during model swapping, where invariants 5 and 10 overlap:
//
//   - A requested ModelServing that keeps failing on a broken GPU gets a healthy node, if free GPUs or idle models can
//     provide one.
//   - A model excludes only the nodes on which it has failed itself, and only for a limited time. Its new Pods stay off
//     these nodes.
//   - A model that fails everywhere displaces working models once without a delay, and after that only with a growing
//     backoff.

const (
	// exclusionLimit is how long a model may exclude a node after its last failure there. It exceeds an hour because
	// the move is recorded when the model scales to zero, which can be one kubelet restart delay after the failure.
	exclusionLimit = time.Hour + 6*time.Minute
	// startsBeforeASwap is the number of failed startups on a node after which a model must get a healthy node. It
	// allows for one failed startup that the manager does not see.
	startsBeforeASwap = 3
)

// nodeFailures records a model's crashes on each node, and its attempts to leave these nodes, for the checks in this
// file.
type nodeFailures struct {
	// failedStartsOn counts the failed startups on each node since the model last served or was edited. lastCrashOn, in
	// contrast, is never cleared.
	failedStartsOn map[string]int
	lastCrashOn    map[string]time.Time
	// strandedFor is how long the model has been failing on a broken GPU although it could have had a healthy node.
	strandedFor time.Duration
	// retries counts how often working models were swapped out so that this model could leave a node. retriedAt is when
	// that last happened.
	retries   int
	retriedAt time.Time
	// mayWaitUntil is when the longest backoff that Gangway may apply to the next retry ends.
	mayWaitUntil time.Time
}

// brokenGPUFeatures lists the optional features of the models in drawBrokenGPUs, each with its probability.
var brokenGPUFeatures = []feature{
	{name: "recovers-in-place", kind: modelServing, percent: 60},
	{name: "surge", kind: modelServing, percent: 40},
	{name: "workers", kind: modelServing, percent: 10},
	{name: "two-replicas", percent: 10},
	{name: "loads-slowly", percent: 25},
	{name: "stops-slowly", percent: 25},
	{name: "holds-a-minute", percent: 20},
}

// drawBrokenGPUs generates a team life that creates more models than there are GPUs, breaks a GPU or a model, and then
// requests the models one after another.
func drawBrokenGPUs(random *rand.Rand) life {
	capacity := pick(random, "nodes=1+1", "nodes=1+1", "nodes=1+1+1", "nodes=1+1+1", "nodes=2+1", "nodes=1+1+1 quota=2", "nodes=1+1+1 queue=2")
	script := life{teamOfModels + " " + capacity + pick(random, "", " packs") + pick(random, "", " ignores-preferences")}
	models := []string{"a", "b", "c", "d"}[:3+random.IntN(2)]
	for _, name := range models {
		kind := pick(random, modelServing, modelServing, modelServing, modelServing, vllmService)
		model := name + " " + kind
		for _, f := range brokenGPUFeatures {
			if (f.kind == "" || f.kind == kind) && random.IntN(100) < f.percent {
				model += " " + f.name
			}
		}
		script = append(script, model, name+" edit leave=true", "ask "+name, "rest")
	}
	anyModel := func() string { return pick(random, models...) }
	last := models[len(models)-1]
	script = append(script, pick(random, last+" break-gpu one", last+" break-gpu last", anyModel()+" break-gpu one", "break-gpu-of node-0", last+" crash-everywhere one"))
	for range 4 {
		name := anyModel()
		script = append(script, "clients "+name+"=1", fmt.Sprintf("wait %dm", 2+random.IntN(6)), pick(random, "clients "+name+"=0", "clients "+name+"=0", "wait 0s"),
			pick(random, "wait 30s", "wait 30s", "ask "+anyModel(), "poll "+anyModel(), anyModel()+" break-gpu one", "repair-gpus", anyModel()+" edit image=v0.36.1"))
	}
	return append(script, "wait 3m", "repair-gpus")
}

// noteCrashOn records a crash on p's node, and a failed startup if p is not Ready. It is called just before the engine
// exits.
func (m *teamMember) noteCrashOn(p *corev1.Pod) {
	m.lastCrashOn[p.Spec.NodeName] = m.now
	if !isReady(p) {
		m.failedStartsOn[p.Spec.NodeName]++
	}
}

func (m *teamMember) mayExclude(node string) bool {
	at, hasCrashed := m.lastCrashOn[node]
	return hasCrashed && m.Since(at) <= exclusionLimit && editable(m.model()).leavesFailingNodes()
}

// checkExclusion checks that the model excludes only nodes on which it has recently failed, and that it stays off these
// nodes. It runs after each pass of the control plane's leader.
func (m *teamMember) checkExclusion() {
	for _, node := range m.swapState().Excluded() {
		isThere := func(p *corev1.Pod) bool { return p.Spec.NodeName == node && isPlaced(p) }
		switch {
		case !m.mayExclude(node):
			m.violate("wrong exclusion: %s excludes %s, where it has not failed recently", m, node)
		case !m.isIdle && slices.ContainsFunc(m.pods(), isThere):
			m.violate("exclusion ignored: %s was swapped in to leave %s, and has a Pod there", m, node)
		}
	}
}

// checkRetry checks that m respects its backoff between attempts to leave a failing node. It is called when victim, a
// working model, is swapped out for such an attempt.
func (m *teamMember) checkRetry(victim *teamMember) {
	if m.retriedAt.Equal(m.now) || len(m.failedStartsOn) == 0 {
		return // The swap has several victims, or it only avoids a node that failed before the model last served.
	}
	if m.retries > 0 && m.Since(m.retriedAt) < backOff(m.retries) {
		m.violate("displaced again: %s is swapped out for %s, which has displaced working models in vain %d times", victim, m, m.retries)
	}
	m.retries, m.retriedAt, m.mayWaitUntil = m.retries+1, m.now, m.now.Add(backOff(m.failedSwaps+1))
}

// checkStranding checks that a model which keeps failing on a broken GPU gets an available healthy node within
// swapTime. It runs after each round.
func (m *teamMember) checkStranding(elapsed time.Duration) {
	switch {
	case !m.isOwedHealthyNode():
		m.strandedFor = 0
	case !slices.ContainsFunc(m.allPods(), isTerminating):
		m.strandedFor += elapsed
	}
	if m.strandedFor > swapTime && !rolloutDelaysSwap.Applies(m.hasOutdatedPods() && m.strandedFor <= swapTime+progressDeadline) {
		m.violate("stranded: %s has failed to start on %v although it could have a healthy node, and says: %s", m, m.failedStartsOn, m.asleepCondition().Message)
	}
}

func (m *teamMember) isOwedHealthyNode() bool {
	hasFailedThere := func(p *corev1.Pod) bool {
		return m.machineOf(p).hasBrokenGPU && m.failedStartsOn[p.Spec.NodeName] >= startsBeforeASwap
	}
	if !m.usesSwapping() || !editable(m.model()).leavesFailingNodes() || m.serves() || !m.wasWanted(0) || !slices.ContainsFunc(m.pods(), hasFailedThere) {
		return false
	}
	isLoadingElsewhere := func(p *corev1.Pod) bool {
		isFailing := func(other *corev1.Pod) bool { return replicaOf(other) == replicaOf(p) && hasFailedThere(other) }
		return isPlaced(p) && !slices.ContainsFunc(m.pods(), isFailing)
	}
	if slices.ContainsFunc(m.pods(), isLoadingElsewhere) || retryBacksOff.Applies(m.now.Before(m.mayWaitUntil) || len(m.failedStartsOn) > maxMoves) {
		return false
	}
	idle := m.team.membersWhere(func(other *teamMember) bool {
		return other != m && other.usesSwapping() && other.isSpare() && !other.outranks(m) && other.canYield()
	})
	isUnusable := func(node string) bool { return m.mayExclude(node) || m.machine(node).hasBrokenGPU }
	return m.fitsAvoiding(isUnusable, idle) && !swapHasCompetitor.Applies(m.hasCompetitor(idle) || m.team.hasForeignCompetitor())
}
