package webhooks

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/internal/wire/poddryrun"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

const (
	// dryRunTimeout limits the total time for all dry runs of one admission request.
	dryRunTimeout = time.Second
	// slowPod is how long to wait for a Pod's dry run before the PodTemplate's dry run is started in parallel.
	slowPod = 300 * time.Millisecond
)

// podDryRun validates Pod templates by sending server-side dry runs to the API server.
//
// It first creates a Pod as the controller would. If the API server rejects the Pod, the cause may be the template, a
// policy that changed the Pod, or the state of the namespace or cluster. To isolate errors in the template, podDryRun
// then creates a PodTemplate. The API server validates a PodTemplate with the same rules as a Pod, but does not apply
// admission plugins and policies for Pods. The PodTemplate therefore also shows which fields the API server itself
// drops.
type podDryRun struct {
	core        corev1client.CoreV1Interface
	permissions *permissions
}

func newPodDryRun(config *rest.Config, httpClient *http.Client, permissions *permissions) (*podDryRun, error) {
	config = rest.CopyConfig(config)
	config.ContentType = runtime.ContentTypeProtobuf
	// Do not share a rate limiter with the controllers. API Priority and Fairness limits the rate on the server.
	config.QPS = -1
	config.RateLimiter = nil
	config.WarningHandler = nil
	config.WarningHandlerWithContext = warningHandler{}
	core, err := corev1client.NewForConfigAndClient(config, httpClient)
	if err != nil {
		return nil, fmt.Errorf("create a client for dry runs: %w", err)
	}
	return &podDryRun{core, permissions}, nil
}

// validate dry-runs the templates that are new or differ from their version in old. If any template is invalid, it also
// returns the results for the old versions of the changed templates.
func (d *podDryRun) validate(ctx context.Context, namespace string, templates, old []podTemplate) (results, oldResults []validating.PodTemplateResult) {
	changed, before := changedTemplates(templates, old)
	if len(changed) == 0 {
		return nil, nil
	}
	ctx, cancel := context.WithTimeout(ctx, dryRunTimeout)
	defer cancel()
	results = d.run(ctx, namespace, changed, true)
	d.hideReasons(ctx, namespace, results)
	invalid := slices.ContainsFunc(results, func(r validating.PodTemplateResult) bool { return len(r.Causes) > 0 })
	if invalid && len(before) > 0 {
		oldResults = d.run(ctx, namespace, before, false)
	}
	for i := range results {
		if len(old) > 0 && capacity.BeginsWithQuotaRefusal(results[i].Rejection) {
			results[i].Rejection += quotaHint
		}
	}
	return results, oldResults
}

// run sends the dry runs for all templates in parallel. Identical templates are sent once and share a result. If
// withPods is false, it creates only PodTemplates.
func (d *podDryRun) run(ctx context.Context, namespace string, templates []podTemplate, withPods bool) []validating.PodTemplateResult {
	results := make([]validating.PodTemplateResult, 0, len(templates))
	indexes := make(map[string]int, len(templates))
	var unique []podTemplate
	for _, t := range templates {
		key, err := json.Marshal(t.spec())
		if err != nil {
			key = []byte(t.path) // Marshaling can only fail for a Quantity that was not decoded from JSON.
		}
		if i, ok := indexes[string(key)]; ok {
			results[i].Paths = append(results[i].Paths, t.path)
			continue
		}
		indexes[string(key)] = len(results)
		results = append(results, validating.PodTemplateResult{Paths: []string{t.path}})
		unique = append(unique, t)
	}
	var all sync.WaitGroup
	for i := range unique {
		all.Go(func() {
			if withPods {
				d.createPod(ctx, namespace, &unique[i], &results[i])
			} else {
				results[i].Causes, _ = d.createTemplate(ctx, namespace, &unique[i])
			}
		})
	}
	all.Wait()
	return results
}

var dryRunOptions = metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}}

