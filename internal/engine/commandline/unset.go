package commandline

import (
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

var (
	// reference matches the text that the kubelet expands: "$$", which becomes "$", and $(NAME), which becomes the
	// variable's value.
	reference    = regexp.MustCompile(`\$\$|\$\(([A-Za-z_][\w.-]*)\)`)
	isWholeValue = regexp.MustCompile(`^(-\S+=)?\$\([^()]+\)$`)
	// serviceVariable matches the names of the environment variables that the kubelet adds for Services.
	serviceVariable = regexp.MustCompile(`^KUBERNETES_|_SERVICE_(HOST|PORT)|_PORT_\d`)
	// lwsInShell matches a shell reference to a LeaderWorkerSet variable, such as ${LWS_GROUP_SIZE}, that has no
	// default value.
	lwsInShell = regexp.MustCompile(`\$(LWS_\w+)|\$\{(LWS_\w+)\}`)
)

// IsOfLeaderWorkerSet reports whether a variable has the prefix of the variables that a LeaderWorkerSet sets in its
// Pods.
func IsOfLeaderWorkerSet(name string) bool { return strings.HasPrefix(name, "LWS_") }

// References returns the names of the variables that text refers to with the kubelet's $(NAME) syntax.
func References(text string) (names []string) {
	for _, match := range reference.FindAllStringSubmatch(text, -1) {
		if match[1] != "" {
			names = append(names, match[1])
		}
	}
	return names
}

// Unset returns the variables that a container refers to, but that nothing is known to set. The kubelet leaves such
// references unexpanded. Variables from the image are visible only to a shell. Unset assumes that neither the image nor
// a ConfigMap sets LeaderWorkerSet variables.
func Unset(c *corev1.Container) (names []string) {
	isKnown, words := map[string]bool{}, slices.Concat(c.Command, c.Args)
	add := func(name string) {
		mayBeSet := len(c.EnvFrom) > 0 && !IsOfLeaderWorkerSet(name) || serviceVariable.MatchString(name)
		if !isKnown[name] && !mayBeSet {
			names, isKnown[name] = append(names, name), true
		}
	}
	// In a script, including a script stored in a variable, $(hostname) runs a program. A name with lowercase letters
	// therefore counts as a variable only if the reference is the entire value.
	addReferences := func(text string) {
		for _, name := range References(text) {
			if name == strings.ToUpper(name) || isWholeValue.MatchString(text) {
				add(name)
			}
		}
	}
	for _, v := range c.Env {
		addReferences(v.Value)
		isKnown[v.Name] = true
	}
	for _, word := range words {
		addReferences(word)
	}
	text := Text(c)
	for _, match := range lwsInShell.FindAllStringSubmatch(strings.Join(words, " "), -1) {
		if name := match[1] + match[2]; text.Variable(name) == "" {
			add(name)
		}
	}
	return names
}
