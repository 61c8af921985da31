package infra

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func mustParse(t *testing.T, class, gateway map[string]string) Parameters {
	t.Helper()
	p, ofClass := ParseParameters(class, defaults)
	p, ofGateway := ParseGatewayParameters(gateway, p)
	if len(ofClass)+len(ofGateway) > 0 {
		t.Fatal(ofClass, ofGateway)
	}
	return p
}

func checkRefused(t *testing.T, errs field.ErrorList, key, rule string) {
	t.Helper()
	if len(errs) != 1 || errs[0].Field != "data["+key+"]" || !strings.Contains(eventNote(errs[0]), rule) {
		t.Errorf("the errors are %v, want one of %s with %q", errs, key, rule)
	}
}

func TestInvalidValues(t *testing.T) {
	for _, c := range [][3]string{
		{"drainTimeout", "600", "from 1s to 24h"},
		{"drainTimeout", "0s", "from 1s to 24h"},
		{"preStop", "120", "from 1s to 15m"},
		{"preStop", "0s", "from 1s to 15m"},
		{"preStop", "16m", "from 1s to 15m"},
		{"trustedHops", "-1", "from 0 to 100"},
		{"trustedRanges", "10.0.0.0/8 $(POD_NAME)", `"$(POD_NAME)" is not one`},
		{"trustedRanges", strings.Repeat("10.0.0.0/8,", 1001), "at most 1000"},
		{"proxyProtocol", "v2", "true or false"},
		{"maxHeaderSize", "2Mi", "from 1Ki to 1Mi"},
		{"maxBodySize", "32m", "number of bytes"},
		{"maxBodySize", "1e999999999", "number of bytes"},
		{"maxConnections", "0", "from 1 to"},
		{"clientTimeout", "0", "positive"},
		{"tracingEndpoint", "https://user:secret@collector", `"***@collector": must not contain a user`},
		{"tracingEndpoint", "https://collector?key=secret", `"https://collector?***": must not contain a user, query`},
		{"tracingSampleRatio", "10%", "from 0 to 1"},
		{"externalTrafficPolicy", "local", "Cluster or Local"},
		{"imagePullSecrets", "other/registry", "Secret names"},
		{"priorityClassName", "Very High", "PriorityClass"},
		{"nodeSelector", "pool=edge", "node labels"},
		{"nodeSelector", "pool: a b", `"a b"`},
		{"tolerations", "[{key: a, efect: NoSchedule}]", "efect"},
		{"tolerations", "[{key: a, effect: Never}]", "tolerations[0].effect"},
		{"tolerations", "[{value: a}]", "tolerations[0].key"},
		{"affinity", "nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Is}]}]}}", `operator: Unsupported value: "Is"`},
	} {
		_, errs := ParseParameters(map[string]string{c[0]: c[1]}, defaults)
		checkRefused(t, errs, c[0], c[2])
	}
	_, errs := ParseParameters(map[string]string{"serviceType": "ClusterIP", "externalTrafficPolicy": "Local"}, defaults)
	checkRefused(t, errs, "externalTrafficPolicy", "no effect")
}

func TestLimitsForAuthorsOfGateways(t *testing.T) {
	for _, key := range []string{"imagePullSecrets", "nodeSelector", "tolerations", "affinity", "priorityClassName"} {
		_, errs := ParseGatewayParameters(map[string]string{key: ""}, defaults)
		checkRefused(t, errs, key, "the GatewayClass does not allow it")
		mustParse(t, map[string]string{keyOfGateways: key}, map[string]string{key: ""})
	}
	_, errs := ParseGatewayParameters(map[string]string{"drainTimeout": "2h"}, defaults)
	checkRefused(t, errs, "drainTimeout", "at most 1h")
	mustParse(t, map[string]string{"drainTimeout": "3h"}, map[string]string{"drainTimeout": "2h"})
}

func TestGatewayReplacesValuesOfItsClass(t *testing.T) {
	data := map[string]string{
		keyOfGateways: "nodeSelector proxyProtocol serviceType", "nodeSelector": "a: b", "proxyProtocol": "true", "externalTrafficPolicy": "Local",
	}
	class := mustParse(t, data, nil)
	p, errs := ParseGatewayParameters(map[string]string{"nodeSelector": "c: d", "proxyProtocol": "false", "serviceType": "ClusterIP"}, class)
	if len(errs) > 0 || len(p.Settings) > 0 || !cmp.Equal(p.NodeSelector, map[string]string{"c": "d"}) || (dataPlane{gateway: &gatewayv1.Gateway{}, parameters: p}).trafficPolicy() != "" {
		t.Errorf("the parameters of the Gateway are %+v (%v)", p, errs)
	}
	if diff := cmp.Diff(mustParse(t, data, nil), class); diff != "" {
		t.Errorf("the parameters of the GatewayClass have changed:\n%s", diff)
	}
}

