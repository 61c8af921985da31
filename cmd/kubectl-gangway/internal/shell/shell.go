// Package shell formats kubectl commands with shell quoting, so that a user can copy them from the plugin's output.
package shell

import (
	"regexp"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/internal/words"
)

// Kubectl returns a kubectl command for the given namespace that repeats the flags with which the user selected a
// cluster and an identity, except for credentials such as --token. It omits -n if the namespace is the kubeconfig's
// current default and the user did not pass -n, so the command is meant to be run right away.
func Kubectl(o *cli.Options, namespace string, args ...string) string {
	if own, isFlag, _ := o.Config.ToRawKubeConfigLoader().Namespace(); !isFlag && namespace == own {
		namespace = ""
	}
	args = slices.Clone(args)
	repeat := func(flag string, values ...string) {
		for _, value := range values {
			if value != "" {
				args = append(args, flag+"="+value)
			}
		}
	}
	repeat("--cluster", *o.Config.ClusterName)
	repeat("--server", *o.Config.APIServer)
	repeat("--user", *o.Config.AuthInfoName)
	repeat("--as", *o.Config.Impersonate)
	repeat("--as-uid", *o.Config.ImpersonateUID)
	repeat("--as-group", *o.Config.ImpersonateGroup...)
	return Cluster{*o.Config.KubeConfig, *o.Config.Context}.Kubectl(namespace, args...)
}

// Cluster holds the values of the --kubeconfig and --context flags, which select a cluster. Either can be empty.
type Cluster struct{ Kubeconfig, Context string }

// Kubectl returns a shell-quoted kubectl command for this cluster. It omits -n if namespace is empty.
func (c Cluster) Kubectl(namespace string, args ...string) string {
	words := append([]string{"kubectl"}, args...)
	if namespace != "" {
		words = append(words, "-n", namespace)
	}
	if c.Kubeconfig != "" {
		words = append(words, "--kubeconfig="+c.Kubeconfig)
	}
	if c.Context != "" {
		words = append(words, "--context="+c.Context)
	}
	for i, word := range words {
		words[i] = Word(word)
	}
	return strings.Join(words, " ")
}

var plainWord = regexp.MustCompile(`^[-\w./:=@]+$`)

// Word quotes text as a single shell word, if necessary. Unprintable characters become spaces.
func Word(text string) string {
	if plainWord.MatchString(text) {
		return text
	}
	return "'" + strings.ReplaceAll(words.Printable(text), "'", `'\''`) + "'"
}
