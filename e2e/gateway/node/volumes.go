package node

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/utils/ptr"
)

// writeVolumes writes the volumes of a Pod to the root directory of its container, for a user.
func writeVolumes(ctx context.Context, k8s kubernetes.Interface, pod *corev1.Pod, root string, user int) error {
	c := pod.Spec.Containers[0]
	for _, mount := range c.VolumeMounts {
		for _, volume := range pod.Spec.Volumes {
			if volume.Name != mount.Name {
				continue
			}
			files, err := volumeFiles(ctx, k8s, pod, volume.VolumeSource)
			if err != nil {
				return fmt.Errorf("volume %q: %w", volume.Name, err)
			}
			dir := filepath.Join(root, mount.MountPath)
			if err := os.MkdirAll(dir, 0o755); err != nil { //nolint:gosec // The container runs as another user.
				return err
			}
			if err := os.Chown(dir, user, user); err != nil {
				return err
			}
			for name, content := range files {
				if err := os.WriteFile(filepath.Join(dir, name), content, 0o644); err != nil { //nolint:gosec // As above.
					return err
				}
			}
		}
	}
	return nil
}

// volumeFiles returns the files of a volume. Other kinds than these are empty.
func volumeFiles(ctx context.Context, k8s kubernetes.Interface, pod *corev1.Pod, v corev1.VolumeSource) (map[string][]byte, error) {
	switch {
	case v.Secret != nil:
		files, err := secretFiles(ctx, k8s, pod.Namespace, v.Secret.SecretName)
		if apierrors.IsNotFound(err) && ptr.Deref(v.Secret.Optional, false) {
			return nil, nil
		}
		return selectItems(files, v.Secret.Items), err
	case v.ConfigMap != nil:
		files, err := configMapFiles(ctx, k8s, pod.Namespace, v.ConfigMap.Name)
		return selectItems(files, v.ConfigMap.Items), err
	case v.Projected != nil:
		files := map[string][]byte{}
		for _, source := range v.Projected.Sources {
			part, err := projectedFiles(ctx, k8s, pod, source)
			if err != nil {
				return nil, err
			}
			maps.Copy(files, part)
		}
		return files, nil
	}
	return nil, nil
}

// selectItems returns the files that a volume lists, with their paths. By default, it has all files.
func selectItems(files map[string][]byte, items []corev1.KeyToPath) map[string][]byte {
	if len(items) == 0 {
		return files
	}
	selected := map[string][]byte{}
	for _, item := range items {
		selected[item.Path] = files[item.Key]
	}
	return selected
}

// projectedFiles returns the files that come with the token of a ServiceAccount. mountTokens writes the token itself.
func projectedFiles(ctx context.Context, k8s kubernetes.Interface, pod *corev1.Pod, source corev1.VolumeProjection) (map[string][]byte, error) {
	switch {
	case source.ConfigMap != nil:
		return configMapFiles(ctx, k8s, pod.Namespace, source.ConfigMap.Name)
	case source.DownwardAPI != nil:
		return map[string][]byte{"namespace": []byte(pod.Namespace)}, nil
	}
	return nil, nil
}

func secretFiles(ctx context.Context, k8s kubernetes.Interface, namespace, name string) (map[string][]byte, error) {
	s, err := k8s.CoreV1().Secrets(namespace).Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return nil, err
	}
	return s.Data, nil
}

func configMapFiles(ctx context.Context, k8s kubernetes.Interface, namespace, name string) (map[string][]byte, error) {
	c, err := k8s.CoreV1().ConfigMaps(namespace).Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	for name, content := range c.Data {
		files[name] = []byte(content)
	}
	return files, nil
}
