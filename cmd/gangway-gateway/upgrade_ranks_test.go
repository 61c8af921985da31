package main

// This file is about the model ranked of testdata/recorded.yaml. Its entry Pod and its worker have two data-parallel ranks each.

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/tidwall/gjson"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	redistest "github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	ranksFile     = "ranks.yaml"
	rankedURL     = "http://ranked.example.com"
	ranksPerPod   = 2
	sessionHeader = "X-Gangway-Session"
)

// recordedRanks is how a release has served the model.
type recordedRanks struct {
	// Used has the ranks that new requests reach, by the address of the Pod and the number in it, such as 127.0.99.1/0.
	Used          []string               `json:"used"`
	Conversations []recordedConversation `json:"conversations"`
}

// recordedConversation is what a client has kept of its first request. Its token and its ID name a Pod, and no rank in it.
type recordedConversation struct {
	Server     string `json:"server"`
	Session    string `json:"session"`
	ResponseID string `json:"responseID"`
}

// All ranks must still get requests, and conversations must stay on their Pods, also on a worker.
func TestUpgradeKeepsRanks(t *testing.T) {
	dataPlane := buildDataPlane(t)
	startServers(t)

	var ranks recordedRanks
	noError(t, yaml.UnmarshalStrict(gangwaytesting.ReadLastRecord(t, ranksFile), &ranks))
	t.Run("saved configuration", func(t *testing.T) {
		startDataPlane(t, dataPlane, redistest.Start(t), "--control-plane="+gangwaytesting.FreeAddress(t), "--state-file="+write(t, gangwaytesting.ReadLastRecord(t, "data-plane.pb")))
		ranks.check(t)
	})
	t.Run("control plane", func(t *testing.T) {
		api := startUpgradeAPIServer(t)
		for _, o := range gangwaytesting.RecordedObjects(t, gangwaytesting.ReadLastRecord(t, "gateway.yaml")) {
			api.Store(t, o)
		}
		controlPlane := start(t, api.Environment.KubeConfig, "default", "dataPlane: {image: 'gangway:next'}")
		startDataPlane(t, dataPlane, redistest.Start(t), "--control-plane="+controlPlane.xds, "--tls-dir="+dataPlaneCertificate(t, api))
		ranks.check(t)
	})
}

func (r recordedRanks) check(t *testing.T) {
	t.Helper()
	noError(t, errors.Join(gangwaytesting.Equal(r.Used, usedRanks(t)), gangwaytesting.Equal(len(rankedPods()), len(r.Conversations))))
	for _, c := range r.Conversations {
		inSession := withKey("")
		inSession.Set(sessionHeader, c.Session)
		nextTurn := fmt.Sprintf(`{"model": "m", "input": "And then?", "previous_response_id": %q}`, c.ResponseID)
		// The ranks take turns, so a token or an ID that is ignored reaches the other Pod.
		for range r.Used {
			if got, err := send(t.Context(), rankedURL+"/v1/chat/completions", chatBody, inSession); err != nil || got.server != c.Server || len(got.session) > 0 {
				t.Errorf("the session of %s reaches %q and starts the session %v (%v)", c.Server, got.server, got.session, err)
			}
		}
		for range r.Used {
			if got, err := send(t.Context(), rankedURL+"/v1/responses", nextTurn, withKey("")); err != nil || got.server != c.Server {
				t.Errorf("the response of %s is continued on %q with the status %d (%v)", c.Server, got.server, got.status, err)
			}
		}
	}
}

// usedRanks sends as many requests as there are ranks, which take turns.
func usedRanks(t *testing.T) (used []string) {
	t.Helper()
	for range ranksPerPod * len(rankedPods()) {
		got, err := send(t.Context(), rankedURL+"/v1/chat/completions", chatBody, withKey(""))
		noError(t, err)
		used = append(used, got.server+"/"+got.header.Get("Computed-By-Rank"))
	}
	slices.Sort(used)
	return slices.Compact(used)
}

func rankedPods() []client.Object {
	entry, worker := entryPod("ranked", 0, "server", serviceAddresses[0]), entryPod("ranked", 0, "server", serviceAddresses[1])
	worker.Name, worker.UID = "ranked-0-server-0-1", "ranked-0-server-0-1"
	delete(worker.Labels, names.LabelEntry)
	delete(worker.Labels, names.LabelServing)
	command := func(firstRank int) []string {
		return []string{
			"vllm", "serve", "m", "--port=28001", "--data-parallel-hybrid-lb", fmt.Sprint("--data-parallel-size=", 2*ranksPerPod),
			fmt.Sprint("--data-parallel-size-local=", ranksPerPod), fmt.Sprint("--data-parallel-start-rank=", firstRank),
		}
	}
	entry.Spec.Containers[0].Command, worker.Spec.Containers[0].Command = command(0), command(ranksPerPod)
	return []client.Object{entry, worker}
}

// recordRanks starts a session and stores a response on each Pod.
func recordRanks(t *testing.T) {
	t.Helper()
	ranks := recordedRanks{Used: usedRanks(t)}
	noError(t, gangwaytesting.Equal(ranksPerPod*len(rankedPods()), len(ranks.Used)))
	for _, address := range serviceAddresses[:len(rankedPods())] {
		gangwaytesting.Eventually(t, "a conversation starts on "+address, func(ctx context.Context) error {
			got, err := send(ctx, rankedURL+"/v1/responses", `{"model": "m", "input": "Hello"}`, withKey(""))
			err = errors.Join(err, gangwaytesting.Equal(address, got.server))
			if err == nil {
				ranks.Conversations = append(ranks.Conversations, recordedConversation{address, got.session.Get(sessionHeader), gjson.Get(got.body, "id").Str})
			}
			return err
		})
	}
	ranks.check(t)
	writeRecord(t, ranksFile, ranks)
}
