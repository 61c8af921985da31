package life_test

import (
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/cespare/xxhash/v2"
	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/internal/wire/revisionerrors"
)

// This file simulates versions that pass their probes but fail requests, and the proxy's retries of those requests.
// Real code determines which Pods are new, counts the errors, and decides whether the version fails.

// flaw describes how an engine fails requests if its image ends with tag: it responds with status, either to all
// requests or only to requests with tools.
type flaw struct {
	tag       string
	status    int
	onlyTools bool
}

var flaws = []flaw{
	{"-fails", http.StatusInternalServerError, false},
	{"-fails-tools", http.StatusInternalServerError, true},
	{"-refuses-tools", http.StatusBadRequest, true},
}

// failingVersions lists arguments of the "edit" step that roll out a version which starts but fails requests.
var failingVersions = []string{
	"image=v0.36.8-fails", "image=v0.36.8-fails", "image=v0.36.8-fails-tools", "image=v0.36.8-refuses-tools", "image=v0.36.8-refuses-tools,hold=AllErrors",
	"image=v0.36.8-fails,hold=Never", "image=v0.36.8-fails,rename-with-alias=second", "image=v0.36.8-fails,partition=1", "image-of-last-role=v0.36.8-fails",
}

func flawOf(image string) flaw {
	for _, f := range flaws {
		if strings.HasSuffix(image, f.tag) {
			return f
		}
	}
	return flaw{status: http.StatusOK}
}

func isSound(p *corev1.Pod) bool { return flawOf(p.Spec.Containers[0].Image).tag == "" }

// chatsOfARound is the number of requests sent for each model name in a round, which amounts to four requests per
// second.
const chatsOfARound = 40

// chat is a simulated chat request. isMistake marks an invalid request, which every engine rejects.
type chat struct{ hasTools, isMistake bool }

func (c chat) statusAt(p *corev1.Pod) int {
	switch f := flawOf(p.Spec.Containers[0].Image); {
	case c.isMistake:
		return http.StatusBadRequest
	case f.onlyTools && !c.hasTools:
		return http.StatusOK
	default:
		return f.status
	}
}

// sendChats sends one round's requests for each model name that has a load. Of every ten requests that a Pod gets, one
// has tools and one is invalid.
func (w *world) sendChats() {
	for _, name := range slices.Sorted(maps.Keys(w.load)) {
		got := w.ask(name)
		got.pods = only(got.pods, func(p *corev1.Pod) bool { return !w.machineOf(p).isOff })
		trusted := only(got.pods, func(p *corev1.Pod) bool { return got.versionOf[p] != balancing.FailedVersion })
		if len(trusted) == 0 {
			trusted = got.pods
		}
		for i := 0; i < chatsOfARound && len(trusted) > 0; i++ {
			first := trusted[i%len(trusted)]
			w.chats[first.UID]++
			c := chat{hasTools: w.chats[first.UID]%10 == 1, isMistake: w.chats[first.UID]%10 == 2}
			w.noteChat(c, first, got)
			w.deliver(c, first, got)
		}
	}
	if w.failure() != nil {
		w.translated = 0
	}
}

// deliver sends a chat request to the Pod first, retries it on an old Pod if it fails, and adds the result to the error
// counts from which the control plane analyzes the rollout.
func (w *world) deliver(c chat, first *corev1.Pod, got outcome) {
	status, counts := c.statusAt(first), revisionerrors.Counts{Requests: 1}
	if w.hasFaultyGPU(first) && !c.isMistake {
		status = http.StatusInternalServerError
	}
	old := slices.IndexFunc(got.pods, func(p *corev1.Pod) bool { return p != first && got.versionOf[p] == balancing.OldVersion })
	isRefusedByVersion := status == http.StatusBadRequest && got.versions.AllErrors && got.versionOf[first] != balancing.OldVersion
	switch isRepeated := status == http.StatusInternalServerError || isRefusedByVersion; {
	case isRepeated && old >= 0 && c.statusAt(got.pods[old]) == http.StatusOK:
		counts.Contradictions = 1
	case status != http.StatusOK && !c.isMistake:
		w.failedRequests++
	}
	if got.restrictedTo != "" || got.versionOf[first] == balancing.FailedVersion {
		return
	}
	// Each chat is a separate conversation. Without the UID, chats on different Pods would have equal counts and look
	// like repeats.
	conversation := xxhash.Sum64String(string(first.UID)) + uint64(w.chats[first.UID])
	request := revisionerrors.Request{Conversation: conversation, Kind: strconv.FormatBool(c.hasTools)}
	shown := revisionerrors.Observation{Comparison: got.versions.Comparison, Request: request, Old: counts}
	if got.versionOf[first] == balancing.NewVersion {
		shown.Old, shown.New = shown.New, shown.Old
		if status == http.StatusOK || status == http.StatusInternalServerError && counts.Contradictions > 0 {
			shown.Servers, shown.OnServers = []revisionerrors.ServerID{{Address: podreport.Key(first)}}, counts
		}
	}
	w.tally.Follow(shown.Comparison)
	w.tally.Add(&shown, w.now)
}

// failure returns the failure that the control plane finds in the version under analysis, or nil if it finds none.
func (w *world) failure() *podreport.Failure {
	e := revisionerrors.Sum(podreport.OpenComparison(w.analyzedRevisions()), w.tally.Report(w.now))
	return podreport.Analyze(e, func(key string) string { return key }, w.now)
}

func (w *world) analyzedRevisions() []workloadv1alpha1.JudgedRevision {
	if ms := w.modelServing(); ms != nil {
		return ms.Status.JudgedRevisions
	}
	return w.vllmService().Status.JudgedRevisions
}
