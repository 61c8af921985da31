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

// Presence is whether the cluster serves an API.
type Presence int

const (
	// Unknown means that the CRD could not be read in time. No object is rejected for that.
	Unknown Presence = iota
	// Absent means that the CRD is not installed.
	Absent
	// Present means that the CRD is installed.
	Present
)

// ClusterState is the state of the cluster that an object is validated against. With the zero value, no
// object is rejected because of the cluster, and warnings report that references were not validated.
type ClusterState struct {
	// Volcano is whether PodGroups are served.
	Volcano Presence
	// Kueue is nil if it is not known whether Kueue is enabled.
	// Since: Gangway 0.8.0.
	Kueue *kueue.ForAdmission
	// QueueRefusal is why the queue of the object takes no Pods; nil if it does, or if that is not known.
	QueueRefusal *gang.Refusal
	// SchedulerIgnores are the parts of a ModelServing, or of the Pod of a VLLMService, that the gang scheduler ignores.
	SchedulerIgnores []gang.Finding
	// WeightsClaim is the result of the function WeightsClaim; nil if the claim was not read.
	WeightsClaim []Warning
	// ResourceClaimTemplates and ResourceClaims hold, by name, the device requests that the object's Pods refer to.
	// The value is nil for an object that does not exist or could not be read.
	ResourceClaimTemplates, ResourceClaims map[string]*resourcev1.ResourceClaimSpec

	// PodTemplates are the results for the Pod templates that the request adds or changes.
	PodTemplates []PodTemplateResult
	// OldPodTemplates are the results for the same templates before an update. They are needed only if the
	// new templates have errors.
	OldPodTemplates []PodTemplateResult

	// GatewayAPI is whether Gateways are served and could be read.
	GatewayAPI Presence
	// RequireGateway turns the warning about a missing Gateway or listener into an error.
	RequireGateway bool
	// GatewayHidden is true if the requester is not allowed to get the Gateway. Messages then contain nothing
	// about it.
	GatewayHidden bool
	// Gateway is the Gateway in the gatewayRef of the object; nil if it does not exist.
	Gateway *gatewayv1.Gateway
	// ControllerName is that of the Gateway's class; empty if it is not known.
	ControllerName gatewayv1.GatewayController
	// NamespaceLabels are the labels of the object's namespace.
	NamespaceLabels map[string]string
	// Claims are the other objects whose hosts overlap on the same listener. They are known also if the Gateway is hidden.
	Claims []route.Claim
}

// runsEnvoy reports whether a Gateway, which may be nil, is Gangway's own with Envoy as its data plane.
func runsEnvoy(g *gatewayv1.Gateway) bool {
	return g != nil && meta.IsStatusConditionTrue(g.Status.Conditions, names.ConditionEnvoy)
}

// hasForeignDataPlane reports whether the Gateway is known to run another data plane than Gangway's own.
func (s *ClusterState) hasForeignDataPlane() bool {
	return s.ControllerName != "" && s.ControllerName != names.GatewayController || runsEnvoy(s.Gateway)
}
