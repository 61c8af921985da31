package modelserver

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// DefaultPort is the default port of vLLM.
const DefaultPort = 8000

// ErrNoModel is returned by FromArgs, with the port, if the arguments are not those of a model server.
var ErrNoModel = errors.New("the arguments name no model; add --model")

// FromArgs parses vLLM's arguments --model, --served-model-name (one or more names; default: the model)
// and --port, as "--flag value" or "--flag=value". If a flag is repeated, the last one applies. Other
// flags are ignored. The model can also follow the subcommand serve.
func FromArgs(args []string) (o Options, port int, err error) {
	port = DefaultPort
	if i := slices.Index(args, "serve"); i >= 0 && i+1 < len(args) && !strings.HasPrefix(args[i+1], "--") {
		o.Root = args[i+1]
	}
	for i := range args {
		flag, value, inline := strings.Cut(args[i], "=")
		values := []string{value}
		if !inline {
			values = nil
			for j := i + 1; j < len(args) && !strings.HasPrefix(args[j], "--"); j++ {
				values = append(values, args[j])
			}
		}
		switch flag {
		case "--model", "--served-model-name", "--port":
		default:
			continue
		}
		if len(values) == 0 || values[0] == "" {
			return Options{}, 0, fmt.Errorf("%s has no value", flag)
		}
		switch flag {
		case "--model":
			o.Root = values[0]
		case "--served-model-name":
			o.Models = values
		case "--port":
			if port, err = strconv.Atoi(values[0]); err != nil || port < 1 || port > 65535 {
				return Options{}, 0, fmt.Errorf("--port is %q; use a number from 1 to 65535", values[0])
			}
		}
	}
	if len(o.Models) == 0 {
		if o.Root == "" {
			return Options{}, port, ErrNoModel
		}
		o.Models = []string{o.Root}
	}
	return o, port, nil
}

// numberFlag returns the last value of a flag that takes a number.
func numberFlag(args []string, name string, byDefault int) (int, error) {
	n := byDefault
	for i, arg := range args {
		flag, value, inline := strings.Cut(arg, "=")
		if flag != name {
			continue
		}
		if !inline && i+1 < len(args) {
			value = args[i+1]
		}
		var err error
		if n, err = strconv.Atoi(value); err != nil || n < 0 {
			return 0, fmt.Errorf("%s is %q; use a whole number, 0 or more", name, value)
		}
	}
	return n, nil
}
