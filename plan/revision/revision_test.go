package revision_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// These hashes are in the labels of running Pods. If one changes, an upgrade restarts the Pods in every
// cluster. Never update the values: correct the code instead.
const (
	goldenSampleHash  = "6d76d4547d"
	goldenPrefillHash = "d87fc4564"
	goldenFullHash    = "7f4f775694"
)

func TestHashesNeverChange(t *testing.T) {
	sample := revision.TemplateOf(gangwaytesting.Sample().Obj())
	full := revision.TemplateOf(read(t, "without-defaults.yaml"))
	got := map[string]string{
		"sample":  hash(t, sample),
		"prefill": sample.RoleHashes["prefill"],
		"full":    hash(t, full),
	}
	want := map[string]string{
		"sample":  goldenSampleHash,
		"prefill": goldenPrefillHash,
		"full":    goldenFullHash,
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("hashes changed (-want +got):\n%s", diff)
	}
}

func TestDataIsCanonical(t *testing.T) {
	const want = `{"schedulerName":"volcano","roles":[` +
		`{"name":"prefill",` +
		`"entryTemplate":{"spec":{"containers":[{"name":"server","image":"registry.example/llm:1","ports":[{"containerPort":8000}]}]}},` +
		`"workerReplicas":1,` +
		`"workerTemplate":{"spec":{"containers":[{"name":"server","image":"registry.example/llm:1"}]}}},` +
		`{"name":"decode",` +
		`"entryTemplate":{"spec":{"containers":[{"name":"server","image":"registry.example/llm:1","ports":[{"containerPort":8000}]}]}},` +
		`"workerReplicas":1,` +
		`"workerTemplate":{"spec":{"containers":[{"name":"server","image":"registry.example/llm:1"}]}}}]}`
	got := string(content(t, revision.TemplateOf(gangwaytesting.Sample().Obj())))
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("data of the sample (-want +got):\n%s", diff)
	}
}

// A GitOps tool may apply a spec that it read from the API server, with all defaults.
func TestExplicitDefaultsDoNotChangeTheRevision(t *testing.T) {
	short, long := revision.TemplateOf(read(t, "without-defaults.yaml")), revision.TemplateOf(read(t, "with-defaults.yaml"))
	if diff := cmp.Diff(decodeJSON(t, content(t, short)), decodeJSON(t, content(t, long))); diff != "" {
		t.Errorf("data (-without defaults +with defaults):\n%s", diff)
	}
	if diff := cmp.Diff(short.RoleHashes, long.RoleHashes); diff != "" {
		t.Errorf("role hashes (-without defaults +with defaults):\n%s", diff)
	}
}

func TestHashCoversOnlyFieldsThatChangePods(t *testing.T) {
	role := func() *gangwaytesting.RoleWrapper {
		return gangwaytesting.MakeRole("prefill").Replicas(4).Workers(1).Port(8000)
	}
	base := gangwaytesting.Sample
	template := func(change func(*workloadv1alpha1.PodTemplateSpec)) *gangwaytesting.ModelServingWrapper {
		return base().Role(role().Entry(change).Obj())
	}
	cases := map[string]struct {
		ms   *gangwaytesting.ModelServingWrapper
		same bool
	}{
		"group replicas are not covered":                         {base().Replicas(7), true},
		"role replicas are not covered":                          {base().Role(role().Replicas(9).Obj()), true},
		"partition, maxUnavailable and maxSurge are not covered": {base().Partition("1").MaxUnavailable("2").MaxSurge("1"), true},
		"partition and maxUnavailable of a role are not covered": {base().Role(role().Partition("1").MaxUnavailable("2").Obj()), true},
		"paused is not covered":                                  {base().Paused(true), true},
		"the gang policy is not covered":                         {base().MinRoleReplicas("prefill", 1), true},
		"the network topology is not covered":                    {base().Topology(&workloadv1alpha1.NetworkTopologySpec{Mode: "soft"}, nil), true},
		"the recovery policy is not covered":                     {base().RecoveryPolicy(workloadv1alpha1.RecoverNone), true},
		"grace period and progress deadline are not covered":     {base().GraceSeconds(1).ProgressDeadlineSeconds(1), true},
		"gatewayRef is not covered":                              {base().GatewayRef("gw", "http", "llm.example.local"), true},
		"labels of the ModelServing are not covered":             {base().Label("team", "a"), true},
		"empty metadata equals absent metadata":                  {template(func(p *workloadv1alpha1.PodTemplateSpec) { p.Metadata = &workloadv1alpha1.PodMetadata{} }), true},
		"a scheduler in the template is not covered":             {template(func(p *workloadv1alpha1.PodTemplateSpec) { p.Spec.SchedulerName = "volcano" }), true},
		"changing workerReplicas to 0 is covered":                {base().Role(role().Workers(0).Obj()), false},
		"the entry's image is covered":                           {base().Role(role().EntryImage("registry.example/llm:2").Obj()), false},
		"the workers' image is covered":                          {base().Role(role().WorkerImage("registry.example/llm:2").Obj()), false},
		"workerReplicas are covered":                             {base().Role(role().Workers(2).Obj()), false},
		"the scheduler is covered":                               {base().SchedulerName("default-scheduler"), false},
		"an added role is covered":                               {base().Role(gangwaytesting.MakeRole("router").Obj()), false},
		"labels of a template are covered": {template(func(p *workloadv1alpha1.PodTemplateSpec) {
			p.Metadata = &workloadv1alpha1.PodMetadata{Labels: map[string]string{"a": "b"}}
		}), false},
		"a pull policy other than the default is covered": {template(func(p *workloadv1alpha1.PodTemplateSpec) {
			p.Spec.Containers[0].ImagePullPolicy = "Always"
		}), false},
	}
	want := hash(t, revision.TemplateOf(base().Obj()))
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if got := hash(t, revision.TemplateOf(tc.ms.Obj())); (got == want) != tc.same {
				t.Errorf("hash %s, of the sample %s, want same = %v", got, want, tc.same)
			}
		})
	}

	a := revision.TemplateOf(base().Role(role().Workers(0).Obj()).Obj())
	noTemplate := role().Workers(0).Obj()
	noTemplate.WorkerTemplate = nil
	if diff := cmp.Diff(content(t, a), content(t, revision.TemplateOf(base().Role(noTemplate).Obj()))); diff != "" {
		t.Errorf("an unused worker template changes the data (-set +absent):\n%s", diff)
	}
}

