package plan_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/revision"
)

const (
	prefillPod = "ms-0-prefill-0-0"
	decodePod  = "ms-0-decode-0-0"
	// newDefault is a variable that the plugin gives the roles of pluginPair, and Gangway 0.4.0 did not.
	newDefault = "VLLM_ENGINE_READY_TIMEOUT_S"
)

// pluginPair returns a model with prefill and decode, whose engines load adapters while they run.
func pluginPair(plugin string, changes ...string) *gangwaytesting.ModelServingWrapper {
	ms := gangwaytesting.MakeModelServing("ms").Role(gangwaytesting.MakeRole("prefill").Obj()).Role(gangwaytesting.MakeRole("decode").Obj())
	for _, change := range append(changes, "route 0") {
		gangwaytesting.ChangeSpec(&ms.ModelServing, strings.Fields(change)...)
	}
	ms.Spec.Plugins, ms.Spec.GatewayRef.Models = []workloadv1alpha1.PluginSpec{{Name: plugin}}, &[]string{"base"}
	ms.Spec.GatewayRef.PrefillDecode = &workloadv1alpha1.PrefillDecode{Protocol: engine.Named(plugin).Protocol}
	for i := range ms.Spec.Template.Roles {
		ms.Spec.Template.Roles[i].EntryTemplate.Spec.Containers = []corev1.Container{{
			Name: plugin, Image: "vllm/vllm-openai:v0.35.0", Args: []string{"--model=org/m", "--enable-lora", "--data-parallel-size=2"},
		}}
		if plugin == engine.SGLang.Name {
			*engineOf(&ms.ModelServing, i) = corev1.Container{Name: plugin, Image: "lmsysorg/sglang:v1.0.1", Args: []string{"--model-path=org/m"}}
		}
	}
	return ms
}

func engineOf(ms *workloadv1alpha1.ModelServing, role int) *corev1.Container {
	return &ms.Spec.Template.Roles[role].EntryTemplate.Spec.Containers[0]
}

// settleBehindGateway is settle for a model whose Gateway the fixture lacks, and which is therefore never Ready.
func (f *fixture) settleBehindGateway() forecast.Forecast {
	f.t.Helper()
	result, err := forecast.Run(forecast.Input{Snapshot: f.Snapshot, Now: f.now})
	if err != nil || len(result.NotReady) > 0 || len(result.End.Pods) == 0 {
		f.t.Fatalf("not all Pods are Ready at the end: %v, %+v", err, result.Final.Conditions)
	}
	f.Snapshot, f.now = result.End, f.now.AddDate(0, 0, 1)
	return result
}

// madeByEarlierRelease returns a running model whose engines lack some of what the plugin adds today.
func madeByEarlierRelease(t *testing.T, ms *gangwaytesting.ModelServingWrapper, takeBack func(*corev1.Container)) *fixture {
	t.Helper()
	f := newReadyFixture(t, ms)
	f.Weights.Claim = &corev1.PersistentVolumeClaim{}
	f.settleBehindGateway()
	stored := f.Revisions[0].DeepCopy()
	template, err := revision.Decode(stored)
	data := map[string]any{}
	if err != nil || json.Unmarshal(stored.Data.Raw, &data) != nil {
		t.Fatalf("cannot read %s: %v", stored.Data.Raw, err)
	}
	for i := range template.Roles {
		takeBack(&template.Roles[i].EntryTemplate.Spec.Containers[0])
	}
	data["roles"] = template.Roles
	stored.Data.Raw, err = json.Marshal(data)
	if err != nil {
		t.Fatal(err)
	}
	f.Revisions[0], f.Pods, f.ModelServing.Status = stored, nil, workloadv1alpha1.ModelServingStatus{}
	f.settleBehindGateway()
	return f
}

func removeVariable(c *corev1.Container, name string) {
	c.Env = slices.DeleteFunc(c.Env, func(v corev1.EnvVar) bool { return v.Name == name })
}

func (f *fixture) variable(pod, name string) string {
	for _, v := range f.pod(pod).Spec.Containers[0].Env {
		if v.Name == name {
			return v.Value
		}
	}
	return ""
}

// specEdit is an edit, with the Pods that it must recreate, and those that it must restart in place.
type specEdit struct {
	change               func(*workloadv1alpha1.ModelServing)
	recreated, restarted []string
}

func (f *fixture) expectEdits(edits ...specEdit) {
	f.t.Helper()
	for i, e := range edits {
		f.updateSpec(e.change)
		got := f.settleBehindGateway()
		if diff := cmp.Diff([][]string{e.recreated, e.restarted}, [][]string{got.Recreated, got.Restarted}, cmpopts.EquateEmpty()); diff != "" {
			f.t.Fatalf("edit %d, the recreated and the restarted Pods (-want +got):\n%s", i, diff)
		}
	}
}

