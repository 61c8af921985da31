package main

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/krew/pkg/constants"
	"sigs.k8s.io/krew/pkg/index"
	"sigs.k8s.io/yaml"
)

// archive is a file of the release.
type archive struct {
	platform     platform
	name, sha256 string
}

// krewManifest returns the manifest with which krew installs the plugin from the archives of the release on GitHub.
func krewManifest(repository, version string, archives []archive) ([]byte, error) {
	plugin := index.Plugin{
		TypeMeta:   metav1.TypeMeta{APIVersion: constants.CurrentAPIVersion, Kind: constants.PluginKind},
		ObjectMeta: metav1.ObjectMeta{Name: "gangway"},
		Spec: index.PluginSpec{
			Version:          version,
			Homepage:         repository,
			ShortDescription: "Deploy and manage LLM inference with Gangway",
			Description: "Shows the state of models that Gangway runs on the cluster, explains why a Pod is missing,\n" +
				"previews what a change does to running Pods, and restarts, scales and reverts models.\n",
			Caveats: "To complete arguments with the Tab key, link the plugin once more:\n" +
				"  ln -s kubectl-gangway \"${KREW_ROOT:-$HOME/.krew}/bin/" + completion + "\"\n",
		},
	}
	for _, a := range archives {
		name := program
		if a.platform.os == "windows" {
			name += ".exe"
		}
		plugin.Spec.Platforms = append(plugin.Spec.Platforms, index.Platform{
			URI:      repository + "/releases/download/" + version + "/" + a.name,
			Sha256:   a.sha256,
			Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"os": a.platform.os, "arch": a.platform.arch}},
			Files:    []index.FileOperation{{From: "*", To: "."}},
			Bin:      name,
		})
	}
	return yaml.Marshal(plugin)
}
