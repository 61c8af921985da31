package cluster

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// dataLink is the link through which the files of a volume are read.
const dataLink = "..data"

// mountedSecret returns the Secret that the Deployment mounts, or "".
func mountedSecret(d *appsv1.Deployment) string {
	for _, v := range d.Spec.Template.Spec.Volumes {
		if v.Secret != nil {
			return v.Secret.SecretName
		}
	}
	return ""
}

// MountSecret replaces the kubelet for a Secret volume that is optional: it writes the data of the Secret to
// dir, and follows its changes until ctx is cancelled. If there is no Secret, dir has no files.
func (c *Cluster) MountSecret(ctx context.Context, key client.ObjectKey, dir string, log io.Writer) error {
	cfg, err := c.RESTConfig()
	if err != nil {
		return err
	}
	core, err := corev1client.NewForConfig(cfg)
	if err != nil {
		return fmt.Errorf("create a client of the cluster: %w", err)
	}
	if err := writeVolume(dir, nil); err != nil {
		return err
	}
	mounting, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	mount := func(secret *corev1.Secret) {
		if err := writeVolume(dir, secret.Data); err != nil {
			fail(err)
			return
		}
		_, _ = fmt.Fprintf(log, "mounted version %q of Secret %s with %d keys\n", secret.ResourceVersion, key, len(secret.Data))
	}
	_, informer := toolscache.NewInformerWithOptions(toolscache.InformerOptions{
		ListerWatcher: toolscache.NewListWatchFromClient(core.RESTClient(), "secrets", key.Namespace, fields.OneTermEqualSelector(metav1.ObjectNameField, key.Name)),
		ObjectType:    &corev1.Secret{},
		Handler: toolscache.ResourceEventHandlerFuncs{
			AddFunc: func(secret any) { mount(secret.(*corev1.Secret)) },
			UpdateFunc: func(before, after any) {
				if secret := after.(*corev1.Secret); !maps.EqualFunc(before.(*corev1.Secret).Data, secret.Data, bytes.Equal) {
					mount(secret)
				}
			},
			DeleteFunc: func(any) { mount(&corev1.Secret{}) },
		},
	})
	informer.RunWithContext(mounting)
	if ctx.Err() != nil {
		return nil
	}
	return context.Cause(mounting)
}

// writeVolume replaces all files of a volume at once, like the kubelet's AtomicWriter: the files are in a new
// directory, to which a link changes.
func writeVolume(dir string, data map[string][]byte) error {
	version, err := os.MkdirTemp(dir, "..version-")
	if err != nil {
		return fmt.Errorf("create a version of the volume: %w", err)
	}
	for name, content := range data {
		if err := os.WriteFile(filepath.Join(version, name), content, 0o600); err != nil {
			return fmt.Errorf("write a file of the volume: %w", err)
		}
	}
	link := filepath.Join(dir, dataLink)
	old, err := os.Readlink(link)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("read the link of the volume: %w", err)
	}
	if err := os.Symlink(filepath.Base(version), link+"_tmp"); err != nil {
		return fmt.Errorf("create the link of the volume: %w", err)
	}
	if err := os.Rename(link+"_tmp", link); err != nil {
		return fmt.Errorf("replace the link of the volume: %w", err)
	}
	for name := range data {
		if err := os.Symlink(filepath.Join(dataLink, name), filepath.Join(dir, name)); err != nil && !errors.Is(err, fs.ErrExist) {
			return fmt.Errorf("link a file of the volume: %w", err)
		}
	}
	if old == "" {
		return nil
	}
	return os.RemoveAll(filepath.Join(dir, old))
}
