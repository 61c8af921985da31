package names

import (
	"crypto/sha256"
	"fmt"
	"strings"
)

const discoverySuffix = "-discovery"

// DiscoveryService returns the name of the headless Service that gives DNS names to all Pods of a role replica. If the
// name would be too long, it returns a hashed name, which matches the subdomain of running Pods that Kthena created.
func DiscoveryService(group, roleReplica string) string {
	entry := EntryService(group, roleReplica)
	if name := entry + discoverySuffix; len(name) <= MaxLength {
		return name
	}
	return fmt.Sprintf("discovery-%.24x", sha256.Sum256([]byte(entry)))
}

// EntryOfService returns the name of the entry Pod that a headless Service belongs to, and whether the Service is the
// role replica's discovery Service.
func EntryOfService(name string, labels map[string]string) (entry string, discovery bool) {
	if strings.HasPrefix(name, "discovery-") && name == DiscoveryService(labels[LabelGroup], labels[LabelRoleID]) {
		return EntryService(labels[LabelGroup], labels[LabelRoleID]), true
	}
	return strings.CutSuffix(name, discoverySuffix)
}
