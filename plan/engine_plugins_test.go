package plan_test

import (
	"bytes"
	"cmp"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/route"
	planstatus "github.com/gangway-serving/gangway/plan/status"
)

var vllmPlugin = []workloadv1alpha1.PluginSpec{{Name: "vllm"}}

// withDerivedWorker returns one group with an entry and a worker, and no worker template.
func withDerivedWorker() *gangwaytesting.ModelServingWrapper {
	ms := oneRole(1)
	role := &ms.Spec.Template.Roles[0]
	ms.Spec.Plugins, role.WorkerReplicas, role.WorkerTemplate = vllmPlugin, 1, nil
	role.EntryTemplate.Spec.Containers = []corev1.Container{{
		Name: "vllm", Image: "vllm/vllm-openai:v0.36.0", Args: []string{"model", "-tp=16", "--port=9000"},
		Resources: corev1.ResourceRequirements{Limits: corev1.ResourceList{"nvidia.com/gpu": resource.MustParse("8")}},
	}}
	return ms
}

func (f *fixture) expectArgument(pod, argument string, want bool) {
	f.t.Helper()
	if args := f.pod(pod).Spec.Containers[0].Args; slices.Contains(args, argument) != want {
		f.t.Errorf("%s has the arguments %q; want %s among them: %t", pod, args, argument, want)
	}
}

func TestThePlannerSeesWhatAnEnginePluginAdds(t *testing.T) {
	ms := withDerivedWorker()
	f := newReadyFixture(t, ms)
	f.expectArgument("ms-0-a-0-1", "--headless", true)
	gang := gangtest.PodGroups(f.Gangs)[0].Spec
	if gpus := (*gang.MinResources)["nvidia.com/gpu"]; gang.MinMember != 2 || gpus.Value() != 16 {
		t.Errorf("the gang has %d Pods and %s GPUs, want 2 and 16", gang.MinMember, &gpus)
	}
	if port := route.ForModelServing(f.ModelServing).Backend.Port; port != 9000 {
		t.Errorf("the route has port %d, want that of the flag", port)
	}
	if policy := f.pod("ms-0-a-0-1").Spec.Containers[0].TerminationMessagePolicy; policy != corev1.TerminationMessageFallbackToLogsOnError {
		t.Errorf("the worker has the terminationMessagePolicy %q", policy)
	}
	before := revision.TemplateOf(f.ModelServing)
	for image, want := range map[string]bool{"vllm/vllm-openai:v0.37.0": true, "vllm/vllm-openai:v0.17.0": false} {
		f.setImage(0, image)
		if got := before.DiffersOnlyInImages(revision.TemplateOf(f.ModelServing), "a"); got != want {
			t.Errorf("the update to %s can be made in place: %t, want %t", image, got, want)
		}
	}
}

func TestARevisionKeepsWhatAnotherVersionOfAPluginAdded(t *testing.T) {
	const today, earlier = "--distributed-timeout-seconds=1800", "--distributed-timeout-seconds=7"
	f := newReadyFixture(t, withDerivedWorker())
	stored := f.Revisions[0].DeepCopy()
	stored.Data.Raw = bytes.ReplaceAll(stored.Data.Raw, []byte(today), []byte(earlier))
	f.Revisions[0], f.Pods, f.ModelServing.Status = stored, nil, workloadv1alpha1.ModelServingStatus{}
	f.expectRecreated("the start", 0)

	f.set("replicas", "2")
	f.expectRecreated("scaling", 0)
	f.expectArgument("ms-1-a-0-1", earlier, true)

	f.setImage(0, "vllm/vllm-openai:v0.37.0")
	f.expectRecreated("a new image", 4)
	f.expectArgument("ms-1-a-0-1", today, true)

	f.setImage(0, "vllm/vllm-openai:v0.36.0")
	f.expectRecreated("the rollback", 4)
	f.expectArgument("ms-1-a-0-1", earlier, true)
}

