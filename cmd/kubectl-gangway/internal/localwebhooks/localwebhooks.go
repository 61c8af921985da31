// Package localwebhooks runs Gangway's admission webhooks inside the kubectl plugin, against a cluster or any other
// source of objects. It calls the manager's own handlers, following the webhook configurations that Gangway installs,
// so a new rule or lookup does not have to be duplicated here.
//
// Only an API server can validate Pod templates, so this package accepts all of them.
package localwebhooks

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"

	jsonpatch "github.com/evanphx/json-patch/v5"
	admissionv1 "k8s.io/api/admission/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/memoryclient"
	"github.com/gangway-serving/gangway/webhooks"
)

// Request is an admission request to create Object or, if Old is not nil, to update Old to Object.
type Request struct {
	Object, Old *unstructured.Unstructured
	// Source provides the other cluster objects that the webhooks look up.
	Source memoryclient.Source
	// Options are the manager's settings.
	Options webhooks.Options
}

// Response combines the responses of all webhooks.
type Response struct {
	Warnings []string
	// Rejection is the status from the first webhook that rejected the request, or nil if the request is allowed.
	Rejection *metav1.Status
}

// Mutate calls the mutating webhooks that match the request, and applies their patches to the request's Object.
func Mutate(ctx context.Context, r Request) (Response, error) { return call(ctx, r, true) }

// Validate calls the validating webhooks that match the request, and combines their responses.
func Validate(ctx context.Context, r Request) (Response, error) { return call(ctx, r, false) }

func call(ctx context.Context, r Request, mutating bool) (all Response, _ error) {
	hooks, err := installedWebhooks()
	if err != nil {
		return all, err
	}
	handlers, err := newHandlers(ctx, r)
	if err != nil {
		return all, fmt.Errorf("set up Gangway's webhooks: %w", err)
	}
	for _, hook := range hooks {
		if hook.isMutating != mutating || !hook.matches(r) {
			continue
		}
		response, err := send(ctx, handlers[*hook.ClientConfig.Service.Path], r)
		if err != nil {
			return all, fmt.Errorf("run the webhook %s for %s %q: %w", hook.Name, r.Object.GetKind(), r.Object.GetName(), err)
		}
		all.Warnings = append(all.Warnings, response.Warnings...)
		if !response.Allowed && all.Rejection == nil {
			all.Rejection = response.Result
		}
	}
	return all, nil
}

// send sends the request to one webhook handler as a dry run, and applies the patch in the response to r.Object.
func send(ctx context.Context, handler http.Handler, r Request) (*admissionv1.AdmissionResponse, error) {
	object, err := r.Object.MarshalJSON()
	if err != nil {
		return nil, err
	}
	review := admissionv1.AdmissionReview{
		APIVersion: admissionv1.SchemeGroupVersion.String(), Kind: "AdmissionReview",
		Request: &admissionv1.AdmissionRequest{
			Kind: metav1.GroupVersionKind(r.Object.GroupVersionKind()), Namespace: r.Object.GetNamespace(), Name: r.Object.GetName(),
			Operation: r.operation(), DryRun: new(true), Object: runtime.RawExtension{Raw: object},
		},
	}
	if r.Old != nil {
		review.Request.OldObject.Object = r.Old
	}
	body, err := json.Marshal(review)
	if err != nil {
		return nil, err
	}
	request, recorder := httptest.NewRequestWithContext(ctx, http.MethodPost, "/", bytes.NewReader(body)), httptest.NewRecorder()
	request.Header.Set("Content-Type", runtime.ContentTypeJSON)
	handler.ServeHTTP(recorder, request)
	if err := json.Unmarshal(recorder.Body.Bytes(), &review); err != nil || len(review.Response.Patch) == 0 {
		return review.Response, err
	}
	patch, err := jsonpatch.DecodePatch(review.Response.Patch)
	if err != nil {
		return nil, err
	}
	if object, err = patch.Apply(object); err != nil {
		return nil, err
	}
	return review.Response, r.Object.UnmarshalJSON(object)
}

func (r Request) operation() admissionv1.Operation {
	if r.Old == nil {
		return admissionv1.Create
	}
	return admissionv1.Update
}
