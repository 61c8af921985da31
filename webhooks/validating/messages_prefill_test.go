package validating_test

import (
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
		createdIn("prefillDecode with Envoy", disaggregated(ofVLLM, connector, connector), envoy),
		createdIn("SGLang with swapped modes and a variable as its bootstrap port",
			disaggregated(ofSGLang, "--disaggregation-mode decode --disaggregation-bootstrap-port=$(PORT)", "--disaggregation-mode=prefill"), own),
		prefillDecodeIsAdded("prefillDecode for running Pods", disaggregated(ofVLLM, connector, connector)),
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
