package main

import (
	"fmt"
	"os"
	"os/exec"
	"runtime"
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

// minimumNode is the oldest major version of Node.js that the tests support. The target need-npm checks the same.
const minimumNode = 26

// networkCapabilities are the bits of CAP_NET_ADMIN and CAP_SYS_ADMIN, see capabilities(7).
const networkCapabilities = 1<<12 | 1<<21

// machine decides which phases can run.
type machine struct {
	system       string
	root         bool
	capabilities uint64
	has          func(program string) bool
	// node is the major version of Node.js, or 0 if it is not installed.
	node int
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
	if version, err := exec.Command("node", "--version").Output(); err == nil {
		_, _ = fmt.Sscanf(string(version), "v%d", &m.node) // Any other output is not from Node.js.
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
	var needs, programs, packages []string
	for _, program := range p.programs {
		hasValkey := program == "redis-server" && m.has("valkey-server")
		switch {
		case program == "npm":
			needs = append(needs, m.missingNode()...)
		case !m.has(program) && !hasValkey:
			programs, packages = append(programs, program), append(packages, prerequisites[program].packages)
		}
	}
	if installs := m.root && m.has("apt-get"); !installs && len(programs) > 0 {
		needs = append(needs, fmt.Sprintf("%s (Debian: sudo apt-get install %s)", strings.Join(programs, ", "), strings.Join(packages, " ")))
	}
	if len(needs) == 0 {
		return ""
	}
	return "needs " + strings.Join(needs, " and ")
}

// missingNode names what the user has to install for npm, if anything.
func (m machine) missingNode() []string {
	switch {
	case m.node > 0 && m.node < minimumNode:
		return []string{fmt.Sprintf("Node.js %d or later instead of %d (https://nodejs.org)", minimumNode, m.node)}
	case m.node == 0 || !m.has("npm"):
		return []string{fmt.Sprintf("Node.js %d or later with npm (https://nodejs.org)", minimumNode)}
	default:
		return nil
	}
}
