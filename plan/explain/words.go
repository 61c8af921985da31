package explain

import (
	"fmt"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
)

// writeReasons maps each value of action.Action.Reason to a phrase that explains why a planner requests the write.
var writeReasons = map[string]string{
	"Create":           "the spec requires it",
	"ScaleDown":        "the spec requires fewer replicas",
	"StandIn":          "a replacement replica took over, or the replacement is no longer needed",
	"Rollout":          "the template changed",
	"InPlace":          "only the images changed (updateMethod InPlace)",
	"Recovery":         "a Pod failed (recoveryPolicy)",
	"Hung":             "its engine is not producing tokens (healthCheck.replaceAfter)",
	"FinishRemoval":    "an earlier deletion did not finish",
	"Unwanted":         "the spec does not require it",
	"Finished":         "a Deployment replaces terminated Pods but does not delete them",
	"NotWanted":        "the spec does not require it",
	"StuckTerminating": "the node is not responding or no longer exists",
	"Drift":            "the current state differs from the spec, or was changed outside Gangway",
	"Quota":            "more important Pods need the quota",
	"Regroup":          "its role replica changed gangs or queues while it was waiting, and a Pod cannot change its PodGroup or Workload",
	"Reschedule":       "it was created with a requirement to avoid a failing node, which no longer applies",
	"MakeRoom":         "a ServingGroup that is being replaced takes precedence over an optional role replica for the free nodes",
	"Select":           "labels determine which Pods receive requests and which Pods an autoscaler counts",
	"Adopt":            "they have the model's labels and no controller",
	"Revision":         "the spec's templates are needed for rollbacks",
	"Progress":         "the rollout's progress must be recorded for a restore from backup",
	"RevisionHistory":  "there are more old revisions than revisionHistoryLimit allows",
	"Withheld":         "an additional unscheduled replica could take the capacity of the model that is being swapped in",
	"ReplacePod":       "a Pod failed, and recoveryPolicy None replaces only that Pod",
	"Weights":          "a Job downloads spec.weights, and is replaced if it fails or the weights change",
	"Route":            "the spec has a gatewayRef",
	"RouteDrift":       "the current state differs from the gatewayRef, or was changed outside Gangway",
	"RouteWithdrawn":   "the gatewayRef was removed, or the Gateway cannot serve it",
}

