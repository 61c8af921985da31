package main

import (
	"fmt"
	"os"
	"path"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"
)

// program is one that this command can provide.
type program struct {
	name string
	// module is the folder in hack/tools whose go.mod pins the program, and versionOf the Go module that
	// has the program's version.
	module, versionOf string
	// pkg is the main package, as imported in the tool module.
	pkg string
	// tags are build tags, separated by commas.
	tags string
	// stamps gives the linker's assignments that put the version into the program; nil: none.
	stamps func(version string) []string
	// image is published by the program's project, with the version as its tag. Empty: none has the program.
	image string
	// conda is the package of conda-forge that has the program, if any.
	conda string
	// versionArgs make the program print its version. Default: --version.
	versionArgs []string
}

func stamp(variable string) func(string) []string {
	return func(version string) []string { return []string{variable + "=" + version} }
}

func kubernetesStamps(version string) []string {
	const pkg = "k8s.io/component-base/version."
	number := strings.Split(strings.TrimPrefix(version, "v"), ".")
	return []string{pkg + "gitVersion=" + version, pkg + "gitMajor=" + number[0], pkg + "gitMinor=" + number[1]}
}

// The tool modules that pin Kubernetes.
const (
	usualKubernetes  = "kubernetes"
	newestKubernetes = "cluster"
)

func kubernetes(module, name, conda string, versionArgs ...string) program {
	return program{
		name: name, module: module, versionOf: "k8s.io/kubernetes",
		pkg:         "k8s.io/kubernetes/cmd/" + name,
		stamps:      kubernetesStamps,
		image:       "registry.k8s.io/" + name,
		conda:       conda,
		versionArgs: versionArgs,
	}
}

// withNewestKubernetes returns the same programs, but those of Kubernetes in its newest version.
func withNewestKubernetes(programs []program) []program {
	programs = slices.Clone(programs)
	for i := range programs {
		if programs[i].module == usualKubernetes {
			programs[i].module = newestKubernetes
		}
	}
	return programs
}

// unpublished returns a program that no image has.
func unpublished(p program) program {
	p.image = ""
	return p
}

func nodeProgram(module, pkg string) program {
	return program{
		name: path.Base(pkg), module: "kind", versionOf: module, pkg: module + "/" + pkg,
		// containerd does not start in a folder whose file system it cannot find, if it supports these.
		tags: "no_btrfs,no_zfs,no_devmapper",
	}
}

