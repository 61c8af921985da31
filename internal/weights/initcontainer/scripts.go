package initcontainer

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine"
)

// Scripts configures how Gangway's other init containers, apart from the download, run their scripts. Like the
// download, they need only python3 in their image, and no shell.
type Scripts struct {
	// DownloadImage is the value of the model's weights.image field.
	DownloadImage string
	// UseShell selects the shell scripts that Gangway 0.5.0 used, so that Pods from that release stay unchanged.
	UseShell bool
}

// ImageFor returns the image for an init container that runs a script before the server starts. If the user has set
// weights.image, the script runs in that image, because the user's engine image may lack python3. The exceptions are a
// server with an official engine image, and Scripts with UseShell set.
func (s Scripts) ImageFor(server *corev1.Container) string {
	if s.UseShell || s.DownloadImage == "" || engine.IsOfficialImage(server.Image) {
		return server.Image
	}
	return s.DownloadImage
}