func TestRoleHash(t *testing.T) {
	base := revision.TemplateOf(gangwaytesting.Sample().Obj())
	other := revision.TemplateOf(gangwaytesting.Sample().
		Role(gangwaytesting.MakeRole("prefill").Replicas(4).Workers(1).Port(8000).Image("registry.example/llm:2").Obj()).Obj())
	if base.RoleHashes["prefill"] == other.RoleHashes["prefill"] {
		t.Error("the hash of prefill did not change with its image")
	}
	if a, b := base.RoleHashes["decode"], other.RoleHashes["decode"]; a != b {
		t.Errorf("the hash of decode changed with the image of prefill: %s, %s", a, b)
	}
	if a, b := base.RoleHashes["prefill"], base.RoleHashes["decode"]; a != b {
		t.Errorf("the hash depends on the name of the role: %s, %s", a, b)
	}
	scheduler := revision.TemplateOf(gangwaytesting.Sample().SchedulerName("other").Obj())
	if base.RoleHashes["decode"] == scheduler.RoleHashes["decode"] {
		t.Error("the hash of decode did not change with the schedulerName")
	}
}

func TestHashIsALabelValueAndDependsOnTheCollisionCount(t *testing.T) {
	seen := map[string]bool{}
	for i := range int32(500) {
		h := revision.Hash([]byte("data"), new(i))
		if errs := validation.IsValidLabelValue(h); len(errs) > 0 || len(h) > 10 {
			t.Fatalf("hash %q: %v", h, errs)
		}
		seen[h] = true
	}
	if len(seen) != 500 {
		t.Errorf("500 collision counts give %d hashes", len(seen))
	}
}

func TestDecodeReturnsTheStoredTemplate(t *testing.T) {
	ms := read(t, "with-defaults.yaml")
	want := revision.TemplateOf(ms)
	rev := stored(t, ms, nil)
	got, err := revision.Decode(rev)
	if err != nil {
		t.Fatal(err)
	}
	want.Hash = rev.Labels[names.LabelRevision]
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("template (-want +got):\n%s", diff)
	}
	if diff := cmp.Diff(decodeJSON(t, rev.Data.Raw), decodeJSON(t, content(t, got))); diff != "" {
		t.Errorf("data (-stored +decoded):\n%s", diff)
	}
}

// The API server encodes the data again when it patches the metadata, and rejects changed data.
func TestDataIsUnchangedWhenTheAPIServerPatchesMetadata(t *testing.T) {
	rev := stored(t, read(t, "with-defaults.yaml"), nil)
	patched, err := json.Marshal(decodeJSON(t, rev.Data.Raw))
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(string(rev.Data.Raw), string(patched)); diff != "" {
		t.Errorf("data (-stored +patched):\n%s", diff)
	}
}

func TestDecodeRejectsOtherFormats(t *testing.T) {
	cases := map[string]struct {
		data, want string
	}{
		"invalid JSON":                 {"{", `decode data of ControllerRevision "sample-x": unexpected end of JSON input`},
		"a role without entryTemplate": {`{"roles":[{"name":"r"}]}`, `decode data of ControllerRevision "sample-x": role "r" has no entryTemplate`},
		"not an object":                {`[]`, `decode data of ControllerRevision "sample-x": json: cannot unmarshal array into Go value of type revision.data`},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			rev := &appsv1.ControllerRevision{
				Name: "sample-x",
				Data: runtime.RawExtension{Raw: []byte(tc.data)},
			}
			_, err := revision.Decode(rev)
			if diff := cmp.Diff(tc.want, fmt.Sprint(err)); diff != "" {
				t.Errorf("error (-want +got):\n%s", diff)
			}
		})
	}
}

