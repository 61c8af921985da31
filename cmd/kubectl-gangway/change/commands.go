// Package change implements the commands that show a model's revisions and change the model: history, diff, undo,
// restart, pause, resume and scale. Every change is one that kubectl patch or kubectl delete could make, so the
// cluster's webhooks and permissions apply to it.
package change

import (
	"errors"

	"github.com/spf13/cobra"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
)

// NewCommands returns the history, diff, undo, restart, pause, resume and scale commands.
func NewCommands(o *cli.Options) []*cobra.Command {
	return []*cobra.Command{newHistory(o), newDiff(o), newUndo(o), newRestart(o), newPause(o), newResume(o), newScale(o)}
}

var errOnlyModelServings = errors.New("--group and --role apply only to ModelServings")
