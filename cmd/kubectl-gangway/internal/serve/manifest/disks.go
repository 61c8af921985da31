package manifest

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/nodedistro"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/weightsurl"
	"github.com/gangway-serving/gangway/internal/engine/images"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

func (c *Choices) downloadsIntoPods() bool {
	return c.Claim == "" && c.HostPath == "" && !c.Source.IsOwn()
}

// bytesOnDisk returns the space that the model needs on a node's disk: the image, plus the weights if they are certain
// to be stored on that disk too.
func (c *Choices) bytesOnDisk(imageBytes int64) float64 {
	if c.downloadsIntoPods() || c.Source.Scheme == weightsurl.Image {
		return float64(imageBytes) + c.Model.FileBytes
	}
	return float64(imageBytes)
}

func (c *Choices) exceedsEphemeralStorage(s candidateNode) bool {
	offered := s.Status.Allocatable.StorageEphemeral().AsApproximateFloat64()
	return c.downloadsIntoPods() && offered > 0 && offered < c.Model.FileBytes
}

func (c *Choices) smallDisk(s candidateNode) string {
	diskSpace, image := images.DiskCapacity(s.Node), float64(s.image.DiskBytes)
	needed := c.bytesOnDisk(s.image.DiskBytes)
	remedy := "store the weights on a volume with --claim=NAME, or use nodes with a larger disk; if the nodes have a second disk, point --host-path to it"
	if c.Source.IsOwn() {
		remedy = "serve the weights from a bucket or a claim, or use nodes with a larger disk"
	}
	switch {
	case diskSpace == 0:
	case diskSpace < image:
		return fmt.Sprintf("the model will probably not start: the image needs about %s, but the disk of node %s has space for only %s; "+
			"use nodes with %s of free disk space",
			sizing.Size(image), s.Name, sizing.Size(diskSpace), sizing.Size(needed))
	case c.exceedsEphemeralStorage(s):
		return fmt.Sprintf("the Pods will stay Pending because the weights need %s, but node %s has only %s of ephemeral storage; %s",
			sizing.Size(c.Model.FileBytes), s.Name, sizing.Size(s.Status.Allocatable.StorageEphemeral().AsApproximateFloat64()), remedy)
	case diskSpace < needed:
		return "the model will probably not start: " + c.describeDisk(s) + "; " + remedy
	}
	return ""
}

func (c *Choices) readOnlyFolder(s candidateNode) string {
	system := nodedistro.Of(s.Node)
	if c.HostPath == "" || system.CanKeep(c.HostPath) {
		return ""
	}
	remedy := "--host-path=" + nodedistro.Folder(s.Node)
	if c.overfillsDisk(s) && !c.Layout.Pool.IsAssumed {
		remedy = "--claim=NAME instead, because the disk is also too small for the weights"
	}
	return fmt.Sprintf("the model will probably not start: the nodes run %s, which has a read-only root file system, so %s is not writable; use %s",
		system.Name, c.HostPath, remedy)
}

// placeCompiledCode moves the engine's compilation caches to the Pod's scratch volume if a node mounts --host-path with
// noexec, because the engine could not load compiled code from there.
func (c *Choices) placeCompiledCode(nodes []corev1.Node) {
	forbidsCode := func(s candidateNode) bool { return !nodedistro.Of(s.Node).CanExecute(c.HostPath) }
	if c.HostPath == "" || !slices.ContainsFunc(c.candidateNodes(nodes), forbidsCode) {
		return
	}
	for _, v := range weightsmount.CachesIn(weightsmount.ScratchPath) {
		c.setEnv(v.Name, v.Value, "The nodes mount the weights directory with noexec.")
	}
}

// smallFolder returns a note if the --host-path directory may not have enough space for the weights on a node, or "".
// This is not certain, because the directory can be on a second disk.
func (c *Choices) smallFolder(s candidateNode) string {
	switch {
	case c.HostPath == "", c.readOnlyFolder(s) != "", c.smallDisk(s) != "":
	case nodedistro.Of(s.Node).MayBeInMemory(c.HostPath):
		return fmt.Sprintf("unless a disk is mounted there, %s is stored in RAM on node %s; if no disk is mounted, use --host-path=%s",
			c.HostPath, s.Name, nodedistro.Folder(s.Node))
	case c.overfillsDisk(s):
		return fmt.Sprintf("%s; unless %s is on another disk, use --claim=NAME instead, or nodes with a larger disk", c.describeDisk(s), c.HostPath)
	case nodedistro.MissesLocalSSD(s.Node, c.HostPath) && c.Model.FileBytes > costlyDownload:
		return fmt.Sprintf("%s is on the boot disk of node %s, which may be too small for %s; to use the node's local SSDs, set --host-path=%s",
			c.HostPath, s.Name, sizing.Size(c.Model.FileBytes), nodedistro.Folder(s.Node))
	}
	return ""
}

// overfillsDisk reports whether the image and the weights together are known to be too large for a node's disk.
func (c *Choices) overfillsDisk(s candidateNode) bool {
	diskSpace := images.DiskCapacity(s.Node)
	return diskSpace > 0 && diskSpace < float64(s.image.DiskBytes)+c.Model.FileBytes
}

func (c *Choices) describeDisk(s candidateNode) string {
	needs := "the weights need " + sizing.Size(c.Model.FileBytes)
	if s.image.DiskBytes > 0 {
		needs += " in addition to about " + sizing.Size(float64(s.image.DiskBytes)) + " for the image"
	}
	return fmt.Sprintf("%s, but the disk of node %s has space for only %s", needs, s.Name, sizing.Size(images.DiskCapacity(s.Node)))
}
