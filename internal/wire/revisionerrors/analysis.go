package revisionerrors

import (
	"cmp"
	"slices"
)

// The analysis compares the two revisions' rates of one-sided failures, which are requests that failed on one Pod and
// succeeded on another:
//
//	new Pods      old Pods       enough evidence?
//	4 in 4        0 in 200       no: too few
//	5 in 50       0 in 200       yes
//	5 in 50       4 in 200       no: chance explains it
//	50 in 5,000   0 in 20,000    no: the rate is too low
//
// That comparison is fair only if both revisions get the same mix of requests, and if the failures do not all come from
// one Pod. So the same test is also applied to each conversation, to each client, and to the Pod that fails most.

const (
	minFailures = 5
	// minRate is the lowest failure rate that can hold a rollout. It is well below a tenth, because a Pod that has just
	// failed gets fewer requests of the kind that it fails.
	minRate = 1.0 / 40
	// maxChance is the significance threshold for blaming the new revision. It is very small because the evidence is
	// tested again after each failure.
	maxChance = 0.001
	// maxChanceOfRepeats is the significance threshold for repeated failures within conversations. It lets five
	// consecutive failures in a single pinned conversation hold a rollout.
	maxChanceOfRepeats = 0.005
	// maxChanceOfServer is the significance threshold for blaming a single server. It is lenient because a mistake
	// costs little: the rollout is held either way, and the comparison continues on the other new Pods.
	maxChanceOfServer = 0.05
	// minNoise is the number of failures on old Pods at which a client's requests count as unreliable.
	minNoise = 3
)

// IsEnough reports whether there is enough evidence that new Pods fail requests that old Pods serve. The receiver can
// be nil.
func (e *Evidence) IsEnough() bool {
	if e == nil {
		return false
	}
	all := Sample{New: e.New, Old: e.Old}
	return showsFailure(all, e.Senders) || showsFailure(withoutUnreliableClients(all, e.Senders))
}

// showsFailure reports whether total shows that the new revision is worse than the old revision. The senders' requests
// are included in total.
//
// Affinity keeps a conversation on one Pod, so its repeated failures may show only where it happened to land. Those
// failures therefore weigh only as much as the conversation's own comparison between the revisions. A conversation that
// has failed on both revisions is left out, unless that comparison is conclusive by itself.
func showsFailure(total Sample, senders []Sender) bool {
	counted, oncePerConversation, chanceOfRepeats := total, total, 1.0
	for _, s := range conversations(senders) {
		own := s.ownChance()
		if s.hasFailedOnBothVersions() && own > maxChance {
			counted, oncePerConversation = counted.minus(s.Sample), oncePerConversation.minus(s.Sample)
			continue
		}
		oncePerConversation, chanceOfRepeats = oncePerConversation.minus(s.repeats()), chanceOfRepeats*own
		if own == 1 {
			counted = counted.minus(s.repeats())
		}
	}
	isFrequent := counted.New.Contradictions >= minFailures && counted.New.rate() >= minRate
	isNotDueToAffinity := chanceOfRepeats <= maxChanceOfRepeats || chanceOfRepeats*chance(oncePerConversation.New, oncePerConversation.Old) <= maxChance
	return isFrequent && chance(counted.New, counted.Old) <= maxChance && isNotDueToAffinity
}

// conversations returns the conversations that have failed repeatedly. A client whose first attempts rarely reach an
// old Pod counts as one conversation, because something, such as a shared prompt prefix, keeps all of its requests on
// the new revision.
func conversations(senders []Sender) []Sender {
	isPinned := map[uint32]bool{}
	for _, s := range senders {
		if s.Conversation == 0 {
			isPinned[s.Client] = 10*s.firstAttemptsOnOld().Requests < s.New.Requests
		}
	}
	return slices.DeleteFunc(slices.Clone(senders), func(s Sender) bool {
		isClient := s.Conversation == 0
		return s.failures() < 2 || isClient != isPinned[s.Client]
	})
}

// withoutUnreliableClients removes the clients whose requests fail about as often on the old revision as on the new
// revision. Their failures would otherwise hide a new revision that fails the requests of a smaller client.
func withoutUnreliableClients(total Sample, senders []Sender) (Sample, []Sender) {
	others := slices.Clone(senders)
	for _, client := range senders {
		if client.Conversation == 0 && client.Old.Contradictions+client.FailedOnBoth >= minNoise && client.ownChance() > maxChance {
			total = total.minus(client.Sample)
			others = slices.DeleteFunc(others, func(s Sender) bool { return s.Client == client.Client })
		}
	}
	return total, others
}

// Suspects returns the servers that fail requests of a kind that other new servers serve. If there are any and IsEnough
// is true, their Pods are blamed instead of the revision.
//
// There is normally at most one such server. But if a prefill server and a decode server have shared all of their
// requests, either could be the cause, so both are returned.
func (e *Evidence) Suspects() []Server {
	outliers := slices.DeleteFunc(slices.Clone(e.Servers), func(s Server) bool { return !e.isOutlier(s) })
	if len(outliers) == 0 {
		return nil
	}
	worst := slices.MaxFunc(outliers, func(a, b Server) int { return cmp.Compare(a.rate(), b.rate()) })
	return slices.DeleteFunc(outliers, func(s Server) bool { return s != worst && (s.Role == worst.Role || s.Counts != worst.Counts) })
}

// isOutlier reports whether a server fails significantly more requests than the other new servers of its role.
func (e *Evidence) isOutlier(s Server) bool {
	var others Counts
	for _, other := range e.Servers {
		if other.Role == s.Role && other.Address != s.Address {
			others = others.plus(other.Counts)
		}
	}
	// A GPU can break after its Pod has served many requests. Those requests dilute the Pod's failure rate, so
	// comparing rates alone would miss the broken GPU.
	failsAlone := s.Contradictions >= minFailures && others.Contradictions == 0 && others.Requests >= minFailures
	return failsAlone || chance(s.Counts, others) <= maxChanceOfServer
}
