// Package weightsjob identifies the Job that downloads the weights of a model, for those who plan it and those who read it.
//
// Released types of plan have fields of this package's types, so it cannot move to download.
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
)

const (
	// Label has the name of the model, on the Job and on its Pod.
	Label = "gangway.dev/weights-of"
	// Container is the name of the container that downloads.
	Container = "download"
	// ProgressInterval is how often the progress of a download is read, and so how often it can change a status.
	ProgressInterval = 10 * time.Second
	// StartGrace is how long a Job may be without a Pod, a node or a volume before that counts as a problem.
	StartGrace = 30 * time.Second
)

// Name returns the name of a model's Job. All attempts have this name, so a stale cache cannot cause a second Job.
// The UID separates the two kinds of models, and a model from an earlier one of its name.
func Name(model metav1.Object) string { return NameOnNode(model, "") }

// NameOnNode returns the name of the Job that fills the folder of one node, or Name for "".
func NameOnNode(model metav1.Object, node string) string {
	sum := sha256.Sum256([]byte(string(model.GetUID()) + node))
	suffix := fmt.Sprintf("-weights-%x", sum[:3])
	if node != "" {
		suffix = fmt.Sprintf("-weights-%x", sum[:6]) // Thousands of nodes need different names.
	}
	name := model.GetName()
	name = name[:min(len(name), validation.DNS1123LabelMaxLength-len(suffix))]
	return strings.TrimRight(name, ".-") + suffix
}

// Observed is what the cluster has of a model's download. Objects that do not exist are nil.
type Observed struct {
	Job *batchv1.Job
	// JobPod is the newest Pod of Job.
	JobPod *corev1.Pod
	// Claim is the one that spec.weights names.
	Claim *corev1.PersistentVolumeClaim
	// Log is the end of the log of JobPod while it runs, if that could be read.
	Log string
	// PerNode can be nil. It is a pointer because released snapshots have an Observed, which must stay comparable.
	PerNode *PerNode
	// PodLog is the end of the log of the init container in the Pod that initcontainer.FirstRunning returns.
	PodLog string
	// Warning is the latest Event of that type about JobPod, or else Job, while that is late to start. ClaimWarning is the
	// one about an unbound Claim.
	Warning, ClaimWarning string
	// QuotaIsFull is true if a quota of the namespace IsFull.
	QuotaIsFull bool
	// Forbidden is the API server's message if the reader may not see these objects.
	Forbidden string
	// ByUser is true if the reader is kubectl gangway, whose permissions say nothing about those of the manager.
	ByUser bool
}
