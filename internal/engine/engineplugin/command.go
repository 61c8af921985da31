package engineplugin

import (
	"slices"
	"strconv"
	"strings"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

// settings returns all the flags that the server should have, whether or not the user has already written them.
func (s *Server) settings() (settings []engine.Setting) {
	var names []string
	for _, name := range s.ServedNames() {
		// The name must not be parsed as a flag, or expanded as a variable reference.
		if len(names) < s.Engine.MaxNames && !commandline.IsFlag(name) {
			names = append(names, strings.ReplaceAll(name, "$", "$$"))
		}
	}
	if len(names) > 0 {
		settings = append(settings, engine.NewSetting(engine.Required, engine.ServedNameFlag, names...))
	}
	if port := s.Port(); port > 0 {
		settings = append(settings, engine.NewSetting(engine.Optional, engine.PortFlag, strconv.Itoa(int(port))))
	}
	return append(settings, s.Settings()...)
}

// missingFlags returns the flags that the user has not written, as command-line words. The first result holds the flags
// that the plugin can add, and the second holds the required flags that it cannot add. The plugin adds flags only if
// the container runs the engine without a script. It also does not add a flag that a --config file may set, because the
// command line would override the file.
func (s *Server) missingFlags() (added, withheld []string) {
	for _, f := range s.settings() {
		canAdd := s.IsDirect() && (!s.HasConfigFile() || f.Need == engine.PerReplica)
		switch {
		case s.HasSetting(f):
		case canAdd:
			added = append(added, f.Words()...)
		case f.Need != engine.Optional:
			withheld = append(withheld, f.Words()...)
		}
	}
	return added, withheld
}

// Withheld returns the arguments that the engine needs but that the plugin cannot add. It omits arguments that are
// already visible on the command line.
func (s *Server) Withheld() []string {
	if s.IsWorker && s.HasOwnCluster {
		return nil // A Ray worker does not run the engine's command.
	}
	_, withheld := s.missingFlags()
	if s.IsDirect() {
		return withheld
	}
	return append(s.missingModel(), withheld...)
}

func (s *Server) missingModel() []string {
	switch {
	case s.source.WeightsModel == "" || s.WrittenModel() != "":
		return nil
	case s.IsModule():
		return []string{s.Engine.ModelFlag[0] + "=" + engine.Reference(weightsmount.EnvModelPath)}
	default:
		return []string{engine.Reference(weightsmount.EnvModelPath)}
	}
}

// commandLine returns the container's completed command and args. Where possible, the user's args keep their indexes,
// because errors and warnings refer to args by index.
func (s *Server) commandLine() (command, args []string) {
	words, commandLength := slices.Concat(s.Command(), s.Container().Args), len(s.Command())
	start := len(words) - len(s.Arguments().Words)
	if late := s.PositionalModel(); late > 0 {
		// When --served-model-name is present, vLLM accepts a positional model only as the first argument.
		model := words[start+late]
		words = slices.Insert(slices.Delete(words, start+late, start+late+1), start, model)
	}
	model := s.missingModel()
	words = slices.Insert(words, start, model...)
	if start <= commandLength {
		commandLength += len(model)
	}
	added, _ := s.missingFlags()
	return slices.Clone(words[:commandLength]), slices.Concat(words[commandLength:], added)
}
