package change

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
)

// inferSettings guesses the fields that depend on the template, for a target revision that has no undosettings.Record,
// such as a revision that an earlier Gangway release created. An upgrade does not add records, not even to the running
// revision. restored is obj decoded into its Go type.
func (r rollback) inferSettings(obj *unstructured.Unstructured, restored *workloadv1alpha1.ModelServing) (warnings []string, err error) {
	removed := roleSet(r.ms).Difference(roleSet(restored))
	for _, path := range []string{"rolloutStrategy.roleCoordination", "rolloutStrategy.evictionStrategy"} {
		// Only the entries of removed roles are deleted, because the other roles still need their protection from evictions.
		minimums, _ := valueAt(obj.Object, "spec."+path+".roleMinAvailable").(map[string]any)
		isStale := namesAny(valueAt(obj.Object, "spec."+path), removed)
		maps.DeleteFunc(minimums, func(role string, _ any) bool { return removed.Has(role) })
		if isStale && len(minimums) == 0 {
			unstructured.RemoveNestedField(obj.Object, strings.Split("spec."+path, ".")...)
		}
	}
	if r.ms.Spec.GatewayRef == nil {
		return nil, nil
	}
	route, err := r.derivedFrom()
	if err != nil {
		return nil, err
	}
	if route == nil {
		return r.guessRequestRoles(obj, restored)
	}
	return nil, setRequestRoles(obj, engine.RouteOf(r.ms), *route)
}

// guessRequestRoles points the gatewayRef at roles of the restored template when it is unknown which roles received the
// target revision's requests. It returns a warning unless the choice is obvious.
func (r rollback) guessRequestRoles(obj *unstructured.Unstructured, restored *workloadv1alpha1.ModelServing) (warnings []string, err error) {
	roles, now := roleSet(restored), engine.RouteOf(r.ms)
	fits := roles.Has(engine.RequestRole(r.ms)) && !isRejected(restored, "spec.gatewayRef.prefillDecode")
	if fits && roles.Equal(roleSet(r.ms)) {
		return nil, nil
	}
	guess := now
	// An edit that removed a router or a prefill role also removed the gatewayRef field that selected it, so the
	// current gatewayRef cannot be relied on.
	if !fits || now.Role == "" && now.Protocol == "" && !roleSet(r.ms).IsSuperset(roles) {
		guess, err = conventionalRoute(restored)
	}
	if err != nil {
		return nil, fmt.Errorf("revision %d does not record how requests reached its roles, so nothing was changed: %w", r.target.Revision, err)
	}
	if err := setRequestRoles(obj, now, guess); err != nil || roles.Len() == 1 {
		return nil, err
	}
	guessed, err := decodeModelServing(obj)
	if err != nil {
		return nil, err
	}
	return []string{fmt.Sprintf("revision %d does not record which role received requests, so they now go to role %s; "+
		"if that is wrong, set spec.gatewayRef.role or spec.gatewayRef.prefillDecode", r.target.Revision, engine.RequestRole(guessed))}, nil
}

// conventionalRoute chooses the roles that receive requests by their names. It prefers a router role, then a pair of
// prefill and decode roles, and otherwise returns the default route.
func conventionalRoute(ms *workloadv1alpha1.ModelServing) (engine.Route, error) {
	roles := ms.Spec.Template.Roles
	find := func(task string) int {
		return slices.IndexFunc(roles, func(role workloadv1alpha1.Role) bool { return strings.Contains(role.Name, task) })
	}
	router, prefill, decode := find("router"), find(string(engine.Prefill)), find(string(engine.Decode))
	switch {
	case router > 0:
		return engine.Route{Role: roles[router].Name}, nil
	case router == 0, prefill < 0, decode < 0, prefill == decode:
		return engine.Route{}, nil
	}
	server := engine.Read(&roles[decode].EntryTemplate.Spec)
	if server.Engine == nil || !server.Has(engine.VLLMConnectorFlag, engine.SGLangModeFlag) {
		return engine.Route{}, errors.New("its flags do not show the protocol between prefill and decode; apply the earlier manifest instead")
	}
	return engine.Route{Protocol: string(server.Engine.Protocol), PrefillRole: roles[prefill].Name, DecodeRole: roles[decode].Name}, nil
}

// setRequestRoles updates gatewayRef.role and gatewayRef.prefillDecode in obj from one route to another. It leaves
// prefillDecode unchanged if both routes use the same protocol and pair of roles.
func setRequestRoles(obj *unstructured.Unstructured, from, to engine.Route) error {
	var role, pair any
	if to.Role != "" {
		role = to.Role
	}
	if to.Protocol != "" {
		pair = map[string]any{"protocol": to.Protocol, "prefillRole": to.PrefillRole, "decodeRole": to.DecodeRole}
	}
	if from.Protocol == to.Protocol && from.PrefillRole == to.PrefillRole && from.DecodeRole == to.DecodeRole {
		pair = valueAt(obj.Object, "spec.gatewayRef.prefillDecode")
	}
	return errors.Join(setSpecField(obj, "gatewayRef.role", role), setSpecField(obj, "gatewayRef.prefillDecode", pair))
}
