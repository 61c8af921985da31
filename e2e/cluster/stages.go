package cluster

import (
	"bytes"
	"embed"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/gangway-serving/gangway/e2e/internal/simulatedimages"
)

// Annotations that control a simulated Pod or Node. They also apply to running
// objects. Removing an annotation ends its effect if a real kubelet would recover.
const (
	// BehaviorAnnotation of a Pod has one of the Behavior values.
	BehaviorAnnotation = "test.gangway.dev/behavior"
	// DelayAnnotation of a Pod is the duration of a slow start, or the time until
	// the Pod restarts, fails or succeeds, for example 5s.
	DelayAnnotation = "test.gangway.dev/delay"
	// RestartsAnnotation of a Pod is the number of restarts of its first container.
	RestartsAnnotation = "test.gangway.dev/restarts"
	// StopDelayAnnotation of a Pod is the time that it is terminating, for example 5s.
	StopDelayAnnotation = "test.gangway.dev/stop-delay"
	// LostAnnotation of a Node, with any value, stops its simulated kubelet.
	LostAnnotation = "test.gangway.dev/lost"
)

// The values of BehaviorAnnotation. Without it, a Pod is Ready immediately, unless it has an unknown image or a readiness gate.
const (
	BehaviorImagePullFailure = "image-pull-failure" // Pending, ImagePullBackOff
	BehaviorInitFailure      = "init-failure"       // Pending, first init container in CrashLoopBackOff
	BehaviorCrashLoop        = "crash-loop"         // Running, first container in CrashLoopBackOff
	BehaviorNeverReady       = "never-ready"        // Running, never Ready
	BehaviorSlowStart        = "slow-start"         // Running, Ready after DelayAnnotation
	BehaviorFail             = "fail"               // Running, then phase Failed
	BehaviorSucceed          = "succeed"            // Running, then phase Succeeded
	BehaviorExternal         = "external"           // Pending, with an address; another program reports the rest, and removes the Pod
)

//go:embed stages
var stages embed.FS

// writeStages writes the stages and the log of the Pods to dir, and returns the sorted paths of what kwok reads.
func writeStages(dir string) ([]string, error) {
	if err := os.CopyFS(dir, stages); err != nil {
		return nil, fmt.Errorf("write the stages of kwok: %w", err)
	}
	names, err := fs.Glob(stages, "stages/*.yaml")
	if err != nil {
		return nil, fmt.Errorf("list the stages of kwok: %w", err)
	}
	for i, name := range names {
		names[i] = filepath.Join(dir, name)
		text, err := stages.ReadFile(name)
		if err == nil {
			err = os.WriteFile(names[i], bytes.ReplaceAll(text, []byte("KNOWN_IMAGES"), []byte(simulatedimages.Pattern)), 0o600)
		}
		if err != nil {
			return nil, fmt.Errorf("write the known images into a stage of kwok: %w", err)
		}
	}
	slices.Sort(names)
	return names, nil
}
