package serve

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/manifest"
)

var variableName = regexp.MustCompile(`^[A-Za-z_][-.\w]*$`)

// parseEnv parses the values of --env. If a name is repeated, the last value wins. Errors never include a value, which
// could be a credential.
func parseEnv(assignments []string) (env []manifest.Variable, _ error) {
	for i, assignment := range assignments {
		name, value, hasValue := strings.Cut(assignment, "=")
		switch {
		case !hasValue || !variableName.MatchString(name):
			return nil, fmt.Errorf("--env number %d is invalid: use NAME=VALUE, as in --env=VLLM_LOGGING_LEVEL=DEBUG", i+1)
		case isCredential(name, value):
			return nil, errors.New(credentialExposure("--env="+name, name))
		}
		env = slices.DeleteFunc(env, func(v manifest.Variable) bool { return v.Name == name })
		env = append(env, manifest.Variable{Name: name, Value: value})
	}
	return env, nil
}
