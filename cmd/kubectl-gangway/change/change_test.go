package change_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/podmeta"
	. "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

const sample = "modelserving.workload.serving.volcano.sh/sample "

// small returns a ModelServing with two ServingGroups of three Pods.
func small() *ModelServingWrapper {
	return MakeModelServing("sample").Replicas(2).
		Role(MakeRole("prefill").Workers(1).Obj()).Role(MakeRole("decode").Obj())
}

func TestRollBack(t *testing.T) {
	env := newTestEnv(t)
	ms := env.create(small())
	first := ms.Status.UpdateRevision
	env.expect("diff ms/sample", "")

	env.change(ms, func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Image = "registry.example/llm:2"
		ms.Spec.Template.Roles[0].WorkerTemplate.Spec.Containers[0].Image = "registry.example/llm:2"
	})
	env.waitForRollout(ms)
	second := ms.Status.UpdateRevision
	got := env.run("history ms/sample")
	want := fmt.Sprintf("REVISION   NAME   AGE   USE   GROUPS   PODS   CHANGES\n1 %s AGE 0 0\n2 %s AGE current,update 2 6 image registry.example/llm:1 -> registry.example/llm:2 (prefill)\n", first, second)
	if diff := cmp.Diff(normalize(want), normalize(got.Stdout)); diff != "" {
		t.Errorf("history (-want +got):\n%s%s", diff, got.Stderr)
	}
	if got := env.run("diff ms/sample"); got.Code != 1 || !strings.Contains(got.Stdout, "-          - image: registry.example/llm:1\n+          - image: registry.example/llm:2\n") {
		t.Errorf("diff: exit code %d, output:\n%s%s", got.Code, got.Stdout, got.Stderr)
	}

	env.expect("scale role sample decode --replicas=2 --current-replicas=1", sample+"scaled: role decode has 2 instead of 1 replica in each ServingGroup\n")
	env.expect("undo ms/sample --dry-run=server", sample+"rolled back to revision 1 (server dry run): Gangway replaces 2 ServingGroups; at most 1 unavailable at a time\n")
	env.waitForRollout(ms)
	if ms.Status.UpdateRevision != second {
		t.Errorf("the dry run changed the revision to %s", ms.Status.UpdateRevision)
	}
	env.expect("undo ms/sample", sample+"rolled back to revision 1: Gangway replaces 2 ServingGroups; at most 1 unavailable at a time\n")
	env.waitForRollout(ms)
	if ms.Status.UpdateRevision != first || *ms.Spec.Template.Roles[1].Replicas != 2 {
		t.Errorf("revision %s with %d replicas of decode, want %s with 2", ms.Status.UpdateRevision, *ms.Spec.Template.Roles[1].Replicas, first)
	}
	env.expect("undo ms/sample --to-revision=3", sample+"already has the template of revision 3\n")

	const image = "image registry.example/llm:2 -> registry.example/llm:1 (prefill)"
	for _, tc := range []struct{ line, want string }{
		{"undo ", "ms/sample"},
		{"undo s", "sample"},
		{"undo modelservings/", "modelservings/sample"},
		{"undo ms/sample --to-revision ", "2|3\t" + image},
		{"restart ms/sample --group ", "0|1"},
		{"restart ms/sample --role ", "prefill|decode"},
		{"scale role ms/sample ", "prefill|decode"},
		{"undo ms/other --to-revision ", ""},
	} {
		got := env.runArgs(append([]string{"__complete"}, strings.Split(tc.line, " ")...)...)
		choices, _, _ := strings.Cut(got.Stdout, ":4\n")
		if choices = strings.TrimSpace(strings.ReplaceAll(choices, "\n", "|")); strings.Trim(choices, "|") != tc.want {
			t.Errorf("choices for %q are %q, want %q", tc.line, choices, tc.want)
		}
	}
}

func TestRollBackOfACanary(t *testing.T) {
	env := newTestEnv(t)
	ms := env.create(small().Partition("1"))
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.Template.Roles[1].EntryTemplate.Spec.Containers[0].Image = "registry.example/llm:2"
	})
	Eventually(t, "one ServingGroup is updated", func(ctx context.Context) error {
		if err := env.client.Get(ctx, client.ObjectKeyFromObject(ms), ms); err != nil {
			return err
		}
		return Equal([]int32{1, 2}, []int32{ms.Status.UpdatedReplicas, ms.Status.AvailableReplicas})
	})
	protected, canary := env.podUIDs("sample-0"), env.podUIDs("sample-1")
	env.expect("undo ms/sample", sample+"rolled back to revision 1: Gangway replaces 1 ServingGroup; at most 1 unavailable at a time\n")
	env.waitForRollout(ms)
	if kept, gone := replaced(protected, env.podUIDs("sample-0")), replaced(canary, env.podUIDs("sample-1")); len(kept) != 0 || len(gone) != 3 {
		t.Errorf("Pods %v and %v were replaced, want only the 3 of sample-1", kept, gone)
	}
}

