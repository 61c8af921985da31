package config

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestNamespaceWithOnlyDigits(t *testing.T) {
	if _, err := WebhookConfigurations("123"); err != nil {
		t.Error(err)
	}
	if _, err := Roles("123"); err != nil {
		t.Error(err)
	}
}

func TestNamespaceThatContainsTheDefault(t *testing.T) {
	manifests := func(installed string) string {
		objects, err := WebhookConfigurations(installed)
		if err != nil {
			t.Fatal(err)
		}
		text, err := json.Marshal(objects)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	const installed = namespace + "-dev"
	if got, want := manifests(installed), strings.ReplaceAll(manifests(namespace), namespace, installed); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
