package status

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/words"
)

// A Gateway's parameters say whether an audit log is configured, and the Leases of its proxy Pods say whether it works.
// This file replaces the translated condition AuditLogReady with what their Leases say.

// maxAuditNames limits the Pods that one sentence of the message names.
const maxAuditNames = 3

// auditLog is what is known about the audit log of a Gateway.
type auditLog struct {
	// isWanted is true if the parameters have an endpoint, even if they are invalid and the Pods still have earlier ones.
	isWanted bool
	// updateProblem says why the Pods cannot get the current parameters.
	updateProblem string
	// pods have reported a state, and silentPods may be serving requests without having reported one. Both are sorted by name.
	pods       []auditedPod
	silentPods []string
}

type auditedPod struct {
	name string
	auditlog.State
}

// withAuditLog returns the translated conditions with the actual state of the audit log.
func (w *Writer) withAuditLog(ctx context.Context, g *gatewayv1.Gateway, d *dataPlanes, translated []metav1.Condition) ([]metav1.Condition, error) {
	a := auditLog{isWanted: meta.FindStatusCondition(translated, conditions.AuditLogReady) != nil, updateProblem: d.problem}
	if !a.isWanted && !slices.ContainsFunc(d.nodes, func(r *discovery.Report) bool { return r.Load.AuditLog.Enabled }) {
		return translated, nil
	}
	// The Pods are listed too, because a new Pod has no Lease yet, and a Lease can outlive its Pod.
	planes, err := w.loads.Of(ctx, client.ObjectKeyFromObject(g))
	if err != nil {
		return nil, fmt.Errorf("read the proxy Pods: %w", err)
	}
	reports := map[string]*discovery.Report{} // Unlike plane.Report, these leave out Pods that have been disconnected for long.
	for _, r := range d.nodes {
		reports[path.Base(r.Node)] = r
	}
	for _, plane := range planes {
		name := path.Base(plane.Name)
		switch r := reports[name]; {
		case r != nil && r.Load.CanReport:
			a.pods = append(a.pods, auditedPod{name, r.Load.AuditLog})
		case plane.IsReady(), plane.IsTerminating() && r != nil:
			a.silentPods = append(a.silentPods, name)
		}
	}
	result := slices.Clone(translated)
	meta.RemoveStatusCondition(&result, conditions.AuditLogReady)
	if c, exists := a.condition(); exists {
		c.ObservedGeneration = g.Generation
		result = append(result, c)
	}
	return result, nil
}

// condition has the reason of the first problem, and describes all of them. It contains no counts or times, which would cause
// a write for every report.
func (a *auditLog) condition() (_ metav1.Condition, exists bool) {
	if !a.isWanted && !slices.ContainsFunc(a.pods, func(p auditedPod) bool { return p.Enabled }) {
		return metav1.Condition{}, false
	}
	c := metav1.Condition{Type: conditions.AuditLogReady, Status: metav1.ConditionFalse}
	var sentences []string
	for _, check := range []func() (reason, message string){a.checkEnabled, a.checkExports, a.checkRejections, a.checkLosses} {
		if reason, message := check(); reason != "" {
			c.Reason, sentences = cmp.Or(c.Reason, reason), append(sentences, message)
		}
	}
	switch {
	case c.Reason != "":
	case len(a.silentPods) > 0:
		c.Status, c.Reason = metav1.ConditionUnknown, conditions.ReasonAuditLogPending
		sentences = []string{"Waiting for a report from " + describePods(a.silentPods) + "."}
	case len(a.pods) == 0:
		c.Status, c.Reason = metav1.ConditionUnknown, conditions.ReasonAuditLogPending
		sentences = []string{"No proxy Pod is serving requests yet."}
	default:
		c.Status, c.Reason = metav1.ConditionTrue, conditions.ReasonRecording
		sentences = []string{"All proxy Pods record requests in the audit log."}
	}
	if a.updateProblem != "" {
		sentences = append(sentences, "Changes to the parameters are not in effect, because the proxy Pods could not be updated: "+a.updateProblem)
	}
	c.Message = strings.Join(sentences, " ")
	return c, true
}

func (a *auditLog) checkEnabled() (reason, message string) {
	pods := a.podsWhere(func(s auditlog.State) bool { return !s.Enabled })
	if len(a.pods) == 0 && a.updateProblem != "" {
		pods = a.silentPods // Envoy never reports, and its Pods are not being replaced.
	}
	if len(pods) == 0 {
		return "", ""
	}
	message = "Requests to " + describePods(pods) + " are not recorded."
	switch {
	case !a.isWanted:
		message += " The parameters no longer set auditLogEndpoint."
	case a.updateProblem == "":
		message += " Wait for the rolling update. If the new Pods do not start, check that their image is version 0.8.0 or later."
	}
	return conditions.ReasonNotRecording, message
}

func (a *auditLog) checkExports() (reason, message string) {
	first := slices.IndexFunc(a.pods, func(p auditedPod) bool { return p.Failure != "" })
	if first < 0 {
		return "", ""
	}
	failure := a.pods[first].Failure.Known()
	pods := a.podsWhere(func(s auditlog.State) bool { return s.Failure.Known() == failure })
	return string(failure), fmt.Sprintf("Exports from %s are failing: %s. The proxy's log contains the error.", describePods(pods), failure.Explain())
}

func (a *auditLog) checkRejections() (reason, message string) {
	pods := a.podsWhere(func(s auditlog.State) bool { return s.Rejecting })
	if len(pods) == 0 {
		return "", ""
	}
	return conditions.ReasonRejectingRequests,
		"Requests to " + describePods(pods) + " get status 503, because they cannot be recorded and auditLogOnFailure is Reject." +
			a.unlessExportsFail(" The buffer is full; raise auditLogBufferSize, or add capacity to the endpoint.")
}

func (a *auditLog) checkLosses() (reason, message string) {
	pods := a.podsWhere(func(s auditlog.State) bool { return s.Dropping })
	if len(pods) == 0 {
		return "", ""
	}
	return conditions.ReasonRecordsLost, "Records were lost in the last five minutes on " + describePods(pods) + "." +
		a.unlessExportsFail(" If gangway_proxy_audit_records_total counts them as dropped, raise auditLogBufferSize; if it counts them as refused, check the endpoint's log.")
}

// unlessExportsFail leaves out advice that would distract from the fix for the failing endpoint.
func (a *auditLog) unlessExportsFail(advice string) string {
	if slices.ContainsFunc(a.pods, func(p auditedPod) bool { return p.Failure != "" }) {
		return ""
	}
	return advice
}

func (a *auditLog) podsWhere(matches func(auditlog.State) bool) (names []string) {
	for _, p := range a.pods {
		if matches(p.State) {
			names = append(names, p.name)
		}
	}
	return names
}

func describePods(names []string) string {
	return words.Plural(len(names), "proxy Pod ", "proxy Pods ") + words.Abridge(names, maxAuditNames)
}
