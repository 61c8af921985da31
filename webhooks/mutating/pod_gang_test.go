package mutating_test

import (
	"encoding/json"
	"strings"
	"testing"
	"unicode/utf8"

	jsonpatch "github.com/evanphx/json-patch/v5"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	. "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/webhooks/mutating"
)

// member returns a Pod of the ModelServing "sample" without scheduler and annotations.
func member(changes ...func(*corev1.Pod)) *corev1.Pod {
	pod := &corev1.Pod{
		Name: "sample-0-prefill-0-0", Namespace: DefaultNamespace,
		Labels: map[string]string{
			names.LabelModelServing: "sample", names.LabelGroup: "sample-0", names.LabelRole: "prefill",
		},
		OwnerReferences: []metav1.OwnerReference{{
			APIVersion: "workload.serving.volcano.sh/v1alpha1", Kind: "ModelServing", Name: "sample", UID: "sample-uid", Controller: new(true),
		}},
	}
	pod.Spec.SchedulerName = corev1.DefaultSchedulerName
	for _, change := range changes {
		change(pod)
	}
	return pod
}

func TestForPod(t *testing.T) {
	volcano := mutating.Injection{SchedulerName: "volcano", Annotations: map[string]string{
		"scheduling.k8s.io/group-name": "sample-0", "volcano.sh/task-spec": "prefill",
	}}
	for _, tc := range []struct {
		name    string
		pod     *corev1.Pod
		ms      *ModelServingWrapper
		want    mutating.Injection
		wantErr string
	}{
		{name: "sets scheduler and annotations", pod: member(), want: volcano},
		{name: "overwrites scheduler and annotations of the creator", pod: member(func(p *corev1.Pod) {
			p.Spec.SchedulerName = "other"
			p.Annotations = map[string]string{"scheduling.k8s.io/group-name": "sample-7"}
		}), want: volcano},
		{
			name: "sets no annotations for a scheduler other than Volcano", pod: member(), ms: MakeModelServing("sample").SchedulerName("other"),
			want: mutating.Injection{SchedulerName: "other"},
		},
		{
			name: "keeps the scheduler of an earlier revision", pod: member(func(p *corev1.Pod) {
				p.Labels[names.LabelRevision] = "abc"
			}), want: mutating.Injection{SchedulerName: "default-scheduler"},
		},
		{
			name: "keeps Volcano and the gang of an earlier revision", pod: member(func(p *corev1.Pod) {
				p.Labels[names.LabelRevision] = "abc"
				p.Spec.SchedulerName = "volcano"
			}), ms: MakeModelServing("sample").SchedulerName("other"), want: volcano,
		},
		{name: "keeps the scheduler of the Pod if the ModelServing has none", pod: member(), ms: MakeModelServing("sample").SchedulerName("")},
		{
			name: "Pod without owner", pod: member(func(p *corev1.Pod) { p.OwnerReferences = nil }),
			wantErr: `metadata.ownerReferences: Required value: a Pod with the modelserving.volcano.sh/name and modelserving.volcano.sh/group-name labels must be controlled by its ModelServing; remove the labels, or let the ModelServing create the Pod`,
		},
		{
			name: "owner reference without controller flag", pod: member(func(p *corev1.Pod) { p.OwnerReferences[0].Controller = nil }),
			wantErr: `metadata.ownerReferences: Required value: a Pod with the modelserving.volcano.sh/name and modelserving.volcano.sh/group-name labels must be controlled by its ModelServing; remove the labels, or let the ModelServing create the Pod`,
		},
		{name: "Pod of a ReplicaSet", pod: member(func(p *corev1.Pod) {
			p.OwnerReferences[0].APIVersion, p.OwnerReferences[0].Kind = "apps/v1", "ReplicaSet"
		}), wantErr: `metadata.ownerReferences: Invalid value: "ReplicaSet/sample": a Pod with the modelserving.volcano.sh/name and modelserving.volcano.sh/group-name labels must be controlled by its ModelServing; remove the labels from the Pod or its template`},
		{
			name: "ModelServing of another API group", pod: member(func(p *corev1.Pod) { p.OwnerReferences[0].APIVersion = "example.com/v1" }),
			wantErr: `metadata.ownerReferences: Invalid value: "ModelServing/sample": a Pod with the modelserving.volcano.sh/name and modelserving.volcano.sh/group-name labels must be controlled by its ModelServing; remove the labels from the Pod or its template`,
		},
		{
			name: "owner reference with another UID", pod: member(func(p *corev1.Pod) { p.OwnerReferences[0].UID = "forged" }),
			wantErr: `metadata.ownerReferences: Invalid value: "sample": the ModelServing that controls a Pod must exist and match the owner reference's UID; ModelServing default/sample with UID "forged" does not exist: use the UID of the current ModelServing, or let the ModelServing create its Pods`,
		},
		{
			name: "owner reference without UID", pod: member(func(p *corev1.Pod) { p.OwnerReferences[0].UID = "" }),
			ms:      func() *ModelServingWrapper { w := MakeModelServing("sample"); w.ObjectMeta.UID = ""; return w }(),
			wantErr: `metadata.ownerReferences: Invalid value: "sample": the ModelServing that controls a Pod must exist and match the owner reference's UID; ModelServing default/sample with UID "" does not exist: use the UID of the current ModelServing, or let the ModelServing create its Pods`,
		},
		{
			name: "label of another ModelServing", pod: member(func(p *corev1.Pod) { p.Labels[names.LabelModelServing] = "other" }),
			wantErr: `metadata.labels[modelserving.volcano.sh/name]: Invalid value: "other": a Pod's labels must identify its ModelServing, ServingGroup and role; use "sample"`,
		},
		{
			name: "label of another ModelServing's group", pod: member(func(p *corev1.Pod) { p.Labels[names.LabelGroup] = "other-0" }),
			wantErr: `metadata.labels[modelserving.volcano.sh/group-name]: Invalid value: "other-0": a Pod's labels must identify its ModelServing, ServingGroup and role; use a value such as "sample-0"`,
		},
		{
			name: "no role label", pod: member(func(p *corev1.Pod) { delete(p.Labels, names.LabelRole) }),
			wantErr: `metadata.labels[modelserving.volcano.sh/role]: Required value: a Pod's labels must identify its ModelServing, ServingGroup and role; add the role that the Pod belongs to`,
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			ms := tc.ms
			if ms == nil {
				ms = MakeModelServing("sample")
			}
			got, err := mutating.ForPod(tc.pod, ms.Obj())
			message := ""
			if err != nil {
				message = err.Error()
			}
			if diff := cmp.Diff(tc.wantErr, message); diff != "" {
				t.Errorf("error (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("injection (-want +got):\n%s", diff)
			}
		})
	}
}

