package engine

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
)

// This file reads the environment variables that turn something on or off. A variable that is set can still be off.

// mayTurnOn reports whether a boolean environment variable may be enabled for the server. Unlike TurnsOn, it also
// considers the variables that Gangway adds to the template's Pods.
func (s *Server) mayTurnOn(variable string) bool {
	return IsOn(s.Arguments().Variable(variable)) || TurnsOn(s.Container(), variable)
}

// TurnsOn reports whether a container may enable a boolean environment variable of an engine, either in its env or on
// its command line.
func TurnsOn(c *corev1.Container, variable string) bool {
	hasVariable := mentions(c, []string{variable}) || slices.ContainsFunc(c.Env, func(v corev1.EnvVar) bool { return v.Name == variable })
	return hasVariable && IsOn(commandline.Text(c).Variable(variable))
}

// IsOn reports whether a value may enable a boolean variable of vLLM or SGLang.
func IsOn(value string) bool {
	return !slices.Contains([]string{"", "0", "false", "n", "no", "off"}, strings.ToLower(strings.TrimSpace(value)))
}

// OfflineVariable keeps the Hugging Face client from calling the Hub.
const OfflineVariable = "HF_HUB_OFFLINE"

// IsOffline reports whether the Hugging Face client takes a value of OfflineVariable as true. Every other value is false.
func IsOffline(value string) bool {
	return slices.Contains([]string{"1", "on", "true", "yes"}, strings.ToLower(value))
}

// mayBeOffline reports whether a container's variables may put the Hugging Face client in offline mode.
func mayBeOffline(c *corev1.Container) bool {
	command := commandline.Text(c)
	value := cmp.Or(command.Variable(OfflineVariable), command.Variable("TRANSFORMERS_OFFLINE"))
	return IsOffline(value) || !IsReadable(value)
}

// showsDevices reports whether NVIDIA_VISIBLE_DEVICES may give a container GPUs that it does not request.
func showsDevices(c commandline.Command) bool {
	return !slices.Contains([]string{"", "none", "void"}, c.Variable("NVIDIA_VISIBLE_DEVICES"))
}
