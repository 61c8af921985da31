// Package eviction implements the webhook for pods/eviction. It enforces a ModelServing's evictionStrategy, and
// prevents a node drain from evicting the replacements of that node's Pods.
//
// The webhook keeps its state in the ModelServing's status, and writes it at the resourceVersion that the decision was
// based on. All webhook replicas and the controller therefore see how much of the disruption budget the others have
// used.
package eviction

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/evictionstrategy"
)

// +kubebuilder:rbac:groups="",resources=pods,verbs=get;list
// +kubebuilder:rbac:groups="",resources=nodes,verbs=get
// +kubebuilder:rbac:groups=apps,resources=controllerrevisions,verbs=list
// +kubebuilder:rbac:groups=workload.serving.volcano.sh,resources=modelservings,verbs=get;list
// +kubebuilder:rbac:groups=workload.serving.volcano.sh,resources=modelservings/status,verbs=update

// Path is the webhook's URL path. It must match the manifests in config/webhook.
const Path = "/validate-eviction"

// decisionTimeout limits the time for a decision. It leaves time to reject the eviction before the API server gives up
// on the webhook and evicts the Pod.
const decisionTimeout = 3 * time.Second

type handler struct {
	live   client.Client
	cached client.Reader
	locks  *modelLocks
}

// NewHandler returns the admission handler for Pod evictions.
func NewHandler(mgr ctrl.Manager) (admission.Handler, error) {
	// Disable client-side rate limiting. A drain sends all its evictions at once, and evictions that waited for a rate
	// limiter would pass unchecked.
	config := rest.CopyConfig(mgr.GetConfig())
	config.QPS, config.RateLimiter = -1, nil
	live, err := client.New(config, client.Options{HTTPClient: mgr.GetHTTPClient(), Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper()})
	if err != nil {
		return nil, fmt.Errorf("create a client for evictions: %w", err)
	}
	return &handler{live: live, cached: mgr.GetCache(), locks: newModelLocks()}, nil
}

// request holds the fields of an eviction request that the webhook uses.
type request struct {
	pod client.ObjectKey
	// uid is the UID in the eviction's precondition. It is empty if the client identifies the Pod only by name, as
	// kubectl does.
	uid    types.UID
	dryRun bool
}

func newRequest(req admission.Request) (request, error) {
	var eviction policyv1.Eviction // A policy/v1beta1 Eviction has the same fields.
	if err := json.Unmarshal(req.Object.Raw, &eviction); err != nil {
		return request{}, fmt.Errorf("decode the Eviction: %w", err)
	}
	options := ptr.Deref(eviction.DeleteOptions, metav1.DeleteOptions{})
	return request{
		pod: client.ObjectKey{Namespace: req.Namespace, Name: req.Name},
		uid: ptr.Deref(ptr.Deref(options.Preconditions, metav1.Preconditions{}).UID, ""),
		// kubectl drain --dry-run=server sets DryRun only in the delete options.
		dryRun: ptr.Deref(req.DryRun, false) || len(options.DryRun) > 0,
	}, nil
}

// Handle implements admission.Handler. It decides on an eviction and counts the result in a metric.
func (h *handler) Handle(ctx context.Context, req admission.Request) admission.Response {
	ctx, cancel := context.WithTimeout(ctx, decisionTimeout)
	defer cancel()
	r, err := newRequest(req)
	if err != nil {
		return unchecked(ctx, err).response()
	}
	a, err := h.respond(ctx, r)
	if err != nil {
		a = unchecked(ctx, err)
	}
	if a.result != resultIgnored && !r.dryRun {
		evictions.WithLabelValues(string(a.result)).Inc()
	}
	return a.response()
}

func (h *handler) respond(ctx context.Context, r request) (evictionResponse, error) {
	pod := &corev1.Pod{}
	err := h.live.Get(ctx, r.pod, pod)
	if apierrors.IsNotFound(err) {
		return h.respondWithoutPod(ctx, r)
	}
	if err != nil {
		return evictionResponse{}, fmt.Errorf("get the Pod: %w", err)
	}
	owner := metav1.GetControllerOfNoCopy(pod)
	if owner == nil || owner.Kind != "ModelServing" {
		return evictionResponse{result: resultIgnored}, nil
	}
	release, err := h.locks.acquire(ctx, owner.UID)
	if err != nil {
		return evictionResponse{}, err
	}
	defer release()
	a, err := h.attempt(ctx, r, owner.Name)
	for apierrors.IsConflict(err) { // Retry until ctx ends.
		a, err = h.attempt(ctx, r, owner.Name)
	}
	return a, err
}

// attempt makes one attempt to decide on an eviction. It returns a conflict error if the ModelServing changes before
// the decision is recorded. It reads the Pod after the ModelServing, so a successful write means that the controller
// has not replaced that Pod, and will see the record before it does.
func (h *handler) attempt(ctx context.Context, r request, model string) (evictionResponse, error) {
	ms := &v1alpha1.ModelServing{}
	if err := h.live.Get(ctx, client.ObjectKey{Namespace: r.pod.Namespace, Name: model}, ms); err != nil {
		return evictionResponse{result: resultIgnored}, client.IgnoreNotFound(fmt.Errorf("get ModelServing %q: %w", model, err))
	}
	pod := &corev1.Pod{}
	err := h.live.Get(ctx, r.pod, pod)
	if apierrors.IsNotFound(err) {
		return h.respondWithoutPod(ctx, r)
	}
	if err != nil {
		return evictionResponse{}, fmt.Errorf("get the Pod: %w", err)
	}
	namesAnotherPod := r.uid != "" && r.uid != pod.UID // The API server rejects a UID mismatch itself.
	if namesAnotherPod || !metav1.IsControlledBy(pod, ms) || ms.DeletionTimestamp != nil {
		return evictionResponse{result: resultIgnored}, nil
	}
	a, err := h.decide(ctx, r, ms, pod)
	if _, problems := evictionstrategy.Parse(ms); len(problems) > 0 {
		a.warnings = []string{fmt.Sprintf("ModelServing %q: %s is invalid, and only the valid parts of the strategy apply", ms.Name, problems[0].Path)}
	}
	return a, err
}

// decide allows or rejects the eviction of one of the model's Pods. Unless the request is a dry run, it writes the
// resulting drain and eviction records to the ModelServing's status.
func (h *handler) decide(ctx context.Context, r request, ms *v1alpha1.ModelServing, pod *corev1.Pod) (evictionResponse, error) {
	now, before := time.Now(), ms.Status.DeepCopy()
	draining, err := h.isDraining(ctx, pod.Spec.NodeName)
	switch {
	case err != nil:
		return evictionResponse{}, err
	case draining:
		if err := h.recordDrain(ctx, ms, pod, now); err != nil {
			return evictionResponse{}, err
		}
	case r.uid == "":
		if node, err := h.drainedFrom(ctx, ms, pod, now); node != "" || err != nil {
			return replaced(pod, node), err
		}
	}
	a, err := h.spendBudget(ctx, ms, pod, now)
	if draining && a.result == resultAllowed && r.uid == "" {
		recordAdmission(ms, pod, now)
	}
	if err != nil || r.dryRun || equality.Semantic.DeepEqual(before, &ms.Status) {
		return a, err
	}
	if err := h.live.Status().Update(ctx, ms); err != nil && (a.result == resultAllowed || apierrors.IsConflict(err)) {
		return evictionResponse{}, fmt.Errorf("record the eviction in ModelServing %q: %w", ms.Name, err)
	} else if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Drain not recorded") // The rejection is valid without the record.
	}
	return a, nil
}
