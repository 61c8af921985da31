package node

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	resourcehelpers "k8s.io/component-helpers/resource"
)

// DiskSizeAnnotation of a namespace is the size of the disk, such as 8Mi, that each emptyDir of its Pods is on, and each
// hostPath that the node creates for them. A change applies when a container starts. Default: the disk of this machine.
const DiskSizeAnnotation = "test.gangway.dev/disk-size"

// disksDir has a directory for each node, in the state directory.
const disksDir = "disks"

// directoryOfHostPath gives each node its own directory if the kubelet is to create it. As there, it belongs to root, and
// fsGroup does not apply. Any other hostPath is a directory of this machine, by which tests hand files to Pods.
func (c *container) directoryOfHostPath(source *corev1.HostPathVolumeSource) (string, error) {
	if source.Type == nil || *source.Type != corev1.HostPathDirectoryOrCreate {
		return source.Path, nil
	}
	return c.onDisk(filepath.Join(c.options.StateDir, disksDir, c.pod.Spec.NodeName, source.Path))
}

func (c *container) directoryOfEmptyDir(name string) (string, error) {
	dir, err := c.onDisk(filepath.Join(c.emptyDirs(), name))
	if err != nil {
		return "", err
	}
	return dir, os.Chmod(dir, 0o777) //nolint:gosec // The container can have any user.
}

func (c *container) emptyDirs() string { return filepath.Join(c.podDir(), ".volumes") }

// onDisk creates a directory and returns it, or the file system that stands for it in a namespace with DiskSizeAnnotation.
func (c *container) onDisk(dir string) (string, error) {
	namespace, err := c.k8s.CoreV1().Namespaces().Get(c.killed, c.pod.Namespace, metav1.GetOptions{})
	if err != nil {
		return "", err
	}
	value, isLimited := namespace.Annotations[DiskSizeAnnotation]
	if !isLimited {
		return dir, os.MkdirAll(dir, 0o755) //nolint:gosec // The container can have any user.
	}
	size, err := resource.ParseQuantity(value)
	if err != nil {
		return "", fmt.Errorf("read the annotation %s: %w", DiskSizeAnnotation, err)
	}
	name := fmt.Sprintf("disk-%x", sha256.Sum256([]byte(dir)))
	return filepath.Join(c.storage.dir, name), c.storage.mount(name, size.Value())
}

// evictIfOverLimit ends a Pod whose emptyDirs have more than its limit of ephemeral storage, and reports whether it did.
func (c *container) evictIfOverLimit() bool {
	limit, isLimited := resourcehelpers.PodLimits(c.pod, resourcehelpers.PodResourcesOptions{})[corev1.ResourceEphemeralStorage]
	if !isLimited {
		return false
	}
	var used int64
	err := filepath.Walk(c.emptyDirs(), func(_ string, info fs.FileInfo, err error) error {
		if err == nil && info.Mode().IsRegular() {
			used += info.Size()
		}
		return err
	})
	if !errors.Is(err, fs.ErrNotExist) {
		c.logError(c.pod, err)
	}
	if used <= limit.Value() {
		return false
	}
	c.updateStatus(c.pod, func(pod *corev1.Pod) {
		pod.Status.Phase, pod.Status.Reason = corev1.PodFailed, "Evicted"
		pod.Status.Message = fmt.Sprintf("Pod ephemeral local storage usage exceeds the total limit of containers %s. ", &limit)
	})
	return true
}
