package volcano

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
)

// Most users are not allowed to read queues, or the gangs of other namespaces, so clients rely on what the controller
// has stored in a model's conditions. The status has no structured field for obstacles, and only this file parses them
// from the conditions' messages.

// These suffixes identify the obstacles in a stored message. The client and the controller can come from different
// releases, so the wording must not change.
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

// Recall restores the queue's state and shortages from what the controller recorded in a model's conditions. Clients
// that cannot read the queue call it.
func (s *Scheduler) Recall(conditions []metav1.Condition) {
	q := &s.Queue
	q.State = QueueUnknown
	for _, c := range conditions {
		// A condition can refer to a previous queue, because changing the queue annotation does not increment the
		// model's generation.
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

// RecallBlocker reads from a model's conditions which reservations keep its gang out of the queue. Clients need it
// because only the controller reads the gangs of all namespaces.
func (s *Scheduler) RecallBlocker(conditions []metav1.Condition) {
	for _, c := range conditions {
		if holds := parseObstacles(c.Message).Without(gang.QueueShortage); len(holds) > 0 {
			s.Queue.ReportedBlocker = cmp.Or(s.Queue.ReportedBlocker, holds[0])
		}
	}
}

// RecallPodObstacles is the equivalent of PodObstacles for clients. It returns, by name, the obstacles of a
// VLLMService's waiting Pods that the controller recorded in the model's conditions.
func RecallPodObstacles(pods []*corev1.Pod, conditions []metav1.Condition) map[string]gang.Obstacles {
	var recorded gang.Obstacles
	for _, c := range conditions {
		if recorded = parseObstacles(c.Message); recorded != nil {
			break
		}
	}
	byPod := map[string]gang.Obstacles{}
	for _, pod := range pods {
		if IsWaiting(pod) {
			byPod[pod.Name] = recorded
		}
	}
	return byPod
}
