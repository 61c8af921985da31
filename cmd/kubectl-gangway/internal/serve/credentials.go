package serve

import (
	"fmt"
	"regexp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/words"
)

// These patterns detect credentials in environment variables and engine flags, where everyone who may read the model
// could see them. The patterns for flags also match the abbreviations that the engines accept.
var (
	// keyOfWeights matches the names of variables and flags that grant access to weights. keyOfEngine matches the names
	// of the engine's own secrets, such as its API key.
	keyOfWeights = regexp.MustCompile(`(?i)^(HF|HUGGING_FACE_HUB|AWS|AZURE|RUNAI)_(\w+_)?(TOKEN|KEY|KEY_ID|SECRET|CONNECTION_STRING)$|^--hf-t`)
	keyOfEngine  = regexp.MustCompile(`^VLLM_API_KEY$|^--(api-k|admin-api|ssl-keyfile-p)`)

	addressName     = regexp.MustCompile(`(?i)PROXY|ENDPOINT|URL`)
	credentialInURL = regexp.MustCompile(`^(\w+://)?[^/\s@]*:[^\s@]*@[\w\[]`)
)

// isCredential reports whether an environment variable or engine flag with the given name and value contains a
// credential.
func isCredential(name, value string) bool {
	return keyOfWeights.MatchString(name) || keyOfEngine.MatchString(name) || addressName.MatchString(name) && credentialInURL.MatchString(value)
}

// credentialExposure returns a message that explains that a variable or flag would expose a credential, and how to
// avoid that. argument is the argument as the user wrote it, without the value, and name is the name of the variable or
// flag.
func credentialExposure(argument, name string) string {
	remedy := "store it in a Secret, and specify the Secret with --secret"
	switch {
	case keyOfWeights.MatchString(name) && commandline.IsFlag(name):
		remedy = "store it in a Secret as " + tokenKey + ", and specify the Secret with --secret"
	case keyOfEngine.MatchString(name) || commandline.IsFlag(name):
		remedy = "use $(NAME) as its value, and set that variable from a Secret in the --dry-run manifest; to authenticate clients, require API keys at the Gateway"
	}
	return fmt.Sprintf("%s=... would expose a credential to everyone who can read the model: %s", words.Printable(argument), remedy)
}

// credentialNotes returns a note for each engine flag that contains a credential. A credential in --env is an error,
// but these flags are only noted, because commands that were written for Gangway 0.5.0 use them.
func credentialNotes(args []string) (notes []string) {
	command := commandline.Own(&corev1.Container{Args: args})
	for flag := range command.Flags() {
		// A reference to a variable, such as $(KEY), has the value commandline.Unreadable here. It does not expose a
		// credential.
		isShown := func(value string) bool {
			return value != "" && value != commandline.Unreadable && isCredential(flag.Name, value)
		}
		if slices.ContainsFunc(command.List(flag), isShown) {
			notes = append(notes, credentialExposure(flag.Name, flag.Name))
		}
	}
	return notes
}