func setModels(models ...string) func(*workloadv1alpha1.ModelServing) {
	return func(ms *workloadv1alpha1.ModelServing) { ms.Spec.GatewayRef.Models = &models }
}

func setEngineImage(role int, tag string) func(*workloadv1alpha1.ModelServing) {
	return func(ms *workloadv1alpha1.ModelServing) { engineOf(ms, role).Image = "vllm/vllm-openai:" + tag }
}

func addFlag(role int) func(*workloadv1alpha1.ModelServing) {
	return func(ms *workloadv1alpha1.ModelServing) {
		engineOf(ms, role).Args = append(engineOf(ms, role).Args, "--seed=1")
	}
}

func removeFlag(role int) func(*workloadv1alpha1.ModelServing) {
	return func(ms *workloadv1alpha1.ModelServing) {
		engineOf(ms, role).Args = slices.DeleteFunc(engineOf(ms, role).Args, func(word string) bool { return word == "--seed=1" })
	}
}

func together(changes ...func(*workloadv1alpha1.ModelServing)) func(*workloadv1alpha1.ModelServing) {
	return func(ms *workloadv1alpha1.ModelServing) {
		for _, change := range changes {
			change(ms)
		}
	}
}

func TestNewDefaultsReachARoleOnlyWhenItsPodsAreRecreated(t *testing.T) {
	const prefill, decode = 0, 1
	onlyPrefill, onlyDecode, both := []string{prefillPod}, []string{decodePod}, []string{decodePod, prefillPod}
	canary := []string{"ms-1-decode-0-0", "ms-1-prefill-0-0"}
	addAdapter := specEdit{change: setModels("base", "sql")}
	for name, tc := range map[string]struct {
		spec  []string
		edits []specEdit
		// updated are the Pods of the first group that have the new default in the end.
		updated []string
	}{
		"adapters":         {[]string{"type group"}, []specEdit{addAdapter, {change: setModels("base", "python")}}, nil},
		"adapters by role": {[]string{"type role", "weights m"}, []specEdit{addAdapter, {change: setModels("base")}}, nil},
		"a new name":       {[]string{"type role"}, []specEdit{addAdapter, {setModels("other", "sql"), both, nil}}, both},
		"new weights": {[]string{"type role", "weights m", "method InPlace"}, []specEdit{
			{func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Weights.Model = "org/other" }, both, nil},
		}, both},
		"an image":          {[]string{"type group"}, []specEdit{{setEngineImage(decode, "v0.36.0"), both, nil}}, both},
		"an image by role":  {[]string{"type role"}, []specEdit{{setEngineImage(decode, "v0.36.0"), onlyDecode, nil}, addAdapter}, onlyDecode},
		"each role in turn": {[]string{"type role"}, []specEdit{{addFlag(decode), onlyDecode, nil}, {addFlag(prefill), onlyPrefill, nil}}, both},
		"in place": {[]string{"type group", "method InPlace", "weights m"}, []specEdit{
			{together(setEngineImage(prefill, "v0.36.0"), setEngineImage(decode, "v0.36.0")), nil, both},
			addAdapter,
			{together(setEngineImage(prefill, "v0.35.0"), setEngineImage(decode, "v0.35.0")), nil, both},
		}, nil},
		"in place, with a flag that the image lacks": {[]string{"type role", "method InPlace"}, []specEdit{{setEngineImage(decode, "v0.17.0"), onlyDecode, nil}}, onlyDecode},
		"in place, beside a flag": {[]string{"type role", "method InPlace"}, []specEdit{
			{together(setEngineImage(prefill, "v0.36.0"), addFlag(decode)), onlyDecode, onlyPrefill},
		}, onlyDecode},
		"in place, beside a flag in its group": {[]string{"type group", "method InPlace"}, []specEdit{
			{together(setEngineImage(prefill, "v0.36.0"), addFlag(decode)), both, nil},
		}, both},
		"a canary that is taken back": {[]string{"type group", "replicas 2", "partition 1"}, []specEdit{
			{addFlag(decode), canary, nil},
			addAdapter,
			{together(removeFlag(decode), func(ms *workloadv1alpha1.ModelServing) { gangwaytesting.ChangeSpec(ms, "partition", "0") }), canary, nil},
		}, nil},
		"a held edit that moves to the other role": {[]string{"type role", "rolePartition decode 1"}, []specEdit{
			{change: addFlag(decode)},
			{together(removeFlag(decode), addFlag(prefill), func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles[decode].Partition = nil }), onlyPrefill, nil},
		}, onlyPrefill},
		"the user writes an earlier default": {[]string{"type group"}, []specEdit{
			{change: func(ms *workloadv1alpha1.ModelServing) {
				ms.Spec.Template.Roles[decode].EntryTemplate.Spec.EnableServiceLinks = new(false)
			}},
		}, nil},
		"the user writes the new default": {[]string{"type role"}, []specEdit{
			{func(ms *workloadv1alpha1.ModelServing) {
				engineOf(ms, decode).Env = []corev1.EnvVar{{Name: newDefault, Value: "3600"}}
			}, onlyDecode, nil},
		}, onlyDecode},
	} {
		t.Run(name, func(t *testing.T) {
			f := madeByEarlierRelease(t, pluginPair("vllm", tc.spec...), func(c *corev1.Container) { removeVariable(c, newDefault) })
			f.expectEdits(tc.edits...)
			for _, pod := range both {
				if got, want := f.variable(pod, newDefault) != "", slices.Contains(tc.updated, pod); got != want {
					t.Errorf("%s has the new default: %t, want %t", pod, got, want)
				}
			}
		})
	}
}

