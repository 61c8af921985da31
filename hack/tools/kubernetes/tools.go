//go:build tools

// Package tools pins the Kubernetes of the demo and of make test: a version that conda-forge has, so that it is
// seldom built. ../cluster pins the newest one.
package tools

import (
	_ "k8s.io/kubernetes/cmd/kube-apiserver"
	_ "k8s.io/kubernetes/cmd/kube-controller-manager"
	_ "k8s.io/kubernetes/cmd/kube-scheduler"
	_ "k8s.io/kubernetes/cmd/kubectl"
)
