package main

import (
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
)

// squidWithTLS is a program that only a squid which can open TLS has.
const squidWithTLS = "/usr/lib/squid/security_file_certgen"

// prerequisites has, for each program, its Debian packages and the target that installs them.
var prerequisites = map[string]struct{ packages, target string }{
	"chromium":        {"chromium", "need-chromium"},
	"docker-registry": {"docker-registry", "need-registry"},
	"gcc":             {"gcc libc6-dev", "need-gcc"},
	"git":             {"git", "need-git"},
	"ip":              {"iproute2", "need-iproute"},
	"nginx":           {"nginx", "need-nginx"},
	"npm":             {"", "need-npm"}, // Debian's Node.js is too old.
	"prometheus":      {"prometheus", "need-prometheus"},
	"python3":         {"python3", "need-python"},
	"redis-server":    {"redis-server", "need-redis"},
	squidWithTLS:      {"squid-openssl", "need-squid"},
}

// networkCapabilities are the bits of CAP_NET_ADMIN and CAP_SYS_ADMIN, see capabilities(7).
const networkCapabilities = 1<<12 | 1<<21

// machine decides which phases can run.
type machine struct {
	system       string
	root         bool
	capabilities uint64
	has          func(program string) bool
}

func thisMachine() machine {
	m := machine{system: runtime.GOOS, root: os.Geteuid() == 0, has: func(program string) bool {
		_, err := exec.LookPath(program)
		return err == nil
	}}
	if status, err := os.ReadFile("/proc/self/status"); err == nil {
		_, value, _ := strings.Cut(string(status), "CapEff:")
		_, _ = fmt.Sscanf(value, "%x", &m.capabilities) // Without the line there are none.
	}
	return m
}

// unsupported returns why a phase cannot run whatever is installed, or "".
func (m machine) unsupported(p phase) string {
	switch {
	case len(p.clusters) > 0 && m.system != "linux":
		return "requires Linux, and this is " + m.system
	case p.network && !m.root:
		return "requires root, to add network addresses"
	case p.network && m.capabilities&networkCapabilities != networkCapabilities:
		return "requires CAP_NET_ADMIN and CAP_SYS_ADMIN, to add network addresses"
	default:
		return ""
	}
}

// missing names the programs of a phase that hack/need.sh would neither find nor install, or returns "".
func (m machine) missing(p phase) string {
	if slices.Contains(p.programs, "npm") && !m.has("npm") {
		return "needs Node.js 26 with npm (https://nodejs.org)"
	}
	var programs, packages []string
	for _, program := range p.programs {
		hasValkey := program == "redis-server" && m.has("valkey-server")
		if !m.has(program) && !hasValkey {
			programs, packages = append(programs, program), append(packages, prerequisites[program].packages)
		}
	}
	if installs := m.root && m.has("apt-get"); installs || len(programs) == 0 {
		return ""
	}
	return fmt.Sprintf("needs %s (Debian: sudo apt-get install %s)", strings.Join(programs, ", "), strings.Join(packages, " "))
}
