package change

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

func TestUndoRestoresWhatWasWrittenForAnEnginePlugin(t *testing.T) {
	const vllm, worker = "{name: vllm}", "workerTemplate: {spec: {containers: [{name: worker, image: w}]}}"
	model := func(plugin, image, name, workerTemplate string) *workloadv1alpha1.ModelServing {
		ms := &workloadv1alpha1.ModelServing{}
		manifest := fmt.Appendf(nil, `{metadata: {name: m}, spec: {plugins: [%s], gatewayRef: {models: [%s]}, template: {roles: [
  {name: a, workerReplicas: 1, entryTemplate: {spec: {containers: [{name: vllm, image: %s, args: [m]}]}}, %s}]}}}`, plugin, name, image, workerTemplate)
		if err := yaml.UnmarshalStrict(manifest, ms); err != nil {
			t.Fatal(err)
		}
		return ms
	}
	short, byHand := model(vllm, "old", "chat", ""), model("", "old", "chat", worker)
	withAlias := short.DeepCopy()
	withAlias.Spec.GatewayRef.Aliases = &[]string{"talk"}
	for name, tc := range map[string]struct {
		target, current, want *workloadv1alpha1.ModelServing
		says                  string
	}{
		"another image":      {short, model(vllm, "new", "chat", ""), short, "rolled back"},
		"to the plugin":      {short, byHand, short, "rolled back"},
		"from the plugin":    {byHand, short, byHand, "rolled back"},
		"an image and names": {short, model(vllm, "new", "talk", ""), model(vllm, "old", "talk", ""), `gatewayRef, which was {"models":["chat"]}`},
		"only names":         {short, model(vllm, "old", "talk", ""), withAlias, "rolled back"},
	} {
		t.Run(name, func(t *testing.T) {
			target, _, _, err := revision.Resolve(tc.target, nil)
			if err != nil {
				t.Fatal(err)
			}
			content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(tc.current)
			if err != nil {
				t.Fatal(err)
			}
			withoutPods := func(*workloadv1alpha1.ModelServing) (state.Snapshot, error) { return state.Snapshot{}, nil }
			r := rollback{ms: tc.current, revisions: []*appsv1.ControllerRevision{target}, target: target, observe: withoutPods, warnings: io.Discard}
			result, err := r.apply(&unstructured.Unstructured{Object: content})
			if said := fmt.Sprint(result.done, err); !strings.Contains(said, tc.says) {
				t.Errorf("undo says %q, want %q", said, tc.says)
			}
			got := &workloadv1alpha1.ModelServing{}
			if err := runtime.DefaultUnstructuredConverter.FromUnstructured(content, got); err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(tc.want.Spec, got.Spec, cmpopts.EquateEmpty()); diff != "" {
				t.Error(diff)
			}
		})
	}
}