func TestARevisionOfAnEarlierReleaseKeepsItsStartupProbe(t *testing.T) {
	f := newReadyFixture(t, withDerivedWorker())
	stored := f.Revisions[0].DeepCopy()
	// A revision omits the period of 10 seconds, which is the API server's default.
	earlier := strings.NewReplacer(`"periodSeconds":1,`, "", `"failureThreshold":3600`, `"failureThreshold":360`)
	stored.Data.Raw = []byte(earlier.Replace(string(stored.Data.Raw)))
	f.Revisions[0], f.Pods, f.ModelServing.Status = stored, nil, workloadv1alpha1.ModelServingStatus{}
	expectPeriod := func(after string, recreated int, want int32) {
		t.Helper()
		f.expectRecreated(after, recreated)
		p := f.pod("ms-0-a-0-0").Spec.Containers[0].StartupProbe
		if period := cmp.Or(p.PeriodSeconds, 10); period != want || period*p.FailureThreshold != 3600 {
			t.Errorf("after %s, the startup probe allows %d periods of %d s, want an hour with %d s", after, p.FailureThreshold, period, want)
		}
	}
	expectPeriod("the upgrade", 0, 10)
	f.setImage(0, "vllm/vllm-openai:v0.37.0")
	expectPeriod("a new image", 2, 1)
}

func TestOnlyAGatewayRefThatChangesACommandStartsARollout(t *testing.T) {
	f := newReadyFixture(t, withDerivedWorker())
	for _, tc := range []struct {
		ref  workloadv1alpha1.GatewayReference
		want bool
	}{
		{workloadv1alpha1.GatewayReference{Host: "a.example", Port: new(int32(9000))}, false},
		{workloadv1alpha1.GatewayReference{Models: &[]string{"chat"}}, true},
		{workloadv1alpha1.GatewayReference{PrefillDecode: &workloadv1alpha1.PrefillDecode{Protocol: workloadv1alpha1.ProtocolVLLM, DecodeRole: "a"}}, true},
	} {
		f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.GatewayRef = &tc.ref })
		if _, isNew, _, err := revision.Resolve(f.ModelServing, f.Revisions); err != nil || isNew != tc.want {
			t.Errorf("%+v makes a new revision: %t, want %t: %v", tc.ref, isNew, tc.want, err)
		}
	}
}

func TestAPluginThatAReleaseIgnoredWaitsForTheNextChange(t *testing.T) {
	const added = "--enable-prompt-tokens-details"
	f := newReadyFixture(t, oneRole(1))
	f.ModelServing.Spec.Plugins = vllmPlugin // The status is that of this generation, as the release left it.
	f.expectRecreated("the upgrade", 0)
	f.set("replicas", "2")
	f.expectRecreated("scaling", 0)
	f.expectArgument("ms-1-a-0-0", added, false)

	f.setImage(0, "llm:2")
	f.expectRecreated("a new image", 2)
	f.expectArgument("ms-1-a-0-0", added, true)
}

// hold writes the status of a manager that lacks the memory for the spec.
func (f *fixture) hold() {
	f.ModelServing.Status, _ = planstatus.InvalidSpec(f.ModelServing, "spec.replicas: too many", f.now)
}

func TestAPluginInAHeldSpec(t *testing.T) {
	addPlugin := func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Plugins = vllmPlugin }
	scale := func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = new(int32(2)) }
	// Gangway 0.3.0 has planned the spec, and ignored its plugin.
	ignorePlugin := func(f *fixture) {
		addPlugin(f.ModelServing)
		st := &f.ModelServing.Status
		st.LastServedRevision = ""
		for i := range st.Roles {
			st.Roles[i].LastServedRevision = ""
		}
	}
	for name, tc := range map[string]struct {
		before    func(*fixture)
		recreated int
	}{
		"the held edit adds it":        {func(f *fixture) { f.updateSpec(addPlugin) }, 1},
		"an earlier held edit did":     {func(f *fixture) { f.updateSpec(addPlugin); f.hold(); f.updateSpec(scale) }, 1},
		"ignored, and held at once":    {ignorePlugin, 0},
		"ignored, and held by 0.3.0":   {func(f *fixture) { ignorePlugin(f); f.updateSpec(scale) }, 0},
		"ignored, and held much later": {func(f *fixture) { ignorePlugin(f); f.settle(); f.updateSpec(scale) }, 0},
	} {
		for _, kind := range rolloutTypes {
			f := newReadyFixture(t, oneRole(1).Rollout(kind))
			f.settle()
			tc.before(f)
			f.hold()
			if got := f.settle().Recreated; len(got) != tc.recreated {
				t.Errorf("%s, %s: %v are recreated, want %d Pods", name, kind, got, tc.recreated)
			}
			f.expectArgument("ms-0-a-0-0", "--enable-prompt-tokens-details", tc.recreated > 0)
		}
	}
}

func TestAddingAnEnginePluginStartsARollout(t *testing.T) {
	f := newReadyFixture(t, oneRole(1))
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Plugins = vllmPlugin })
	f.expectRecreated("the plugin", 1)
}
