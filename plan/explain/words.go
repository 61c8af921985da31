package explain

import (
	"fmt"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
)

// writeReasons says why a planner requests a write. The keys are the values of action.Action.Reason.
var writeReasons = map[string]string{
	"Create":           "the spec requires it",
	"ScaleDown":        "the spec requires fewer replicas",
	"StandIn":          "a stand-in has replaced it, or is no longer needed",
	"Rollout":          "the template has changed",
	"InPlace":          "only images have changed (updateMethod InPlace)",
	"Recovery":         "a Pod has failed (recoveryPolicy)",
	"Hung":             "its engine produces no tokens (healthCheck.replaceAfter)",
	"FinishRemoval":    "an earlier deletion is not complete",
	"Unwanted":         "the spec does not require it",
	"Finished":         "a Deployment replaces Pods that have ended, but does not delete them",
	"NotWanted":        "the spec does not require it",
	"StuckTerminating": "the node does not respond or no longer exists",
	"Drift":            "there is a difference to the spec, or a change by another client",
	"Quota":            "other Pods need the quota more",
	"Regroup":          "its role replica has become required or optional while it waited for nodes, and a Pod cannot change its PodGroup",
	"MakeRoom":         "a ServingGroup that is being replaced needs the free nodes more than an optional role replica",
	"Select":           "labels decide which Pods get requests, and which ones an autoscaler counts",
	"Adopt":            "they have the labels of the model and no controller",
	"Revision":         "rollbacks need the templates of the spec",
	"Progress":         "a restore from a backup needs to know how far the rollout is",
	"RevisionHistory":  "there are more old revisions than revisionHistoryLimit",
	"Withheld":         "a further replica without nodes could take the room of the model whose turn it is",
	"ReplacePod":       "a Pod has failed, and recoveryPolicy None replaces only the Pod",
	"Weights":          "a Job downloads spec.weights, and is replaced when it has failed or they have changed",
	"Route":            "the spec has a gatewayRef",
	"RouteDrift":       "there is a difference to the gatewayRef, or a change by another client",
	"RouteWithdrawn":   "the gatewayRef was removed, or the Gateway cannot serve it",
}

