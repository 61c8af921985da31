package kueue

import (
	"regexp"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
)

const (
	// NoQueueAdvice is the fix for a Pod that Kueue has gated although it has no queue.
	NoQueueAdvice = "add the label " + LabelQueue + " to the model, or exclude the namespace from Kueue's managedJobsNamespaceSelector and restart the model"
	// UnsubmittedAdvice is the fix for a Pod that waits in a queue to which Gangway did not submit it.
	UnsubmittedAdvice = "wait for quota, or set the chart value kueue.enabled and add the label " + LabelQueue + " to the model, which gang admission and model swapping require"
	// PodSetGroupAdvice replaces TopologyAdvice for a Pod in a PodSet group.
	PodSetGroupAdvice = "if the PodSet group has more than one entry Pod and its workers, remove the annotation " + kueuepod.AnnotationPodSetGroup + "; otherwise, " + TopologyAdvice
	// TimeoutAdvice is the fix for a model that Kueue evicts while it is loading.
	TimeoutAdvice = "if the model needs more time to load, raise waitForPodsReady.timeout and recoveryTimeout in Kueue's configuration"
	// orCorrect is appended to TimeoutAdvice for a Workload that Kueue keeps out of the queue with a backoff or a
	// deactivation.
	orCorrect = "; if the model is broken, correct it, and the new revision joins the queue at once" +
		"; if its Pods found no nodes, add nodes, or run kubectl delete workload WORKLOAD to queue again without the backoff"
	reactivate = `run kubectl patch workload WORKLOAD --type=merge -p '{"spec":{"active":true}}'`
	// retry is the fix for a Workload that Kueue itself has deactivated. Kueue 0.19 does not always requeue such a
	// Workload if it is reactivated.
	retry = "run kubectl delete workload WORKLOAD"

	awaitCheck = "wait for the controller of the admission check, because more quota or a higher priority does not help; " +
		"to find that controller, run kubectl describe admissionchecks"
	// TopologyAdvice is the fix for an admitted Pod for which Kueue has not chosen a node.
	TopologyAdvice = "check that Kueue is running, and that the ResourceFlavor has a Ready node with enough free resources for the Pod; " +
		"if a ModelServing's Pod still waits, add the annotation " + Prefix + "podset-unconstrained-topology=true " +
		"to each Pod template that has no topology annotation, and then restart Kueue"
)

