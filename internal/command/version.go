package command

import (
	"fmt"
	"runtime"
	"runtime/debug"
)

// unknown is shown in place of version information that the build did not record.
const unknown = "unknown"

// release and commit are set by the linker in release builds. See hack/release.
var release, commit string

// Version is the build information that the Go toolchain recorded.
type Version struct {
	Module   string // version of the main module, for example v0.1.0; "devel" for a build from a working tree
	revision string
	dirty    bool
	goVer    string
}

func (v Version) String() string {
	revision := v.revision
	if v.dirty {
		revision += ", with uncommitted changes"
	}
	return fmt.Sprintf("%s (commit %s) %s %s/%s", v.Module, revision, v.goVer, runtime.GOOS, runtime.GOARCH)
}

// BuildVersion returns the version of this program.
func BuildVersion() Version {
	info, ok := debug.ReadBuildInfo()
	v := versionOf(info, ok)
	if release != "" {
		v.Module, v.revision = release, commit
	}
	return v
}

// versionOf extracts the Version from the results of debug.ReadBuildInfo. If ok is false, the module version and the
// commit are unknown.
func versionOf(info *debug.BuildInfo, ok bool) Version {
	v := Version{Module: unknown, revision: unknown, goVer: runtime.Version()}
	if !ok {
		return v
	}
	v.goVer = info.GoVersion
	switch info.Main.Version {
	case "":
	case "(devel)":
		v.Module = "devel"
	default:
		v.Module = info.Main.Version
	}
	for _, setting := range info.Settings {
		switch setting.Key {
		case "vcs.revision":
			v.revision = setting.Value
		case "vcs.modified":
			v.dirty = setting.Value == "true"
		}
	}
	return v
}