// waitWords says what Gangway does at the end of a wait, and what it waits for. UNIT is what waits, and OBJECTS are what
// it waits for.
var waitWords = map[action.WaitReason]struct{ action, waitsFor string }{
	action.WaitRollout:      {"replaces UNIT", "OBJECTS"},
	action.WaitGroupBudget:  {"replaces UNIT, without which the ServingGroup cannot serve", "OBJECTS"},
	action.WaitEscalation:   {"recreates the ServingGroup, because a recreated role replica has missed its deadline", "OBJECTS"},
	action.WaitUnproven:     {"replaces UNIT", "the first Pods of the new revision to serve; until then it is unproven, and reaches no more than maxUnavailable and maxSurge allow"},
	action.WaitCapacity:     {"creates UNIT", "ServingGroup OBJECTS to be scheduled, because the free nodes are reserved for it"},
	arbiter.WaitTurn:        {"creates UNIT", "the model whose turn it is to get nodes for its first replica"},
	arbiter.WaitGang:        {"creates UNIT", "the required replicas of the ServingGroup to be scheduled"},
	action.WaitDrain:        {"deletes the remaining Pods", "OBJECTS to finish the open requests"},
	action.WaitQueue:        {"replaces UNIT", "queue OBJECTS to be open, because new Pods would not be scheduled"},
	arbiter.WaitHold:        {"replaces UNIT", "another template or another gatewayRef.holdRolloutOn, because the rollout is held"},
	arbiter.WaitWeights:     {"replaces UNIT", "the weights of the new revision"},
	arbiter.WaitOwnWeights:  {"creates the Pods of UNIT", "the weights"},
	action.WaitImages:       {"changes the images of UNIT in place", "OBJECTS to finish the open requests"},
	action.WaitRestart:      {"completes the in-place update of UNIT", "the containers to restart and become Ready; after rolloutStrategy.progressDeadlineSeconds, recoveryPolicy applies"},
	action.WaitDependency:   {"gives UNIT the new template", "a Ready replica of role OBJECTS with the new template (roleCoordination.dependencies)"},
	action.WaitSkew:         {"replaces UNIT", "more Ready replicas of role OBJECTS with the new template (roleCoordination.maxSkew)"},
	action.WaitCallers:      {"replaces UNIT, the last old one of its role", "the old replicas of role OBJECTS to be replaced (roleCoordination.dependencies)"},
	arbiter.WaitPartner:     {"replaces UNIT", "a Ready replica of role OBJECTS with the new weights, because old and new servers are no pair"},
	arbiter.WaitLastPartner: {"replaces UNIT, the last of its role with the old weights", "the old replicas of role OBJECTS to be replaced, because they pair with no other"},
	action.WaitPaused:       {"replaces UNIT", "the end of the pause (spec.rolloutStrategy.paused)"},
	action.WaitPartition:    {"replaces UNIT", "a lower partition"},
	action.WaitSurge:        {"deletes UNIT", "the end of the rollout, for which it was added"},
	arbiter.WaitEvicting:    {"creates the missing Pods of UNIT", "the API server to finish the eviction of OBJECTS, which would delete a new Pod of that name"},
	arbiter.WaitEviction:    {"keeps UNIT and deletes the one that it stands in for", "the eviction from node OBJECTS, which passes when the stand-in serves; if the node is uncordoned first, the stand-in is deleted"},
	arbiter.WaitDeparture:   {"keeps UNIT and deletes the one that it stands in for", "the stand-in to serve, and the replica on node OBJECTS to stop; if that replica keeps its node, the stand-in is deleted"},
	action.WaitGracePeriod:  {"recreates UNIT, unless its Pods are Ready again by then (restartGracePeriodSeconds)", ""},
	arbiter.WaitProbeGrace:  {"takes UNIT for broken, unless it passes its probes again by then; until then maxUnavailable protects it", ""},
	arbiter.WaitHangs:       {"recreates UNIT, whose engine hangs", "OBJECTS to come back from an earlier hang (maxUnavailable)"},
	action.WaitBackOff:      {"recreates UNIT", ""},
	action.WaitDeadline:     {"recreates the ServingGroup if the recreated role replica is not Ready by then (progressDeadlineSeconds)", ""},
	action.WaitTerminating:  {"creates the missing Pods", "OBJECTS to terminate, because the replacements need the same names"},
	action.WaitForceDelete:  {"force deletes OBJECTS if the node does not respond by then", ""},
	action.WaitQuota:        {"creates the missing Pods", "the Pods that the model needs more, because a ResourceQuota limits the number of Pods"},
	action.WaitRevision:     {"can create Pods in the ServingGroup again", "ControllerRevision OBJECTS, which was deleted, or for a rollout that may replace the ServingGroup (partition, paused)"},
}

// help is who resolves a problem: waitsFor is the component that does it without the user, and advice is what the user
// can do.
type help struct{ waitsFor, advice string }

