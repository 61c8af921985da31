package life_test

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/weights/download"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

const draftFlag = "--spec-model"

// setDraft sets the draft model for speculative decoding to NAME or NAME@REVISION, or removes it if draft is "". It
// changes only a vLLM model that has spec.weights.
func (m manifest) setDraft(draft string) {
	if *m.weights == nil || !m.isVLLM() {
		return
	}
	if name, revision, _ := strings.Cut(draft, "@"); name != "" {
		// The tokenizer entry stays while the draft model changes, and the list is not in the same order as in the
		// status.
		(*m.weights).Additional = []workloadv1alpha1.AdditionalWeights{{Model: "Org/tokenizer"}, {Model: name, Revision: revision}}
		m.setFlag(draftFlag, name)
		return
	}
	(*m.weights).Additional = nil
	for _, c := range m.containers {
		*c.args = slices.DeleteFunc(*c.args, func(arg string) bool { return strings.HasPrefix(arg, draftFlag+"=") })
	}
}

func (m manifest) lacksDraft() bool {
	return *m.weights != nil && slices.ContainsFunc((*m.weights).Additional, func(a workloadv1alpha1.AdditionalWeights) bool { return a.Model == missingWeights })
}

// resolveOnHub simulates the Hugging Face Hub for a download Job. It returns the commits of the model and of its
// additional repositories, or nil if a repository does not exist. A branch resolves to a different commit for every
// Job.
func resolveOnHub(job *batchv1.Job, request download.Request) (commits []string) {
	for _, r := range append([]download.Repository{{Model: request.Model, Revision: request.Revision}}, request.Additional...) {
		switch {
		case r.Model == missingWeights:
			return nil
		case download.IsCommit(r.Revision):
			commits = append(commits, r.Revision)
		default:
			commits = append(commits, commitPrefix(r.Model)+fmt.Sprintf("%.16x", sha256.Sum256([]byte(job.UID))))
		}
	}
	return commits
}

// commitPrefix returns the prefix shared by all simulated commits of a repository, so that a commit from the wrong
// repository can be detected.
func commitPrefix(model string) string { return fmt.Sprintf("%.4x", sha256.Sum256([]byte(model))) }

// hubLink identifies a downloaded Hugging Face repository that a Pod's engine can find by name while offline.
type hubLink struct{ Model, Revision, Commit string }

func hubLinksOf(pod *corev1.PodSpec) (links []hubLink) {
	for _, c := range pod.InitContainers {
		if c.Name == initcontainer.LinksContainer {
			check(json.Unmarshal([]byte(c.Command[len(c.Command)-1]), &links))
		}
	}
	return links
}

// checkDrafts checks invariant 12: every Pod finds the draft model that its flags name, at the same commit as the first
// Pod that used this draft model.
func (w *world) checkDrafts() {
	for _, p := range w.pods() {
		links := hubLinksOf(&p.Spec)
		for _, arg := range p.Spec.Containers[0].Args {
			draft, isDraft := strings.CutPrefix(arg, draftFlag+"=")
			if isDraft && !slices.ContainsFunc(links, func(l hubLink) bool { return l.Model == draft }) {
				w.violate("missing draft: Pod %s cannot find %s", p.Name, draft)
			}
		}
		for _, l := range links {
			name := l.Model + "@" + l.Revision
			w.pinned[name] = cmp.Or(w.pinned[name], l.Commit)
			isOfRepository := strings.HasPrefix(l.Commit, commitPrefix(l.Model)) || slices.Contains(w.recordedLinks, l)
			if l.Commit != w.pinned[name] || !isOfRepository {
				w.violate("wrong commit: Pod %s has %s at %q, and the first Pod had it at %q", p.Name, name, l.Commit, w.pinned[name])
			}
		}
	}
}
