package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"
	volumehelpers "k8s.io/component-helpers/storage/volume"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	storageClass = "local"
	provisioner  = "test.gangway.dev/memory"
	// maxVolumeBytes keeps a large model from filling the memory of this machine. A larger volume is full at this size.
	maxVolumeBytes = 4 << 30
	// storageRetryPeriod is how often all claims are looked at again.
	storageRetryPeriod = 10 * time.Second
)

// storage is the provisioner of the default StorageClass. Each volume is a tmpfs, which enforces its size and, unlike a
// loop device, also works inside a container. As in most clouds, a claim is bound only when its first Pod is scheduled, only
// root can write to a new volume, and a claim can grow.
type storage struct {
	k8s      kubernetes.Interface
	dir      string
	out      io.Writer
	cancel   context.CancelFunc
	shutdown func()

	mu sync.Mutex
	// sizes are those of the mounted volumes, by their names.
	sizes map[string]int64
}

// provideStorage returns when the existing claims have their volumes. If it returns a storage with an error, the caller closes it.
func provideStorage(ctx context.Context, k8s kubernetes.Interface, o Options) (*storage, error) {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	factory := informers.NewSharedInformerFactory(k8s, storageRetryPeriod)
	s := &storage{
		k8s: k8s, dir: filepath.Join(o.StateDir, "volumes"), out: o.Out,
		cancel: cancel, shutdown: factory.Shutdown, sizes: map[string]int64{},
	}
	if err := s.unmountAll(); err != nil { // A killed run leaves its volumes behind.
		return s, err
	}
	_, err := k8s.StorageV1().StorageClasses().Create(ctx, &storagev1.StorageClass{
		Name: storageClass, Annotations: map[string]string{"storageclass.kubernetes.io/is-default-class": "true"},
		Provisioner:          provisioner,
		VolumeBindingMode:    new(storagev1.VolumeBindingWaitForFirstConsumer),
		AllowVolumeExpansion: new(true),
	}, metav1.CreateOptions{})
	if client.IgnoreAlreadyExists(err) != nil {
		return s, err
	}
	handler, err := factory.Core().V1().PersistentVolumeClaims().Informer().AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    func(o any) { s.logError(s.provide(ctx, o.(*corev1.PersistentVolumeClaim))) },
		UpdateFunc: func(_, o any) { s.logError(s.provide(ctx, o.(*corev1.PersistentVolumeClaim))) },
		DeleteFunc: func(o any) { s.logError(s.remove(ctx, volumeName(deleted[*corev1.PersistentVolumeClaim](o)))) },
	})
	if err != nil {
		return s, err
	}
	factory.Start(ctx.Done())
	return s, waitForSync(ctx, handler.HasSynced)
}

// close deletes the contents of all volumes.
func (s *storage) close() error {
	s.cancel()
	s.shutdown()
	return s.unmountAll()
}

func volumeName(claim *corev1.PersistentVolumeClaim) string { return "pvc-" + string(claim.UID) }

func isProvisioned(volume *corev1.PersistentVolume) bool {
	return volume.Annotations[volumehelpers.AnnDynamicallyProvisioned] == provisioner
}

// provide creates or expands the volume of a claim, once Kubernetes has asked for it. Kubernetes then binds the two.
func (s *storage) provide(ctx context.Context, claim *corev1.PersistentVolumeClaim) error {
	if claim.Annotations[volumehelpers.AnnStorageProvisioner] != provisioner {
		return nil
	}
	size := claim.Spec.Resources.Requests.Storage()
	if err := s.mount(volumeName(claim), min(size.Value(), maxVolumeBytes)); err != nil {
		return err
	}
	if claim.Status.Phase == corev1.ClaimPending {
		_, err := s.k8s.CoreV1().PersistentVolumes().Create(ctx, s.volumeFor(claim), metav1.CreateOptions{})
		return client.IgnoreAlreadyExists(err)
	}
	if claim.Status.Capacity.Storage().Equal(*size) {
		return nil
	}
	claim = claim.DeepCopy()
	claim.Status.Capacity = claim.Spec.Resources.Requests
	_, err := s.k8s.CoreV1().PersistentVolumeClaims(claim.Namespace).UpdateStatus(ctx, claim, metav1.UpdateOptions{})
	return err
}

func (s *storage) volumeFor(claim *corev1.PersistentVolumeClaim) *corev1.PersistentVolume {
	name, modes := volumeName(claim), claim.Spec.AccessModes
	volume := &corev1.PersistentVolume{
		Name: name, Annotations: map[string]string{volumehelpers.AnnDynamicallyProvisioned: provisioner},
		Spec: corev1.PersistentVolumeSpec{
			StorageClassName:              volumehelpers.GetPersistentVolumeClaimClass(claim),
			AccessModes:                   modes,
			Capacity:                      claim.Spec.Resources.Requests,
			ClaimRef:                      &corev1.ObjectReference{Namespace: claim.Namespace, Name: claim.Name, UID: claim.UID},
			PersistentVolumeReclaimPolicy: corev1.PersistentVolumeReclaimDelete,
			PersistentVolumeSource:        corev1.PersistentVolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: filepath.Join(s.dir, name)}},
		},
	}
	isShared := slices.Contains(modes, corev1.ReadWriteMany) || slices.Contains(modes, corev1.ReadOnlyMany)
	if !isShared {
		onFirstNode := corev1.NodeSelectorTerm{MatchExpressions: []corev1.NodeSelectorRequirement{{
			Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpIn, Values: []string{claim.Annotations[volumehelpers.AnnSelectedNode]},
		}}}
		volume.Spec.NodeAffinity = &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{onFirstNode}}}
	}
	return volume
}

func (s *storage) remove(ctx context.Context, name string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.sizes[name] == 0 {
		return nil
	}
	delete(s.sizes, name)
	return errors.Join(s.unmount(name), client.IgnoreNotFound(s.k8s.CoreV1().PersistentVolumes().Delete(ctx, name, metav1.DeleteOptions{})))
}

// mount creates the file system of a volume, or changes its size.
func (s *storage) mount(name string, size int64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.sizes[name] == size {
		return nil
	}
	options := fmt.Sprintf("X-mount.mkdir,mode=0755,size=%d", size)
	if s.sizes[name] != 0 {
		options = fmt.Sprintf("remount,size=%d", size)
	}
	out, err := exec.Command("mount", "-t", "tmpfs", "-o", options, "gangway", filepath.Join(s.dir, name)).CombinedOutput()
	if err != nil {
		return fmt.Errorf("mount the volume %s: %w: %s", name, err, out)
	}
	s.sizes[name] = size
	return nil
}

func (s *storage) unmount(name string) error {
	dir := filepath.Join(s.dir, name)
	// After a reboot, only the directory is left. If it is still mounted, it cannot be removed.
	_ = exec.Command("umount", "--lazy", dir).Run()
	return os.Remove(dir)
}

func (s *storage) unmountAll() error {
	volumes, err := os.ReadDir(s.dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	for _, volume := range volumes {
		err = errors.Join(err, s.unmount(volume.Name()))
	}
	return err
}

func (s *storage) logError(err error) {
	if err != nil && !errors.Is(err, context.Canceled) {
		_, _ = fmt.Fprintln(s.out, "storage:", err)
	}
}
