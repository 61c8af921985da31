package console

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"net"
	"net/http"
	"time"

	"github.com/pkg/browser"
	"github.com/spf13/cobra"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/adminclient"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/localauth"
)

const long = `Start a local web console that shows your models, including their problems, traffic, rollouts, and usage. You can also chat
with each model. The console is read-only, uses the permissions in your kubeconfig, and runs until you interrupt it.

The console shows all namespaces if you have permission to list their models, and otherwise only your own namespace.
The command prints a URL that includes the access token for the console.`

type flags struct {
	connection adminclient.Connection
	port       int
	noBrowser  bool
}

// NewCommand returns the kubectl gangway console command.
func NewCommand(o *cli.Options) *cobra.Command {
	var f flags
	cmd := &cobra.Command{
		Use:   "console",
		Short: "Open a web console to monitor models and chat with them",
		Long:  long,
		Example: `  kubectl gangway console

  # Run on a remote machine that you reach with ssh -L 8800:127.0.0.1:8800
  kubectl gangway console --no-browser --port=8800`,
		Args:              cli.Arguments(0),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE:              func(cmd *cobra.Command, _ []string) error { return f.run(cmd.Context(), o) },
	}
	cmd.Flags().IntVar(&f.port, "port", 0, "Port to listen on at 127.0.0.1. Default: any free port.")
	cmd.Flags().BoolVar(&f.noBrowser, "no-browser", false, "Print the URL without opening a browser.")
	f.connection.AddFlags(cmd.Flags())
	return cmd
}

func (f *flags) run(ctx context.Context, o *cli.Options) error {
	if f.port < 0 || f.port > math.MaxUint16 {
		return fmt.Errorf("--port=%d is invalid: use a number up to %d, or omit the flag to use a free port", f.port, math.MaxUint16)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	views, err := start(ctx, o, f.connection)
	if ctx.Err() != nil {
		return nil
	}
	if err != nil {
		return err
	}
	listener, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: f.port})
	if err != nil {
		return fmt.Errorf("--port=%d cannot be used: %w; choose another port, or omit the flag to use a free port", f.port, err)
	}
	g := localauth.New(listener.Addr().(*net.TCPAddr))
	server := &http.Server{Handler: protect(g, views), ReadHeaderTimeout: 10 * time.Second, IdleTimeout: time.Minute}
	context.AfterFunc(ctx, func() { server.Close() })

	fmt.Fprintln(o.ErrOut, "The console runs until you press Ctrl-C. Anyone on this machine who has this URL can see what you see:")
	fmt.Fprintln(o.Out, g.URL())
	if !f.noBrowser {
		go openBrowser(g.OneTimeURL(), o.ErrOut) // Some browser commands block until the browser is closed.
	}
	if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

func openBrowser(address string, notes io.Writer) {
	browser.Stdout, browser.Stderr = io.Discard, io.Discard
	if browser.OpenURL(address) != nil {
		fmt.Fprintln(notes, "note: could not open a browser, so open the URL yourself")
	}
}