// normalize removes the ages and the widths of columns.
func normalize(table string) string {
	table = regexp.MustCompile(`\b\d+(s|m\d*s?)\b`).ReplaceAllString(table, "AGE")
	return regexp.MustCompile(` +`).ReplaceAllString(table, " ")
}

func TestResumeSaysHowToContinueAHeldRollout(t *testing.T) {
	failure := workloadv1alpha1.RevisionFailure{Time: metav1.Now(), Requests: 9, Contradictions: 5}
	suspect := workloadv1alpha1.SuspectPod{Name: "sample-0-a-0-0", Nodes: []string{"gpu-1"}, Failure: failure}
	for name, c := range map[string]struct {
		judged workloadv1alpha1.JudgedRevision
		want   string
	}{
		"a failing revision": {
			workloadv1alpha1.JudgedRevision{Revision: "new", Failure: &failure},
			"the rollout is held because revision new is failing requests; roll back with kubectl gangway undo ms/sample -n NS, or continue the rollout " +
				`with kubectl patch ms/sample -n NS --type=merge -p '{"spec":{"gatewayRef":{"holdRolloutOn":"Never"}}}'`,
		},
		"a suspect Pod": {
			workloadv1alpha1.JudgedRevision{Revision: "new", Suspects: &workloadv1alpha1.Suspects{Pods: []workloadv1alpha1.SuspectPod{suspect}}},
			"the rollout is held because Pod sample-0-a-0-0 is failing requests; check kubectl logs sample-0-a-0-0 -n NS for GPU or node errors, " +
				"and if there are any, run kubectl cordon gpu-1; then replace the Pod with kubectl delete pod sample-0-a-0-0 -n NS",
		},
		"a deleted suspect":  {judged: workloadv1alpha1.JudgedRevision{Revision: "new", Suspects: &workloadv1alpha1.Suspects{DeletedPods: []workloadv1alpha1.SuspectPod{suspect}}}},
		"an earlier failure": {judged: workloadv1alpha1.JudgedRevision{Revision: "old", Failure: &failure}},
	} {
		t.Run(name, func(t *testing.T) {
			env := newTestEnvWithoutManager(t)
			ms := small().Obj()
			ms.Namespace, ms.UID, ms.Generation = env.ns, "", 0
			if err := env.client.Create(t.Context(), ms); err != nil {
				t.Fatal(err)
			}
			c.judged.Since, c.judged.HoldRolloutOn = metav1.Now(), workloadv1alpha1.HoldOnServerErrors
			ms.Status.UpdateRevision, ms.Status.JudgedRevisions = "new", []workloadv1alpha1.JudgedRevision{c.judged}
			if err := env.client.Status().Update(t.Context(), ms); err != nil {
				t.Fatal(err)
			}
			notPaused, resumed := "not paused", "resumed: the rollout continues"
			if hold := strings.ReplaceAll(c.want, "NS", env.ns); hold != "" {
				notPaused, resumed = "not paused: "+hold, "resumed: "+hold
			}
			env.expect("resume ms/sample", sample+notPaused+"\n")
			env.expect("pause ms/sample -o name", strings.TrimSpace(sample)+"\n")
			env.expect("resume ms/sample", sample+resumed+"\n")
		})
	}
}

func TestPauseAndResume(t *testing.T) {
	env := newTestEnv(t)
	ms := env.create(small())
	env.expect("resume ms/sample", sample+"not paused\n")
	env.expect("pause ms/sample", sample+"paused: Pods are not updated until you run kubectl gangway resume ms/sample"+env.flags()+"\n")
	env.expect("pause ms/sample", sample+"already paused\n")
	if got := env.run("restart ms/sample"); got.Code != 1 || !strings.Contains(got.Stderr, "run kubectl gangway resume ms/sample"+env.flags()+" first") {
		t.Errorf("restart of a paused ModelServing: %+v", got)
	}
	env.expect("resume ms/sample -o name", strings.TrimSpace(sample)+"\n")
	env.waitForRollout(ms)
	if ms.Spec.RolloutStrategy != nil && ms.Spec.RolloutStrategy.Paused {
		t.Error("the rollout is paused after resume")
	}
}