// createPod dry-runs a Pod from the template and stores the outcome in result. It also dry-runs a PodTemplate if the
// API server rejects the Pod, drops some of its fields, or responds slowly.
func (d *podDryRun) createPod(ctx context.Context, namespace string, t *podTemplate, result *validating.PodTemplateResult) {
	var warnings warningRecorder
	var complete bool
	pod := make(chan error, 1)
	go func() {
		sent := t.pod()
		var stored *corev1.Pod
		// Retry with adjusted init containers as the controller does, to avoid a warning about a rejection that Gangway
		// can work around.
		err := initcontainer.UntilAdmitted(sent, func(pod *corev1.Pod) (err error) {
			stored, err = d.core.Pods(namespace).Create(warnings.context(ctx), pod, dryRunOptions)
			return err
		})
		switch {
		case err == nil:
			dropped, err := droppedFields(&sent.Spec, &stored.Spec)
			complete = err == nil && len(dropped) == 0
		case apierrors.IsAlreadyExists(err):
			err = nil // The API server checks for a name conflict only after all validation has passed.
		}
		pod <- err
	}()
	var err error
	select {
	case err = <-pod:
		if !complete {
			result.Causes, result.Dropped = d.createTemplate(ctx, namespace, t)
		}
	case <-time.After(slowPod):
		result.Causes, result.Dropped = d.createTemplate(ctx, namespace, t)
		err = <-pod
	}
	if err == nil {
		result.Causes = nil // The Pod is valid, so Gangway or a policy added what the template lacks.
	}
	explain(err, result)
	if !complete && ctx.Err() != nil && result.NotChecked == "" && result.Rejection == "" && len(result.Causes)+len(result.Dropped) == 0 {
		result.NotChecked = poddryrun.Timeout // The PodTemplate's dry run might have revealed a dropped field.
	}
	result.Warnings = warnings.texts
}

// explain records in result why the API server did not create a Pod, unless the template's own validation errors
// already explain it.
func explain(err error, result *validating.PodTemplateResult) {
	switch {
	case err == nil:
	case apierrors.IsInvalid(err) && len(result.Causes) > 0:
	case apierrors.IsInvalid(err), apierrors.IsForbidden(err):
		result.Rejection = reason(err)
	default:
		result.NotChecked = reason(err)
	}
}

// createTemplate dry-runs a PodTemplate and returns its validation errors, or the fields that the API server dropped.
// It ignores causes that do not refer to the template, because an admission policy may reject a PodTemplate with the
// same status code.
func (d *podDryRun) createTemplate(ctx context.Context, namespace string, t *podTemplate) (causes []metav1.StatusCause, dropped []string) {
	template := &corev1.PodTemplate{Name: "dry-run", Namespace: namespace, Template: t.spec()}
	stored, err := d.core.PodTemplates(namespace).Create(ctx, template, dryRunOptions)
	if err == nil {
		dropped, err = droppedFields(&template.Template.Spec, &stored.Template.Spec)
	}
	var status apierrors.APIStatus
	if !apierrors.IsInvalid(err) || !errors.As(err, &status) || status.Status().Details == nil {
		if err != nil && !apierrors.IsAlreadyExists(err) {
			ctrl.LoggerFrom(ctx).Error(err, "Pod template not validated", "template", t.path)
		}
		return nil, dropped
	}
	for _, cause := range status.Status().Details.Causes {
		if strings.HasPrefix(cause.Field, "template.") {
			causes = append(causes, cause)
		}
	}
	return causes, nil
}

const (
	reasonUnreachable = "the API server was not reachable"
	quotaHint         = "; replaced Pods release their quota during the update, unless maxSurge is set"
)

// reason converts the error of a Pod's dry run into text for the user. It removes the Pod's name from the API server's
// message.
func reason(err error) string {
	var status apierrors.APIStatus
	switch {
	case errors.Is(err, context.DeadlineExceeded), apierrors.IsTimeout(err):
		return poddryrun.Timeout
	case !errors.As(err, &status):
		return reasonUnreachable
	}
	message := status.Status().Message
	if _, text, ok := strings.Cut(message, " is invalid: "); ok && apierrors.IsInvalid(err) {
		return "the Pod is invalid after the namespace's policies or defaults are applied: " + text
	}
	if subject, text, ok := strings.Cut(message, " is forbidden: "); ok && strings.HasPrefix(subject, "pods ") {
		return text
	}
	return message
}

// hideReasons removes the API server's messages about a Pod from results if the requester is not allowed to create
// Pods, because these messages may describe quotas and other objects.
func (d *podDryRun) hideReasons(ctx context.Context, namespace string, results []validating.PodTemplateResult) {
	allowed := sync.OnceValue(func() bool { return d.permissions.isAllowed(ctx, "create", podsResource, namespace, "") })
	for i := range results {
		r := &results[i]
		if r.Rejection != "" && !allowed() {
			r.Rejection = poddryrun.Hidden
		}
		if r.NotChecked != "" && r.NotChecked != poddryrun.Timeout && r.NotChecked != reasonUnreachable && !allowed() {
			r.NotChecked = poddryrun.Hidden
		}
		if len(r.Warnings) > 0 && !allowed() {
			r.Warnings = nil
		}
	}
}
