package validating_test

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	. "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// invalidOld returns an object that was created before the current rules: its gang requires more replicas than the
// role has, and images are malformed.
func invalidOld() *ModelServingWrapper {
	return valid("sample").
		MinRoleReplicas("prefill", 5).MinRoleReplicas("decode", 1).
		Role(MakeRole("decode").Replicas(2).Workers(1).Image("registry.example/LLM:1").Port(8000).Obj()).
		GatewayRef("llm", "http", "llm.example.com")
}

func TestAStoredModelWithoutSpaceForReplacementsCanScale(t *testing.T) {
	stored := func(replicas int32) *workloadv1alpha1.ModelServing {
		return valid(strings.Repeat("a", 49)).Replicas(replicas).Obj()
	}
	for _, replicas := range []int32{6, 8, 10} {
		errs, warnings := validating.ModelServingUpdate(stored(replicas), stored(8), installed)
		expectResult(t, errs, warnings, nil, []string{"replacement-name-length metadata.name"})
	}
	errs, warnings := validating.ModelServingUpdate(stored(11), stored(8), installed)
	expectResult(t, errs, warnings, []string{"name-length metadata.name"}, nil)
}

func TestModelServingUpdate(t *testing.T) {
	const (
		gang   = "gang-above-replicas spec.template.gangPolicy.minRoleReplicas[prefill]"
		entry  = "pod-image spec.template.roles[1].entryTemplate.spec.containers[0].image"
		worker = "pod-image spec.template.roles[1].workerTemplate.spec.containers[0].image"
		tcp    = "listener-protocol spec.gatewayRef.sectionName"
	)
	for _, tc := range []struct {
		name         string
		change       func(*ModelServingWrapper)
		wantErrs     []string
		wantWarnings []string
	}{
		{
			name:         "change of a label",
			change:       func(w *ModelServingWrapper) { w.Label("team", "a") },
			wantWarnings: []string{gang, entry, worker},
		},
		{
			name:         "change of finalizers",
			change:       func(w *ModelServingWrapper) { w.Finalizers = []string{"example.com/keep"} },
			wantWarnings: []string{gang, entry, worker},
		},
		{
			name:         "change of the status",
			change:       func(w *ModelServingWrapper) { w.Status.Replicas = 3 },
			wantWarnings: []string{gang, entry, worker},
		},
		{
			name:   "object that is being deleted",
			change: func(w *ModelServingWrapper) { w.Deleting(time.Unix(1, 0)).Replicas(-7) },
		},
		{
			name:         "change of replicas",
			change:       func(w *ModelServingWrapper) { w.Replicas(4) },
			wantWarnings: []string{gang, entry, worker, tcp},
		},
		{
			name:         "new error",
			change:       func(w *ModelServingWrapper) { w.Replicas(-1) },
			wantErrs:     []string{"negative spec.replicas"},
			wantWarnings: []string{gang, entry, worker, tcp},
		},
		{
			name: "another invalid value",
			change: func(w *ModelServingWrapper) {
				w.Spec.Template.Roles[1].EntryTemplate.Spec.Containers[0].Image = "registry.example/LLM:2"
			},
			wantErrs:     []string{entry},
			wantWarnings: []string{gang, worker, tcp},
		},
		{
			name:         "change of the other value in a comparison",
			change:       func(w *ModelServingWrapper) { w.Spec.Template.Roles[0].Replicas = ptr.To[int32](3) },
			wantErrs:     []string{gang},
			wantWarnings: []string{entry, worker, tcp},
		},
		{
			name: "new role before the invalid one",
			change: func(w *ModelServingWrapper) {
				w.MinRoleReplicas("router", 1)
				w.Spec.Template.Roles = append([]workloadv1alpha1.Role{MakeRole("router").Replicas(2).Port(8000).Obj()}, w.Spec.Template.Roles...)
			},
			wantWarnings: []string{
				gang,
				"pod-image spec.template.roles[2].entryTemplate.spec.containers[0].image",
				"pod-image spec.template.roles[2].workerTemplate.spec.containers[0].image", tcp,
			},
		},
		{
			name: "new container before the invalid one",
			change: func(w *ModelServingWrapper) {
				spec := &w.Spec.Template.Roles[1].WorkerTemplate.Spec
				spec.Containers = append([]corev1.Container{{Name: "first", Image: "a"}}, spec.Containers...)
			},
			wantWarnings: []string{gang, entry, "pod-image spec.template.roles[1].workerTemplate.spec.containers[1].image", tcp},
		},
		{
			name: "second container with the same error",
			change: func(w *ModelServingWrapper) {
				spec := &w.Spec.Template.Roles[1].WorkerTemplate.Spec
				spec.Containers = append(spec.Containers, corev1.Container{Name: "second", Image: "registry.example/LLM:1"})
			},
			wantErrs:     []string{"pod-image spec.template.roles[1].workerTemplate.spec.containers[1].image"},
			wantWarnings: []string{gang, entry, worker, tcp},
		},
		{
			name: "second container with the same name and error",
			change: func(w *ModelServingWrapper) {
				spec := &w.Spec.Template.Roles[1].WorkerTemplate.Spec
				spec.Containers = append(spec.Containers, spec.Containers[0])
			},
			wantErrs: []string{
				"pod-image spec.template.roles[1].workerTemplate.spec.containers[1].image",
			},
			wantWarnings: []string{gang, entry, worker, tcp},
		},
		{
			name:         "change of the gatewayRef",
			change:       func(w *ModelServingWrapper) { w.Spec.GatewayRef.Host = "other.example.com" },
			wantErrs:     []string{tcp},
			wantWarnings: []string{gang, entry, worker},
		},
		{
			name: "corrected errors",
			change: func(w *ModelServingWrapper) {
				w.MinRoleReplicas("prefill", 1)
				w.Spec.GatewayRef = nil
			},
			wantWarnings: []string{entry, worker},
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			now := invalidOld()
			tc.change(now)
			errs, warnings := validating.ModelServingUpdate(now.Obj(), invalidOld().Obj(),
				behind(gateway(DefaultNamespace, listener("http", gatewayv1.TCPProtocolType, ""))))
			expectResult(t, errs, warnings, tc.wantErrs, tc.wantWarnings)
		})
	}
}

