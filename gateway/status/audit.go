package status

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrlmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/gateway/internal/fleet"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/words"
)

// A Gateway's parameters say whether an audit log is configured, and the Leases of its proxy Pods say whether it works.

// maxAuditNames is the maximum number of Pods that one sentence of the audit log condition's message names.
const maxAuditNames = 3

// auditLog collects the desired and the reported state of a Gateway's audit log.
type auditLog struct {
	// isWanted is true if the parameters set an audit log endpoint, even if the parameters are invalid and the Pods
	// still run with earlier ones.
	isWanted bool
	// rules is the desired auditlog.Settings.RulesID. It is empty while the parameters are invalid.
	rules string
	// updateProblem explains why the proxy Pods cannot be updated to the current parameters.
	updateProblem string
	// pods are the proxy Pods that have reported an audit log state. silentPods may be serving requests, but have not
	// reported a state. Both are sorted by name.
	pods       []auditedPod
	silentPods []string
	// running contains the names of all proxy Pods that have not stopped.
	running sets.Set[string]
	// recentStop describes a Pod that recently stopped with unsent records. sizeNote describes a buffer that is smaller
	// than the parameters specify.
	recentStop, sizeNote string
}

type auditedPod struct {
	name string
	auditlog.State
}

// auditProblems is the metric for audit log problems. Only the leader exports its series. The gateway label has the
// form NAMESPACE/NAME.
var auditProblems = promauto.With(ctrlmetrics.Registry).NewGaugeVec(prometheus.GaugeOpts{
	Name: "gangway_gateway_audit_log_problem",
	Help: "Equals 1 for each problem in a Gateway's `gangway.dev/AuditLogReady` condition, by its reason. " +
		"The reason `PodStopped` means that a proxy Pod has stopped with unsent records in the last five minutes.",
}, []string{"gateway", "reason"})

// withAuditLog returns the translated conditions, updated with the actual state of the audit log. recheck is the delay
// after which the conditions change even without a new event.
func (w *Writer) withAuditLog(ctx context.Context, g *gatewayv1.Gateway, d *dataPlanes, translated []metav1.Condition) (
	_ []metav1.Condition, recheck time.Duration, _ error,
) {
	name, now, a := client.ObjectKeyFromObject(g), time.Now(), auditLog{updateProblem: d.problem}
	if placeholder := meta.FindStatusCondition(translated, conditions.AuditLogReady); placeholder != nil {
		a.isWanted, a.rules = true, placeholder.Message
	}
	history, err := w.auditHistoryOf(ctx, g)
	if err != nil {
		return nil, 0, err
	}
	reports := map[string]auditlog.State{} // Unlike plane.Report, these reports exclude Pods that have been disconnected for a long time.
	for _, r := range d.nodes {
		if r.Load.CanReport {
			reports[path.Base(r.Node)] = r.Load.AuditLog
		}
	}
	if a.isWanted || anyRecords(reports) || anyRecords(history.pods) {
		// The Pods are listed too, because a new Pod has no Lease yet, and a Lease can outlive its Pod.
		planes, err := w.loads.Of(ctx, name)
		if err != nil {
			return nil, 0, fmt.Errorf("read the proxy Pods: %w", err)
		}
		a.addPods(planes, reports, d)
	}
	history.update(reports, a.running.Has, now)
	if err := w.storeHolders(ctx, g, history); err != nil {
		// An admission policy that forbids the patch must not prevent the status from being written.
		ctrl.LoggerFrom(ctx).Error(err, "Cannot store which proxy Pods hold audit records")
	}
	a.recentStop = history.recentStop(now)

	result := slices.Clone(translated)
	meta.RemoveStatusCondition(&result, conditions.AuditLogReady)
	if c, exists := a.condition(); exists {
		result = append(result, c)
	}
	if history.loss != nil {
		result = append(result, *history.loss)
	}
	for i := range result {
		result[i].ObservedGeneration = g.Generation
	}
	history.publish(name, a.reasons())
	return result, history.nextChange(now), nil
}

func anyRecords(pods map[string]auditlog.State) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(pods)), func(s auditlog.State) bool { return s.Enabled })
}

func (a *auditLog) addPods(planes []fleet.Plane, reports map[string]auditlog.State, d *dataPlanes) {
	a.running = sets.New[string]()
	for _, plane := range planes {
		name := path.Base(plane.Name)
		a.running.Insert(name)
		hasLease := slices.ContainsFunc(d.nodes, func(r *discovery.Report) bool { return path.Base(r.Node) == name })
		switch state, hasReported := reports[name]; {
		case hasReported:
			a.pods = append(a.pods, auditedPod{name, state})
		case plane.IsReady(), plane.IsTerminating() && hasLease:
			a.silentPods = append(a.silentPods, name)
		}
		if !plane.IsTerminating() {
			a.sizeNote = cmp.Or(a.sizeNote, plane.Annotation(auditlog.ReducedSizeAnnotation))
		}
	}
}

// problems returns the reason and the message of each problem, the most urgent first.
func (a *auditLog) problems(yield func(reason, message string) bool) {
	for _, check := range []func() (reason, message string){
		a.checkEnabled, a.checkRules, a.checkSwitch, a.checkExports, a.checkRejections, a.checkLosses, a.checkContent,
	} {
		if reason, message := check(); reason != "" && !yield(reason, message) {
			return
		}
	}
}

