package download

import (
	"regexp"
	"strings"
)

var hubName = regexp.MustCompile(`^(\w([-.\w]{0,94}\w)?/)?\w([-.\w]{0,94}\w)?$`)

// IsHubName reports whether name is a valid Hugging Face repository name, by the rules of validate_repo_id in the
// Hugging Face client. A valid name cannot escape its directory on the volume.
func IsHubName(name string) bool {
	return hubName.MatchString(name) && !strings.Contains(name, "--") && !strings.Contains(name, "..") && !strings.HasSuffix(name, ".git")
}
