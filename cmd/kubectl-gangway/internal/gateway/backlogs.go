package gateway

import (
	"fmt"
	"strconv"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/words"
)

// printBacklogs prints the load that each proxy Pod sees on the backend's servers, which it uses to choose among them.
func printBacklogs(o *cli.Options, backend *adminapi.WeightedBackend) {
	table := cli.Table{cli.Cells("DATA PLANE", "SERVER", "SEQUENCES", "PROMPTS AHEAD", "STATE")}
	for _, plane := range backend.DataPlanes {
		for _, b := range plane.Servers {
			ahead := fmt.Sprintf("%.1f KB", float64(b.PromptBytes)/1000)
			server := b.Server
			if b.Rank != nil {
				server = describeServer(b.Server, *b.Rank)
			}
			table.Add(cli.Cells(plane.Pod, words.Printable(server), strconv.Itoa(b.Sequences), ahead, stateOf(b))...)
		}
	}
	if len(table) > 1 {
		fmt.Fprintln(o.Out)
		table.Write(o.Out, 0)
	}
	for _, plane := range backend.DataPlanes {
		if plane.Problem != "" {
			fmt.Fprintln(o.ErrOut, "Warning:", words.Printable(plane.Problem))
		}
	}
}

func stateOf(b adminapi.Backlog) string {
	switch {
	case b.LeastBusy:
		return "least busy"
	case b.PassedOver:
		return "skipped: it failed recently or has no free slot"
	default:
		return "chosen if its prefix cache makes up for the wait"
	}
}
