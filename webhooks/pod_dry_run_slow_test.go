package webhooks

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/client-go/rest"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// TestSlowValidPodOverridesTemplateErrors uses a mock API server that accepts the Pod only after it has rejected the
// PodTemplate, as if a slow policy added a volume that the template mounts.
func TestSlowValidPodOverridesTemplateErrors(t *testing.T) {
	rejected := make(chan struct{})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, "/pods") {
			pod, _ := io.ReadAll(r.Body)
			select {
			case <-rejected:
			case <-r.Context().Done():
				return
			}
			w.Header().Set("Content-Type", runtime.ContentTypeProtobuf)
			_, _ = w.Write(pod)
			return
		}
		defer close(rejected)
		missing := field.NotFound(field.NewPath("template.spec.containers[0].volumeMounts[0].name"), "injected")
		status := apierrors.NewInvalid(schema.GroupKind{Kind: "PodTemplate"}, "dry-run", field.ErrorList{missing}).Status()
		status.APIVersion, status.Kind = "v1", "Status"
		w.Header().Set("Content-Type", runtime.ContentTypeJSON)
		w.WriteHeader(http.StatusUnprocessableEntity)
		_ = json.NewEncoder(w).Encode(status)
	}))
	t.Cleanup(server.Close)
	dryRun, err := newPodDryRun(&rest.Config{Host: server.URL}, server.Client(), nil)
	if err != nil {
		t.Fatal(err)
	}
	ms := gangwaytesting.MakeModelServing("sample").Role(gangwaytesting.MakeRole("main").Obj()).Obj()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	got := dryRun.run(ctx, ms.Namespace, modelServingTemplates(ms), true)[0]
	if len(got.Causes) > 0 || got.Rejection != "" || got.NotChecked != "" {
		t.Errorf("got %+v, want a valid template", got)
	}
}
