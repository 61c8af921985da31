package gateway

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/words"
)

// printRanks prints the load on data-parallel ranks. It prints one row per role replica instead of per rank, because a
// large replica has hundreds of ranks.
func printRanks(o *cli.Options, gateways []adminapi.Traffic) {
	table := cli.Table{cli.Cells("MODEL", "GATEWAY", "ENTRY POD", "RANKS", "AVOIDED RANKS", "SEQUENCES OF EACH RANK")}
	for _, g := range gateways {
		for rest := g.Ranks; len(rest) > 0; {
			first := rest[0]
			var sequences, avoided []string
			for ; len(rest) > 0 && rest[0].Model == first.Model && rest[0].Pod == first.Pod; rest = rest[1:] {
				sequences = append(sequences, strconv.Itoa(rest[0].Sequences))
				if rest[0].Avoided {
					avoided = append(avoided, strconv.Itoa(rest[0].Rank))
				}
			}
			if len(avoided) == 0 {
				avoided = []string{"-"}
			}
			table.Add(cli.Cells(words.Printable(first.Model), g.Gateway, words.Printable(first.Pod), strconv.Itoa(len(sequences)), cli.Shorten(avoided, 4), strings.Join(sequences, " "))...)
		}
	}
	printExtraTable(o, table)
}

// withRanks returns the given server addresses of a backend, each followed by the data-parallel ranks that its port
// serves.
func withRanks(b *adminapi.Backend, servers []string) []string {
	servers = slices.Clone(servers)
	for i, server := range servers {
		servers[i] = describeServer(server, b.Ranks[server]...)
	}
	return servers
}

// describeServer formats a server's address with its data-parallel ranks, which must be consecutive.
func describeServer(address string, ranks ...int) string {
	switch len(ranks) {
	case 0:
		return address
	case 1:
		return fmt.Sprintf("%s (rank %d)", address, ranks[0])
	default:
		return fmt.Sprintf("%s (ranks %d-%d)", address, ranks[0], ranks[len(ranks)-1])
	}
}
