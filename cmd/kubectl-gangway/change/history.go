package change

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/rollout"
)

// Revision describes a current or earlier template of a ModelServing in the output of kubectl gangway history.
type Revision struct {
	// Number increases with each rollout. A rollback gives the earlier revision a new number.
	Number int64 `json:"revision"`
	// Name is the name of the ControllerRevision that stores the template.
	Name string `json:"name"`
	// Created is when the revision was first used.
	Created metav1.Time `json:"created"`
	// Current is true if this is the current revision, which runs in the ServingGroups that are not updated yet.
	Current bool `json:"current"`
	// Update is true if this is the update revision, which matches the spec.
	Update bool `json:"update"`
	// ServingGroups and Pods are the numbers of ServingGroups and Pods that run this revision.
	ServingGroups int `json:"servingGroups"`
	Pods          int `json:"pods"`
	// Commit is the repository commit of the revision's model weights. It is set once the weights have been downloaded.
	Commit string `json:"commit,omitempty"`
	// Changes describes, in short phrases, how the revision differs from the preceding revision.
	Changes []string `json:"changes"`
}

// history holds the stored revisions of a ModelServing, sorted by revision number.
type history struct {
	ms        *workloadv1alpha1.ModelServing
	revisions []*appsv1.ControllerRevision
	// update is the revision that matches the spec, or nil if Gangway has not stored it yet.
	update *appsv1.ControllerRevision
	// whyCommand is the command that errors suggest.
	whyCommand string
}

// readHistory reads the ModelServing named by a command-line argument, along with its revisions.
func readHistory(ctx context.Context, o *cli.Options, c client.Client, argument string) (*history, error) {
	ms, err := o.GetModelServing(ctx, c, argument)
	if err != nil {
		return nil, err
	}
	return readRevisions(ctx, c, ms, kubectlFor(o))
}

func readRevisions(ctx context.Context, c client.Client, ms *workloadv1alpha1.ModelServing, kubectl commandFormatter) (*history, error) {
	var list appsv1.ControllerRevisionList
	if err := c.List(ctx, &list, client.InNamespace(ms.Namespace), client.MatchingLabels{names.LabelModelServing: ms.Name}); err != nil {
		return nil, fmt.Errorf("read the revisions of ModelServing %q: %w", ms.Name, err)
	}
	h, err := historyOf(ms, list.Items)
	if err != nil {
		return nil, err
	}
	h.whyCommand = kubectl.gangway("why", ms)
	return h, nil
}

func historyOf(ms *workloadv1alpha1.ModelServing, all []appsv1.ControllerRevision) (*history, error) {
	h := &history{ms: ms}
	for i := range all {
		if metav1.IsControlledBy(&all[i], ms) {
			h.revisions = append(h.revisions, &all[i])
		}
	}
	slices.SortFunc(h.revisions, func(a, b *appsv1.ControllerRevision) int {
		return cmp.Or(cmp.Compare(a.Revision, b.Revision), cmp.Compare(a.Name, b.Name))
	})
	update, create, _, err := revision.Resolve(ms, h.revisions)
	if err != nil {
		return nil, fmt.Errorf("find the revision of ModelServing %q: %w", ms.Name, err)
	}
	for _, r := range h.revisions {
		if !create && r.Name == update.Name {
			h.update = r
		}
	}
	return h, nil
}

func (h *history) find(number int64) (*appsv1.ControllerRevision, error) {
	all := make([]string, 0, len(h.revisions))
	for _, r := range h.revisions {
		if r.Revision == number {
			return r, nil
		}
		all = append(all, strconv.FormatInt(r.Revision, 10))
	}
	if len(all) == 0 {
		return nil, h.errNoRevisions()
	}
	return nil, fmt.Errorf("ModelServing %q has no revision %d; use one of %s", h.ms.Name, number, strings.Join(all, ", "))
}

func (h *history) errNoRevisions() error {
	return fmt.Errorf("ModelServing %q has no revisions: Gangway has not processed it yet; see %s", h.ms.Name, h.whyCommand)
}

