package serve

import (
	"context"
	"fmt"
	"regexp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/manifest"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
)

// Everyone who may read a model sees its variables and flags, so serve writes no credential into them. The patterns for flags
// also match the abbreviations that the engines accept.
var (
	// keyOfWeights matches the names of what grants access to weights, and keyOfEngine those of the engine's own secrets.
	keyOfWeights = regexp.MustCompile(`(?i)^(HF|HUGGING_FACE_HUB|AWS|AZURE|RUNAI)_(\w+_)?(TOKEN|KEY|KEY_ID|SECRET|CONNECTION_STRING)$|^--hf-t`)
	keyOfEngine  = regexp.MustCompile(`^VLLM_API_KEY$|^--(api-k|admin-api|ssl-keyfile-p)`)

	addressName     = regexp.MustCompile(`(?i)PROXY|ENDPOINT|URL`)
	credentialInURL = regexp.MustCompile(`^(\w+://)?[^/\s@]*:[^\s@]*@[\w\[]`)
)

// isCredential judges a variable, or a flag of the engine.
func isCredential(name, value string) bool {
	return keyOfWeights.MatchString(name) || keyOfEngine.MatchString(name) || addressName.MatchString(name) && credentialInURL.MatchString(value)
}

// showsCredential returns the refusal of a variable or flag with a name, which the user has written as an argument.
func showsCredential(argument, name string) error {
	way := "put it into a Secret, and name that with --secret"
	switch {
	case keyOfWeights.MatchString(name) && commandline.IsFlag(name):
		way = "put it into a Secret as " + tokenKey + ", and name that with --secret"
	case keyOfEngine.MatchString(name) || commandline.IsFlag(name):
		way = "write $(NAME) for its value, and give that variable from a Secret in the manifest of --dry-run; for clients, the Gateway can require API keys"
	}
	return fmt.Errorf("%s=... would show a credential to everyone who may read the model: %s", manifest.Printable(argument), way)
}

// checkEngineFlags refuses a credential after --. Gangway 0.5.0 took those, so a model that has one already keeps it.
func (r *runner) checkEngineFlags(ctx context.Context, d decision) error {
	written := credentialsIn(r.wish.EngineArgs)
	if len(written) == 0 {
		return nil
	}
	existing := &workloadv1alpha1.ModelServing{}
	if err := ifAllowed("the model", r.client.Get(ctx, client.ObjectKeyFromObject(d.object), existing)); err != nil {
		return err
	}
	var shown []credential
	for _, role := range existing.Spec.Template.Roles {
		for _, c := range role.EntryTemplate.Spec.Containers {
			shown = append(shown, credentialsIn(c.Args)...)
		}
	}
	for _, c := range written {
		if !slices.Contains(shown, c) {
			return showsCredential(c.flag, c.flag)
		}
	}
	return nil
}

type credential struct{ flag, value string }

func credentialsIn(args []string) (found []credential) {
	command := commandline.Own(&corev1.Container{Args: args})
	for flag := range command.Flags() {
		for _, value := range command.List(flag) {
			// A reference such as $(KEY) is Unreadable.
			if value != "" && value != commandline.Unreadable && isCredential(flag.Name, value) {
				found = append(found, credential{flag.Name, value})
			}
		}
	}
	return found
}
