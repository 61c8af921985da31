package modelserver

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"
)

// flags are the long flags of the tested vLLM, without the forms that begin with --no-. A test in e2e/engines writes them.
//
//go:embed flags.txt
var flags string

// shutdownFlag came with vLLM 0.18.
const shutdownFlag = "--shutdown-timeout"

// checkFlags returns vLLM's error for flags that it does not have. The arguments of other programs are not checked.
func checkFlags(args []string, hasShutdownFlag bool) error {
	start := slices.IndexFunc(args, func(arg string) bool { return arg == "serve" || strings.HasSuffix(arg, ".api_server") })
	if start < 0 && len(args) > 0 && !strings.HasPrefix(args[0], "-") {
		return nil
	}
	known := strings.Fields(flags)
	if !hasShutdownFlag {
		known = slices.DeleteFunc(known, func(flag string) bool { return flag == shutdownFlag })
	}
	var unknown []string
	for _, arg := range args[start+1:] {
		if strings.HasPrefix(arg, "--") && !isFlag(arg, known) {
			unknown = append(unknown, arg)
		}
	}
	if len(unknown) > 0 {
		return fmt.Errorf("vllm: error: unrecognized arguments: %s", strings.Join(unknown, " "))
	}
	return nil
}

// isFlag accepts what vLLM does: underscores, a key of a JSON value after a dot, and an abbreviation of a single flag.
func isFlag(arg string, known []string) bool {
	name, _, _ := strings.Cut(arg, "=")
	name, _, _ = strings.Cut(name, ".")
	name = strings.Replace(strings.ReplaceAll(name, "_", "-"), "--no-", "--", 1)
	completions := slices.DeleteFunc(slices.Clone(known), func(flag string) bool { return !strings.HasPrefix(flag, name) })
	return len(completions) == 1 || slices.Contains(completions, name)
}
