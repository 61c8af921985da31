package validating

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
)

var warnIdleRole = newRule(Rule{
	ID: "prefill-idle-role", Effect: Warns, Field: "spec.gatewayRef.prefillDecode",
	Requirement: "without prefillDecode, only one of the prefill and decode roles receives requests",
	Example:     "prefill and decode roles without gatewayRef.prefillDecode or gatewayRef.role",
	Fix:         "set prefillDecode, set gatewayRef.role to a router role, or remove the idle role",
})

// idleRoleWarnings warns if a model has prefill and decode roles that nothing connects, so that one of them stays idle.
// written is the model as the user wrote it, and ms is the same model after the engine plugins have expanded it.
func idleRoleWarnings(ms, written *workloadv1alpha1.ModelServing, s ClusterState) []Warning {
	ref, prefill, decode := ms.Spec.GatewayRef, roleNamedFor(ms, string(engine.Prefill)), roleNamedFor(ms, string(engine.Decode))
	if ref == nil || ref.PrefillDecode != nil || prefill == nil || decode == nil || prefill == decode || roleNamedFor(ms, "router") != nil {
		return nil
	}
	var idle *workloadv1alpha1.Role
	switch front := engine.RequestRole(ms); {
	case front == prefill.Name:
		idle = decode
	case front == decode.Name && ref.Role == "":
		idle = prefill
	default:
		return nil // Either another role gets the requests and may forward them, or the user chose to use only decode.
	}
	model := engine.ModelOf(ms)
	if ptr.Deref(idle.Replicas, 1) == 0 || !servesAlone(model, prefill) || !servesAlone(model, decode) {
		return nil
	}
	remedies := fmt.Sprintf("set gatewayRef.role to a router role, or remove role %q", clip(idle.Name))
	if !s.hasForeignDataPlane() {
		remedies = howToConnect(written, model.Entry(decode).Engine, prefill.Name, decode.Name) + "; or " + remedies
	}
	return []Warning{warnIdleRole.warn(prefillDecodePath, "all requests go to %q, and the %q Pods stay idle: %s", clip(engine.RequestRole(ms)), clip(idle.Name), remedies)}
}

// roleNamedFor returns the role named task, or else the first role whose name contains task, such as "decoder" for
// "decode". It returns nil if there is none.
func roleNamedFor(ms *workloadv1alpha1.ModelServing, task string) *workloadv1alpha1.Role {
	if role, _ := findRole(ms, task); role != nil {
		return role
	}
	roles := ms.Spec.Template.Roles
	if i := slices.IndexFunc(roles, func(r workloadv1alpha1.Role) bool { return strings.Contains(r.Name, task) }); i >= 0 {
		return &roles[i]
	}
	return nil
}

// servesAlone reports whether a role is known to run an engine that supports prefill/decode disaggregation, but without
// the flags that enable it.
func servesAlone(model engine.Model, role *workloadv1alpha1.Role) bool {
	server := model.Entry(role)
	if server.Engine == nil || server.Engine.Protocol == "" || !server.ShowsAllFlags() {
		return false
	}
	return !mayTransferKVCache(role, server.Engine.Protocol, engine.Prefill) && !mayTransferKVCache(role, server.Engine.Protocol, engine.Decode)
}

// howToConnect returns advice that lists the edits needed for the Gateway to call both the prefill and the decode role.
func howToConnect(written *workloadv1alpha1.ModelServing, e *engine.Engine, prefill, decode string) string {
	settings := "protocol: " + string(e.Protocol)
	if prefill != string(engine.Prefill) {
		settings += ", prefillRole: " + clip(prefill)
	}
	if decode != string(engine.Decode) {
		settings += ", decodeRole: " + clip(decode)
	}
	edits := "set prefillDecode: {" + settings + "}"
	if written.Spec.GatewayRef.Role != "" {
		edits += " instead of gatewayRef.role"
	}
	if source := engineplugin.SourceOf(written); source == nil || source.PluginOf(decode) == "" {
		edits += " and add the plugin " + e.Name
	}
	return edits
}
