package download

import (
	"regexp"
	"strings"
)

var hubName = regexp.MustCompile(`^(\w([-.\w]{0,94}\w)?/)?\w([-.\w]{0,94}\w)?$`)

// IsHubName has the rules of validate_repo_id in Hugging Face's client. Such a name cannot leave its folder on the volume.
func IsHubName(name string) bool {
	return hubName.MatchString(name) && !strings.Contains(name, "--") && !strings.Contains(name, "..") && !strings.HasSuffix(name, ".git")
}
