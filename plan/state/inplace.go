package state

import (
	"encoding/json"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

// imageChange is the value of names.AnnotationInPlaceUpdate. It tracks an in-place update by restart counts. A
// container's status does not reliably show which image it runs, because runtimes can report any of an image's names.
type imageChange struct {
	// Revision is the hash of the revision with the new images.
	Revision string      `json:"revision"`
	Time     metav1.Time `json:"time"`
	// Restarts maps each container's name to the restartCount that it will have once it runs the new image.
	Restarts map[string]int32 `json:"restarts,omitempty"`
}

func (p *Pod) imageChange() (change imageChange) {
	if raw := p.Annotations[names.AnnotationInPlaceUpdate]; raw == "" || json.Unmarshal([]byte(raw), &change) != nil {
		return imageChange{}
	}
	return change
}

// Images returns the image of each container, by name, for one of a role's Pods in this revision. index is 0 for the
// entry Pod, and higher for workers.
func (r *Revision) Images(role string, index int) map[string]string {
	templates, _ := r.Template.Role(role)
	containers := templates.EntryTemplate.Spec.Containers
	if index > 0 && templates.WorkerTemplate != nil {
		containers = templates.WorkerTemplate.Spec.Containers
	}
	images := make(map[string]string, len(containers))
	for i := range containers {
		images[containers[i].Name] = containers[i].Image
	}
	return images
}

// WithImagesOf returns a copy of p for an in-place update to rev. The copy has the images of rev's role, rev's labels,
// and an annotation that records the expected restarts.
func (p *Pod) WithImagesOf(rev *Revision, role string, now time.Time) *corev1.Pod {
	pod, images, changed := p.DeepCopy(), rev.Images(role, p.Index), map[string]bool{}
	for i := range pod.Spec.Containers {
		if c := &pod.Spec.Containers[i]; images[c.Name] != "" && images[c.Name] != c.Image {
			c.Image, changed[c.Name] = images[c.Name], true
		}
	}
	earlier := p.imageChange()
	change := imageChange{Revision: rev.Hash, Time: metav1.NewTime(now), Restarts: map[string]int32{}}
	for _, c := range p.Status.ContainerStatuses {
		change.Restarts[c.Name] = max(c.RestartCount, earlier.Restarts[c.Name])
		if changed[c.Name] {
			change.Restarts[c.Name] = c.RestartCount + 1
		}
	}
	raw, _ := json.Marshal(change) // Encoding cannot fail, because the value contains only strings and numbers.
	metav1.SetMetaDataAnnotation(&pod.ObjectMeta, names.AnnotationInPlaceUpdate, string(raw))
	metav1.SetMetaDataLabel(&pod.ObjectMeta, names.LabelRevision, rev.Hash)
	metav1.SetMetaDataLabel(&pod.ObjectMeta, names.LabelRoleTemplateHash, rev.Template.RoleHashes[role])
	return pod
}

// AwaitsRestart reports whether a container has been given a new image and has not started with it yet.
func (p *Pod) AwaitsRestart(c corev1.ContainerStatus) bool {
	return c.RestartCount < p.imageChange().Restarts[c.Name]
}

// IsPlannedRestart reports whether a container's last termination was caused by an in-place update, or happened before
// that update.
func (p *Pod) IsPlannedRestart(c *corev1.ContainerStatus) bool {
	planned, ok := p.imageChange().Restarts[c.Name]
	isStillToCome := c.RestartCount < planned
	runsSinceThen := c.RestartCount == planned && c.State.Running != nil
	return ok && (isStillToCome || runsSinceThen)
}

// RunsOldImage reports whether one of the Pod's containers is still running its old image after an in-place update.
// until is the end of the grace period in which it must stop.
func (p *Pod) RunsOldImage() (until time.Time, runs bool) {
	grace := ptr.Deref(p.Spec.TerminationGracePeriodSeconds, corev1.DefaultTerminationGracePeriodSeconds)
	return p.imageChange().Time.Add(time.Duration(grace) * time.Second),
		slices.ContainsFunc(p.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool { return c.State.Running != nil && p.AwaitsRestart(c) })
}

// StartUpdate marks a role replica as unavailable for an in-place update. From then on, its Pods count as belonging to
// the new revision.
func (r *Replica) StartUpdate(update *workloadv1alpha1.InPlaceUpdateStatus, rev *Revision) {
	r.Update, r.Available = update, false
	for _, p := range r.Pods {
		if !p.IsTerminating() {
			p.Ready, p.Updating, p.AwaitsImages = false, true, p.imageChange().Revision != rev.Hash
			rolePod{p, r.Role}.setOrigin(rev)
		}
	}
}

// resumeUpdates marks the role replicas whose in-place updates, as recorded in the status, have not finished.
func (g *Group) resumeUpdates(updates []*workloadv1alpha1.InPlaceUpdateStatus, revisions *Revisions) {
	for _, update := range updates {
		rev := revisions.Get(revisions.HashOf(update.Revision))
		unfinished := func(p *Pod) bool {
			runsNewImages := p.imageChange().Revision == rev.Hash && !slices.ContainsFunc(p.Status.ContainerStatuses, p.AwaitsRestart)
			isDone := p.Ready && runsNewImages
			return !isDone && !p.IsTerminating()
		}
		for _, r := range g.Replicas {
			if rev != nil && slices.Contains(update.RoleIDs, r.ID) && slices.ContainsFunc(r.Pods, unfinished) {
				r.StartUpdate(update, rev)
			}
		}
	}
}

func updatesByGroup(all []workloadv1alpha1.InPlaceUpdateStatus) map[string][]*workloadv1alpha1.InPlaceUpdateStatus {
	byGroup := map[string][]*workloadv1alpha1.InPlaceUpdateStatus{}
	for i := range all {
		byGroup[all[i].Group] = append(byGroup[all[i].Group], &all[i])
	}
	return byGroup
}
