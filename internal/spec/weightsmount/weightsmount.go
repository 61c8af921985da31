// Package weightsmount adds the volumes, mounts and environment variables for spec.weights to Pods.
package weightsmount

// EnvModelPath is the environment variable that holds the directory of the weights.
const EnvModelPath = "MODEL_PATH"

const (
	// ClaimVolume is the name of the weights volume, whether it is a PVC, a hostPath or an emptyDir. If the Pod already
	// has a volume for the same PVC, that volume is used instead.
	ClaimVolume = "gangway-weights"
	// ScratchVolume is the name of an emptyDir volume for files that are private to the Pod.
	ScratchVolume = "gangway-scratch"

	// ClaimPath is where the root of the weights volume is mounted. Only the download can write to it.
	ClaimPath = "/gangway/volume"
	// CachesPath is the mount path of the weights volume's directory for the engines' compiled code.
	CachesPath = "/gangway/caches"
	// ScratchPath is the mount path of ScratchVolume.
	ScratchPath = "/gangway/scratch"
)