// problems has the reasons of the conditions, as docs/status.md explains them.
var problems = map[string]help{
	workloadv1alpha1.ReasonInvalidSpec:          {advice: "correct the field that the message names"},
	workloadv1alpha1.ReasonNameConflict:         {advice: "delete or rename one of the two objects"},
	workloadv1alpha1.ReasonCreateFailed:         {advice: "correct what the message of the API server names"},
	workloadv1alpha1.ReasonOverwritten:          {advice: "exclude the objects of Gangway from the admission webhook or policy that changes the field"},
	workloadv1alpha1.ReasonQuotaExceeded:        {advice: capacity.RaiseQuota},
	workloadv1alpha1.ReasonWeightsPending:       {"the download of the weights", ""},
	workloadv1alpha1.ReasonWeightsFailed:        {"a download of the weights that succeeds", ""},
	workloadv1alpha1.ReasonQueueNotFound:        {"the queue to be created", "list the queues: kubectl get queues.scheduling.volcano.sh"},
	workloadv1alpha1.ReasonQueueNotOpen:         {"the queue to be opened", "list the queues: kubectl get queues.scheduling.volcano.sh"},
	workloadv1alpha1.ReasonGangPending:          {"the scheduler to place all required Pods of the gang", "add nodes or free resources, or lower the requests"},
	workloadv1alpha1.ReasonUnschedulable:        {"the scheduler to place the Pod", "add nodes or free resources, or lower the requests"},
	workloadv1alpha1.ReasonImagePullFailed:      {"the kubelet, which pulls the image again with a back-off", "correct the image or the pull secret"},
	workloadv1alpha1.ReasonContainerConfigError: {"the kubelet, which creates the container again", "correct what the message names, for example a missing Secret or command"},
	workloadv1alpha1.ReasonInitContainerFailed:  {"the kubelet, which restarts the init container with a back-off", "read its logs: kubectl logs POD -c CONTAINER --previous"},
	workloadv1alpha1.ReasonCrashLooping:         {"the kubelet, which restarts the container with a back-off", "read its logs: kubectl logs POD -c CONTAINER --previous"},
	workloadv1alpha1.ReasonWithheld:             {},
	workloadv1alpha1.ReasonPodFailed:            {},
	workloadv1alpha1.ReasonPodTerminating:       {"the objects to terminate", ""},
	workloadv1alpha1.ReasonRecovering:           {"the new Pods to become Ready", ""},
	workloadv1alpha1.ReasonGroupsCreating:       {"the new Pods to be observed and scheduled", ""},
	workloadv1alpha1.ReasonPodsNotReady:         {"the Pods to become Ready: large models take long to load", ""},
	workloadv1alpha1.ReasonNoPair:               {advice: "let the rollout replace the old replicas of both roles (partition, paused, maxUnavailable), or apply the earlier template"},
	workloadv1alpha1.ReasonRollingUpdate:        {"the new Pods to become Ready", ""},
	workloadv1alpha1.ReasonRolloutStalled:       {advice: "look at the Pods of the new revision; to roll back, apply the earlier template"},
	workloadv1alpha1.ReasonRouteNotReady:        {advice: "correct what the message names"},
	workloadv1alpha1.ReasonNewRevisionFails:     {},
	workloadv1alpha1.ReasonNameNotServed:        {},
	workloadv1alpha1.ReasonAllGroupsAvailable:   {},
	workloadv1alpha1.ReasonScaledToZero:         {},
}

// gangReasons are the problems of a ServingGroup that explain why its Pods have no node.
var gangReasons = []string{workloadv1alpha1.ReasonGangPending, workloadv1alpha1.ReasonQueueNotFound, workloadv1alpha1.ReasonQueueNotOpen}

// noNodeReasons are the problems of a ServingGroup for which the scheduler has found no nodes.
var noNodeReasons = []string{workloadv1alpha1.ReasonGangPending, workloadv1alpha1.ReasonUnschedulable}

// maxNames is the number of names in a list. The others are counted.
const maxNames = 3

// list joins names: "a", "a and b", "a, b and c", "a, b, c and 4 more".
func list(names []string) string {
	if len(names) > maxNames+1 {
		return words.Abridge(names, maxNames)
	}
	return words.Join(names)
}

// nth returns "1st", "2nd" and so on.
func nth(n int32) string {
	suffix := "th"
	if n%100 < 11 || n%100 > 13 {
		switch n % 10 {
		case 1:
			suffix = "st"
		case 2:
			suffix = "nd"
		case 3:
			suffix = "rd"
		}
	}
	return fmt.Sprint(n) + suffix
}
