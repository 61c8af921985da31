// Package localwebhooks runs Gangway's admission webhooks inside the plugin, against any source of objects. It calls the manager's
// own handlers as the installed webhook configurations prescribe, so a new rule or lookup needs no counterpart here.
//
// Only an API server can validate Pod templates, so all of them pass.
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

// Request is the creation of an object or, if Old is not nil, an update.
type Request struct {
	Object, Old *unstructured.Unstructured
	// Source has the other objects of the cluster.
	Source memoryclient.Source
	// Options are the manager's settings.
	Options webhooks.Options
}

// Response combines the responses of all webhooks.
type Response struct {
	Warnings []string
	// Rejection is nil if the request is allowed.
	Rejection *metav1.Status
}

// Mutate calls the mutating webhooks, and applies their patches to the request's Object.
func Mutate(ctx context.Context, r Request) (Response, error) { return call(ctx, r, true) }

// Validate calls the validating webhooks.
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

// send calls one handler, and applies its patch.
func send(ctx context.Context, handler http.Handler, r Request) (*admissionv1.AdmissionResponse, error) {
	object, err := r.Object.MarshalJSON()
	if err != nil {
		return nil, err
	}
	review := admissionv1.AdmissionReview{
		TypeMeta: metav1.TypeMeta{APIVersion: admissionv1.SchemeGroupVersion.String(), Kind: "AdmissionReview"},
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
