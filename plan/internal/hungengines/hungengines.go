// Package hungengines tells the ModelServing and VLLMService planners which engines are hung, meaning that they accept
// requests but generate no tokens. The proxy Pods detect the hangs, and this package reads the resulting report.
package hungengines

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/state"
)

// Expiry returns when a report of hung engines becomes too old to act on. Reports expire because the engines may have
// recovered while no control plane was running. It returns the zero time if the report has already expired or lists no
// hung engine.
func Expiry(report *podreport.Report, now time.Time) time.Time {
	if report == nil || len(report.Hung) == 0 {
		return time.Time{}
	}
	if at := report.Time.Add(3 * podreport.Renewal); now.Before(at) {
		return at
	}
	return time.Time{}
}

// Pods returns the Pods whose engines are hung according to an unexpired report, sorted by name. It omits Pods that are
// being deleted.
func Pods(report *podreport.Report, pods []*corev1.Pod, now time.Time) (hung []*corev1.Pod) {
	if Expiry(report, now).IsZero() {
		return nil
	}
	for _, pod := range pods {
		// A restarted container runs a new engine to which the report does not apply, whether it is still loading or
		// has become Ready since the report.
		isSameEngine := HasLoaded(pod) && !(&state.Pod{Pod: pod}).ReadySince().After(report.Time)
		if report.IsHung(pod) && isSameEngine && pod.DeletionTimestamp == nil {
			hung = append(hung, pod)
		}
	}
	slices.SortFunc(hung, func(a, b *corev1.Pod) int { return strings.Compare(a.Name, b.Name) })
	return hung
}

// HasLoaded reports whether a Pod has loaded its model: it is Ready, or it was Ready and has only failed its probe
// since then.
func HasLoaded(pod *corev1.Pod) bool { return podstate.IsReady(pod) || podstate.HasLostReadiness(pod) }

// Cause returns the user-facing message for a Pod whose engine is hung.
func Cause(pod string) string {
	return fmt.Sprintf("the engine of Pod %q accepts requests, but produces no tokens", pod)
}

// Condition returns the EnginesHung condition for a list of Pods, which must not be empty. The caller sets the
// generation and the transition time.
func Condition(hung []*corev1.Pod) metav1.Condition {
	message := Cause(hung[0].Name)
	if len(hung) > 1 {
		var others []string
		for _, pod := range hung[1:] {
			others = append(others, pod.Name)
		}
		message += "; this also affects " + strings.Join(others, ", ")
	}
	return metav1.Condition{Type: workloadv1alpha1.ConditionEnginesHung, Status: metav1.ConditionTrue, Reason: workloadv1alpha1.ReasonNoToken, Message: message}
}