func TestVLLMServiceUpdate(t *testing.T) {
	old := qwen(func(v *aiinfrav1alpha1.VLLMService) {
		v.Spec.ModelPath = "/elsewhere"
		v.Spec.GatewayRef = &aiinfrav1alpha1.GatewayReference{Name: "missing", SectionName: "http", Host: "llm.example.com"}
	})
	for _, tc := range []struct {
		name         string
		change       func(*aiinfrav1alpha1.VLLMService)
		wantErrs     []string
		wantWarnings []string
	}{
		{
			"change of a label", func(v *aiinfrav1alpha1.VLLMService) { v.Labels = map[string]string{"a": "b"} },
			nil,
			[]string{"model-path spec.modelPath"},
		},
		{
			"change of replicas while the required Gateway does not exist", func(v *aiinfrav1alpha1.VLLMService) { v.Spec.Replicas = ptr.To[int32](2) },
			nil,
			[]string{"model-path spec.modelPath", "gateway-required spec.gatewayRef.name"},
		},
		{
			"another invalid path", func(v *aiinfrav1alpha1.VLLMService) { v.Spec.ModelPath = "/other" },
			[]string{"model-path spec.modelPath"},
			[]string{"gateway-required spec.gatewayRef.name"},
		},
		{
			"another Gateway that does not exist", func(v *aiinfrav1alpha1.VLLMService) { v.Spec.GatewayRef.Name = "missing-too" },
			[]string{"gateway-required spec.gatewayRef.name"},
			[]string{"model-path spec.modelPath"},
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			now := old.DeepCopy()
			tc.change(now)
			errs, warnings := validating.VLLMServiceUpdate(now, old, required(behind(nil)))
			expectResult(t, errs, warnings, tc.wantErrs, tc.wantWarnings)
		})
	}
}

func TestScale(t *testing.T) {
	name49 := "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa" // 49 characters, so that the ordinal of a group can have one digit.
	for _, tc := range []struct {
		name     string
		ms       *workloadv1alpha1.ModelServing
		replicas int32
		want     []string
	}{
		{"up to the maximum length of names", valid(name49).Obj(), 10, nil},
		{"maximum number of Pods", valid("sample").Obj(), 25_000, nil},
		{"too many Pods", valid("sample").Obj(), 25_001, []string{"size spec.replicas"}},
		{"one more than the maximum length of names", valid(name49).Obj(), 11, []string{"scale-name-length spec.replicas"}},
		{"maximum length of names with maxSurge", valid(name49).MaxSurge("1").Obj(), 10, []string{"scale-name-length spec.replicas"}},
		{"down with names that are already too long", valid(name49).Replicas(500).Obj(), 499, nil},
		{"up without longer names", valid(name49).Replicas(500).Obj(), 900, nil},
		{"up with longer names", valid(name49).Replicas(500).Obj(), 1001, []string{"scale-name-length spec.replicas"}},
		{"error in the gang policy", valid("sample").MinRoleReplicas("prefill", 9).Obj(), 100, nil},
		{"negative number", valid("sample").Obj(), -1, []string{"negative spec.replicas"}},
		{"highest int32", valid("sample").Obj(), 1<<31 - 1, []string{"size spec.replicas"}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			expectResult(t, validating.Scale(tc.ms, tc.replicas), nil, tc.want, nil)
		})
	}
}
