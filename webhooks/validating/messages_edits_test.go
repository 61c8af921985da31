package validating_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// version is what a model of either kind serves. Its lists are separated by spaces.
type version struct {
	served, models, aliases string
	port                    int32
}

func listOf(words string) *[]string {
	if words == "" {
		return nil
	}
	return new(strings.Fields(words))
}

func (v version) modelServing() *workloadv1alpha1.ModelServing {
	ms := withModels()
	ms.Spec.GatewayRef.Models, ms.Spec.GatewayRef.Aliases = listOf(v.models), listOf(v.aliases)
	c := &ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0]
	c.Command, c.Ports = []string{"vllm", "serve", "org/m"}, []corev1.ContainerPort{{Name: "http", ContainerPort: v.port}}
	c.Args = strings.Fields("--port=" + strconv.Itoa(int(v.port)) + " --served-model-name " + v.served)
	return ms
}

func (v version) vllmService() *aiinfrav1alpha1.VLLMService {
	s := &aiinfrav1alpha1.VLLMService{ObjectMeta: v.modelServing().ObjectMeta, Spec: aiinfrav1alpha1.VLLMServiceSpec{
		Image: "vllm/vllm-openai:v0.36.0", ModelPath: "org/m", ModelName: strings.Fields(v.served)[0], Port: v.port,
		GatewayRef: &aiinfrav1alpha1.GatewayReference{Name: "gateway", SectionName: "http", Host: "llm.example.com", Models: listOf(v.models), Aliases: listOf(v.aliases)},
	}}
	if strings.Contains(v.served, " ") {
		s.Spec.ExtraArgs = strings.Fields("--served-model-name " + v.served)
	}
	return s
}

// paired returns prefill and decode with a model, and a rollout of roles.
func paired(model string) *workloadv1alpha1.ModelServing {
	ms := disaggregated(ofVLLM, connector, connector)
	ms.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{Type: workloadv1alpha1.RoleRollingUpdate}
	for i := range ms.Spec.Template.Roles {
		ms.Spec.Template.Roles[i].EntryTemplate.Spec.Containers[0].Command = []string{"vllm", "serve", model, "--served-model-name=m"}
		ms.Spec.Template.Roles[i].EntryTemplate.Spec.Containers[0].Ports = []corev1.ContainerPort{{Name: "http", ContainerPort: 8000}}
	}
	return ms
}

func editMessages() []messageCase {
	edited := func(name string, old, ms *workloadv1alpha1.ModelServing, s validating.ClusterState) messageCase {
		return messageCase{name, func() (field.ErrorList, []validating.Warning) { return validating.ModelServingUpdate(ms, old, s) }}
	}
	first, second := version{"first", "first", "", 8000}.modelServing(), version{"second", "second", "", 8001}.modelServing()
	paused, atZero := first.DeepCopy(), first.DeepCopy()
	paused.Spec.RolloutStrategy, atZero.Spec.Replicas = &workloadv1alpha1.RolloutStrategy{Paused: true}, new(int32(0))
	paused.Status = workloadv1alpha1.ModelServingStatus{CurrentRevision: "a", UpdateRevision: "b", Replicas: 2, CurrentReplicas: 1, UpdatedReplicas: 1}
	withTools, _ := bothKindsWith(toolFlags)
	withoutTools, _ := bothKindsWith("")
	return []messageCase{
		edited("an edit drops the flags for tools", withTools, withoutTools, controlledBy(names.GatewayController)),
		edited("a paused canary is scaled to zero", paused, atZero, controlledBy(names.GatewayController)),
		edited("a rename drops a name", first, second, controlledBy(names.GatewayController)),
		edited("a new name and a new port behind another Gateway", first, second, controlledBy(otherController)),
		edited("new weights for prefill and decode behind another Gateway", paired("org/old"), paired("org/new"), controlledBy(otherController)),
	}
}

// editRules returns the rules of the warnings that are about an edit.
func editRules(_ field.ErrorList, warnings []validating.Warning) string {
	var rules []string
	for _, w := range warnings {
		if w.Rule == "rename-drops-name" || strings.HasPrefix(w.Rule, "other-gateway-") {
			rules = append(rules, w.Rule)
		}
	}
	return strings.Join(rules, " ")
}

