package volcano

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
)

// Most users may not read queues or the gangs of other namespaces, so clients depend on what the controller has stored in a
// model's conditions. No field of the status holds an obstacle, and this file is the only place that parses those messages.

// These endings identify the obstacles in a stored message. A client and a controller can be of different releases, so the
// wording must not change.
const (
	shortageAdvice    = "; raise the capability, or free some of it"
	queueHeldAdvice   = "; shrink or delete what waits there, or raise the capability"
	clusterHeldAdvice = "; if the nodes have room for this gang, shrink or delete what waits there"
)

var (
	obstaclePattern = regexp.MustCompile(`queue "[^;]+(` + shortageAdvice + `|` + queueHeldAdvice + `|` + clusterHeldAdvice + `)`)
	kindOfEnding    = map[string]gang.ObstacleKind{
		shortageAdvice: gang.QueueShortage, queueHeldAdvice: gang.QueueReserved, clusterHeldAdvice: gang.ClusterReserved,
	}
)

func parseObstacles(message string) (found gang.Obstacles) {
	for _, match := range obstaclePattern.FindAllStringSubmatch(message, -1) {
		found = append(found, gang.Obstacle{Kind: kindOfEnding[match[1]], Message: match[0]})
	}
	return found
}

// Recall takes from a model's conditions what the controller has seen of its queue, for clients that cannot read it.
func (s *Scheduler) Recall(conditions []metav1.Condition) {
	q := &s.Queue
	q.State = QueueUnknown
	for _, c := range conditions {
		// A condition can be about another queue, because a change of the annotation does not raise the generation.
		switch isAboutQueue := strings.Contains(c.Message, fmt.Sprintf("%.253q", q.Name)); {
		case isAboutQueue && c.Reason == workloadv1alpha1.ReasonQueueNotFound:
			q.State = QueueMissing
		case isAboutQueue && c.Reason == workloadv1alpha1.ReasonQueueNotOpen:
			q.State = QueueNotOpen
		}
		if len(q.Reported) == 0 {
			q.Reported = parseObstacles(c.Message).Without(gang.QueueReserved).Without(gang.ClusterReserved)
		}
	}
}

// RecallBlocker takes from a model's conditions what holds its queue. Only the controller reads the gangs of all namespaces.
func (s *Scheduler) RecallBlocker(conditions []metav1.Condition) {
	for _, c := range conditions {
		if holds := parseObstacles(c.Message).Without(gang.QueueShortage); len(holds) > 0 {
			s.Queue.ReportedBlocker = cmp.Or(s.Queue.ReportedBlocker, holds[0])
		}
	}
}

// RecallPod is ExplainPod for clients, which take what the controller has found from the conditions of the model.
func RecallPod(pod *corev1.Pod, conditions []metav1.Condition) *corev1.Pod {
	for _, c := range conditions {
		if found := parseObstacles(c.Message); found != nil {
			return withObstacles(pod, found)
		}
	}
	return pod
}

// PodObstacles returns the obstacles that RecallPod or ExplainPod has added to a Pod.
func PodObstacles(pod *corev1.Pod) gang.Obstacles {
	if i := slices.IndexFunc(pod.Status.Conditions, isUnschedulable); i >= 0 {
		return parseObstacles(pod.Status.Conditions[i].Message)
	}
	return nil
}
