package commandline

import (
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

var (
	// reference matches what the kubelet replaces: "$$" with "$", and $(NAME) with a value.
	reference    = regexp.MustCompile(`\$\$|\$\(([A-Za-z_][\w.-]*)\)`)
	isWholeValue = regexp.MustCompile(`^(-\S+=)?\$\([^()]+\)$`)
	// ofService matches the variables that the kubelet adds for Services.
	ofService = regexp.MustCompile(`^KUBERNETES_|_SERVICE_(HOST|PORT)|_PORT_\d`)
	// lwsInShell matches a variable of a LeaderWorkerSet that a shell is to replace, and that has no default.
	lwsInShell = regexp.MustCompile(`\$(LWS_\w+)|\$\{(LWS_\w+)\}`)
)

// IsOfLeaderWorkerSet reports whether a variable is one that a LeaderWorkerSet gives its Pods.
func IsOfLeaderWorkerSet(name string) bool { return strings.HasPrefix(name, "LWS_") }

// References returns the variables that a text asks the kubelet for.
func References(text string) (names []string) {
	for _, match := range reference.FindAllStringSubmatch(text, -1) {
		if match[1] != "" {
			names = append(names, match[1])
		}
	}
	return names
}

// Unset returns the variables that a container uses, and that nothing is known to set. The kubelet leaves their references as they
// are. An image can set variables only for a shell, and neither it nor a ConfigMap sets those of a LeaderWorkerSet.
func Unset(c *corev1.Container) (names []string) {
	isKnown, words := map[string]bool{}, slices.Concat(c.Command, c.Args)
	add := func(name string) {
		mayBeSet := len(c.EnvFrom) > 0 && !IsOfLeaderWorkerSet(name) || ofService.MatchString(name)
		if !isKnown[name] && !mayBeSet {
			names, isKnown[name] = append(names, name), true
		}
	}
	// In a script, also in one that a variable holds, $(hostname) calls a program. So a name in lower case counts only if
	// it is all of a value.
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
