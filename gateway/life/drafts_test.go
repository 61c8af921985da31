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

// setDraft gives a model with weights the draft NAME or NAME@REVISION, or none for "".
func (m manifest) setDraft(draft string) {
	if *m.weights == nil || !m.isVLLM() {
		return
	}
	if name, revision, _ := strings.Cut(draft, "@"); name != "" {
		// The tokenizer stays while the draft changes, and is not in the order of the status.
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

// resolveOnHub returns the commits of a Job's model and of its additional repositories, or nil if the hub lacks a repository.
// Each branch has moved before each download.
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

// commitPrefix begins all commits of a repository, so that a mix-up shows.
func commitPrefix(model string) string { return fmt.Sprintf("%.4x", sha256.Sum256([]byte(model))) }

// hubLink is a repository that the engine of a Pod finds offline.
type hubLink struct{ Model, Revision, Commit string }

func hubLinksOf(pod *corev1.PodSpec) (links []hubLink) {
	for _, c := range pod.InitContainers {
		if c.Name == initcontainer.LinksContainer {
			check(json.Unmarshal([]byte(c.Command[len(c.Command)-1]), &links))
		}
	}
	return links
}

// checkDrafts has promise 12: each Pod finds the draft that its flags name, at the commit that the first Pod with it has got.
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
