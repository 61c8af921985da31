package serve

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/manifest"
)

var (
	variableName = regexp.MustCompile(`^[A-Za-z_][-.\w]*$`)
	// credentialName and credentialInURL match what grants access to weights, which everyone who may read the model would see.
	credentialName  = regexp.MustCompile(`(?i)^(HF|HUGGING_FACE_HUB|AWS|AZURE|RUNAI)_(\w+_)?(TOKEN|KEY|KEY_ID|SECRET|CONNECTION_STRING)$`)
	credentialInURL = regexp.MustCompile(`^(\w+://)?[^/\s@]*:[^\s@]*@[\w\[]`)
	addressName     = regexp.MustCompile(`(?i)PROXY|ENDPOINT|URL`)
)

// parseEnv reads the values of --env. Of two with the same name, the later one wins. No error repeats a value.
func parseEnv(assignments []string) (env []manifest.Variable, _ error) {
	for i, assignment := range assignments {
		name, value, hasValue := strings.Cut(assignment, "=")
		switch {
		case !hasValue || !variableName.MatchString(name):
			return nil, fmt.Errorf("--env number %d is invalid: write NAME=VALUE, as in --env=VLLM_LOGGING_LEVEL=DEBUG", i+1)
		case credentialName.MatchString(name) || addressName.MatchString(name) && credentialInURL.MatchString(value):
			return nil, fmt.Errorf("--env=%s=... would show a credential to everyone who may read the model: put it into a Secret, and name that with --secret", name)
		}
		env = slices.DeleteFunc(env, func(v manifest.Variable) bool { return v.Name == name })
		env = append(env, manifest.Variable{Name: name, Value: value})
	}
	return env, nil
}
