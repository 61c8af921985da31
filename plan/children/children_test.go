package children_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// input is the input of a golden test: a ModelServing and the children to build.
type input struct {
	Revision string `json:"revision"`
	Pods     []struct {
		Group   int    `json:"group"`
		Role    string `json:"role"`
		Replica int    `json:"replica"`
		Index   int    `json:"index"`
	} `json:"pods"`
	Services []struct {
		Group   int    `json:"group"`
		Role    string `json:"role"`
		Replica int    `json:"replica"`
	} `json:"services"`
	ModelServing workloadv1alpha1.ModelServing `json:"modelServing"`
}

func TestGolden(t *testing.T) {
	files, err := filepath.Glob("testdata/*.in.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no inputs: %v", err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".in.yaml"), func(t *testing.T) {
			b, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			var in input
			if err := yaml.UnmarshalStrict(b, &in); err != nil {
				t.Fatal(err)
			}
			before := in.ModelServing.DeepCopy()
			template := revision.TemplateOf(&in.ModelServing)

			var objects []any
			for _, s := range in.Services {
				objects = append(objects, children.EntryService(&in.ModelServing, s.Role, s.Group, s.Replica))
			}
			for _, p := range in.Pods {
				pod := children.Pod(&in.ModelServing, template, in.Revision, children.PodID(p))
				if !cmp.Equal(pod, children.Pod(&in.ModelServing, template, in.Revision, children.PodID(p))) {
					t.Errorf("equal arguments give different Pods %s", pod.Name)
				}
				objects = append(objects, pod)
			}
			if diff := cmp.Diff(before, &in.ModelServing); diff != "" {
				t.Errorf("the ModelServing was changed (-before +after):\n%s", diff)
			}
			gangwaytesting.Golden(t, strings.TrimSuffix(file, ".in.yaml")+".out.yaml", documents(t, objects))
		})
	}
}

func documents(t *testing.T, objects []any) []byte {
	t.Helper()
	var all [][]byte
	for _, o := range objects {
		b, err := yaml.Marshal(o)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, b)
	}
	return bytes.Join(all, []byte("---\n"))
}

func TestPodNameMatchesItsLabels(t *testing.T) {
	ms := gangwaytesting.Sample().Obj()
	template := revision.TemplateOf(ms)
	id := children.PodID{Group: 2, Role: "decode", Replica: 3, Index: 1}
	pod := children.Pod(ms, template, "hash", id)
	if pod.Name != id.Name(ms.Name) {
		t.Errorf("Pod %q, PodID.Name %q", pod.Name, id.Name(ms.Name))
	}
	var parsed children.PodID
	parsed.Group, parsed.Role, parsed.Replica, parsed.Index, _ = names.ParsePod(ms.Name, pod.Name)
	if diff := cmp.Diff(id, parsed); diff != "" {
		t.Errorf("PodID from the name (-want +got):\n%s", diff)
	}
	want := []string{names.Group(ms.Name, id.Group), id.Role, names.RoleReplica(id.Role, id.Replica)}
	got := []string{pod.Labels[names.LabelGroup], pod.Labels[names.LabelRole], pod.Labels[names.LabelRoleID]}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("labels (-want +got):\n%s", diff)
	}
}

func TestEntryServiceSelectsOnlyTheEntryPod(t *testing.T) {
	ms := gangwaytesting.Sample().Obj()
	template := revision.TemplateOf(ms)
	svc := children.EntryService(ms, "prefill", 0, 1)
	var selected []string
	for _, id := range []children.PodID{
		{Role: "prefill", Replica: 1},
		{Role: "prefill", Replica: 1, Index: 1},
		{Role: "prefill", Replica: 0},
		{Role: "decode", Replica: 1},
		{Group: 1, Role: "prefill", Replica: 1},
	} {
		pod := children.Pod(ms, template, "hash", id)
		matches := true
		for k, v := range svc.Spec.Selector {
			matches = matches && pod.Labels[k] == v
		}
		if matches {
			selected = append(selected, pod.Name)
		}
	}
	if diff := cmp.Diff([]string{svc.Name}, selected); diff != "" {
		t.Errorf("selected Pods (-want +got):\n%s", diff)
	}
}

func TestReconcileService(t *testing.T) {
	desired := children.EntryService(gangwaytesting.Sample().Obj(), "prefill", 0, 0)
	stored := desired.DeepCopy()
	stored.ResourceVersion, stored.UID = "7", "u"
	stored.Spec.ClusterIPs = []string{"None"}
	stored.Spec.IPFamilies = []corev1.IPFamily{corev1.IPv4Protocol}

	with := func(change func(*corev1.Service)) *corev1.Service {
		s := stored.DeepCopy()
		change(s)
		return s
	}
	cases := map[string]struct {
		current, want *corev1.Service
		changed       bool
	}{
		"defaults of the API server are kept": {stored, stored, false},
		"labels and annotations of other clients are kept": {
			with(func(s *corev1.Service) { s.Labels["a"], s.Annotations = "b", map[string]string{"c": "d"} }),
			with(func(s *corev1.Service) { s.Labels["a"], s.Annotations = "b", map[string]string{"c": "d"} }),
			false,
		},
		"a changed selector is restored": {
			with(func(s *corev1.Service) { s.Spec.Selector = map[string]string{"a": "b"} }), stored, true,
		},
		"publishNotReadyAddresses is restored": {
			with(func(s *corev1.Service) { s.Spec.PublishNotReadyAddresses = false }), stored, true,
		},
		"removed labels are restored": {
			with(func(s *corev1.Service) { s.Labels = nil }), stored, true,
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			before := tc.current.DeepCopy()
			got, changed := children.ReconcileService(tc.current, desired)
			if changed != tc.changed {
				t.Errorf("changed = %v, want %v", changed, tc.changed)
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("Service (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(before, tc.current); diff != "" {
				t.Errorf("the observed Service was changed (-before +after):\n%s", diff)
			}
		})
	}
}

func TestExitLogsAreKeptUnlessTheSpecDecides(t *testing.T) {
	ms := gangwaytesting.MakeModelServing("ms").Role(gangwaytesting.MakeRole("a").Obj()).Obj()
	spec := &ms.Spec.Template.Roles[0].EntryTemplate.Spec
	spec.InitContainers = []corev1.Container{{Name: "fetch"}}
	spec.Containers = []corev1.Container{{Name: "open"}, {Name: "private", TerminationMessagePolicy: corev1.TerminationMessageReadFile}}
	pod := children.Pod(ms, revision.TemplateOf(ms), "hash", children.PodID{Role: "a"})
	for _, c := range append(pod.Spec.InitContainers, pod.Spec.Containers...) {
		if kept := c.TerminationMessagePolicy == corev1.TerminationMessageFallbackToLogsOnError; kept != (c.Name != "private") {
			t.Errorf("container %q has the policy %q", c.Name, c.TerminationMessagePolicy)
		}
	}
}
