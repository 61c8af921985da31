package diagnosis

import (
	"fmt"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// readModel fills a model of either kind. The two kinds ignore each other's fields.
func readModel[M client.Object](t *testing.T, into M, name, ref, status string) M {
	t.Helper()
	manifest := fmt.Appendf(nil, "{metadata: {namespace: ai, name: %s}, spec: {gatewayRef: {%s}, template: {roles: [{name: a}]}}, status: {%s}}", name, ref, status)
	if err := yaml.Unmarshal(manifest, into); err != nil {
		t.Fatal(err)
	}
	return into
}

func diagnoseBothKinds(t *testing.T, ref, status string, others ...client.Object) map[string]Result {
	t.Helper()
	answers := map[string]Result{}
	ms, v := readModel(t, &workloadv1alpha1.ModelServing{}, "own", ref, status), readModel(t, &aiinfrav1alpha1.VLLMService{}, "own", ref, status)
	for own, m := range map[client.Object]evidence.Model{ms: {ModelServing: &state.Snapshot{ModelServing: ms}}, v: {VLLMService: &vllm.Snapshot{VLLMService: v}}} {
		a, err := Of(t.Context(), new(kubetest.Cache).Put(own).Put(others...), m)
		if err != nil {
			t.Fatal(err)
		}
		answers[fmt.Sprintf("%T", own)] = a
	}
	return answers
}

func TestWhySaysWhoAnswersMeanwhile(t *testing.T) {
	const (
		holdsChat = "host: {claim: a, models: [own, chat]}, "
		available = "availableReplicas: 1, readyReplicas: 1, "
		resolved  = `conditions: [{type: FallbackResolved, status: "True"}]`
	)
	others := []client.Object{
		readModel(t, &workloadv1alpha1.ModelServing{}, "stable", "weight: 90", available+"host: {claim: a, models: [small, chat]}"),
		readModel(t, &aiinfrav1alpha1.VLLMService{}, "spare", "weight: 0", `host: {claim: a, models: [chat]}, conditions: [{type: Asleep, status: "True"}]`),
		readModel(t, &workloadv1alpha1.ModelServing{}, "elsewhere", "weight: 1", available+"host: {claim: b, models: [small, chat]}"),
		readModel(t, &workloadv1alpha1.ModelServing{}, "refused", "aliases: [chat]", available+"host: {claim: a, standby: [chat]}"),
	}
	for name, tc := range map[string]struct {
		ref, status string
		want        []string
	}{
		"a shared alias":            {"weight: 10", holdsChat, []string{`it shares the alias "chat" with ms/stable (1 of 1 available), vllm/spare (scaled to zero)`}},
		"an alias that is not held": {"weight: 10, aliases: [chat]", "host: {claim: a, models: [own]}", nil},
		"a model that serves":       {"weight: 10, fallback: small", holdsChat + available + resolved, nil},
		"a fallback":                {"fallback: small", holdsChat + resolved, []string{`its fallback is "small", which is served by ms/stable (1 of 1 available)`}},
		"an unknown fallback":       {"fallback: smal", holdsChat + `conditions: [{type: FallbackResolved, status: "False"}]`, nil},
		"a provider, after a cold start": {
			"fallback: gpt, scaleToZero: {}", holdsChat + resolved, []string{`its fallback is "gpt"; requests first wait for this model to scale up from zero`},
		},
	} {
		for kind, a := range diagnoseBothKinds(t, tc.ref, tc.status, others...) {
			var got []string
			for _, f := range a.Findings {
				if f.Subject == "Requests" {
					got = append(got, f.Why...)
				}
			}
			if err := gangwaytesting.Equal(tc.want, got); err != nil {
				t.Errorf("%s of a %s: %v", name, kind, err)
			}
		}
	}
}

func TestWhyNamesAFallbackThatNothingAnswers(t *testing.T) {
	for isResolved, want := range map[string]int{"False": 1, "True": 0} {
		status := fmt.Sprintf("conditions: [{type: FallbackResolved, status: %q, message: No such name}]", isResolved)
		for kind, a := range diagnoseBothKinds(t, "fallback: small", status) {
			if got := strings.Count(fmt.Sprint(a.Findings), "its fallback has no effect, so clients receive the model's errors [No such name]"); got != want {
				t.Errorf("a %s with %s has the findings %v", kind, status, a.Findings)
			}
		}
	}
}

func TestWhyNamesGuardsThatDiffer(t *testing.T) {
	for status, want := range map[string]int{`conditions: [{type: GuardsDiffer, status: "True", message: Add the route}]`: 1, "conditions: []": 0} {
		for kind, a := range diagnoseBothKinds(t, "weight: 0", status) {
			if got := strings.Count(fmt.Sprint(a.Findings), "shares an alias with a model that has different access policies [Add the route]"); got != want {
				t.Errorf("a %s with %s has the findings %v", kind, status, a.Findings)
			}
		}
	}
}