func TestRestart(t *testing.T) {
	env := newTestEnv(t)
	ms := env.create(small().Rollout(workloadv1alpha1.RoleRollingUpdate))
	before := env.podUIDs("sample-1")
	env.expect("restart ms/sample --role=decode", sample+"restarted role decode: Gangway replaces the changed roles, within each role's rollout limits\n")
	env.waitForRollout(ms)
	if diff := cmp.Diff([]string{"sample-1-decode-0-0"}, replaced(before, env.podUIDs("sample-1"))); diff != "" {
		t.Errorf("replaced Pods after the restart of a role (-want +got):\n%s", diff)
	}
	before = env.podUIDs("sample-1")
	env.expect("restart ms/sample", sample+"restarted: Gangway replaces the changed roles, within each role's rollout limits\n")
	env.waitForRollout(ms)
	if got := replaced(before, env.podUIDs("sample-1")); len(got) != 3 {
		t.Errorf("Pods %v were replaced, want all 3 of ServingGroup sample-1", got)
	}
}

// The control plane ends a swap backoff when the VLLMService itself changes, so each restart must reach its status or its spec.
func TestRestartOfAVLLMService(t *testing.T) {
	for name, annotations := range map[string]map[string]string{"plain": nil, "annotated": {podmeta.AnnotationRestartedAt: "earlier"}} {
		t.Run(name, func(t *testing.T) {
			env := newTestEnv(t)
			v := &aiinfrav1alpha1.VLLMService{}
			manifest := `
metadata: {name: qwen}
spec:
  {replicas: 1, image: vllm, modelPath: /models/qwen, modelName: qwen, resources: {},
  gatewayRef: {name: llm, sectionName: http, host: llm.example, scaleToZero: {idleSeconds: 600, yieldSeconds: 30}}}`
			if err := yaml.UnmarshalStrict([]byte(manifest), v); err != nil {
				t.Fatal(err)
			}
			v.Namespace, v.Spec.PodAnnotations = env.ns, annotations
			if err := env.client.Create(t.Context(), v); err != nil {
				t.Fatal(err)
			}
			key, d := client.ObjectKeyFromObject(v), &appsv1.Deployment{}
			Eventually(t, "the Deployment exists", func(ctx context.Context) error { return env.client.Get(ctx, key, d) })

			if got := env.run("restart vllm/qwen"); got.Code != 0 {
				t.Fatalf("restart: %+v", got)
			}
			Eventually(t, "both objects show the restart", func(ctx context.Context) error {
				if err := errors.Join(env.client.Get(ctx, key, v), env.client.Get(ctx, key, d)); err != nil {
					return err
				}
				restartedAt := d.Spec.Template.Annotations[podmeta.AnnotationRestartedAt]
				if restartedAt == annotations[podmeta.AnnotationRestartedAt] {
					return errors.New("the Pod template is unchanged")
				}
				return Equal(restartedAt, v.Status.RestartedAt+v.Spec.PodAnnotations[podmeta.AnnotationRestartedAt])
			})
		})
	}
}

// A restart of one ServingGroup replaces all of its Pods, and no others. Each recovery is an Event and counts for the
// back-off, so there should be few of them.
func TestRestartOfAServingGroup(t *testing.T) {
	for policy, recoveries := range map[workloadv1alpha1.RecoveryPolicy]int{
		workloadv1alpha1.RecoverServingGroup: 1,
		workloadv1alpha1.RecoverRole:         2,
		workloadv1alpha1.RecoverNone:         0,
	} {
		t.Run(string(policy), func(t *testing.T) {
			env := newTestEnv(t)
			ms := env.create(small().RecoveryPolicy(policy))
			before, others := env.podUIDs("sample-0"), env.podUIDs("sample-1")
			env.expect("restart ms/sample --group=0 --dry-run=server", sample+"restarted ServingGroup sample-0 (server dry run): Gangway recreates its Pods\n")
			if diff := cmp.Diff(before, env.podUIDs("sample-0")); diff != "" {
				t.Errorf("the dry run replaced Pods:\n%s", diff)
			}
			env.expect("restart ms/sample --group=0", sample+"restarted ServingGroup sample-0: Gangway recreates its Pods\n")
			Eventually(env, "new Pods", func(context.Context) error {
				if got := replaced(before, env.podUIDs("sample-0")); len(got) != 3 {
					return fmt.Errorf("replaced: %v", got)
				}
				return nil
			})
			env.waitForRollout(ms)
			if diff := cmp.Diff(others, env.podUIDs("sample-1")); diff != "" {
				t.Errorf("Pods of the other ServingGroup were replaced:\n%s", diff)
			}
			if len(ms.Status.Recoveries) != recoveries {
				t.Errorf("%d recoveries, want %d: %+v", len(ms.Status.Recoveries), recoveries, ms.Status.Recoveries)
			}
		})
	}
}

// replaced returns the names of the Pods that exist again with another UID.
func replaced(before, after map[string]string) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(after)), func(name string) bool {
		return before[name] == "" || before[name] == after[name]
	})
}

