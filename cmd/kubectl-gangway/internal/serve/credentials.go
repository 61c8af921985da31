package serve

import (
	"fmt"
	"regexp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/words"
)

// Everyone who may read a model sees its variables and flags, so credentials do not belong there. The patterns for flags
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

// showsCredential says what is wrong with a variable or flag with a name, which the user has written as an argument.
func showsCredential(argument, name string) string {
	way := "store it in a Secret, and specify the Secret with --secret"
	switch {
	case keyOfWeights.MatchString(name) && commandline.IsFlag(name):
		way = "store it in a Secret as " + tokenKey + ", and specify the Secret with --secret"
	case keyOfEngine.MatchString(name) || commandline.IsFlag(name):
		way = "use $(NAME) as its value, and set that variable from a Secret in the --dry-run manifest; to authenticate clients, require API keys at the Gateway"
	}
	return fmt.Sprintf("%s=... would expose a credential to everyone who can read the model: %s", words.Printable(argument), way)
}

// credentialNotes has a note for each flag of the engine with a credential. They are no errors, as they are in --env, because
// commands that were written for Gangway 0.5.0 have such flags.
func credentialNotes(args []string) (notes []string) {
	command := commandline.Own(&corev1.Container{Args: args})
	for flag := range command.Flags() {
		// A reference such as $(KEY) is Unreadable.
		isShown := func(value string) bool {
			return value != "" && value != commandline.Unreadable && isCredential(flag.Name, value)
		}
		if slices.ContainsFunc(command.List(flag), isShown) {
			notes = append(notes, showsCredential(flag.Name, flag.Name))
		}
	}
	return notes
}
