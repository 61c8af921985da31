package modelserver

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/internal/testing/enginerecordings"
	"github.com/gangway-serving/gangway/plan/names"
)

// Environment variables of a Container, see the package documentation.
const (
	EnvStartDelay    = "MODELSERVER_START_DELAY"
	EnvStopDelay     = "MODELSERVER_STOP_DELAY"
	EnvTokenInterval = "MODELSERVER_TOKEN_INTERVAL"
	EnvExitCode      = "MODELSERVER_EXIT_CODE"
	EnvStateDir      = "MODELSERVER_STATE_DIR"
)

// envVersion is the version of vLLM whose manners the Container has, as in the tag of an image. Default: the latest.
const envVersion = "MODELSERVER_VERSION"

// before018 matches the versions that have no shutdownFlag, and whose streams hang after SIGTERM.
var before018 = regexp.MustCompile(`^v?0\.(1[0-7]|[0-9])\.`)

// watchdogDelay is how long vLLM's API server can outlive its engine.
var watchdogDelay = 5 * time.Second

// stateFile in EnvStateDir has the variables of the last POST /crash.
const stateFile = "environment.json"

// Container is a model server that is the process of a container.
type Container struct {
	// Port is the port to listen on.
	Port int
	// Log gets the bodies of POST /log.
	Log io.Writer

	options               Options
	getenv                func(string) string
	startDelay, stopDelay time.Duration
	exitCode              int
	shutdownTimeout       time.Duration
	masterPort            int
	worker                bool
	// workers is the number of those that an entry Pod waits for.
	workers        int
	hangsAtSIGTERM bool
	engine         *engine
	// exited receives the first reason to end the process.
	exited chan exit
}

// exit is the result of Serve.
type exit struct {
	code int
	err  error
}

// NewContainer returns the Container for the arguments and the environment of a process.
func NewContainer(args []string, getenv func(string) string) (*Container, error) {
	o, port, err := FromArgs(args)
	idle := errors.Is(err, ErrNoModel)
	if idle {
		o.Models, err = []string{"none"}, nil
	}
	if err != nil {
		return nil, err
	}
	state, err := readState(getenv(EnvStateDir))
	if err != nil {
		return nil, err
	}
	c := &Container{Log: os.Stdout, Port: port, options: o, engine: newEngine(), exited: make(chan exit, 1)}
	c.getenv = func(name string) string {
		if state.Has(name) {
			return state.Get(name)
		}
		return getenv(name)
	}
	c.hangsAtSIGTERM = before018.MatchString(getenv(envVersion))
	if c.hangsAtSIGTERM {
		c.engine.version = enginerecordings.OldVLLM
	}
	if err := checkFlags(args, !c.hangsAtSIGTERM); err != nil && !idle {
		return nil, err
	}
	c.options.ServedBy = getenv("HOSTNAME")
	c.options.failsChats = getenv("MODELSERVER_FAIL_CHATS") == "1"
	c.options.hasCache = getenv("MODELSERVER_CACHE") == "1"
	for name, d := range map[string]*time.Duration{
		EnvStartDelay: &c.startDelay, EnvStopDelay: &c.stopDelay, EnvTokenInterval: &c.options.TokenInterval,
	} {
		if v := c.getenv(name); v != "" {
			if *d, err = time.ParseDuration(v); err != nil {
				return nil, fmt.Errorf("%s is %q; use a duration, for example 5s", name, v)
			}
		}
	}
	if v := c.getenv(EnvExitCode); v != "" {
		if c.exitCode, err = parseExitCode(v); err != nil {
			return nil, fmt.Errorf("%s is %w", EnvExitCode, err)
		}
	}
	seconds, err := numberFlag(args, shutdownFlag, 0)
	if err != nil {
		return nil, err
	}
	c.shutdownTimeout = time.Duration(seconds) * time.Second
	if c.masterPort, err = numberFlag(args, "--master-port", defaultMasterPort); err != nil {
		return nil, err
	}
	// Only the Pods of a ModelServing have these variables.
	index, _ := strconv.Atoi(getenv(names.EnvWorkerIndex))
	size, _ := strconv.Atoi(getenv(names.EnvGroupSize))
	c.worker = index > 0
	if !c.worker && !idle && size > 1 {
		c.workers = size - 1
	}
	return c, nil
}

func parseExitCode(s string) (int, error) {
	code, err := strconv.Atoi(s)
	if err != nil || code < 1 || code > 255 {
		return 0, fmt.Errorf("%q; use a number from 1 to 255", s)
	}
	return code, nil
}