func TestWarningsAboutEditsOfNamesAndPorts(t *testing.T) {
	own, other, envoy := controlledBy(names.GatewayController), controlledBy(otherController), controlledBy(names.GatewayController)
	envoy.Gateway.Status.Conditions = []metav1.Condition{{Type: names.ConditionEnvoy, Status: metav1.ConditionTrue}}
	for name, tc := range map[string]struct {
		cluster validating.ClusterState
		// steps are versions of a model. want are the rules of each edit.
		steps []version
		want  string
	}{
		"a rename":                        {own, []version{{"a", "a", "chat", 1}, {"b", "b", "chat", 1}}, "rename-drops-name"},
		"a rename of a host's default":    {own, []version{{"a", "", "", 1}, {"b", "", "", 1}}, "rename-drops-name"},
		"a rename of the engine alone":    {own, []version{{"a", "a", "", 1}, {"b", "a", "", 1}}, "rename-drops-name"},
		"a rename with an alias":          {own, []version{{"a", "a", "", 1}, {"b", "b", "a", 2}, {"b", "b", "", 2}}, ""},
		"a default gets an alias":         {own, []version{{"a", "", "", 1}, {"b", "b", "a", 1}}, ""},
		"a name is added, then withdrawn": {own, []version{{"a", "a", "", 1}, {"a b", "a b", "", 1}, {"b", "b", "", 1}}, ""},
		"another model takes the name":    {besideQwen("default"), []version{{"qwen", "qwen", "", 1}, {"b", "b", "", 1}}, ""},
		"other: a rename":                 {other, []version{{"a", "a", "", 1}, {"b", "b", "", 1}}, "other-gateway-names"},
		"other: a rename of a default":    {other, []version{{"a", "", "", 1}, {"b", "", "", 1}}, "other-gateway-names"},
		"other: the safe order":           {other, []version{{"a", "a", "", 1}, {"a b", "a", "", 1}, {"a b", "a b", "", 1}, {"b", "b", "", 1}}, ""},
		"other: that order for a default": {other, []version{{"a", "", "", 1}, {"a b", "", "", 1}, {"b", "", "", 1}}, ""},
		"other: a new port":               {other, []version{{"a", "a", "", 1}, {"a", "a", "", 2}}, "other-gateway-port"},
		"Envoy: a new name and port":      {envoy, []version{{"a", "a", "", 1}, {"b", "b", "", 2}}, "other-gateway-names"},
	} {
		for i, next := range tc.steps[1:] {
			if got := editRules(validating.ModelServingUpdate(next.modelServing(), tc.steps[i].modelServing(), tc.cluster)); got != tc.want {
				t.Errorf("%s, edit %d of a ModelServing: got %q, want %q", name, i+1, got, tc.want)
			}
			if got := editRules(validating.VLLMServiceUpdate(next.vllmService(), tc.steps[i].vllmService(), tc.cluster)); got != tc.want {
				t.Errorf("%s, edit %d of a VLLMService: got %q, want %q", name, i+1, got, tc.want)
			}
		}
	}
}

func TestWarningAboutWeightsThatGangwayDoesNotPair(t *testing.T) {
	own, other := controlledBy(names.GatewayController), controlledBy(otherController)
	type change func(*workloadv1alpha1.ModelServingSpec)
	unchanged := func(*workloadv1alpha1.ModelServingSpec) {}
	for name, tc := range map[string]struct {
		cluster validating.ClusterState
		change  change
		model   string
		warns   bool
	}{
		"Gangway's own":     {own, unchanged, "org/new", false},
		"another Gateway":   {other, unchanged, "org/new", true},
		"a router":          {own, func(s *workloadv1alpha1.ModelServingSpec) { s.GatewayRef.PrefillDecode = nil }, "org/new", true},
		"rollout of groups": {other, func(s *workloadv1alpha1.ModelServingSpec) { s.RolloutStrategy = nil }, "org/new", false},
		"the same weights":  {other, unchanged, "org/old", false},
	} {
		old, ms := paired("org/old"), paired(tc.model)
		tc.change(&old.Spec)
		tc.change(&ms.Spec)
		for i := range ms.Spec.Template.Roles {
			ms.Spec.Template.Roles[i].EntryTemplate.Spec.Containers[0].Image += "1"
		}
		if got := strings.Fields(editRules(validating.ModelServingUpdate(ms, old, tc.cluster))); slices.Contains(got, "other-gateway-weights") != tc.warns {
			t.Errorf("%s: got %q", name, got)
		}
	}
}