func TestAnIgnoredPluginWaitsForAnEditThatRecreatesPods(t *testing.T) {
	const added = "--enable-prompt-tokens-details"
	ms := pluginPair("vllm", "type role", "method InPlace")
	ms.Spec.Plugins = nil
	f := newReadyFixture(t, ms)
	f.ModelServing.Spec.Plugins = vllmPlugin // The status is that of this generation, as the release left it.
	f.settleBehindGateway()
	f.expectEdits(specEdit{change: setModels("base", "sql")}, specEdit{setEngineImage(0, "v0.36.0"), nil, []string{prefillPod}})
	f.expectArgument(prefillPod, added, false)
	f.expectEdits(specEdit{setModels("other"), []string{decodePod, prefillPod}, nil})
	f.expectArgument(prefillPod, added, true)
}

func TestPrefillAndDecodeChangeTheirNetworkTogether(t *testing.T) {
	const nixlBackend = "SGLANG_DISAGGREGATION_NIXL_BACKEND"
	replace := func(today, earlier string) func(*corev1.Container) {
		return func(c *corev1.Container) {
			removeVariable(c, nixlBackend)
			for i := range c.Args {
				c.Args[i] = strings.Replace(c.Args[i], today, earlier, 1)
			}
		}
	}
	both := []string{decodePod, prefillPod}
	inTurn := []specEdit{{addFlag(1), []string{decodePod}, nil}, {addFlag(0), []string{prefillPod}, nil}}
	for name, tc := range map[string]struct {
		plugin   string
		flags    []string
		takeBack func(*corev1.Container)
		edits    []specEdit
		// during is the transport after each of the edits, and after is the one after an edit of both roles.
		during, after string
	}{
		"vLLM":             {"vllm", nil, replace(`,"kv_connector_extra_config":{"backends":["LIBFABRIC"]}`, ""), inTurn, "UCX", "LIBFABRIC"},
		"SGLang":           {"sglang", nil, replace("=nixl", "=mooncake_tcp"), inTurn, "mooncake_tcp", "nixl LIBFABRIC"},
		"SGLang with NIXL": {"sglang", []string{engine.TransferBackendFlag + "=nixl"}, replace("", ""), inTurn, "nixl", "nixl LIBFABRIC"},
		"a transport that the plugin no longer gives": {
			"sglang", nil, replace("=nixl", "=retired"), []specEdit{{addFlag(1), both, nil}}, "nixl LIBFABRIC", "nixl LIBFABRIC",
		},
	} {
		t.Run(name, func(t *testing.T) {
			ms := pluginPair(tc.plugin, "type role")
			for i := range ms.Spec.Template.Roles {
				c := engineOf(&ms.ModelServing, i)
				c.Args, c.Resources.Limits = append(c.Args, tc.flags...), corev1.ResourceList{"vpc.amazonaws.com/efa": resource.MustParse("1")}
			}
			f := madeByEarlierRelease(t, ms, tc.takeBack)
			expectTransport := func(want string) {
				t.Helper()
				for _, pod := range both {
					if got := engine.Read(&f.pod(pod).Spec).Transport(); got != want {
						t.Errorf("%s has the transport %q, want %q", pod, got, want)
					}
				}
			}
			for _, e := range tc.edits {
				f.expectEdits(e)
				expectTransport(tc.during)
			}
			f.expectEdits(specEdit{setModels("other"), both, nil})
			expectTransport(tc.after)
		})
	}
}