var catalogue = []program{
	{
		name: "etcd", module: "cluster", versionOf: "go.etcd.io/etcd/server/v3",
		pkg:   "./etcd",
		image: "gcr.io/etcd-development/etcd",
		conda: "etcd",
	},
	kubernetes(usualKubernetes, "kube-apiserver", "kubernetes-server"),
	kubernetes(usualKubernetes, "kube-controller-manager", "kubernetes-server"),
	kubernetes(usualKubernetes, "kube-scheduler", "kubernetes-server"),
	kubernetes(usualKubernetes, "kubectl", "kubernetes-client", "version", "--client"),
	{
		name: "kwok", module: "cluster", versionOf: "sigs.k8s.io/kwok",
		pkg:    "sigs.k8s.io/kwok/cmd/kwok",
		stamps: stamp("sigs.k8s.io/kwok/pkg/consts.Version"),
		image:  "registry.k8s.io/kwok/kwok",
	},
	{
		name: "vc-scheduler", module: "volcano", versionOf: "volcano.sh/volcano",
		pkg:    "volcano.sh/volcano/cmd/scheduler",
		stamps: stamp("volcano.sh/volcano/pkg/version.Version"),
		image:  "docker.io/volcanosh/vc-scheduler",
	},
	{
		name: "vc-controller-manager", module: "volcano", versionOf: "volcano.sh/volcano",
		pkg:    "volcano.sh/volcano/cmd/controller-manager",
		stamps: stamp("volcano.sh/volcano/pkg/version.Version"),
		image:  "docker.io/volcanosh/vc-controller-manager",
	},
	{
		name: "vc-webhook-manager", module: "volcano", versionOf: "volcano.sh/volcano",
		pkg:    "volcano.sh/volcano/cmd/webhook-manager",
		stamps: stamp("volcano.sh/volcano/pkg/version.Version"),
		image:  "docker.io/volcanosh/vc-webhook-manager",
	},
	{
		// Kueue cannot print its version, so a downloaded program could not be verified.
		name: "kueue", module: "kueue", versionOf: "sigs.k8s.io/kueue",
		pkg: "sigs.k8s.io/kueue/cmd/kueue",
		// This omits an alpha feature that is off by default and would compile most of kube-scheduler.
		tags:   "exclude_scheduler_library",
		stamps: stamp("sigs.k8s.io/kueue/pkg/version.GitVersion"),
	},
	{
		name: "cert-manager", module: "cert-manager", versionOf: "github.com/cert-manager/cert-manager",
		pkg: "./cert-manager",
	},
	{
		name: "cert-manager-acme", module: "cert-manager", versionOf: "github.com/cert-manager/cert-manager",
		pkg: "./cert-manager", tags: "acme",
	},
	{
		name: "pebble", module: "pebble", versionOf: "github.com/letsencrypt/pebble/v2",
		pkg: "github.com/letsencrypt/pebble/v2/cmd/pebble",
	},
	{name: "otelcol", module: "collector", versionOf: "go.opentelemetry.io/collector/otelcol", pkg: "./otelcol"},
	{
		name: "controller-gen", module: "generators", versionOf: "sigs.k8s.io/controller-tools",
		pkg: "sigs.k8s.io/controller-tools/cmd/controller-gen",
	},
	{
		name: "crd-ref-docs", module: "generators", versionOf: "github.com/elastic/crd-ref-docs",
		pkg: "github.com/elastic/crd-ref-docs",
	},
	{
		name: "golangci-lint", module: "golangci-lint", versionOf: "github.com/golangci/golangci-lint/v2",
		pkg:    "github.com/golangci/golangci-lint/v2/cmd/golangci-lint",
		stamps: stamp("main.version"),
		image:  "docker.io/golangci/golangci-lint",
		conda:  "golangci-lint",
	},
	{
		name: "actionlint", module: "actionlint", versionOf: "github.com/rhysd/actionlint",
		pkg:   "github.com/rhysd/actionlint/cmd/actionlint",
		conda: "actionlint",
	},
	{
		name: "goreleaser", module: "goreleaser", versionOf: "github.com/goreleaser/goreleaser/v2",
		pkg:   "github.com/goreleaser/goreleaser/v2",
		image: "docker.io/goreleaser/goreleaser",
		conda: "goreleaser",
	},
	// The nodes of the kind cluster.
	kubernetes(newestKubernetes, "kube-proxy", ""),
	unpublished(kubernetes(newestKubernetes, "kubeadm", "")),
	unpublished(kubernetes(newestKubernetes, "kubelet", "")),
	nodeProgram("github.com/containerd/containerd/v2", "cmd/containerd"),
	nodeProgram("github.com/containerd/containerd/v2", "cmd/containerd-shim-runc-v2"),
	nodeProgram("github.com/containerd/containerd/v2", "cmd/ctr"),
	nodeProgram("github.com/containernetworking/plugins", "plugins/ipam/host-local"),
	nodeProgram("github.com/containernetworking/plugins", "plugins/main/loopback"),
	nodeProgram("github.com/containernetworking/plugins", "plugins/main/ptp"),
	nodeProgram("github.com/containernetworking/plugins", "plugins/meta/portmap"),
	nodeProgram("sigs.k8s.io/cri-tools", "cmd/crictl"),
	{name: "coredns", module: "kind", versionOf: "github.com/coredns/coredns", pkg: "./coredns"},
	{name: "kind", module: "kind", versionOf: "sigs.k8s.io/kind", pkg: "sigs.k8s.io/kind"},
	{
		// Its project publishes no image. Its module also tests the chart.
		name: "helm", module: "../chart", versionOf: "helm.sh/helm/v4",
		pkg:         "helm.sh/helm/v4/cmd/helm",
		stamps:      stamp("helm.sh/helm/v4/internal/version.version"),
		conda:       "kubernetes-helm",
		versionArgs: []string{"version"},
	},
	{
		name: "traefik", module: "traefik", versionOf: "github.com/traefik/traefik/v3",
		pkg:         "github.com/traefik/traefik/v3/cmd/traefik",
		stamps:      stamp("github.com/traefik/traefik/v3/pkg/version.Version"),
		image:       "docker.io/library/traefik",
		conda:       "traefik",
		versionArgs: []string{"version"},
	},
}

// names lists what can be asked for.
func names(programs []program) []string {
	all := []string{crdsName}
	for _, p := range programs {
		all = append(all, p.name)
	}
	return all
}

// pinnedVersion returns the version that a go.mod requires of a module.
func pinnedVersion(goMod, module string) (string, error) {
	b, err := os.ReadFile(goMod)
	if err != nil {
		return "", fmt.Errorf("read the pinned version of %s: %w", module, err)
	}
	f, err := modfile.ParseLax(goMod, b, nil)
	if err != nil {
		return "", fmt.Errorf("read the pinned version of %s: %w", module, err)
	}
	for _, r := range f.Require {
		if r.Mod.Path == module {
			return r.Mod.Version, nil
		}
	}
	return "", fmt.Errorf("%s requires no %s", goMod, module)
}
