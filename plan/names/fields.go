package names

import "strings"

// RoleField returns the fieldPath of an Event about a role.
func RoleField(role string) string { return "spec.template.roles{" + role + "}" }

// RecoveryField returns the fieldPath of an Event about the recovery of a role replica or, if roleReplica is "", of a
// ServingGroup.
func RecoveryField(group, roleReplica string) string {
	return "status.recoveries{" + strings.TrimSuffix(group+"/"+roleReplica, "/") + "}"
}

// UnitField returns the fieldPath of an Event about a role replica. If roleReplica is "", the Event is about the
// ServingGroup. UnitField is not for recovery Events.
func UnitField(group, roleReplica string) string {
	return "status.groups{" + strings.TrimSuffix(group+"/"+roleReplica, "/") + "}"
}
