package node

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// ImageAnnotation on a Pod names a copy of the engine's installation, which its containers treat as an image: each container
// writes to its own layer, and the next container does not see those files.
const ImageAnnotation = "test.gangway.dev/image-directory"

// imageLayer returns the directory that the container sees as the engine's installation. If that directory must be mounted
// first, it also returns a command that does so and then runs its arguments.
func (c *container) imageLayer(installation string) (dir string, mountAndRun []string, err error) {
	image := c.pod.Annotations[ImageAnnotation]
	if image == "" {
		return installation, nil, nil
	}
	layer := filepath.Join(c.podDir(), ".layers", c.pod.Spec.Containers[0].Name)
	dir, upper, work := filepath.Join(layer, "merged"), filepath.Join(layer, "upper"), filepath.Join(layer, "work")
	err = errors.Join(os.RemoveAll(layer), os.MkdirAll(dir, 0o755), os.Mkdir(upper, 0o755), os.Mkdir(work, 0o755))
	// Without volatile, unmounting the layer would flush the whole disk of this machine.
	options := fmt.Sprintf("lowerdir=%s,upperdir=%s,workdir=%s,volatile", image, upper, work)
	return dir, []string{"unshare", "--mount", "sh", "-ec", `mount -t overlay -o "$0" overlay "$1"; shift; exec "$@"`, options, dir}, err
}
