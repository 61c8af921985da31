// Package weightsjob names the Job that downloads a model's weights, and describes its observed state. It is shared by
// the code that plans the Job and the code that reads it.
package weightsjob

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/gangway-serving/gangway/internal/capacity"
)

const (
	// Label holds the model's name on the download Job and its Pod.
	Label = "gangway.dev/weights-of"
	// Container is the name of the container that downloads the weights.
	Container = "download"
	// ProgressInterval is how often a download's progress is read, and therefore how often it can change a model's
	// status.
	ProgressInterval = 10 * time.Second
	// StartGrace is how long a Job may be without a Pod, a node or a volume before that counts as a problem.
	StartGrace = 30 * time.Second
)

// Name returns the name of a model's download Job. All attempts use the same name, so a stale cache cannot cause a
// second Job. The name includes a hash of the UID, which distinguishes models of different kinds, and a recreated model
// from its predecessor.
func Name(model metav1.Object) string { return NameOnNode(model, "") }

// NameOnNode returns the name of the Job that downloads the weights to one node. If node is empty, it returns the same
// as Name.
func NameOnNode(model metav1.Object, node string) string {
	sum := sha256.Sum256([]byte(string(model.GetUID()) + node))
	suffix := fmt.Sprintf("-weights-%x", sum[:3])
	if node != "" {
		suffix = fmt.Sprintf("-weights-%x", sum[:6]) // Use a longer hash, because thousands of nodes need distinct names.
	}
	name := model.GetName()
	name = name[:min(len(name), validation.DNS1123LabelMaxLength-len(suffix))]
	return strings.TrimRight(name, ".-") + suffix
}

// Observed is the cluster state of a model's weights download. Objects that do not exist are nil.
type Observed struct {
	Job *batchv1.Job
	// JobPod is the newest Pod of Job.
	JobPod *corev1.Pod
	// Claim is the PersistentVolumeClaim that spec.weights refers to.
	Claim *corev1.PersistentVolumeClaim
	// Log is the tail of JobPod's log while the Pod runs, if the log could be read.
	Log string
	// NodeJobs holds the state of each per-node download, with its Job, JobPod and Log set.
	NodeJobs []Observed
	// Nodes are the cluster's nodes. They are read only when a download Job is about to be created and a node has to be
	// chosen for it.
	Nodes []Node
	// DRA describes the Nodes' DRA devices and the claims that hold them. It can be nil.
	DRA *capacity.DRA
	// PodLog is the tail of the init container's log, from the Pod that initcontainer.FirstRunning returns.
	PodLog string
	// Warning is the latest warning Event about JobPod, or else about Job, while the download is late to start.
	// ClaimWarning is the latest warning about Claim while it is unbound.
	Warning, ClaimWarning string
	// QuotaIsFull is true if a ResourceQuota in the namespace has reached its limit of Jobs or Pods. See IsFull.
	QuotaIsFull bool
	// Forbidden is the API server's error message if the reader is not allowed to read these objects.
	Forbidden string
	// ByUser is true if kubectl gangway read this state with the user's permissions. Those permissions say nothing
	// about what the manager is allowed to read.
	ByUser bool
}