// TestPatchEqualsApply checks that the patch has the same result as Apply, and that a second call returns
// no operations.
func TestPatchEqualsApply(t *testing.T) {
	for _, tc := range []struct {
		name string
		pod  *corev1.Pod
		ops  int
	}{
		{"no annotations", member(), 2},
		{"other annotations", member(func(p *corev1.Pod) { p.Annotations = map[string]string{"a": "b"} }), 3},
		{"wrong task-spec annotation", member(func(p *corev1.Pod) {
			p.Annotations = map[string]string{"volcano.sh/task-spec": "decode", "scheduling.k8s.io/group-name": "sample-0"}
		}), 2},
		{"scheduler already set", member(func(p *corev1.Pod) { p.Spec.SchedulerName = "volcano" }), 1},
	} {
		t.Run(tc.name, func(t *testing.T) {
			in, err := mutating.ForPod(tc.pod, MakeModelServing("sample").Obj())
			if err != nil {
				t.Fatal(err)
			}
			ops := in.Patch(tc.pod)
			if len(ops) != tc.ops {
				t.Errorf("%d operations, want %d: %v", len(ops), tc.ops, ops)
			}
			patched := patch(t, tc.pod, ops)
			want := tc.pod.DeepCopy()
			in.Apply(want)
			if diff := cmp.Diff(want, patched); diff != "" {
				t.Errorf("patched (-applied +patched):\n%s", diff)
			}
			if again := in.Patch(patched); len(again) != 0 {
				t.Errorf("a second call returns %v", again)
			}
		})
	}
}

func patch(t *testing.T, pod *corev1.Pod, ops any) *corev1.Pod {
	t.Helper()
	encoded, err := json.Marshal(ops)
	if err != nil {
		t.Fatal(err)
	}
	p, err := jsonpatch.DecodePatch(encoded)
	if err != nil {
		t.Fatal(err)
	}
	doc, err := json.Marshal(pod)
	if err != nil {
		t.Fatal(err)
	}
	doc, err = p.Apply(doc)
	if err != nil {
		t.Fatal(err)
	}
	patched := &corev1.Pod{}
	if err := json.Unmarshal(doc, patched); err != nil {
		t.Fatal(err)
	}
	return patched
}

func TestLongValueIsCutBetweenCharacters(t *testing.T) {
	ref := &metav1.OwnerReference{Name: "a" + strings.Repeat("é", 50)}
	if message := mutating.OwnerNotFound(ref, DefaultNamespace).Error(); !utf8.ValidString(message) {
		t.Errorf("the message is not valid UTF-8: %q", message)
	}
}