func TestEqual(t *testing.T) {
	rev := func(data string) *appsv1.ControllerRevision {
		return &appsv1.ControllerRevision{Data: runtime.RawExtension{Raw: []byte(data)}}
	}
	const one = `{"roles":[{"name":"r","entryTemplate":{"spec":{"containers":[{"name":"c","image":"i:1"}]}}}]}`
	cases := map[string]struct {
		a, b string
		want bool
	}{
		"the same bytes": {one, one, true},
		"different order of keys, and spaces": {
			one,
			`{ "roles":[{"entryTemplate":{"spec":{"containers":[{"image":"i:1","name":"c"}]}},"name":"r"}]}`, true,
		},
		"explicit defaults": {
			one,
			`{"roles":[{"name":"r","entryTemplate":{"metadata":{},"spec":{"containers":[{"name":"c","image":"i:1","resources":{},"imagePullPolicy":"IfNotPresent"}]}},"workerReplicas":0}]}`, true,
		},
		"another image": {
			one,
			`{"roles":[{"name":"r","entryTemplate":{"spec":{"containers":[{"name":"c","image":"i:2"}]}}}]}`, false,
		},
		"invalid data": {one, `{`, false},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if got := revision.Equal(rev(tc.a), rev(tc.b)); got != tc.want {
				t.Errorf("Equal = %v, want %v", got, tc.want)
			}
			if got := revision.Equal(rev(tc.b), rev(tc.a)); got != tc.want {
				t.Errorf("Equal with swapped arguments = %v, want %v", got, tc.want)
			}
		})
	}
}

func TestRoleReplicas(t *testing.T) {
	old := gangwaytesting.MakeModelServing("m").
		Role(gangwaytesting.MakeRole("kept").Replicas(2).Obj()).
		Role(gangwaytesting.MakeRole("removed").Replicas(3).Obj())
	template, err := revision.Decode(stored(t, old.Obj(), nil))
	if err != nil {
		t.Fatal(err)
	}
	live := gangwaytesting.MakeModelServing("m").
		Role(gangwaytesting.MakeRole("kept").Replicas(5).Obj()).
		Role(gangwaytesting.MakeRole("added").Replicas(7).Obj()).Obj()
	got := map[string]int{}
	for _, role := range []string{"kept", "removed", "added"} {
		got[role] = revision.RoleReplicas(live, template, role)
	}
	if diff := cmp.Diff(map[string]int{"kept": 5, "removed": 3, "added": 0}, got); diff != "" {
		t.Errorf("role replicas (-want +got):\n%s", diff)
	}
}

func content(t *testing.T, template revision.Template) []byte {
	t.Helper()
	b, err := revision.Serialize(template)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func hash(t *testing.T, template revision.Template) string {
	t.Helper()
	return revision.Hash(content(t, template), nil)
}

func decodeJSON(t *testing.T, b []byte) any {
	t.Helper()
	var v any
	if err := json.Unmarshal(b, &v); err != nil {
		t.Fatal(err)
	}
	return v
}

func read(t *testing.T, file string) *workloadv1alpha1.ModelServing {
	t.Helper()
	b, err := os.ReadFile(filepath.Join("testdata", file))
	if err != nil {
		t.Fatal(err)
	}
	ms := &workloadv1alpha1.ModelServing{}
	if err := yaml.UnmarshalStrict(b, ms); err != nil {
		t.Fatalf("%s: %v", file, err)
	}
	if strings.TrimSpace(ms.Name) == "" {
		t.Fatalf("%s has no ModelServing", file)
	}
	return ms
}

// stored returns the revision that Resolve creates for ms.
func stored(t *testing.T, ms *workloadv1alpha1.ModelServing, owned []*appsv1.ControllerRevision) *appsv1.ControllerRevision {
	t.Helper()
	rev, create, _, err := revision.Resolve(ms, owned)
	if err != nil {
		t.Fatal(err)
	}
	if !create {
		t.Fatalf("revision %s exists", rev.Name)
	}
	return rev
}

// Any client can edit the annotation.
func TestDecodeIgnoresMalformedRoleReplicas(t *testing.T) {
	for _, annotation := range []string{"", "{", `["r"]`, `{"r":"many"}`} {
		rev := &appsv1.ControllerRevision{
			Name: "sample-x", Annotations: map[string]string{"gangway.dev/role-replicas": annotation},
			Data: runtime.RawExtension{Raw: []byte(`{"roles":[{"name":"r","entryTemplate":{"spec":{"containers":[]}}}]}`)},
		}
		template, err := revision.Decode(rev)
		if err != nil || len(template.Roles) != 1 || template.Roles[0].Replicas != nil {
			t.Errorf("annotation %q: roles %+v, error %v", annotation, template.Roles, err)
		}
	}
}
