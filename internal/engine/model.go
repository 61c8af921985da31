package engine

import (
	"cmp"

	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/plugins"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

// Model holds the parts of a ModelServing, or of one of its revisions, that determine how its servers are configured.
type Model struct {
	// Roles holds the roles, with their Pod templates as completed by the vllm and sglang plugins.
	Roles []workloadv1alpha1.Role
	// Plugins lists the Pod plugins that modify each Pod.
	Plugins []workloadv1alpha1.PluginSpec
	Weights *workloadv1alpha1.WeightsSpec
	// Commit is the commit of the downloaded Weights, or "" until they are downloaded.
	Commit string
	Route  Route
}

// ModelOf returns the Model for a ModelServing whose Pod templates the engine plugins have already completed.
func ModelOf(ms *workloadv1alpha1.ModelServing) Model {
	return Model{Roles: ms.Spec.Template.Roles, Plugins: plugins.Effective(ms.Spec.Plugins), Weights: ms.Spec.Weights, Route: RouteOf(ms)}
}

// Entry returns the Server that a role's entry Pods run.
func (m Model) Entry(role *workloadv1alpha1.Role) *Server {
	return read(&role.EntryTemplate, m.RoleContextOf(role, false))
}

// Worker returns the Server that a role's worker Pods run, or nil if the role has no workers.
func (m Model) Worker(role *workloadv1alpha1.Role) *Server {
	if role.WorkerReplicas <= 0 || role.WorkerTemplate == nil {
		return nil
	}
	return read(role.WorkerTemplate, m.RoleContextOf(role, true)).Behind(m.Entry(role))
}

// RoleContextOf returns the RoleContext for a role's entry Pods, or for its workers.
func (m Model) RoleContextOf(role *workloadv1alpha1.Role, isWorker bool) RoleContext {
	roleContext := RoleContext{
		Role: role.Name, Phase: m.Route.PhaseOf(role.Name), IsWorker: isWorker, Pods: 1 + max(0, int(role.WorkerReplicas)),
		TakesRequests: !isWorker && role.Name == m.Route.requestRole(m.Roles), entry: &role.EntryTemplate,
		hasExplicitPort: m.Route.Port != 0,
	}
	if roleContext.Phase != "" {
		roleContext.partner = m.partnerOf(roleContext.Phase)
	}
	if m.Weights != nil {
		roleContext.ModelPath = weightsmount.ModelPath(m.Weights, cmp.Or(m.Commit, m.Weights.Revision, "main"))
	}
	for _, p := range m.Plugins {
		if p.Name == plugins.PodTweaks && plugins.Applies(p, role.Name, !isWorker) {
			tweaks, _ := plugins.TweaksOf(p) // The error can be ignored, because only valid plugins modify Pods.
			roleContext.tweaks = append(roleContext.tweaks, tweaks.Env...)
		}
	}
	return roleContext
}

// partnerOf returns the entry template of the decode role if own is Prefill, or of the prefill role if own is Decode.
// It returns nil if there is no such role.
func (m Model) partnerOf(own Phase) *workloadv1alpha1.PodTemplateSpec {
	for i := range m.Roles {
		if phase := m.Route.PhaseOf(m.Roles[i].Name); phase != "" && phase != own {
			return &m.Roles[i].EntryTemplate
		}
	}
	return nil
}

// Route holds the fields of a ModelServing's gatewayRef that affect its servers. Revisions store and hash it, so a new
// field needs omitempty.
type Route struct {
	Models []string `json:"models,omitempty"`
	// Role and Port select the role and the port that receive requests. They are empty unless the user has set them.
	Role string `json:"role,omitempty"`
	Port int32  `json:"port,omitempty"`

	Protocol    string `json:"protocol,omitempty"`
	PrefillRole string `json:"prefillRole,omitempty"`
	DecodeRole  string `json:"decodeRole,omitempty"`
}

// RouteOf returns the Route for a ModelServing's gatewayRef, or the zero Route if there is no gatewayRef.
func RouteOf(ms *workloadv1alpha1.ModelServing) Route {
	ref := ms.Spec.GatewayRef
	if ref == nil {
		return Route{}
	}
	split := prefilldecode.Of(ms)
	return Route{
		Models: ptr.Deref(ref.Models, nil), Role: ref.Role, Port: ptr.Deref(ref.Port, 0),
		Protocol: string(split.Protocol), PrefillRole: split.PrefillRole, DecodeRole: split.DecodeRole,
	}
}

// RequestRole returns the name of the role whose entry Pods receive requests. That is the role named in gatewayRef, or
// else the decode role, or else the first role.
func RequestRole(ms *workloadv1alpha1.ModelServing) string {
	return RouteOf(ms).requestRole(ms.Spec.Template.Roles)
}

func (r Route) requestRole(roles []workloadv1alpha1.Role) string {
	if named := cmp.Or(r.Role, r.DecodeRole); named != "" || len(roles) == 0 {
		return named
	}
	return roles[0].Name
}

// Phase is the inference phase, prefill or decode, that a role computes. It is "" for a role that computes both.
type Phase string

// These are the phases of a model that sets gatewayRef.prefillDecode.
const (
	Prefill Phase = "prefill"
	Decode  Phase = "decode"
)

// PhaseOf returns whether a role computes prefill or decode. It returns "" for other roles, and if the model does not
// separate the phases.
func (r Route) PhaseOf(role string) Phase {
	switch {
	case r.Protocol == "":
		return ""
	case role == r.PrefillRole:
		return Prefill
	case role == r.DecodeRole:
		return Decode
	default:
		return ""
	}
}