// waitWords maps each wait reason to phrases for what Gangway does when the wait ends, and for what it waits for. UNIT
// is a placeholder for the ServingGroup or role replica that waits, and OBJECTS for the things that it waits for.
var waitWords = map[action.WaitReason]struct{ action, waitsFor string }{
	action.WaitRollout:         {"replaces UNIT", "OBJECTS"},
	action.WaitGroupBudget:     {"replaces UNIT, without which the ServingGroup cannot serve", "OBJECTS"},
	action.WaitEscalation:      {"recreates the ServingGroup, because a recreated role replica missed its deadline", "OBJECTS"},
	action.WaitUnproven:        {"replaces UNIT", "the first Pods of the new revision to serve; until then, the revision is unproven, and its rollout goes no further than maxUnavailable and maxSurge allow"},
	action.WaitCapacity:        {"creates UNIT", "ServingGroup OBJECTS to be scheduled, because the free nodes are reserved for it"},
	arbiter.WaitSwap:           {"creates UNIT", "the first replica of the model that is being swapped in to be scheduled"},
	arbiter.WaitGang:           {"creates UNIT", "the ServingGroup's required replicas to be scheduled"},
	action.WaitDrain:           {"deletes the remaining Pods", "OBJECTS to finish serving open requests"},
	action.WaitQueue:           {"replaces UNIT", "queue OBJECTS to be open, because new Pods would not be scheduled"},
	arbiter.WaitHold:           {"replaces UNIT", "the hold on the rollout to end"},
	arbiter.WaitNames:          {"replaces UNIT, which serves a model name that the older replicas lack", "minReadySeconds to pass, so that an older replica can be replaced first"},
	arbiter.WaitReadiness:      {"replaces UNIT", "Kueue to notice that all Pods are Ready, which resets the waitForPodsReady timer"},
	arbiter.WaitWeights:        {"replaces UNIT", "the new revision's weights to be downloaded"},
	arbiter.WaitOwnWeights:     {"creates the Pods of UNIT", "the weights to be downloaded"},
	action.WaitImages:          {"updates the images of UNIT in place", "OBJECTS to finish serving open requests"},
	action.WaitRestart:         {"completes the in-place update of UNIT", "the containers to restart and become Ready; after rolloutStrategy.progressDeadlineSeconds, recoveryPolicy applies"},
	action.WaitDependency:      {"applies the new template to UNIT", "a Ready replica of role OBJECTS with the new template (roleCoordination.dependencies)"},
	action.WaitSkew:            {"replaces UNIT", "more Ready replicas of role OBJECTS with the new template (roleCoordination.maxSkew)"},
	action.WaitCallers:         {"replaces UNIT, the last old replica of its role", "the old replicas of role OBJECTS to be replaced (roleCoordination.dependencies)"},
	arbiter.WaitPartner:        {"replaces UNIT", "a Ready replica of role OBJECTS with the new weights, because old and new servers cannot be paired"},
	arbiter.WaitLastPartner:    {"replaces UNIT, the last replica of its role with the old weights", "the old replicas of role OBJECTS to be replaced, because they cannot be paired with any other replica"},
	action.WaitPaused:          {"replaces UNIT", "the rollout to be resumed (spec.rolloutStrategy.paused)"},
	action.WaitPartition:       {"replaces UNIT", "the partition to be lowered"},
	action.WaitSurge:           {"deletes UNIT", "the rollout that added this replica to finish"},
	arbiter.WaitEvicting:       {"creates the missing Pods of UNIT", "the API server to finish evicting OBJECTS, because the eviction would also delete a new Pod with the same name"},
	arbiter.WaitEviction:       {"keeps UNIT and deletes the replica that it replaces", "the eviction from node OBJECTS, which is allowed once the replacement is serving; if the node is uncordoned first, the replacement is deleted"},
	arbiter.WaitNodeDisruption: {"keeps UNIT and deletes the replica that it replaces", "the replacement to serve and the replica on node OBJECTS to stop; if that replica keeps its node, the replacement is deleted"},
	action.WaitGracePeriod:     {"recreates UNIT, unless its Pods are Ready again by then (restartGracePeriodSeconds)", ""},
	arbiter.WaitProbeGrace:     {"treats UNIT as failed, unless it passes its probes again by then; until then, maxUnavailable protects it", ""},
	arbiter.WaitHangs:          {"recreates UNIT, whose engine is hung", "OBJECTS to recover from an earlier hang (maxUnavailable)"},
	action.WaitBackOff:         {"recreates UNIT", ""},
	action.WaitDeadline:        {"recreates the ServingGroup if the recreated role replica is not Ready by then (progressDeadlineSeconds)", ""},
	action.WaitTerminating:     {"creates the missing Pods", "OBJECTS to terminate, because the replacements need the same names"},
	action.WaitForceDelete:     {"force deletes OBJECTS if the node does not respond by then", ""},
	action.WaitQuota:           {"creates the missing Pods", "the model's more important Pods to be created, because a ResourceQuota limits the number of Pods"},
	action.WaitRevision:        {"can create Pods in the ServingGroup again", "the deleted ControllerRevision OBJECTS to be restored, or for a rollout that is allowed to replace the ServingGroup (partition, paused)"},
}

// problemHelp describes how a problem gets resolved. waitsFor is what resolves it without the user, and advice is what
// the user can do.
type problemHelp struct{ waitsFor, advice string }

