// Package weightsmount gives Pods the volumes, folders and variables for spec.weights. Pods outlive an upgrade of Gangway,
// so none of them may change.
//
// Released types of plan have fields of this package's types, so it cannot move to download.
package weightsmount

// EnvModelPath is the variable with the folder of the weights.
const EnvModelPath = "MODEL_PATH"

const (
	// ClaimVolume is the volume of the weights in any place, unless the Pod has one for their claim already.
	ClaimVolume = "gangway-weights"
	// ScratchVolume is an emptyDir.
	ScratchVolume = "gangway-scratch"

	// ClaimPath has the root of that volume. Only the download can write to it.
	ClaimPath = "/gangway/volume"
	// CachesPath has the folder of that volume which engines compile to.
	CachesPath = "/gangway/caches"
	// ScratchPath has ScratchVolume.
	ScratchPath = "/gangway/scratch"
)
