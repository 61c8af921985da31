// Package podreport defines what Gangway's own Gateway tells the manager about a model's Pods: which draining Pods
// still have requests, which Pods are hung, and which Pods are the best to remove in a scale-down.
//
// The Report is stored in the model's HTTPRoute, so the control plane does not need permission to update models or
// Pods. Each entry identifies a Pod by its UID, and a drain also by its start time, so a stale Report cannot be
// mistaken for information about a later Pod or drain.
package podreport

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

const (
	// AnnotationServedUntil is the Pod annotation with the time after which the Pod should get no new requests. A Pod
	// that has this annotation is being drained.
	AnnotationServedUntil = "gangway.dev/served-until"
	// AnnotationStandby marks a working entry Pod whose node is being terminated, while a replacement serves instead.
	// The Gateway treats the Pod as a draining server. The annotation stores the value that the Pod's serving label
	// would have.
	AnnotationStandby = "gangway.dev/standby"
	// Renewal is how often Report.Time is refreshed.
	Renewal = 10 * time.Second
)

// Report is the combined view that all proxy Pods have of a model's Pods. A nil Report means that nothing is known.
type Report struct {
	// Draining counts the in-flight requests and pending KV cache transfers of each draining Pod, keyed by DrainKey.
	Draining map[string]int `json:"draining,omitempty"`
	// Hung lists the Key of each Pod that all proxy Pods consider hung.
	Hung []string `json:"hung,omitempty"`
	// LoadQueryResult contains the load on each Pod, keyed by the Pod's Key. It is set only while the model has the
	// condition ScaleDownPending.
	LoadQueryResult *demand.Survey `json:"survey,omitempty"`
	// Failure reports that a new revision fails requests. It is set once there is enough evidence, and until the
	// manager has copied it to the model's status.
	Failure *Failure `json:"failure,omitempty"`
	// Missing identifies a proxy Pod that is not reporting, which prevents any drain from being confirmed. It is set
	// only during a drain.
	Missing string `json:"missing,omitempty"`
	// MissingSince is when the control plane first noticed that a report is missing during a drain. It is set along
	// with Missing only if a report may still arrive. Envoy never sends a report.
	MissingSince time.Time `json:"missingSince,omitzero"`
	// Time is a heartbeat that lets readers recognize a stale Report. It is set while a draining Pod has requests or a
	// Pod is hung, and is refreshed every Renewal.
	Time time.Time `json:"time,omitzero"`
}

// Key returns the string that identifies a Pod in a Report: NAME/UID.
func Key(pod *corev1.Pod) string { return pod.Name + "/" + string(pod.UID) }

// DrainKey returns the string that identifies a Pod's current drain: NAME/UID/TIME. It returns "" if the Pod is not
// being drained.
func DrainKey(pod *corev1.Pod) string {
	if since := pod.Annotations[AnnotationServedUntil]; since != "" {
		return Key(pod) + "/" + since
	}
	return ""
}

// Left returns the number of requests that are still in flight on a draining Pod. It returns 0 and true only when all
// proxy Pods have confirmed that they have no requests on the Pod and will send no more.
func (r *Report) Left(pod *corev1.Pod) (requests int, known bool) {
	if r == nil {
		return 0, false
	}
	requests, known = r.Draining[DrainKey(pod)]
	return requests, known
}

// IsHung reports whether a Pod accepts connections, but has failed the health checks of all proxy Pods for
// healthCheck.replaceAfter.
func (r *Report) IsHung(pod *corev1.Pod) bool {
	return r != nil && len(r.Hung) > 0 && slices.Contains(r.Hung, Key(pod))
}
