package initcontainer

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine"
)

// Scripts says how the init containers that Gangway adds beside the weights run their scripts. They ask no more of an image than
// the download does: python3, and no shell.
type Scripts struct {
	// DownloadImage is weights.image.
	DownloadImage string
	// UseShell is true for the Pods of Gangway 0.5.0, which stay as they were.
	UseShell bool
}

// ImageFor returns the image that runs a script before a server. A user who sets weights.image may have an engine without
// python3, so the script runs in weights.image unless the server has an official image of an engine.
func (s Scripts) ImageFor(server *corev1.Container) string {
	if s.UseShell || s.DownloadImage == "" || engine.IsOfficialImage(server.Image) {
		return server.Image
	}
	return s.DownloadImage
}
