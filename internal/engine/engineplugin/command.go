package engineplugin

import (
	"slices"
	"strconv"
	"strings"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

// settings returns all flags that the server should have, whether or not the user has written them.
func (s *Server) settings() (settings []engine.Setting) {
	var names []string
	for _, name := range s.ServedNames() {
		// A name must turn neither into a flag nor into the value of a variable.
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

// missingFlags returns the words of the flags that the user has not written. The command line overrides a file of --config, so
// a flag that the file may have is withheld.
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

// Withheld returns the arguments that the engine needs, that the command line does not show, and that the plugin cannot add.
func (s *Server) Withheld() []string {
	if s.IsWorker && s.HasOwnCluster {
		return nil // A worker of Ray does not call the engine.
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

// commandLine returns the completed command and args. Where it can, it keeps the user's args at their indexes, which errors
// and warnings name.
func (s *Server) commandLine() (command, args []string) {
	words, commandLength := slices.Concat(s.Command(), s.Container().Args), len(s.Command())
	start := len(words) - len(s.Arguments().Words)
	if late := s.PositionalModel(); late > 0 {
		// Beside --served-model-name, vLLM takes the model only as the first argument.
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
