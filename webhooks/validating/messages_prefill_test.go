package validating_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

type prefillDecode = workloadv1alpha1.PrefillDecode

var ofVLLM, ofSGLang = prefillDecode{Protocol: workloadv1alpha1.ProtocolVLLM}, prefillDecode{Protocol: workloadv1alpha1.ProtocolSGLang}

const connector = "--kv-transfer-config={}"

// disaggregated returns a model with the roles prefill and decode and their arguments. Decode has the port 8200.
func disaggregated(settings prefillDecode, prefill, decode string) *workloadv1alpha1.ModelServing {
	ms := withModels()
	ms.Spec.GatewayRef.PrefillDecode = &settings
	roles := []workloadv1alpha1.Role{*ms.Spec.Template.Roles[0].DeepCopy(), *ms.Spec.Template.Roles[0].DeepCopy()}
	roles[0].Name, roles[0].EntryTemplate.Spec.Containers[0].Args = "prefill", strings.Fields(prefill)
	roles[1].Name, roles[1].EntryTemplate.Spec.Containers[0].Args = "decode", strings.Fields(decode)
	roles[1].EntryTemplate.Spec.Containers[0].Ports = []corev1.ContainerPort{{Name: "http", ContainerPort: 8200}}
	ms.Spec.Template.Roles, ms.Spec.Template.GangPolicy = roles, nil
	return ms
}

func prefillDecodeIsAdded(name string, ms *workloadv1alpha1.ModelServing) messageCase {
	old := ms.DeepCopy()
	old.Spec.GatewayRef.PrefillDecode = nil
	return messageCase{name, func() (field.ErrorList, []validating.Warning) {
		return validating.ModelServingUpdate(ms, old, controlledBy(names.GatewayController))
	}}
}

func prefillMessages() []messageCase {
	own, envoy := controlledBy(names.GatewayController), controlledBy(names.GatewayController)
	envoy.Gateway.Status.Conditions = []metav1.Condition{{Type: names.ConditionEnvoy, Status: metav1.ConditionTrue}}
	front := disaggregated(prefillDecode{Protocol: workloadv1alpha1.ProtocolSGLang, PrefillRole: "decode", MinPromptBytes: 1}, "", "")
	front.Spec.GatewayRef.Role = "prefill"
	return []messageCase{
		createdIn("prefillDecode without a protocol and with unknown roles", disaggregated(prefillDecode{PrefillRole: "prefil", DecodeRole: "d"}, "", ""), own),
		createdIn("equal roles, another front role, and short prompts with SGLang", front, own),
		createdIn("vLLM without connectors, behind another Gateway", disaggregated(ofVLLM, "", ""), controlledBy(otherController)),
		createdIn("both roles offload their caches",
			disaggregated(ofVLLM, connector+" --kv-offloading-size=16", connector+" --kv_offloading_size 16"), own),
		createdIn("prefillDecode with Envoy", disaggregated(ofVLLM, connector, connector), envoy),
		createdIn("SGLang with swapped modes and a variable as its bootstrap port",
			disaggregated(ofSGLang, "--disaggregation-mode decode --disaggregation-bootstrap-port=$(PORT)", "--disaggregation-mode=prefill"), own),
		prefillDecodeIsAdded("prefillDecode for running Pods", disaggregated(ofVLLM, connector, connector)),
		engineCase("roles for prefill and decode without prefillDecode", "vllm", vllmRoles("prefill", "", "decode", ""), refWith("")),
		engineCase("the same with other names, and decode as the first role", "vllm", vllmRoles("decoder", "", "prefiller", ""), refWith("")),
		createdIn("the same behind another Gateway", engineModel("vllm", vllmRoles("prefill", "", "decode", ""), refWith("")), controlledBy(otherController)),
	}
}

// vllmRoles returns the YAML of roles. It gets the name of each, and a further argument or "".
func vllmRoles(namesAndArguments ...string) string {
	var roles []string
	for role := range slices.Chunk(namesAndArguments, 2) {
		roles = append(roles, fmt.Sprintf(`{name: %s, entryTemplate: {spec: {containers: [{name: vllm, image: "vllm/vllm-openai:v0.36.0", args: [Org/m, %s]}]}}}`, role[0], role[1]))
	}
	return strings.Join(roles, ", ")
}

func refWith(members string) string {
	return "gatewayRef: {name: llm, sectionName: http, host: llm.example.com, " + members + "}"
}

func TestRolesThatMayGetRequestsAreNotCalledIdle(t *testing.T) {
	const router = `{name: front, entryTemplate: {spec: {containers: [{name: router, image: "vllm/vllm-router:1"}]}}}`
	both := vllmRoles("prefill", "", "decode", "")
	unrouted := engineModel("vllm", both, "")
	unrouted.Spec.GatewayRef = nil
	sglang := strings.NewReplacer("vllm/vllm-openai:v0.36.0", "lmsysorg/sglang:v1.0.1", "name: vllm", "name: sglang")
	for _, c := range []messageCase{
		engineCase("prefillDecode", "vllm", both, refWith("prefillDecode: {protocol: vLLM}")),
		created("no gatewayRef", unrouted),
		engineCase("a router as the first role", "vllm", router+", "+both, refWith("")),
		engineCase("a router that the gatewayRef names", "vllm", both+", "+router, refWith("role: front")),
		engineCase("decode alone by choice", "vllm", both, refWith("role: decode")),
		engineCase("no replicas of decode", "vllm", strings.Replace(both, "name: decode,", "name: decode, replicas: 0,", 1), refWith("")),
		engineCase("a connector", "vllm", vllmRoles("prefill", "", "decode", `"`+connector+`"`), refWith("")),
		engineCase("a file with flags", "vllm", vllmRoles("prefill", "--config=prefill.yaml", "decode", ""), refWith("")),
		engineCase("a wrapper", "vllm", strings.ReplaceAll(both, "args:", "command: [/start.sh], args:"), refWith("")),
		engineCase("the modes of SGLang", "sglang",
			sglang.Replace(vllmRoles("prefill", "--disaggregation-mode=prefill", "decode", "--disaggregation-mode=decode")), refWith("")),
		engineCase("one role for both", "vllm", vllmRoles("prefill-decode", ""), refWith("")),
	} {
		if _, warnings := c.validate(); slices.ContainsFunc(warnings, func(w validating.Warning) bool { return w.Rule == "prefill-idle-role" }) {
			t.Errorf("%s: %v", c.name, warnings)
		}
	}
}

func TestPrefillDecodeIsAccepted(t *testing.T) {
	own := controlledBy(names.GatewayController)
	withPort, withRole := disaggregated(ofVLLM, connector, connector), disaggregated(ofVLLM, connector, connector)
	withPort.Spec.GatewayRef.Port, withRole.Spec.GatewayRef.Role = new(int32(8200)), "decode"
	for _, c := range []messageCase{
		createdIn("a port of the decode role", withPort, own),
		createdIn("the decode role as the front", withRole, own),
		createdIn("other spellings", disaggregated(ofVLLM, "--kv_transfer_config.kv_role kv_both", "--config decode.yaml"), own),
		createdIn("SGLang", disaggregated(ofSGLang, "--disaggregation-mode prefill --disaggregation-bootstrap-port 9001", "--disaggregation-mode='decode'"), own),
		prefillDecodeIsAdded("running Pods with the variable", disaggregated(ofVLLM, "VLLM_NIXL_SIDE_CHANNEL_HOST=$IP "+connector, connector)),
	} {
		if errs, warnings := c.validate(); len(errs)+len(warnings) > 0 {
			t.Errorf("%s: %v, %v", c.name, errs, warnings)
		}
	}
}