// problems maps each condition reason to its help text. docs/status.md explains the same reasons.
var problems = map[string]problemHelp{
	workloadv1alpha1.ReasonInvalidSpec:          {advice: "correct the field shown in the message"},
	workloadv1alpha1.ReasonNameConflict:         {advice: "delete or rename one of the two objects"},
	workloadv1alpha1.ReasonCreateFailed:         {advice: "fix the problem that the API server reports"},
	workloadv1alpha1.ReasonOverwritten:          {advice: "exclude Gangway's objects from the admission webhook or policy that changes the field"},
	workloadv1alpha1.ReasonQuotaExceeded:        {advice: capacity.RaiseQuota},
	workloadv1alpha1.ReasonWeightsPending:       {"the weights to be downloaded", ""},
	workloadv1alpha1.ReasonWeightsFailed:        {"the weights to be downloaded successfully", ""},
	workloadv1alpha1.ReasonQueueNotFound:        {"the queue to be created", "list the queues: kubectl get queues.scheduling.volcano.sh"},
	workloadv1alpha1.ReasonQueueNotOpen:         {"the queue to be opened", "list the queues: kubectl get queues.scheduling.volcano.sh"},
	workloadv1alpha1.ReasonWaitingForQuota:      {"Kueue to admit the Pods", kueueQuotaAdvice},
	workloadv1alpha1.ReasonKueueUnavailable:     {"Kueue to process the Pods", "fix the problem shown in the message"},
	workloadv1alpha1.ReasonGangPending:          {"the scheduler to place all required Pods of the gang", "add nodes, free up resources, or lower the resource requests"},
	workloadv1alpha1.ReasonUnschedulable:        {"the scheduler to place the Pod", "add nodes, free up resources, or lower the resource requests"},
	workloadv1alpha1.ReasonImagePullFailed:      {"the kubelet to retry the image pull after a back-off", "correct the image or the pull secret"},
	workloadv1alpha1.ReasonContainerConfigError: {"the kubelet to retry creating the container", "fix the problem shown in the message, such as a missing Secret or command"},
	workloadv1alpha1.ReasonInitContainerFailed:  {"the kubelet to restart the init container after a back-off", "read its logs: kubectl logs POD -c CONTAINER --previous"},
	workloadv1alpha1.ReasonCrashLooping:         {"the kubelet to restart the container after a back-off", "read its logs: kubectl logs POD -c CONTAINER --previous"},
	workloadv1alpha1.ReasonWithheld:             {},
	workloadv1alpha1.ReasonPodFailed:            {},
	workloadv1alpha1.ReasonPodTerminating:       {"the objects to terminate", ""},
	workloadv1alpha1.ReasonRecovering:           {"the new Pods to become Ready", ""},
	workloadv1alpha1.ReasonGroupsCreating:       {"the new Pods to be observed and scheduled", ""},
	workloadv1alpha1.ReasonPodsNotReady:         {"the Pods to become Ready", ""},
	workloadv1alpha1.ReasonNoPair:               {advice: "let the rollout replace the old replicas of both roles (partition, paused, maxUnavailable), or apply the previous template"},
	workloadv1alpha1.ReasonRollingUpdate:        {"the new Pods to become Ready", ""},
	workloadv1alpha1.ReasonRolloutStalled:       {advice: "check the Pods of the new revision; to roll back, apply the previous template"},
	workloadv1alpha1.ReasonRouteNotReady:        {advice: "fix the problem shown in the message"},
	workloadv1alpha1.ReasonNewRevisionFails:     {},
	workloadv1alpha1.ReasonNewPodFails:          {},
	workloadv1alpha1.ReasonNameNotServed:        {},
	workloadv1alpha1.ReasonAllGroupsAvailable:   {},
	workloadv1alpha1.ReasonScaledToZero:         {},
}

// gangReasons are the ServingGroup problems that come from the gang or its queue, and that explain why the group's Pods
// have no node.
var gangReasons = []string{
	workloadv1alpha1.ReasonGangPending, workloadv1alpha1.ReasonQueueNotFound, workloadv1alpha1.ReasonQueueNotOpen,
	workloadv1alpha1.ReasonWaitingForQuota, workloadv1alpha1.ReasonKueueUnavailable,
}

// noNodeReasons are the ServingGroup problems that mean that the scheduler has found no nodes.
var noNodeReasons = []string{workloadv1alpha1.ReasonGangPending, workloadv1alpha1.ReasonUnschedulable}

// maxNames is the number of names that a shortened list shows. The remaining names are only counted.
const maxNames = 3

// list joins names for a message, as in "a", "a and b", "a, b and c" or "a, b, c and 4 more".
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
