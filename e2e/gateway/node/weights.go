package node

import (
	"crypto/sha256"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/e2e/internal/simulatedimages"
)

// hasWeights reports whether Gangway has downloaded the model of a Pod.
func hasWeights(pod *corev1.Pod) bool {
	env := environmentOf(pod)
	return env["MODEL_PATH"] != "" && env["HF_HUB_OFFLINE"] != ""
}

// skipsDownload also accepts a longer tag, so that a test can change the image.
func skipsDownload(pod *corev1.Pod) bool {
	return strings.HasPrefix(pod.Spec.Containers[0].Image, simulatedimages.MockEngine)
}

// skippedDownload stands for the Job of the weights, and only writes its report.
func skippedDownload(c *container) (*process, error) {
	const report = `{"commit": "0123456789abcdef0123456789abcdef01234567", "complete": true}`
	return exitedProcess(0), c.writeFile(c.pod.Spec.Containers[0].TerminationMessagePath, report)
}

// loadWeights reads the folder of a model for the fake engine. It logs the checksum of each file, so that tests can tell what
// the Pod saw at its start. As in a container, a symbolic link cannot leave the mount.
func (c *container) loadWeights(folder string) error {
	dir, rest, err := c.findInVolumes(folder)
	if err != nil {
		return err
	}
	volume, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer volume.Close()
	model, err := fs.Sub(volume.FS(), rest)
	if err != nil {
		return err
	}
	if _, err := fs.Stat(model, "config.json"); err != nil {
		return err
	}
	return fs.WalkDir(model, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		file, err := model.Open(name)
		if err != nil {
			return err
		}
		defer file.Close()
		sum := sha256.New()
		if _, err := io.Copy(sum, file); err != nil {
			return err
		}
		_, err = fmt.Fprintf(c.output, "Loaded %s with SHA-256 %x\n", name, sum.Sum(nil))
		return err
	})
}
