package download

import (
	_ "embed" // For the script.
	"slices"
	"strings"
)

// packed has a line that identifies the sources, and a line with the modules of the folder script, as pack.py has shortened
// and compressed them. It is a file of the repository, so its bytes depend on no version of Go.
//
//go:embed packed.txt
var packed string

// script returns the program of a download. A container gets nothing from Gangway but its command, which each Pod repeats
// in etcd. So the program is packed, in a way that needs nothing but what huggingface_hub needs too.
func script() string {
	_, modules, _ := strings.Cut(strings.TrimSpace(packed), "\n")
	return `import base64,zlib
s=zlib.decompress(base64.b85decode('` + modules + `'.translate({46:36,44:38,58:60,47:62}))).decode()
exec(compile(s,'download','exec'))
main(s)`
}

// HasCurrentScript reports whether a command has the script of this release.
func HasCurrentScript(command []string) bool { return slices.Contains(command, script()) }
