// Package podreport has what Gangway's own Gateway tells the manager about the Pods of a model: which still have requests
// although they are being drained, which hang, and which a scale-down can best do without.
//
// It is stored in the model's HTTPRoute, so the control plane needs no permission to change models or Pods. Each entry
// names a Pod by its UID, and a drain also by its beginning. So an old Report says nothing about a later Pod or drain.
package podreport

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

const (
	// AnnotationServedUntil is the time from which a Pod should get no more requests. It is being drained while it has it.
	AnnotationServedUntil = "gangway.dev/served-until"
	// AnnotationStandby marks an entry Pod that works, but whose node is being terminated while a replacement serves. The Gateway
	// treats it as a draining server. The annotation stores the value that the Pod's serving label would have.
	AnnotationStandby = "gangway.dev/standby"
	// Renewal is the interval of Report.Time.
	Renewal = 10 * time.Second
)

// Report is what all data planes together say. A nil Report knows nothing.
type Report struct {
	// Draining has the open requests and unread hand-overs, by DrainKey.
	Draining map[string]int `json:"draining,omitempty"`
	// Hung has the Keys of the Pods that hang for all data planes.
	Hung []string `json:"hung,omitempty"`
	// LoadQueryResult has the Pods by their Keys. It is set only while the model has the condition ScaleDownPending.
	LoadQueryResult *demand.Survey `json:"survey,omitempty"`
	// Failure is set from the time when the evidence is enough until the status of the model has it.
	Failure *Failure `json:"failure,omitempty"`
	// Missing names a data plane that does not report, so that no drain can be confirmed. It is set only during one.
	Missing string `json:"missing,omitempty"`
	// MissingSince is set with Missing if a report may still come. An older release never sends one.
	MissingSince time.Time `json:"missingSince,omitzero"`
	// Time is set while a Pod has requests or hangs. It is renewed after Renewal, so that an old Report can be recognized.
	Time time.Time `json:"time,omitzero"`
}

// Key names a Pod: NAME/UID.
func Key(pod *corev1.Pod) string { return pod.Name + "/" + string(pod.UID) }

// DrainKey names the drain of a Pod: NAME/UID/TIME. It is empty if the Pod is not being drained.
func DrainKey(pod *corev1.Pod) string {
	if since := pod.Annotations[AnnotationServedUntil]; since != "" {
		return Key(pod) + "/" + since
	}
	return ""
}

// Left returns the requests of a Pod that is being drained. Zero is known only when all data planes have confirmed that they
// have none and send none.
func (r *Report) Left(pod *corev1.Pod) (requests int, known bool) {
	if r == nil {
		return 0, false
	}
	requests, known = r.Draining[DrainKey(pod)]
	return requests, known
}

// IsHung reports whether a Pod accepts connections, and has failed its check in all data planes for healthCheck.replaceAfter.
func (r *Report) IsHung(pod *corev1.Pod) bool {
	return r != nil && len(r.Hung) > 0 && slices.Contains(r.Hung, Key(pod))
}
