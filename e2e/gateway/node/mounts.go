package node

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
)

// mount shows a path of this machine in a container.
type mount struct {
	from, to string
	readOnly bool
}

func mountOption(readOnly bool) string {
	if readOnly {
		return "ro"
	}
	return "rw"
}

// volumeMounts returns the mounts of the volumes that are directories of this machine: claims, emptyDirs and hostPaths. A
// volume whose directory does not exist stays empty.
func (c *container) volumeMounts() (mounts []mount, err error) {
	for _, m := range c.pod.Spec.Containers[0].VolumeMounts {
		// The API server has checked that it exists.
		volume := c.pod.Spec.Volumes[slices.IndexFunc(c.pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == m.Name })]
		dir, err := c.directoryOf(volume)
		if err != nil {
			return nil, fmt.Errorf("volume %q: %w", volume.Name, err)
		}
		info, err := os.Stat(dir)
		if err != nil || !info.IsDir() {
			continue
		}
		subPath := cmp.Or(m.SubPath, expand(m.SubPathExpr, environmentOf(c.pod)), ".")
		if err := prepareSubPath(dir, subPath, info.Mode()); err != nil {
			return nil, fmt.Errorf("failed to prepare subPath for volumeMount %q: %w", m.Name, err)
		}
		isReadOnlyClaim := volume.PersistentVolumeClaim != nil && volume.PersistentVolumeClaim.ReadOnly
		mounts = append(mounts, mount{filepath.Join(dir, subPath), path.Join("/", m.MountPath), m.ReadOnly || isReadOnlyClaim})
	}
	// A volume must not hide one that is mounted inside it.
	slices.SortFunc(mounts, func(a, b mount) int { return strings.Compare(a.to, b.to) })
	return mounts, nil
}

// directoryOf returns "" for a volume of another kind.
func (c *container) directoryOf(volume corev1.Volume) (string, error) {
	switch {
	case volume.HostPath != nil:
		return c.directoryOfHostPath(volume.HostPath)
	case volume.EmptyDir != nil:
		return c.directoryOfEmptyDir(volume.Name)
	case volume.PersistentVolumeClaim != nil:
		return c.directoryOfClaim(volume.PersistentVolumeClaim)
	}
	return "", nil
}

func (c *container) directoryOfClaim(source *corev1.PersistentVolumeClaimVolumeSource) (string, error) {
	claim, err := c.k8s.CoreV1().PersistentVolumeClaims(c.pod.Namespace).Get(c.killed, source.ClaimName, metav1.GetOptions{})
	if err != nil {
		return "", err
	}
	volume, err := c.k8s.CoreV1().PersistentVolumes().Get(c.killed, claim.Spec.VolumeName, metav1.GetOptions{})
	if err != nil || volume.Spec.HostPath == nil {
		return "", err
	}
	dir, group := volume.Spec.HostPath.Path, ptr.Deref(c.pod.Spec.SecurityContext, corev1.PodSecurityContext{}).FSGroup
	if group == nil || source.ReadOnly || !isProvisioned(volume) {
		return dir, nil
	}
	return dir, giveToGroup(dir, int(*group))
}

// giveToGroup applies the fsGroup of a Pod to a volume.
func giveToGroup(dir string, group int) error {
	return filepath.Walk(dir, func(name string, info fs.FileInfo, err error) error {
		if err == nil && info.Mode().Type() != fs.ModeSymlink {
			mode := info.Mode() | 0o660
			if info.IsDir() {
				mode |= fs.ModeSetgid | 0o110
			}
			err = errors.Join(os.Lchown(name, -1, group), os.Chmod(name, mode))
		}
		if errors.Is(err, fs.ErrNotExist) { // Another Pod has removed the file.
			return nil
		}
		return err
	})
}

// prepareSubPath creates a missing subPath as the kubelet does: it belongs to root, and has the mode of the volume.
func prepareSubPath(dir, subPath string, mode fs.FileMode) error {
	volume, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer volume.Close()
	if _, err := volume.Stat(subPath); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return errors.Join(volume.MkdirAll(subPath, mode.Perm()), volume.Chmod(subPath, mode))
}

// findInVolumes returns the directory of this machine that the container has mounted above a path, and the rest of the path.
func (c *container) findInVolumes(name string) (dir, rest string, err error) {
	mounts, err := c.volumeMounts()
	if err != nil {
		return "", "", err
	}
	for _, m := range slices.Backward(mounts) {
		if rest, err := filepath.Rel(m.to, name); err == nil && filepath.IsLocal(rest) {
			return m.from, rest, nil
		}
	}
	return "", "", fmt.Errorf("%s is in no volume of the container", name)
}
