package why_test

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// withStatus creates an object of the group gangway.dev with its status.
func withStatus(t *testing.T, namespace, kind, name, spec, status string) {
	t.Helper()
	o := &unstructured.Unstructured{}
	text := fmt.Appendf(nil, "{apiVersion: gangway.dev/v1alpha1, kind: %s, metadata: {name: %s}, spec: {%s}, status: {%s}}", kind, name, spec, status)
	if err := yaml.Unmarshal(text, o); err != nil {
		t.Fatal(err)
	}
	wanted := o.Object["status"]
	create(t, namespace, o)
	o.Object["status"] = wanted
	if err := server.Client.Status().Update(t.Context(), o); err != nil {
		t.Fatal(err)
	}
}

func TestWhyNamesThePoliciesThatDoNotApply(t *testing.T) {
	s, infra := shell{t, server.KubeConfig(t, "admin", "system:masters"), server.Namespace(t, nil)}, server.Namespace(t, nil)
	model := newModel().(*workloadv1alpha1.ModelServing)
	model.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{Namespace: infra, Name: "llm", SectionName: "http", Host: "llm.example.com"}
	create(t, s.namespace, model)

	const (
		condition = `conditions: [{type: %s, status: "%s", reason: %s, message: Because, lastTransitionTime: "2026-01-01T00:00:00Z"}]`
		ancestor  = "ancestors: [{ancestorRef: {name: llm}, controllerName: gangway.dev/gateway, " + condition + "}]"
		limit     = "tokensPerHour: 1, targetRefs: [{group: gateway.networking.k8s.io, kind: %s, name: %s}]"
		queue     = "queue: {requestsPerServer: 8}, targetRefs: [{group: '%s', kind: %s, name: sample}]"
	)
	accepted := fmt.Sprintf(ancestor, "Accepted", "True", "Accepted")
	refused := func(reason string) string { return fmt.Sprintf(ancestor, "Accepted", "False", reason) }
	for _, o := range [][5]string{
		{s.namespace, "TokenPolicy", "second", fmt.Sprintf(limit, "HTTPRoute", "sample"), refused("Conflicted")},
		{s.namespace, "TokenPolicy", "mistyped", fmt.Sprintf(limit, "HTTPRoute", "smaple"), refused("TargetNotFound")},
		{infra, "TokenPolicy", "keys", fmt.Sprintf(limit, "Gateway", "llm"), fmt.Sprintf(ancestor, "ResolvedRefs", "False", "InvalidKeys")},
		{s.namespace, "BackendLBPolicy", "of-model", fmt.Sprintf(queue, workloadv1alpha1.GroupName, "ModelServing"), accepted},
		{s.namespace, "BackendLBPolicy", "of-service", fmt.Sprintf(queue, "", "Service"), accepted},
		{s.namespace, "TokenPolicy", "unmentioned-healthy", fmt.Sprintf(limit, "HTTPRoute", "sample"), accepted},
		{s.namespace, "TokenPolicy", "unmentioned-neighbor", fmt.Sprintf(limit, "HTTPRoute", "other"), refused("Conflicted")},
		{infra, "TokenPolicy", "unmentioned-namesake", fmt.Sprintf(limit, "HTTPRoute", "sample"), refused("TargetNotFound")},
	} {
		withStatus(t, o[0], o[1], o[2], o[3], o[4])
	}
	withStatus(t, s.namespace, "ModelAutoscaler", "mistyped",
		"maxReplicas: 2, targetRequests: 1, scaleTargetRef: {apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: smaple}",
		fmt.Sprintf(condition, "Ready", "False", "TargetNotFound"))

	out, _, _ := s.run("ms/sample")
	for text, want := range map[string]int{
		"TokenPolicy second: does not apply\n  Why:     Because\n": 1,
		"TokenPolicy mistyped: does not apply":                     1,
		"TokenPolicy " + infra + "/keys: applies, but":             1,
		"BackendLBPolicy of-model: has no effect on this model":    1,
		"BackendLBPolicy of-model":                                 1,
		"of-service takes precedence":                              1,
		"ModelAutoscaler mistyped: is inactive":                    1,
		"unmentioned":                                              0,
	} {
		if got := strings.Count(out, text); got != want {
			t.Errorf("%q stands %d times, want %d, in:\n%s", text, got, want, out)
		}
	}
}
