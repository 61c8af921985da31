package node

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	resourcehelpers "k8s.io/component-helpers/resource"
)

// DiskSizeAnnotation of a namespace is the size of the disk, such as 8Mi, that each emptyDir of its Pods is on, and each
// hostPath that the node creates for them. A change applies when a container starts.
const DiskSizeAnnotation = "test.gangway.dev/disk-size"

// directoryOfHostPath gives each node its own file system if the kubelet is to create the directory, so that it does not
// matter how full this machine is. It belongs to root, and fsGroup does not apply. Any other hostPath is a directory of this
// machine, by which tests hand files to Pods.
func (c *container) directoryOfHostPath(source *corev1.HostPathVolumeSource) (string, error) {
	if source.Type == nil || *source.Type != corev1.HostPathDirectoryOrCreate {
		return c.directoryOnDisk(source.Path)
	}
	size, err := c.diskSize()
	if err != nil {
		return "", err
	}
	return c.mountDisk(c.pod.Spec.NodeName+source.Path, cmp.Or(size, maxVolumeBytes))
}

// directoryOnDisk returns the directory of a host path that lies inside another hostPath volume of the Pod, and otherwise the
// path itself. It creates a missing directory as the container runtime does.
func (c *container) directoryOnDisk(hostPath string) (string, error) {
	for _, v := range c.pod.Spec.Volumes {
		if v.HostPath == nil || v.HostPath.Type == nil || *v.HostPath.Type != corev1.HostPathDirectoryOrCreate {
			continue
		}
		if below, isInside := strings.CutPrefix(hostPath, v.HostPath.Path+"/"); isInside {
			disk, err := c.directoryOfHostPath(v.HostPath)
			if err != nil {
				return "", err
			}
			return filepath.Join(disk, below), os.MkdirAll(filepath.Join(disk, below), 0o755)
		}
	}
	return hostPath, nil
}

func (c *container) directoryOfEmptyDir(name string) (string, error) {
	dir := filepath.Join(c.emptyDirs(), name)
	size, err := c.diskSize()
	if size > 0 {
		dir, err = c.mountDisk(dir, size)
	}
	if err != nil {
		return "", err
	}
	return dir, errors.Join(os.MkdirAll(dir, 0o755), os.Chmod(dir, 0o777))
}

func (c *container) emptyDirs() string { return filepath.Join(c.podDir(), ".volumes") }

// diskSize returns the value of DiskSizeAnnotation, or 0.
func (c *container) diskSize() (int64, error) {
	namespace, err := c.k8s.CoreV1().Namespaces().Get(c.killed, c.pod.Namespace, metav1.GetOptions{})
	if err != nil {
		return 0, err
	}
	size, err := resource.ParseQuantity(cmp.Or(namespace.Annotations[DiskSizeAnnotation], "0"))
	if err != nil {
		return 0, fmt.Errorf("read the annotation %s: %w", DiskSizeAnnotation, err)
	}
	return size.Value(), nil
}

// mountDisk returns the file system with a key. It lasts until the Node stops.
func (c *container) mountDisk(key string, size int64) (string, error) {
	name := fmt.Sprintf("disk-%x", sha256.Sum256([]byte(key)))
	return filepath.Join(c.storage.dir, name), c.storage.mount(name, size)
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