func TestEnvoyIgnoresNoParameter(t *testing.T) {
	class := map[string]string{keyOfGateways: "proxy image maxBodySize", "maxBodySize": "1Mi", "drainTimeout": "5m"}
	gateway := map[string]string{"proxy": "envoy", "image": "envoy"}
	_, errs := ParseGatewayParameters(gateway, mustParse(t, class, nil))
	checkRefused(t, errs, "maxBodySize", "is not supported when proxy is envoy")

	gateway["maxBodySize"] = ""
	pod := dataPlane{gateway: &gatewayv1.Gateway{}, parameters: mustParse(t, class, gateway)}.pod()
	if sleep, grace := pod.Containers[0].Lifecycle.PreStop.Sleep.Seconds, *pod.TerminationGracePeriodSeconds; sleep != 310 || grace != 320 {
		t.Errorf("preStop sleeps %d s of a grace period of %d s, want 310 of 320", sleep, grace)
	}
}

func TestPreStopTakesNoTimeFromOpenRequests(t *testing.T) {
	for name, c := range map[string]struct {
		class, gateway map[string]string
		sleep, grace   int64
	}{
		"default":        {sleep: 10, grace: 620},
		"of the class":   {class: map[string]string{"preStop": "2m"}, sleep: 120, grace: 730},
		"of the Gateway": {class: map[string]string{"preStop": "2m"}, gateway: map[string]string{"preStop": "1.5s"}, sleep: 2, grace: 612},
		"Envoy":          {class: map[string]string{"preStop": "2m", "proxy": "envoy", "image": "envoy"}, sleep: 180, grace: 190},
	} {
		pod := dataPlane{gateway: &gatewayv1.Gateway{}, parameters: mustParse(t, c.class, c.gateway)}.pod()
		sleep, grace := pod.Containers[0].Lifecycle.PreStop.Sleep.Seconds, *pod.TerminationGracePeriodSeconds
		if sleep != c.sleep || grace != c.grace {
			t.Errorf("%s: preStop sleeps %d s of a grace period of %d s, want %d of %d", name, sleep, grace, c.sleep, c.grace)
		}
	}
}

func TestEnvoyTellsTheControlPlaneItsTrustedProxies(t *testing.T) {
	class := map[string]string{"proxy": "envoy", "image": "envoy", "trustedHops": "2", "trustedRanges": "10.0.0.0/8, 2001:db8::/32"}
	c := dataPlane{gateway: &gatewayv1.Gateway{}, parameters: mustParse(t, class, nil)}.pod().Containers[0]
	bootstrap := c.Args[len(c.Args)-1]
	for _, variable := range c.Env {
		bootstrap = strings.ReplaceAll(bootstrap, "$("+variable.Name+")", variable.Value)
	}
	if want := `["dev.gangway.trusted-hops=2", "dev.gangway.trusted-ranges=10.0.0.0/8,2001:db8::/32"]`; !strings.Contains(bootstrap, want) {
		t.Errorf("want the client features %s in\n%s", want, bootstrap)
	}
}

func TestParametersAreAppliedAndRemoved(t *testing.T) {
	f := newFixture(t)
	f.create(f.gateway())
	for _, step := range []struct {
		data map[string]string
		want string
	}{
		{map[string]string{"externalTrafficPolicy": "Local", "drainTimeout": "1m", "imagePullSecrets": "[{name: a}]", "nodeSelector": "a: b"}, "Local 80 [{a}] map[a:b]"},
		{map[string]string{"preStop": "15m"}, "Cluster 1510 [] map[]"},
		{nil, "Cluster 620 [] map[]"},
		{map[string]string{"externalTrafficPolicy": "Local", "imagePullSecrets": "[a, b]"}, "Local 620 [{a} {b}] map[]"},
		{map[string]string{"serviceType": "ClusterIP"}, " 620 [] map[]"},
	} {
		change(f, &corev1.ConfigMap{}, "parameters", func(c *corev1.ConfigMap) { c.Data = step.data })
		gangwaytesting.Eventually(t, "the objects have the parameters", func(context.Context) error {
			pod, service := f.running().Spec.Template.Spec, &corev1.Service{}
			if err := f.read(service); err != nil {
				return err
			}
			return gangwaytesting.Equal(step.want, fmt.Sprintf("%s %d %v %v",
				service.Spec.ExternalTrafficPolicy, *pod.TerminationGracePeriodSeconds, pod.ImagePullSecrets, pod.NodeSelector))
		})
	}
}

func TestStalledUpdateIsReported(t *testing.T) {
	f := newFixture(t)
	f.create(f.gateway())
	for want, condition := range map[string]appsv1.DeploymentCondition{
		"cannot create Pods: no PriorityClass": {Type: appsv1.DeploymentReplicaFailure, Status: corev1.ConditionTrue, Message: "no PriorityClass"},
		"are not becoming ready":               {Type: appsv1.DeploymentProgressing, Status: corev1.ConditionFalse},
	} {
		d := f.running()
		d.Status = appsv1.DeploymentStatus{ObservedGeneration: d.Generation, Replicas: 2, Conditions: []appsv1.DeploymentCondition{condition}}
		if err := server.Client.Status().Update(t.Context(), d); err != nil {
			t.Fatal(err)
		}
		f.reports(want)
		d.Status.UpdatedReplicas = 2
		if err := stalled(d); err != nil {
			t.Errorf("all Pods are up to date, but: %v", err)
		}
	}
}