func TestSuggestedCommandsAddressTheSameModel(t *testing.T) {
	env := newTestEnvWithoutManager(t)
	ms := small().Obj()
	ms.Namespace, ms.UID, ms.Generation = env.ns, "", 0
	if err := env.client.Create(t.Context(), ms); err != nil {
		t.Fatal(err)
	}
	for command, want := range map[string]string{
		"undo ms/sample":              "kubectl gangway why ms/sample",
		"restart ms/sample --group=0": "kubectl get pods -l " + names.LabelModelServing + "=sample",
	} {
		if got := env.run(command); !strings.Contains(got.Stderr, want+env.flags()) {
			t.Errorf("%s: want %q in %+v", command, want+env.flags(), got)
		}
	}
}

func TestRoleOfAnAdapterIsNotScaled(t *testing.T) {
	env := newTestEnv(t)
	ms := env.create(small())
	adapter := &gangwayv1alpha1.RoleScalingAdapter{Spec: gangwayv1alpha1.RoleScalingAdapterSpec{ModelServing: ms.Name, Role: "decode"}}
	adapter.Namespace, adapter.Name = ms.Namespace, "auto"
	if err := shared.Client.Create(t.Context(), adapter); err != nil {
		t.Fatal(err)
	}
	if got := env.run("scale role sample decode --replicas=2"); got.Code != 1 || !strings.Contains(got.Stderr, "use kubectl scale rsa/auto"+env.flags()) {
		t.Errorf("got %+v", got)
	}
}

func TestResumeWarnsOnlyIfAManifestSetsPaused(t *testing.T) {
	const spec = `"template": {"roles": [{"name": "a", "entryTemplate": {"spec": {"containers": [{"name": "a", "image": "a"}]}}}]}`
	for name, tc := range map[string]struct{ metadata, strategy, want string }{
		"server-side apply with the field":    {strategy: `"paused": true`, want: "Warning: Flux will overwrite this change with the manifest; change the manifest too\n"},
		"server-side apply without the field": {},
		"client-side apply with the field": {
			metadata: `, "annotations": {"kubectl.kubernetes.io/last-applied-configuration": "{\"spec\": {\"rolloutStrategy\": {\"paused\": true}}}"}`,
			want:     "Warning: Flux will overwrite this change with the manifest; change the manifest too\n",
		},
		"client-side apply with the word in a label": {
			metadata: `, "annotations": {"kubectl.kubernetes.io/last-applied-configuration": "{\"metadata\": {\"labels\": {\"billing\": \"paused\"}}}"}`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			env := newTestEnvWithoutManager(t)
			ms := &workloadv1alpha1.ModelServing{Namespace: env.ns, Name: "sample"}
			manifest := fmt.Appendf(nil, `{"apiVersion": %q, "kind": "ModelServing", "metadata": {"name": "sample"%s}, "spec": {"rolloutStrategy": {%s}, %s}}`,
				workloadv1alpha1.GroupVersion, tc.metadata, tc.strategy, spec)
			if err := env.client.Patch(t.Context(), ms, client.RawPatch(types.ApplyPatchType, manifest), client.FieldOwner("kustomize-controller")); err != nil {
				t.Fatal(err)
			}
			env.expect("pause ms/sample -o name", strings.TrimSpace(sample)+"\n")
			if got := env.run("resume ms/sample"); got.Code != 0 || got.Stderr != tc.want {
				t.Errorf("resume: %+v", got)
			}
		})
	}
}

// A replacement ServingGroup gets a new ordinal, so the ordinals can have gaps.
func TestCompletionOffersTheServingGroupsThatExist(t *testing.T) {
	env := newTestEnvWithoutManager(t)
	ms := small().Obj()
	ms.Namespace, ms.UID, ms.Generation = env.ns, "", 0
	if err := env.client.Create(t.Context(), ms); err != nil {
		t.Fatal(err)
	}
	for i, ordinal := range []int{10, 2, 2} {
		pod := &corev1.Pod{
			Spec:      PodTemplate("a").Spec,
			Namespace: env.ns, Name: fmt.Sprint("pod-", i), OwnerReferences: []metav1.OwnerReference{podmeta.OwnerReference(ms)},
			Labels: map[string]string{names.LabelModelServing: ms.Name, names.LabelGroup: names.Group(ms.Name, ordinal)},
		}
		if err := env.client.Create(t.Context(), pod); err != nil {
			t.Fatal(err)
		}
	}
	if got := env.runArgs("__complete", "restart", "ms/sample", "--group", ""); got.Stdout != "2\n10\n:4\n" {
		t.Errorf("got %+v", got)
	}
}
