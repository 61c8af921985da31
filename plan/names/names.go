// Package names builds and parses the names of the objects that Gangway creates, and defines their labels and
// annotations. No other package builds a name, except internal/podmeta for the gangs.
package names

import (
	"strconv"
	"strings"

	"github.com/gangway-serving/gangway/internal/podmeta"
)

// Group returns the name of the ServingGroup with ordinal g, which is also the name of its PodGroup.
func Group(modelServing string, g int) string {
	return podmeta.Group(modelServing, g)
}

// RoleReplica returns the ID of the role replica with ordinal r. The ID is unique within its ServingGroup.
func RoleReplica(role string, r int) string {
	return podmeta.RoleReplica(role, r)
}

// Pod returns the name of a Pod of a role replica. n is 0 for the entry Pod, and 1 or more for workers.
func Pod(group, roleReplica string, n int) string {
	return group + "-" + roleReplica + "-" + strconv.Itoa(n)
}

// EntryService returns the name of the headless Service of a role replica. It equals the name of the
// entry Pod.
func EntryService(group, roleReplica string) string {
	return Pod(group, roleReplica, 0)
}

// EntryAddress returns the DNS name by which the Pods of a role replica reach their entry Pod.
func EntryAddress(group, roleReplica, namespace string) string {
	return EntryService(group, roleReplica) + "." + namespace
}

// Revision returns the name of a ModelServing's ControllerRevision with the given hash.
func Revision(modelServing, hash string) string {
	return modelServing + "-" + hash
}

// RevisionHash returns the hash in the name of a ControllerRevision.
func RevisionHash(modelServing, revision string) string {
	hash, _, _ := strings.Cut(strings.TrimPrefix(revision, modelServing+"-"), "-")
	return hash
}

// RevisionName returns the name of the ControllerRevision that a status field refers to. The field can contain a name
// or a hash.
func RevisionName(modelServing, nameOrHash string) string {
	if nameOrHash == "" || strings.Contains(nameOrHash, "-") {
		return nameOrHash
	}
	return Revision(modelServing, nameOrHash)
}

// GroupOrdinal returns the ordinal in a ServingGroup's name. It returns false if the name does not belong to a group of
// this ModelServing.
func GroupOrdinal(modelServing, group string) (int, bool) {
	return ordinalAfter(modelServing+"-", group)
}

// ordinalAfter parses the ordinal after a prefix. It accepts only the format of strconv.Itoa, so that
// each ordinal has one name.
func ordinalAfter(prefix, s string) (int, bool) {
	digits, ok := strings.CutPrefix(s, prefix)
	if !ok {
		return 0, false
	}
	n, err := strconv.Atoi(digits)
	if err != nil || n < 0 || strconv.Itoa(n) != digits {
		return 0, false
	}
	return n, true
}
