// Package shell writes commands that a user can copy.
package shell

import (
	"regexp"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/internal/words"
)

// Kubectl returns a command for a namespace of the cluster that the flags select, to be run now.
func Kubectl(o *cli.Options, namespace string, args ...string) string {
	if own, isFlag, _ := o.Config.ToRawKubeConfigLoader().Namespace(); !isFlag && namespace == own {
		namespace = ""
	}
	return Cluster{*o.Config.KubeConfig, *o.Config.Context}.Kubectl(namespace, args...)
}

// Cluster has the values of the flags that select one. Each can be empty.
type Cluster struct{ Kubeconfig, Context string }

// Kubectl returns a command for a namespace, or for none with "".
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

// Word returns a text as one word of a shell. What a terminal would not print becomes a space.
func Word(text string) string {
	if plainWord.MatchString(text) {
		return text
	}
	return "'" + strings.ReplaceAll(words.Printable(text), "'", `'\''`) + "'"
}
