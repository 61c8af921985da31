package validating_test

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	. "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

const weightedChat = "aliases: [chat], weight: 10"

// modelWith returns a model with one name, and further fields of its gatewayRef.
func modelWith(name, fields string) *workloadv1alpha1.ModelServing {
	ms := withModels(name)
	ms.Name = name
	if err := yaml.UnmarshalStrict([]byte("{"+fields+"}"), ms.Spec.GatewayRef); err != nil {
		panic(err)
	}
	return ms
}

func holdingChat(ms *workloadv1alpha1.ModelServing) *workloadv1alpha1.ModelServing {
	ms.Status.Host = &workloadv1alpha1.HostStatus{Admitted: true, Models: []string{ms.Name, "chat"}}
	return ms
}

func besideOld(namespace, fields string) validating.ClusterState {
	old := modelWith("old", `allowedNamespaces: ["*"], `+fields)
	old.Namespace = namespace
	return controlledBy(names.GatewayController, route.ForModelServing(old).Claim())
}

func choiceMessages() []messageCase {
	sharer, envoy, istio := besideOld(DefaultNamespace, weightedChat), besideOld(DefaultNamespace, weightedChat), besideOld(DefaultNamespace, weightedChat)
	envoy.Gateway.Status.Conditions = []metav1.Condition{{Type: names.ConditionEnvoy, Status: metav1.ConditionTrue}}
	istio.ControllerName = "istio.io/gateway-controller"
	return []messageCase{
		createdIn("a weight without aliases", modelWith("new", "weight: 0"), sharer),
		createdIn("a weight only here", modelWith("new", weightedChat), besideOld(DefaultNamespace, "aliases: [chat]")),
		createdIn("a weight only there", modelWith("new", "aliases: [chat]"), sharer),
		createdIn("a sharer loses its weight", holdingChat(modelWith("new", "aliases: [chat]")), sharer),
		createdIn("a weight for the model of another object", modelWith("new", "aliases: [old], weight: 10"), sharer),
		createdIn("a weight for a model of both", modelWith("old", "weight: 10"), sharer),
		createdIn("a weight on a host that only overlaps", modelWith("new", weightedChat+`, host: "*.example.com"`), sharer),
		createdIn("an alias and a fallback of another namespace", modelWith("new", weightedChat+", fallback: old"), besideOld("other", weightedChat)),
		createdIn("two fallbacks", modelWith("new", `fallback: "old, small"`), sharer),
		createdIn("a fallback to its own name", modelWith("new", "fallback: new"), sharer),
		createdIn("a fallback to its own alias", modelWith("new", "aliases: [fast], fallback: fast"), sharer),
		createdIn("a fallback to an alias that nobody shares", modelWith("new", "aliases: [fast], weight: 1, fallback: fast"), sharer),
		createdIn("a weight and a fallback with Envoy", modelWith("new", weightedChat+", fallback: old"), envoy),
		createdIn("a weight and a fallback on another implementation", modelWith("new", weightedChat+", fallback: old"), istio),
	}
}

func TestSharedAliasesAndKnownFallbacksAreAccepted(t *testing.T) {
	sharer := besideOld(DefaultNamespace, weightedChat)
	for _, c := range []messageCase{
		createdIn("the first with a weight", modelWith("new", weightedChat), besideOld(DefaultNamespace, "")),
		createdIn("a new sharer", modelWith("new", "aliases: [chat], weight: 0"), sharer),
		createdIn("an edit of a sharer", holdingChat(modelWith("new", weightedChat)), sharer),
		createdIn("an alias that another namespace asks for in vain", holdingChat(modelWith("new", weightedChat)), besideOld("other", weightedChat)),
		createdIn("a fallback to a model", modelWith("new", "fallback: old"), sharer),
		createdIn("a fallback to an alias", modelWith("new", "fallback: chat"), sharer),
		createdIn("a fallback to its own shared alias", modelWith("new", weightedChat+", fallback: chat"), sharer),
		createdIn("a fallback on a wider host", modelWith("new", "fallback: old"), besideOld(DefaultNamespace, `host: "*.example.com"`)),
	} {
		if errs, warnings := c.validate(); len(errs)+len(warnings) > 0 {
			t.Errorf("%s: %v, %v", c.name, errs, warnings)
		}
	}
}
