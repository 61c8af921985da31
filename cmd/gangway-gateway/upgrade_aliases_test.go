package main

// This file is about which model answers a client: with a shared alias, with a fallback, and if a model is private.

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"testing"

	"github.com/tidwall/gjson"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/yaml"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	redistest "github.com/gangway-serving/gangway/internal/testing/redis"
)

const (
	aliasesFile              = "aliases.yaml"
	aliasesObjectsFile       = "aliases-gateway.yaml"
	aliasesConfigurationFile = "aliases-data-plane.pb"
)

// recordedChoices is what the clients of a release have seen.
type recordedChoices struct {
	Chats []recordedChat `json:"chats"`
	// Lists has the names in /v1/models for each key.
	Lists map[string][]string `json:"lists"`
}

type recordedChat struct {
	Key     string `json:"key"`
	Model   string `json:"model"`
	Message string `json:"message,omitempty"`

	Status     int    `json:"status"`
	AnsweredBy string `json:"answeredBy,omitempty"`
	Server     string `json:"server,omitempty"`
}

// repeat returns the chat with the answer that it gets now.
func (c recordedChat) repeat(ctx context.Context) (recordedChat, error) {
	r, err := askModel(ctx, c.Key, c.Model, c.Message)
	c.Status, c.AnsweredBy, c.Server = r.status, r.header.Get("X-Gangway-Model"), r.server
	return c, err
}

func (r recordedChoices) check(ctx context.Context) (all error) {
	for _, want := range r.Chats {
		got, err := want.repeat(ctx)
		all = errors.Join(all, err, gangwaytesting.Equal(want, got))
	}
	for key, want := range r.Lists {
		list, err := send(ctx, modelsURL+"/v1/models", "", withKey(key))
		got := sets.New[string]()
		for _, id := range gjson.Get(list.body, "data.#.id").Array() {
			got.Insert(id.Str)
		}
		all = errors.Join(all, err, gangwaytesting.Equal(want, sets.List(got)))
	}
	return all
}

// Each conversation must stay with its model, or an upgrade would change the model in the middle of a chat.
func TestUpgradeKeepsAliasesFallbacksAndPrivateModels(t *testing.T) {
	manager, dataPlane := buildProgram(t, "gangway"), buildDataPlane(t)
	startServers(t)

	gangwaytesting.ForEachRecord(t, aliasesFile, func(t *testing.T, read func(name string) []byte) {
		var choices recordedChoices
		noError(t, yaml.UnmarshalStrict(read(aliasesFile), &choices))
		gangwaytesting.InLastRelease(t, "saved configuration", func(t *testing.T) {
			startDataPlane(t, dataPlane, redistest.Start(t),
				"--control-plane="+gangwaytesting.FreeAddress(t), "--state-file="+write(t, read(aliasesConfigurationFile)))
			noError(t, choices.check(t.Context()))
		})
		t.Run("control plane", func(t *testing.T) {
			c := upgradeCluster(t, manager, read(aliasesObjectsFile))
			c.startTodaysDataPlane(t, dataPlane)
			noError(t, choices.check(t.Context()))
			c.expectRecordedPods(t)
		})
	})
}

func TestRecordAliases(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	const member, outsider = "key-of-member", "key-of-outsider"
	stable, canary, standby, private := serviceAddresses[0], serviceAddresses[1], serviceAddresses[2], modelAddress
	c := startReleasedCluster(t)
	createInput(t, c.APIServer, "testdata/recorded-aliases.yaml")
	// The Pods of these two models never start.
	c.addModel(t, "down", "down", "fallback: standby")
	c.addModel(t, "down-to-private", "down", "fallback: private")
	for _, m := range []struct{ name, address, routing string }{
		{"stable", stable, "aliases: [chat], weight: 70"},
		{"canary", canary, "aliases: [chat], weight: 30"},
		{"standby", standby, "aliases: [chat], weight: 0"},
		{"private", private, ""},
	} {
		c.addModel(t, m.name, m.name, m.routing)
		c.runPod(t, m.name, m.address)
	}
	for _, model := range []string{"down", "down-to-private"} {
		c.awaitCondition(t, model, "FallbackResolved", "")
		// The reason before this one lasts only seconds, so it could end during the test of an upgrade.
		c.awaitCondition(t, model, "Progressing", "Unschedulable")
	}

	choices := recordedChoices{
		Chats: []recordedChat{
			{Key: outsider, Model: "down", Status: http.StatusOK, AnsweredBy: "standby", Server: standby},
			{Key: member, Model: "private", Status: http.StatusOK, Server: private},
			{Key: outsider, Model: "private", Status: http.StatusNotFound},
			{Key: member, Model: "down-to-private", Status: http.StatusOK, AnsweredBy: "private", Server: private},
			{Key: outsider, Model: "down-to-private", Status: http.StatusServiceUnavailable, AnsweredBy: "down-to-private"},
		},
		Lists: map[string][]string{
			member:   {"canary", "chat", "down", "down-to-private", "private", "stable", "standby"},
			outsider: {"canary", "chat", "down", "down-to-private", "stable", "standby"},
		},
	}
	gangwaytesting.Eventually(t, "the fallbacks and the private model answer", choices.check)
	answering := sets.New[string]()
	for i := range 30 {
		conversation, err := recordedChat{Key: outsider, Model: "chat", Message: fmt.Sprint("Question ", i)}.repeat(t.Context())
		noError(t, err)
		choices.Chats = append(choices.Chats, conversation)
		answering.Insert(conversation.AnsweredBy)
	}
	noError(t, gangwaytesting.Equal([]string{"canary", "stable"}, sets.List(answering)))

	writeRecord(t, aliasesFile, choices)
	recordConfiguration(t, c.savedFile, aliasesConfigurationFile, private)
	c.recordObjects(t, aliasesObjectsFile)
}
