// Package eviction is the webhook for pods/eviction. It enforces the evictionStrategy of a ModelServing, and
// keeps a drain from evicting the Pods that replace those of its node.
//
// What it must remember is in the status of the ModelServing, written at the resourceVersion that the decision
// was based on. So all replicas of the webhook and the controller see what the others have taken.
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

// Path is the path of the webhook in config/webhook.
const Path = "/validate-eviction"

// decisionTimeout leaves time to refuse before the API server gives up on the webhook and evicts the Pod.
const decisionTimeout = 3 * time.Second

type handler struct {
	live   client.Client
	cached client.Reader
	turns  *modelLocks
}

// NewHandler returns the handler of the webhook.
func NewHandler(mgr ctrl.Manager) (admission.Handler, error) {
	// A drain sends all its evictions at once. Those that waited for a rate limiter would pass unchecked.
	config := rest.CopyConfig(mgr.GetConfig())
	config.QPS, config.RateLimiter = -1, nil
	live, err := client.New(config, client.Options{HTTPClient: mgr.GetHTTPClient(), Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper()})
	if err != nil {
		return nil, fmt.Errorf("create a client for evictions: %w", err)
	}
	return &handler{live: live, cached: mgr.GetCache(), turns: newModelLocks()}, nil
}

// request is an eviction.
type request struct {
	pod client.ObjectKey
	// uid is empty if the client names the Pod without a precondition, as kubectl does.
	uid    types.UID
	dryRun bool
}

func newRequest(req admission.Request) (request, error) {
	var eviction policyv1.Eviction // policy/v1beta1 has the same fields.
	if err := json.Unmarshal(req.Object.Raw, &eviction); err != nil {
		return request{}, fmt.Errorf("decode the Eviction: %w", err)
	}
	options := ptr.Deref(eviction.DeleteOptions, metav1.DeleteOptions{})
	return request{
		pod: client.ObjectKey{Namespace: req.Namespace, Name: req.Name},
		uid: ptr.Deref(ptr.Deref(options.Preconditions, metav1.Preconditions{}).UID, ""),
		// kubectl drain --dry-run=server sets only the second.
		dryRun: ptr.Deref(req.DryRun, false) || len(options.DryRun) > 0,
	}, nil
}

// Handle implements admission.Handler.
func (h *handler) Handle(ctx context.Context, req admission.Request) admission.Response {
	ctx, cancel := context.WithTimeout(ctx, decisionTimeout)
	defer cancel()
	r, err := newRequest(req)
	if err != nil {
		return unchecked(ctx, err).response()
	}
	a, err := h.answer(ctx, r)
	if err != nil {
		a = unchecked(ctx, err)
	}
	if a.result != resultIgnored && !r.dryRun {
		evictions.WithLabelValues(string(a.result)).Inc()
	}
	return a.response()
}

func (h *handler) answer(ctx context.Context, r request) (evictionResponse, error) {
	pod := &corev1.Pod{}
	err := h.live.Get(ctx, r.pod, pod)
	if apierrors.IsNotFound(err) {
		return h.answerWithoutPod(ctx, r)
	}
	if err != nil {
		return evictionResponse{}, fmt.Errorf("get the Pod: %w", err)
	}
	owner := metav1.GetControllerOfNoCopy(pod)
	if owner == nil || owner.Kind != "ModelServing" {
		return evictionResponse{result: resultIgnored}, nil
	}
	release, err := h.turns.take(ctx, owner.UID)
	if err != nil {
		return evictionResponse{}, err
	}
	defer release()
	a, err := h.attempt(ctx, r, owner.Name)
	for apierrors.IsConflict(err) { // until ctx ends
		a, err = h.attempt(ctx, r, owner.Name)
	}
	return a, err
}

// attempt returns a conflict if the ModelServing changes meanwhile. It reads the Pod after the ModelServing. So if a record
// can be written, the controller has not replaced that Pod, and sees the record before it does.
func (h *handler) attempt(ctx context.Context, r request, model string) (evictionResponse, error) {
	ms := &v1alpha1.ModelServing{}
	if err := h.live.Get(ctx, client.ObjectKey{Namespace: r.pod.Namespace, Name: model}, ms); err != nil {
		return evictionResponse{result: resultIgnored}, client.IgnoreNotFound(fmt.Errorf("get ModelServing %q: %w", model, err))
	}
	pod := &corev1.Pod{}
	err := h.live.Get(ctx, r.pod, pod)
	if apierrors.IsNotFound(err) {
		return h.answerWithoutPod(ctx, r)
	}
	if err != nil {
		return evictionResponse{}, fmt.Errorf("get the Pod: %w", err)
	}
	namesAnotherPod := r.uid != "" && r.uid != pod.UID // The API server itself refuses that.
	if namesAnotherPod || !metav1.IsControlledBy(pod, ms) || ms.DeletionTimestamp != nil {
		return evictionResponse{result: resultIgnored}, nil
	}
	a, err := h.decide(ctx, r, ms, pod)
	if _, problems := evictionstrategy.Parse(ms); len(problems) > 0 {
		a.warnings = []string{fmt.Sprintf("ModelServing %q: %s is invalid, and only the valid parts of the strategy apply", ms.Name, problems[0].Path)}
	}
	return a, err
}

// decide answers the eviction of a Pod of ms, and writes its records.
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
	a, err := h.spend(ctx, ms, pod, now)
	if draining && a.result == resultAllowed && r.uid == "" {
		recordAdmission(ms, pod, now)
	}
	if err != nil || r.dryRun || equality.Semantic.DeepEqual(before, &ms.Status) {
		return a, err
	}
	if err := h.live.Status().Update(ctx, ms); err != nil && (a.result == resultAllowed || apierrors.IsConflict(err)) {
		return evictionResponse{}, fmt.Errorf("record the eviction in ModelServing %q: %w", ms.Name, err)
	} else if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Drain not recorded") // The refusal holds without it.
	}
	return a, nil
}