// fixes maps Kueue's messages, and the stored conditions that quote them, to advice. Gangway's own phrases appear here
// because users who may not read Workloads see only the stored condition. Those phrases must keep their wording. The
// first match wins, so current obstacles come before past evictions, which remain in the message.
var fixes = []struct {
	cause *regexp.Regexp
	fix   string
}{
	{
		regexp.MustCompile(`LocalQueue \S+ (doesn't exist|is terminating or missing)`),
		"create the LocalQueue, or change the label " + LabelQueue + " to a queue from kubectl get localqueues",
	},
	{
		regexp.MustCompile(`LocalQueue \S+ is (inactive|stopped)`),
		"set the LocalQueue's stopPolicy to None, or change the label " + LabelQueue + " to another queue",
	},
	{
		regexp.MustCompile(`ClusterQueue \S+ (doesn't exist|not found|is terminating or missing)`),
		"create the ClusterQueue, or change the label " + LabelQueue + " to another queue",
	},
	{
		regexp.MustCompile(`ClusterQueue \S+ is (inactive|stopped)`),
		"run kubectl describe clusterqueues to see why the queue is inactive; if it was stopped, set its stopPolicy to None",
	},
	{regexp.MustCompile(`for Kueue's reason, run kubectl describe workloads`), UnsubmittedAdvice},
	{regexp.MustCompile(`doesn't match ClusterQueue selector`), "add the namespace to the ClusterQueue's namespaceSelector"},
	{lacksResource, "add the resource to the ClusterQueue's coveredResources, and give it a quota"},
	{regexp.MustCompile(`is not mapped in DRA configuration`), "add the DeviceClass to resources.deviceClassMappings in Kueue's configuration"},
	{
		regexp.MustCompile(`FirstAvailable device selection is not supported|AllocationMode 'All' is not supported|does not support use of resource claims`),
		"use a ResourceClaimTemplate that requests an exact count of devices, because Kueue cannot count other claims",
	},
	{
		regexp.MustCompile(`the Workload is deactivated.*AdmissionChecks? in Rejected state|admission check "[^"]+" is Rejected`),
		"fix the problem that the admission check reports, and then " + retry,
	},
	{
		regexp.MustCompile(`the Workload is deactivated.*maximum number of re-queuing retries`),
		TimeoutAdvice + ", and then " + retry + orCorrect,
	},
	{regexp.MustCompile(`the Workload is deactivated`), "find out who deactivated the Workload, and then " + reactivate},
	{regexp.MustCompile(`admission check "[^"]+" is`), awaitCheck},
	{
		regexp.MustCompile(`Kueue also stops the Workload's Ready replicas`),
		"if the other replicas will not be Ready in time, fix them or roll back, or allow more time in Kueue's configuration, where recoveryTimeout: 0s means no limit",
	},
	{
		regexp.MustCompile(`cannot release part of a Workload`),
		"scale the role up again, or run kubectl delete workload WORKLOAD, which restarts the ServingGroup",
	},
	{
		regexp.MustCompile(`waiting for all admitted workloads to be in PodsReady condition`),
		"wait until the admitted workloads are Ready, or turn off waitForPodsReady.blockAdmission in Kueue's configuration",
	},
	// If the Workload only has to wait for quota to become free in some flavor, waiting is enough. The empty advice
	// suppresses any advice about the other flavors' problems.
	{regexp.MustCompile(`insufficient unused quota`), ""},
	{
		regexp.MustCompile(`maximum capacity`),
		"raise the ClusterQueue's quota or request fewer resources, because the request exceeds the whole quota",
	},
	{
		lacksNodes,
		"add nodes, free some GPUs, or relax the Pods' topology annotations, because Kueue finds no nodes for them; to see the free GPUs, run kubectl gangway gpus",
	},
	{
		regexp.MustCompile(`no topology domains at level`),
		"add Ready nodes that have the ResourceFlavor's nodeLabels and a label for each level of its Topology",
	},
	{
		regexp.MustCompile(`does not support TopologyAwareScheduling|does not contain the requested level|no requested topology level`),
		"give the ResourceFlavor a topologyName whose Topology has the level in the Pods' annotations, or remove those annotations",
	},
	{
		regexp.MustCompile(`untolerated taint .* in flavor|flavor \S+ doesn't match node affinity`),
		"change the Pods' nodeSelector, node affinity or tolerations to match one of the queue's flavors; to see those, run kubectl describe resourceflavors",
	},
	{regexp.MustCompile(`AdmissionChecks? in Retry state`), awaitCheck},
	{regexp.MustCompile(`Kueue's waitForPodsReady.*its backoff ends`), TimeoutAdvice + orCorrect},
	{regexp.MustCompile(`Kueue's waitForPodsReady`), TimeoutAdvice},
}

var workloadName = regexp.MustCompile(`Workload "([^"]+)"`)

// Advice returns the fix for a Kueue message or a quota condition's message, or "" if there is no specific fix.
func Advice(message string) string {
	for _, f := range fixes {
		if f.cause.MatchString(message) {
			name := "NAME"
			if match := workloadName.FindStringSubmatch(message); match != nil {
				name = match[1]
			}
			return strings.ReplaceAll(f.fix, "WORKLOAD", name)
		}
	}
	return ""
}

// EvictionAdvice returns the fix for a Pod that Kueue has evicted, or "" if there is no specific fix.
func EvictionAdvice(pod *corev1.Pod) string {
	if kueuepod.HasTimedOut(pod) {
		return TimeoutAdvice
	}
	return Advice(kueuepod.Eviction(pod))
}

// RiskAdvice returns the fix for a model's QuotaAtRisk condition. It has to read the condition's message for two
// reasons. ReasonNewQuotaNeeded covers several risks, and a blocked plan keeps the stored condition instead of
// computing it again.
func RiskAdvice(c *metav1.Condition, model string) string {
	var all []string
	switch {
	case c.Reason != ReasonNewQuotaNeeded:
	case strings.HasPrefix(c.Message, WarningReleasesQuota):
		all = append(all, KeepQuota)
	case strings.HasPrefix(c.Message, WarningOutdatedLabels):
		all = append(all, KeepQuota+", and then run kubectl gangway restart "+model)
	}
	if forEviction := Advice(c.Message); forEviction != "" {
		all = append(all, forEviction)
	}
	return strings.Join(all, "; in addition, ")
}
