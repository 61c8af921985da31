package infra

import (
	"context"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

const collector = "https://collector.example"

type configData = map[string]string

// audited returns the data of a ConfigMap that enables the audit log, with further values.
func audited(more configData) configData {
	data := configData{keyAuditEndpoint: collector}
	maps.Copy(data, more)
	return data
}

func podWith(p Parameters) corev1.PodSpec {
	return dataPlane{gateway: &gatewayv1.Gateway{}, parameters: p}.template().Spec
}

// auditOf returns the audit log flags of a Pod, followed by the Secret that it mounts for them.
func auditOf(pod corev1.PodSpec) string {
	found := slices.DeleteFunc(slices.Clone(pod.Containers[0].Args), func(arg string) bool { return !strings.HasPrefix(arg, "--audit-log-") })
	for _, v := range pod.Volumes {
		if v.Name == "audit-log" {
			found = append(found, "Secret "+v.Secret.SecretName)
		}
	}
	return strings.Join(found, " ")
}

func TestInvalidAuditLogValuesAreNamedWithoutCredentials(t *testing.T) {
	for _, c := range [][3]string{
		{keyAuditEndpoint, "collector:4318", `"collector:4318": must be a URL such as`},
		{keyAuditEndpoint, "https://user:hidden@collector", `"***@collector": must not contain a user, query or fragment; put credentials into a Secret`},
		{keyAuditEndpoint, "https://collector?key=hidden", "and set auditLogSecret"},
		{keyAuditSecret, "other/langfuse", `"other/langfuse": must be the name of a Secret`},
		{keyAuditSecret, "Bearer hidden", `"Bearer ***": must be the name of a Secret`},
		{"auditLogOnFailure", "reject", `"reject": must be Drop`},
		{keyAuditRecordSize, "17Mi", `"17Mi": must be a number of bytes from 32Ki to 16Mi`},
		{keyAuditBufferSize, "128m", `"128m": must be a number of bytes from 1Mi to 64Gi`},
		{"auditLogExcludeModels", "ai/chat, qwen", `"qwen" is neither`},
		{"auditLogExcludeClients", "ai/$(POD_NAME)", "is neither"},
	} {
		_, errs := ParseParameters(audited(configData{"auditLogOnFailure": "Drop", c[0]: c[1]}), defaults)
		checkRefused(t, errs, c[0], c[2])
		if len(errs) > 0 && strings.Contains(errs[0].Error(), "hidden") {
			t.Errorf("the error quotes a credential: %v", errs)
		}
	}
}

func TestAuditLogSizesFitTogether(t *testing.T) {
	const smallPod = "limits: {memory: 256Mi}"
	for _, c := range []struct {
		data      configData
		key, rule string
	}{
		{configData{keyAuditBufferSize: "2Mi"}, keyAuditBufferSize, "(2Mi) must be at least 4 times auditLogMaxRecordSize (1Mi); raise the buffer size to 4Mi"},
		{configData{keyAuditBufferSize: "129Mi", "resources": smallPod}, keyAuditBufferSize, "at most half of the memory limit (256Mi); raise the limit to 258Mi"},
		{configData{keyAuditRecordSize: "9Mi", "resources": smallPod}, keyAuditRecordSize, "needs a buffer of 36Mi"},
	} {
		_, errs := ParseParameters(audited(c.data), defaults)
		checkRefused(t, errs, c.key, c.rule)
	}
	for _, data := range []configData{
		{keyAuditBufferSize: "1Mi", keyAuditRecordSize: "256Ki"},
		{keyAuditBufferSize: "128Mi", keyAuditRecordSize: "16Mi", "resources": smallPod},
		{keyAuditRecordSize: "8Mi", "resources": smallPod},
		{keyAuditBufferSize: "64Gi"},
	} {
		mustParse(t, audited(data), nil)
	}
}

func TestASmallGatewayGetsASmallerBuffer(t *testing.T) {
	for _, c := range []struct {
		class                configData
		limit, flags, remark string
	}{
		{configData{keyAuditBufferSize: "1Gi"}, "2Gi", " --audit-log-buffer-size=1073741824", ""},
		{configData{keyAuditBufferSize: "1Gi"}, "256Mi", " --audit-log-buffer-size=134217728", "The buffer is 128Mi instead of 1Gi (auditLogBufferSize)"},
		{configData{keyAuditBufferSize: "1Gi"}, "1", " --audit-log-buffer-size=1048576 --audit-log-max-record-size=262144", "truncated at 256Ki instead of 1Mi"},
		{configData{keyAuditRecordSize: "16Mi"}, "256Mi", " --audit-log-max-record-size=8388608", "truncated at 8Mi instead of 16Mi"},
	} {
		p := mustParse(t, audited(c.class), configData{"resources": "limits: {memory: " + c.limit + "}"})
		template := dataPlane{gateway: &gatewayv1.Gateway{}, parameters: p}.template()
		flags, remark := strings.Replace(" "+auditOf(template.Spec), " --audit-log-endpoint="+collector, "", 1), template.Annotations[auditlog.ReducedSizeAnnotation]
		if flags != c.flags || !strings.Contains(remark, c.remark) || (remark == "") != (c.remark == "") {
			t.Errorf("%v with %s: the Pod has %q and the remark %q", c.class, c.limit, flags, remark)
		}
	}
}

func TestOnlyTheClassSetsTheAuditLogByDefault(t *testing.T) {
	class := mustParse(t, audited(configData{keyAuditSecret: "langfuse", "auditLogOnFailure": "Reject"}), nil)
	for key := range auditSettings {
		p, errs := ParseGatewayParameters(configData{key: ""}, class)
		checkRefused(t, errs, key, "the GatewayClass does not allow it")
		if got, want := auditOf(podWith(p)), auditOf(podWith(class)); got != want {
			t.Errorf("with %s, the Pod has %q, want %q", key, got, want)
		}
	}
	p, errs := ParseGatewayParameters(configData{"drainTimeout": "1s", "preStop": "1s", "bodyBufferBudget": "1Ki", "resources": "limits: {memory: 64Mi}"}, class)
	pod := podWith(p)
	if got, want := auditOf(pod), auditOf(podWith(class)); got != want || len(errs) > 0 {
		t.Errorf("the Pod has %q, want %q (%v)", got, want, errs)
	}
	if grace := *pod.TerminationGracePeriodSeconds; grace != 22 {
		t.Errorf("the grace period is %d s, want 2 s for the drain, 10 s for the flush and 10 s for the exit", grace)
	}
}

func TestSecretOfTheClassStaysWithItsEndpoint(t *testing.T) {
	const (
		ofClass = "--audit-log-endpoint=" + collector + " --audit-log-headers=" + auditHeaders + " Secret langfuse"
		mine    = "https://mine.example"
	)
	class := audited(configData{keyAuditSecret: "langfuse", keyOfGateways: "auditLogEndpoint auditLogSecret replicas"})
	for _, c := range []struct {
		gateway configData
		want    string
	}{
		{configData{"replicas": "3"}, ofClass},
		{configData{keyAuditEndpoint: collector + "\n"}, ofClass},
		{configData{keyAuditEndpoint: mine}, "--audit-log-endpoint=" + mine},
		{configData{keyAuditEndpoint: mine, keyAuditSecret: "own"}, "--audit-log-endpoint=" + mine + " --audit-log-headers=" + auditHeaders + " Secret own"},
		{configData{keyAuditEndpoint: ""}, ""},
	} {
		if got := auditOf(podWith(mustParse(t, class, c.gateway))); got != c.want {
			t.Errorf("%v: the Pod has %q, want %q", c.gateway, got, c.want)
		}
	}
	_, errs := ParseGatewayParameters(configData{keyAuditEndpoint: mine, keyAuditSecret: "langfuse"}, mustParse(t, class, nil))
	checkRefused(t, errs, keyAuditSecret, "create another Secret")
	_, errs = ParseParameters(configData{keyAuditSecret: "langfuse", keyOfGateways: keyAuditEndpoint}, defaults)
	checkRefused(t, errs, keyAuditSecret, "is never sent to an endpoint that a Gateway names")
}

func TestAuditLogParametersRequireAnEndpoint(t *testing.T) {
	_, errs := ParseParameters(configData{"auditLogOnFailure": "Reject"}, defaults)
	checkRefused(t, errs, "auditLogOnFailure", "no request is recorded without auditLogEndpoint")

	data := configData{"auditLogOnFailure": "Reject", keyOfGateways: "auditLogEndpoint auditLogExcludeModels"}
	class, errs := ParseParameters(data, defaults)
	if diff := cmp.Diff(podWith(defaults), podWith(class)); diff != "" || len(errs) > 0 {
		t.Errorf("the defaults of the class change a Pod without an endpoint (%v):\n%s", errs, diff)
	}
	if got, want := auditOf(podWith(mustParse(t, data, audited(nil)))), "--audit-log-endpoint="+collector+" --audit-log-on-failure=Reject"; got != want {
		t.Errorf("with an endpoint, the Pod has %q, want %q", got, want)
	}
	_, errs = ParseGatewayParameters(configData{"auditLogExcludeModels": "ai/chat"}, class)
	checkRefused(t, errs, "auditLogExcludeModels", "no request is recorded without auditLogEndpoint")
}

func TestEnvoyHasNoAuditLog(t *testing.T) {
	envoy := configData{"proxy": "envoy", keyImage: "envoy"}
	_, errs := ParseParameters(audited(envoy), defaults)
	checkRefused(t, errs, keyAuditEndpoint, "is not supported when proxy is envoy")
	_, errs = ParseGatewayParameters(envoy, mustParse(t, audited(configData{keyOfGateways: "proxy image"}), nil))
	checkRefused(t, errs, keyAuditEndpoint, "is not supported when proxy is envoy")

	// The unused defaults of a class do not keep a Gateway from choosing Envoy.
	mustParse(t, configData{"auditLogOnFailure": "Reject", keyOfGateways: "proxy image auditLogEndpoint"}, envoy)
}

func TestInvalidConfigMapOfAGatewayKeepsTheAuditLog(t *testing.T) {
	f := newFixture(t)
	change(f, &corev1.ConfigMap{}, "parameters", func(c *corev1.ConfigMap) { c.Data = audited(nil) })
	gateway := f.gateway()
	gateway.Spec.Infrastructure = &gatewayv1.GatewayInfrastructure{ParametersRef: &gatewayv1.LocalParametersReference{Kind: "ConfigMap", Name: "llm"}}
	f.create(&corev1.ConfigMap{Namespace: f.namespace, Name: "llm"})
	f.create(gateway)
	gangwaytesting.Eventually(t, "the Pods have the audit log", func(context.Context) error {
		return gangwaytesting.Equal("--audit-log-endpoint="+collector, auditOf(f.running().Spec.Template.Spec))
	})
	generation := f.running().Generation

	change(f, &corev1.ConfigMap{}, "llm", func(c *corev1.ConfigMap) { c.Data = configData{keyAuditEndpoint: ""} })
	f.reports("invalid parameters true: spec.infrastructure.parametersRef refers to ConfigMap llm, which is not valid: data[auditLogEndpoint]: Forbidden")
	if got := f.running().Generation; got != generation {
		t.Errorf("the Deployment has changed from generation %d to %d", generation, got)
	}
}
