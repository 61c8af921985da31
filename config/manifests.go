// Package config embeds the CRD, RBAC and webhook manifests, so that the manager can compare them with the cluster. It
// also identifies Gangway's webhooks in a cluster's webhook configurations.
package config

import (
	"bufio"
	"bytes"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"strings"

	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var (
	//go:embed webhook/manifests.yaml
	webhookConfigurations []byte
	//go:embed rbac/role.yaml
	roles []byte
	//go:embed rbac/leader_election.yaml
	leaderElection []byte
)

// namespace is the default namespace that is written in the embedded manifests.
const namespace = "gangway-system"

// WebhookConfigurations returns the webhook configurations of an installation in the given namespace.
func WebhookConfigurations(installed string) ([]client.Object, error) {
	return decode(webhookConfigurations, installed)
}

// Roles returns the ClusterRole and the Roles of the manager's ServiceAccount, for an installation in the given
// namespace.
func Roles(installed string) ([]client.Object, error) {
	return decode(bytes.Join([][]byte{roles, leaderElection}, []byte("\n---\n")), installed)
}

func decode(manifest []byte, installed string) ([]client.Object, error) {
	// Replace the namespace in the text, because it also appears in selectors and user names. The quotes keep a name
	// such as 123 a string.
	text := strings.NewReplacer(" "+namespace, fmt.Sprintf(" %q", installed), namespace, installed).Replace(string(manifest))
	var out []client.Object
	for documents := yaml.NewYAMLReader(bufio.NewReader(strings.NewReader(text))); ; {
		document, err := documents.Read()
		if errors.Is(err, io.EOF) {
			return out, nil
		}
		if err != nil {
			return nil, fmt.Errorf("read a manifest: %w", err)
		}
		object, kind, err := scheme.Codecs.UniversalDeserializer().Decode(document, nil, nil)
		if err != nil {
			return nil, fmt.Errorf("decode a manifest: %w", err)
		}
		typed, ok := object.(client.Object)
		if !ok {
			return nil, fmt.Errorf("decode a manifest: %s is not a single object", kind)
		}
		out = append(out, typed)
	}
}
