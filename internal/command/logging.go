package command

import (
	"flag"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/go-logr/logr"
	"github.com/go-logr/zapr"
	"github.com/spf13/pflag"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/klog/v2"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"
	ctrlzap "sigs.k8s.io/controller-runtime/pkg/log/zap"
)

const (
	formatJSON    = "json"
	formatConsole = "console"
	// mostVerbose is the highest V level that the Kubernetes libraries use.
	mostVerbose = 10
)

var logFormats = []string{formatJSON, formatConsole}

// Logging holds the values of the --log-level and --log-format flags.
type Logging struct{ Level, Format string }

// DefaultLogging returns the default logging options, which are JSON output at the info level.
func DefaultLogging() Logging { return Logging{Level: "info", Format: formatJSON} }

// AddFlags registers the --log-level and --log-format flags.
func (l *Logging) AddFlags(fs *pflag.FlagSet) {
	fs.StringVar(&l.Level, "log-level", l.Level,
		"The log `level`: error, warn, info, debug, or a number from 0 (same as info) to 10 (most verbose).")
	fs.StringVar(&l.Format, "log-format", l.Format,
		"The log `format`. json: one object per line. console: text.")
}

// Validate returns an error for each invalid logging option.
func (l Logging) Validate() field.ErrorList {
	var errs field.ErrorList
	if _, err := verbosity(l.Level); err != nil {
		errs = append(errs, Invalid("log-level", l.Level, err.Error()))
	}
	if !slices.Contains(logFormats, l.Format) {
		errs = append(errs, Invalid("log-format", l.Format, "must be one of "+strings.Join(logFormats, ", ")))
	}
	return errs
}

// verbosity converts a value of --log-level to a zap level. logr's V(n) corresponds to zap's level -n.
func verbosity(level string) (zapcore.Level, error) {
	switch level {
	case "error":
		return zapcore.ErrorLevel, nil
	case "warn":
		return zapcore.WarnLevel, nil
	case "info":
		return zapcore.InfoLevel, nil
	case "debug":
		return zapcore.DebugLevel, nil
	}
	n, err := strconv.Atoi(level)
	if err != nil || n < 0 || n > mostVerbose {
		return 0, fmt.Errorf("must be error, warn, info, debug, or a number from 0 to %d", mostVerbose)
	}
	return zapcore.Level(-n), nil
}

// SetUp creates one zap logger for the program and for its libraries: controller-runtime, client-go (which uses klog)
// and net/http (which uses log).
func (l Logging) SetUp(w io.Writer) (logr.Logger, error) {
	level, err := verbosity(l.Level)
	if err != nil {
		return logr.Logger{}, err
	}
	readable := func(c *zapcore.EncoderConfig) { c.EncodeTime = zapcore.RFC3339NanoTimeEncoder }
	format := ctrlzap.JSONEncoder(readable)
	if l.Format == formatConsole {
		format = ctrlzap.ConsoleEncoder(readable)
	}
	raw := ctrlzap.NewRaw(ctrlzap.WriteTo(w), ctrlzap.Level(level), format, ctrlzap.StacktraceLevel(zapcore.DPanicLevel))
	if _, err := zap.RedirectStdLogAt(raw.Named("log"), zapcore.InfoLevel); err != nil {
		return logr.Logger{}, fmt.Errorf("redirect the standard logger: %w", err)
	}
	logger := zapr.NewLogger(raw)
	ctrllog.SetLogger(logger)
	klog.SetLoggerWithOptions(logger.WithName("client-go"), klog.ContextualLogger(true))
	// klog applies its own verbosity filter first, so its level must be set too.
	flags := flag.NewFlagSet("klog", flag.ContinueOnError)
	klog.InitFlags(flags)
	if err := flags.Set("v", strconv.Itoa(max(0, -int(level)))); err != nil {
		return logr.Logger{}, fmt.Errorf("set the level of klog: %w", err)
	}
	return logger, nil
}
