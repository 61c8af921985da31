// Package shell formats kubectl commands with shell quoting, so that a user can copy them from the plugin's output.
package shell

import (
	"regexp"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/internal/words"
)

// Kubectl returns a kubectl command for the user's cluster and the given namespace. It omits -n if the namespace is the
// kubeconfig's current default and the user did not pass -n, so the command is meant to be run right away.
func Kubectl(o *cli.Options, namespace string, args ...string) string {
	if own, isFlag, _ := o.Config.ToRawKubeConfigLoader().Namespace(); !isFlag && namespace == own {
		namespace = ""
	}
	return ClusterOf(o).Kubectl(namespace, args...)
}

// Cluster holds the flags that select a cluster and an identity. The zero value uses kubectl's defaults.
type Cluster struct {
	Kubeconfig, Context string
	// overrides are the flags that override parts of the kubeconfig context, such as "--user=admin".
	overrides []string
}

// ClusterOf returns the connection flags that the user passed, except for credentials such as --token.
func ClusterOf(o *cli.Options) Cluster {
	c := Cluster{Kubeconfig: *o.Config.KubeConfig, Context: *o.Config.Context}
	repeat := func(flag string, values ...string) {
		for _, value := range values {
			if value != "" {
				c.overrides = append(c.overrides, flag+"="+value)
			}
		}
	}
	repeat("--cluster", *o.Config.ClusterName)
	repeat("--server", userInfo.ReplaceAllString(*o.Config.APIServer, "$1"))
	repeat("--certificate-authority", *o.Config.CAFile)
	repeat("--tls-server-name", *o.Config.TLSServerName)
	if *o.Config.Insecure {
		repeat("--insecure-skip-tls-verify", "true")
	}
	repeat("--user", *o.Config.AuthInfoName)
	repeat("--as", *o.Config.Impersonate)
	repeat("--as-uid", *o.Config.ImpersonateUID)
	repeat("--as-group", *o.Config.ImpersonateGroup...)
	return c
}

// userInfo matches the user name and password in a server's address, whose scheme is optional.
var userInfo = regexp.MustCompile(`^(\w+://)?[^/]*@`)

// Kubectl returns a shell-quoted kubectl command for this cluster. It omits -n if namespace is empty.
func (c Cluster) Kubectl(namespace string, args ...string) string {
	words := slices.Concat([]string{"kubectl"}, args, c.overrides)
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