// previous returns the latest revision other than the update revision, or nil if there is none. If the rollout is held
// (RolloutStalled is true), it prefers the last revision that is known to work, because the revisions in between may
// have failed too.
func (h *history) previous() (latest *appsv1.ControllerRevision) {
	isHeld := meta.IsStatusConditionTrue(h.ms.Status.Conditions, workloadv1alpha1.ConditionRolloutStalled)
	for _, r := range slices.Backward(h.revisions) {
		if r == h.update {
			continue
		}
		if !isHeld || h.hasFallbackTemplates(r) {
			return r
		}
		latest = cmp.Or(latest, r)
	}
	return latest
}

// hasFallbackTemplates reports whether r contains the fallback templates, which are the templates that the model
// recovers with. With RoleRollingUpdate, roles are compared by their templates, because one role's fallback revision
// can be older than the last edit of another role.
func (h *history) hasFallbackTemplates(r *appsv1.ControllerRevision) bool {
	if !rollout.IsRoleRollingUpdate(&h.ms.Spec) {
		return r.Name == h.ms.Status.FallbackRevision
	}
	return !slices.ContainsFunc(h.ms.Status.Roles, func(role workloadv1alpha1.RoleStatus) bool {
		return role.FallbackRevision != "" && h.roleHash(role.FallbackRevision, role.Name) != h.roleHash(r.Name, role.Name)
	})
}

// roleHash returns the hash of a role's template in the named revision, or "" if that revision cannot be read.
func (h *history) roleHash(name, role string) string {
	for _, r := range h.revisions {
		if r.Name == name {
			template, _ := revision.Decode(r)
			return template.RoleHashes[role]
		}
	}
	return ""
}

// describe returns a summary of each revision, including how many of the given Pods run it and how it differs from the
// preceding revision.
func (h *history) describe(pods []corev1.Pod) []Revision {
	use := h.countPods(pods)
	all := make([]Revision, 0, len(h.revisions))
	var before *revision.Template
	for _, r := range h.revisions {
		item := Revision{
			Number: r.Revision, Name: r.Name, Created: r.CreationTimestamp, Changes: []string{},
			Current: r.Name == names.RevisionName(h.ms.Name, h.ms.Status.CurrentRevision), Update: r == h.update,
			ServingGroups: len(use[r.Name].groups), Pods: use[r.Name].pods,
		}
		template, err := revision.Decode(r)
		switch {
		case err != nil:
			item.Changes = []string{"the stored template is invalid"}
		case before != nil:
			item.Changes = describeChanges(*before, template)
		}
		if err == nil {
			before, item.Commit = &template, template.Commit
		}
		all = append(all, item)
	}
	return all
}

// revisionUsers records the ServingGroups and the number of Pods that run a revision.
type revisionUsers struct {
	groups map[string]bool
	pods   int
}

// countPods returns the ServingGroups and Pods that run each ControllerRevision, keyed by the revision's name. With
// RoleRollingUpdate, a Pod counts toward the update revision if its role's template is the same in that revision,
// because the rollout does not replace such a Pod.
func (h *history) countPods(pods []corev1.Pod) map[string]*revisionUsers {
	all := map[string]*revisionUsers{}
	for _, r := range h.revisions {
		all[r.Name] = &revisionUsers{groups: map[string]bool{}}
	}
	var updated map[string]string
	if h.update != nil && rollout.IsRoleRollingUpdate(&h.ms.Spec) {
		// If the template cannot be decoded, Pods are counted by their revision label only.
		template, _ := revision.Decode(h.update)
		updated = template.RoleHashes
	}
	for i := range pods {
		pod := &pods[i]
		if pod.DeletionTimestamp != nil || !metav1.IsControlledBy(pod, h.ms) {
			continue
		}
		var u *revisionUsers
		if hash := updated[pod.Labels[names.LabelRole]]; hash != "" && hash == pod.Labels[names.LabelRoleTemplateHash] {
			u = all[h.update.Name]
		} else {
			for _, r := range h.revisions {
				if names.RevisionHash(h.ms.Name, r.Name) == pod.Labels[names.LabelRevision] {
					u = all[r.Name]
				}
			}
		}
		if u != nil {
			u.pods++
			u.groups[pod.Labels[names.LabelGroup]] = true
		}
	}
	return all
}