// reasons returns the current values of the reason label of the auditProblems metric.
func (a *auditLog) reasons() sets.Set[string] {
	reasons := sets.New[string]()
	for reason := range a.problems {
		reasons.Insert(reason)
	}
	if !a.isWanted {
		reasons.Delete(conditions.ReasonNotRecording)
	}
	if a.recentStop != "" {
		reasons.Insert(conditions.ReasonPodStopped)
	}
	return reasons
}

// condition returns the AuditLogReady condition, which has the reason of the most urgent problem and describes all
// problems. The message omits record counts, which would cause a status write for every report.
func (a *auditLog) condition() (_ metav1.Condition, exists bool) {
	if !a.isWanted && !slices.ContainsFunc(a.pods, func(p auditedPod) bool { return p.Enabled }) {
		return metav1.Condition{}, false
	}
	c := metav1.Condition{Type: conditions.AuditLogReady, Status: metav1.ConditionFalse}
	var sentences []string
	for reason, message := range a.problems {
		c.Reason, sentences = cmp.Or(c.Reason, reason), append(sentences, message)
	}
	switch starting := a.podsWhere(func(s auditlog.State) bool { return s.Starting }); {
	case c.Reason != "":
	case len(starting) > 0:
		c.Status, c.Reason = metav1.ConditionUnknown, conditions.ReasonAuditLogPending
		sentences = []string{"Waiting for the first export from " + describePods(starting) + "."}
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
	if a.sizeNote != "" {
		sentences = append(sentences, a.sizeNote)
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
		pods = a.silentPods // Envoy never reports an audit log state, and its Pods are not being replaced.
	}
	if len(pods) == 0 {
		return "", ""
	}
	message = "Requests to " + describePods(pods) + " are not recorded."
	switch {
	case !a.isWanted:
		message += " The parameters no longer set auditLogEndpoint."
	case a.updateProblem == "":
		message += " Wait for the rolling update, and check that the new Pods start."
	}
	return conditions.ReasonNotRecording, message
}

func (a *auditLog) checkRules() (reason, message string) {
	pods := a.podsWhere(func(s auditlog.State) bool { return s.Rules != "" && a.rules != "" && s.Rules != a.rules })
	if len(pods) == 0 {
		return "", ""
	}
	return conditions.ReasonNotRecording, "The previous exclusions and auditLogOnFailure still apply on " + describePods(pods) +
		", so some requests may not be recorded. Wait for the rolling update, and check that the new Pods start."
}

func (a *auditLog) checkSwitch() (reason, message string) {
	failure, pods := a.firstFailure(func(s auditlog.State) auditlog.Failure { return s.SwitchFailure })
	if failure == "" {
		return "", ""
	}
	return conditions.ReasonNewSettingsFail, fmt.Sprintf("The previous endpoint and credentials stay in use on %s, because the new settings fail (%s): %s.",
		describePods(pods), failure, failure.Explain())
}

func (a *auditLog) checkExports() (reason, message string) {
	failure, pods := a.firstFailure(func(s auditlog.State) auditlog.Failure { return s.Failure })
	if failure == "" {
		return "", ""
	}
	return string(failure), fmt.Sprintf("Exports from %s are failing: %s. The proxy's log contains the error.", describePods(pods), failure.Explain())
}

// firstFailure returns the audit log failure of the first Pod that has a failure, and the names of all Pods with that
// same failure.
func (a *auditLog) firstFailure(of func(auditlog.State) auditlog.Failure) (_ auditlog.Failure, pods []string) {
	first := slices.IndexFunc(a.pods, func(p auditedPod) bool { return of(p.State) != "" })
	if first < 0 {
		return "", nil
	}
	failure := of(a.pods[first].State).Known()
	return failure, a.podsWhere(func(s auditlog.State) bool { return of(s).Known() == failure })
}

func (a *auditLog) checkRejections() (reason, message string) {
	pods := a.podsWhere(func(s auditlog.State) bool { return s.Rejecting })
	if len(pods) == 0 {
		return "", ""
	}
	advice := " The buffer, or a model's share of it, is full; raise auditLogBufferSize, or add capacity to the endpoint."
	if slices.ContainsFunc(a.pods, func(p auditedPod) bool { return p.Rejecting && p.Starting }) {
		advice = " The endpoint has not responded to the first export yet."
	}
	return conditions.ReasonRejectingRequests,
		"Requests to " + describePods(pods) + " get status 503, because they cannot be recorded and auditLogOnFailure is Reject." + a.unlessExportsFail(advice)
}

func (a *auditLog) checkLosses() (reason, message string) {
	pods := a.podsWhere(func(s auditlog.State) bool { return s.Dropping })
	switch {
	case a.recentStop != "":
		return conditions.ReasonRecordsLost, a.recentStop
	case len(pods) == 0:
		return "", ""
	}
	return conditions.ReasonRecordsLost, "Records were lost in the last five minutes on " + describePods(pods) + "." +
		a.unlessExportsFail(" If gangway_proxy_audit_records_total counts them as dropped, raise auditLogBufferSize; if it counts them as refused, check the endpoint's log.")
}

func (a *auditLog) checkContent() (reason, message string) {
	pods := a.podsWhere(func(s auditlog.State) bool { return s.Stripping })
	if len(pods) == 0 {
		return "", ""
	}
	return conditions.ReasonContentRefused, "In the last five minutes, records from " + describePods(pods) + " were sent without their prompt and response, " +
		"because the endpoint kept refusing them; check the endpoint's log, and that it accepts requests as large as auditLogMaxRecordSize."
}

// unlessExportsFail returns the advice, or "" if any Pod's exports are failing. The advice would then distract from
// fixing the failing endpoint.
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
