package revision

import workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"

// Of is the former name of TemplateOf.
//
// Deprecated: Use [TemplateOf].
func Of(ms *workloadv1alpha1.ModelServing) Template { return TemplateOf(ms) }

// Data returns a template's scheduler name and roles, serialized in canonical form.
//
// Deprecated: Read the data of its ControllerRevision.
func Data(t Template) ([]byte, error) {
	canonical := Template{SchedulerName: t.SchedulerName, Roles: make([]workloadv1alpha1.Role, len(t.Roles))}
	for i := range t.Roles {
		canonical.Roles[i] = canonicalRole(&t.Roles[i])
	}
	return serialize(canonical)
}

// RoleHash returns the hash of a role, or "" if the template does not have it.
//
// Deprecated: Use Template.RoleHashes.
func RoleHash(t Template, role string) string {
	if h, ok := t.RoleHashes[role]; ok {
		return h
	}
	r, ok := t.Role(role)
	if !ok {
		return ""
	}
	r = canonicalRole(&r)
	return roleHash(t, &r)
}
