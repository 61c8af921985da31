package validating

import (
	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// Presence describes whether the cluster serves an API.
type Presence int

const (
	// Unknown means that the CRD could not be read in time. This does not cause an object to be rejected.
	Unknown Presence = iota
	// Absent means that the CRD is not installed.
	Absent
	// Present means that the CRD is installed.
	Present
)

// ClusterState holds the facts about the cluster that an object is validated against. With the zero value, no object is
// rejected because of the cluster, and warnings report that references were not validated.
type ClusterState struct {
	// Volcano tells whether the cluster serves Volcano's PodGroups.
	Volcano Presence
	// Kueue describes the Kueue integration and the Kueue objects that the model names. It is nil if it is not known
	// whether Kueue is enabled.
	Kueue *kueue.ForAdmission
	// QueueRefusal explains why the model's scheduler queue does not accept Pods. It is nil if the queue accepts them,
	// or if that is not known.
	QueueRefusal *gang.Refusal
	// SchedulerIgnores lists the settings in a ModelServing, or in a VLLMService's Pod, that the gang scheduler
	// ignores.
	SchedulerIgnores []gang.Finding
	// WeightsClaim contains the warnings that the WeightsClaim function returned about the weights'
	// PersistentVolumeClaim. It is nil if the claim was not read.
	WeightsClaim []Warning
	// ResourceClaimTemplates and ResourceClaims hold, by name, the device requests that the object's Pods refer to.
	// The value is nil for an object that does not exist or could not be read.
	ResourceClaimTemplates, ResourceClaims map[string]*resourcev1.ResourceClaimSpec

	// PodTemplates are the dry-run results for the Pod templates that the request adds or changes.
	PodTemplates []PodTemplateResult
	// OldPodTemplates are the dry-run results for the changed Pod templates as they were before the update. They are
	// needed only if the new templates have errors.
	OldPodTemplates []PodTemplateResult

	// GatewayAPI tells whether the cluster serves Gateways. It is Unknown if the lookup failed.
	GatewayAPI Presence
	// RequireGateway turns the warning about a missing Gateway or listener into an error.
	RequireGateway bool
	// GatewayHidden is true if the requester is not allowed to get the Gateway. Messages then reveal nothing about the
	// Gateway.
	GatewayHidden bool
	// Gateway is the Gateway that the object's gatewayRef names, or nil if it does not exist or was not read.
	Gateway *gatewayv1.Gateway
	// ControllerName is the controller name in the Gateway's GatewayClass, or "" if it is not known.
	ControllerName gatewayv1.GatewayController
	// NamespaceLabels are the labels of the object's namespace.
	NamespaceLabels map[string]string
	// Claims lists the other models whose hostnames overlap with this model's hostname on the same listener. It is set
	// even if GatewayHidden is true.
	Claims []route.Claim
}

// runsEnvoy reports whether g is a Gangway Gateway that uses Envoy as its data plane. g may be nil.
func runsEnvoy(g *gatewayv1.Gateway) bool {
	return g != nil && meta.IsStatusConditionTrue(g.Status.Conditions, names.ConditionEnvoy)
}

// hasForeignDataPlane reports whether the Gateway is known not to use Gangway's own proxy, because it belongs to
// another implementation or runs Envoy.
func (s *ClusterState) hasForeignDataPlane() bool {
	return s.ControllerName != "" && s.ControllerName != names.GatewayController || runsEnvoy(s.Gateway)
}