func readState(dir string) (url.Values, error) {
	if dir == "" {
		return nil, nil
	}
	b, err := os.ReadFile(filepath.Join(dir, stateFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	var state url.Values
	if err == nil {
		err = json.Unmarshal(b, &state)
	}
	if err != nil {
		return nil, fmt.Errorf("read the variables of the last crash: %w", err)
	}
	return state, nil
}

// Serve serves requests at the address of l until ctx is done, which stands for SIGTERM. It returns the exit code of the
// process. While the model loads, l is closed: vLLM refuses connections until then.
func (c *Container) Serve(ctx context.Context, l net.Listener) (exitCode int, err error) {
	defer l.Close() //nolint:errcheck // The server may have closed it.
	if c.exitCode != 0 {
		return c.exitCode, nil
	}
	var tasks sync.WaitGroup
	defer tasks.Wait()
	running, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	if c.worker {
		go c.joinEntry(running)
	}
	joined := make(chan struct{}, c.workers)
	if c.workers > 0 {
		host, _, _ := net.SplitHostPort(l.Addr().String())
		stop, err := c.acceptWorkers(host, joined)
		if err != nil {
			return 1, err
		}
		defer stop()
	}
	server := &http.Server{Handler: c.handler(), ReadHeaderTimeout: 10 * time.Second}
	defer server.Close() //nolint:errcheck // The process exits.
	tasks.Go(func() {
		if err := c.loadAndServe(running, server, l, joined); !errors.Is(err, http.ErrServerClosed) {
			c.exit(1, fmt.Errorf("serve: %w", err))
		}
	})
	defer context.AfterFunc(ctx, func() { c.shutDown(running, server) })()
	defer context.AfterFunc(c.engine.dead, func() { c.watchdog(running) })()
	result := <-c.exited
	return result.code, result.err
}

func (c *Container) loadAndServe(ctx context.Context, server *http.Server, l net.Listener, joined <-chan struct{}) error {
	if c.startDelay == 0 && c.workers == 0 {
		return server.Serve(l)
	}
	_ = l.Close() // It fails only if Serve has closed it.
	sleep(ctx, c.startDelay)
	for range c.workers {
		select {
		case <-ctx.Done():
		case <-joined:
		}
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	l, err := net.Listen("tcp", l.Addr().String())
	if err != nil {
		return err
	}
	return server.Serve(l)
}

// shutDown handles SIGTERM.
func (c *Container) shutDown(ctx context.Context, server *http.Server) {
	sleep(ctx, c.stopDelay)
	if c.hangsAtSIGTERM {
		// These versions stop the engine first, and then wait for the requests that it will never complete.
		c.engine.freeze()
	} else {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, c.shutdownTimeout)
		defer cancel()
		c.engine.stop(ctx)
	}
	_ = server.Shutdown(ctx) // Serve cuts the requests that are still open.
	c.exit(0, nil)
}

// watchdog handles the death of the engine. vLLM's exit code does not show it.
func (c *Container) watchdog(ctx context.Context) {
	if c.getenv("VLLM_KEEP_ALIVE_ON_ENGINE_DEATH") != "1" {
		sleep(ctx, watchdogDelay)
		c.exit(0, errEngineDead)
	}
}

// sleep ends early when ctx is done.
func sleep(ctx context.Context, d time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
}

// Kill ends Serve as SIGKILL ends a process.
func (c *Container) Kill() { c.exit(137, nil) }

func (c *Container) exit(code int, err error) {
	select {
	case c.exited <- exit{code, err}:
	default: // It is already exiting.
	}
}

func (c *Container) handler() http.Handler {
	mux := http.NewServeMux()
	mux.Handle("/", newHandler(c.options, c.engine))
	mux.HandleFunc("POST /crash", c.handleCrash)
	mux.HandleFunc("POST /log", func(_ http.ResponseWriter, r *http.Request) { _, _ = io.Copy(c.Log, r.Body) })
	mux.HandleFunc("GET /resolve", handleResolve)
	mux.HandleFunc("GET /env", c.handleEnv)
	return mux
}

func (c *Container) handleCrash(w http.ResponseWriter, r *http.Request) {
	next, code := r.URL.Query(), 1
	if v := next.Get("code"); v != "" {
		var err error
		if code, err = parseExitCode(v); err != nil {
			writeError(w, http.StatusBadRequest, "code", "code is %v", err)
			return
		}
	}
	next.Del("code")
	if len(next) > 0 {
		if err := c.writeState(next); err != nil {
			writeError(w, http.StatusInternalServerError, "", "%v", err)
			return
		}
	}
	// The client must receive the response before the process exits.
	w.Header().Set("Content-Length", "0")
	if err := http.NewResponseController(w).Flush(); err != nil {
		return
	}
	c.exit(code, nil)
}

func (c *Container) writeState(next url.Values) error {
	dir := c.getenv(EnvStateDir)
	if dir == "" {
		return fmt.Errorf("%s is not set; mount a volume, and set the variable to its path", EnvStateDir)
	}
	b, err := json.Marshal(next)
	if err != nil {
		return fmt.Errorf("encode the variables: %w", err)
	}
	if err := os.WriteFile(filepath.Join(dir, stateFile), b, 0o600); err != nil {
		return fmt.Errorf("write the variables: %w", err)
	}
	return nil
}

func handleResolve(w http.ResponseWriter, r *http.Request) {
	addresses, err := net.DefaultResolver.LookupHost(r.Context(), r.URL.Query().Get("host"))
	if err != nil {
		writeError(w, http.StatusBadGateway, "host", "%v", err)
		return
	}
	writeJSON(w, http.StatusOK, addresses)
}

func (c *Container) handleEnv(w http.ResponseWriter, r *http.Request) {
	name := r.URL.Query().Get("name")
	value := c.getenv(name)
	if value == "" {
		writeError(w, http.StatusNotFound, "name", "the environment variable %q is not set", name)
		return
	}
	_, _ = w.Write([]byte(value)) // The client has disconnected.
}
