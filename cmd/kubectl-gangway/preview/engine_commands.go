package preview

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

// EngineCommand is the command line that the vllm or sglang plugin gives to a role's entry Pods or worker Pods.
type EngineCommand struct {
	Role string `json:"role"`
	// Pods says which of the role's Pods run the command: "entry" or "workers".
	Pods string `json:"pods"`
	// Command holds the container's command followed by its args. The kubelet expands each $(NAME) later.
	Command []string `json:"command"`
}

// engineCommands returns the command lines that the vllm and sglang plugins produce for a ModelServing. It reads them
// from the revision that the spec resolves to, because an existing revision keeps the commands that it was created
// with.
func engineCommands(s state.Snapshot) (commands []EngineCommand, _ error) {
	source := engineplugin.SourceOf(s.ModelServing)
	if source == nil {
		return nil, nil
	}
	update, _, _, err := revision.Resolve(s.ModelServing, s.Revisions)
	if err != nil {
		return nil, err
	}
	template, err := revision.Decode(update)
	if err != nil {
		return nil, err
	}
	for i := range source.Roles {
		role, _ := template.Role(source.Roles[i].Name)
		add := func(pods string, server *engineplugin.Server, t *workloadv1alpha1.PodTemplateSpec) {
			if server != nil && t != nil && server.Index < len(t.Spec.Containers) {
				c := &t.Spec.Containers[server.Index]
				commands = append(commands, EngineCommand{role.Name, pods, slices.Concat(c.Command, c.Args)})
			}
		}
		entry, worker := source.Servers(&source.Roles[i])
		add("entry", entry, &role.EntryTemplate)
		add("workers", worker, role.WorkerTemplate)
	}
	return commands, nil
}

// maxCommandWidth is the number of columns at which a printed command wraps to the next line.
const maxCommandWidth = 100

func (p *printer) engineCommands(commands []EngineCommand) {
	for _, c := range commands {
		p.line("Command", nil, fmt.Sprintf("%s of role %s", c.Pods, c.Role))
		line := ""
		for _, word := range c.Command {
			if line != "" && len(line)+len(word) > maxCommandWidth {
				p.line("", nil, " "+line)
				line = ""
			}
			line += " " + quoteWord(word)
		}
		p.line("", nil, " "+line)
	}
}

var plainWord = regexp.MustCompile(`^[\w$()=:/.,@%+-]+$`)

// quoteWord quotes an argument if necessary to show where it ends, and escapes control characters so that they do not
// reach the terminal.
func quoteWord(word string) string {
	switch {
	case plainWord.MatchString(word):
		return word
	case strings.ContainsFunc(word, func(r rune) bool { return r == '\'' || !strconv.IsPrint(r) }):
		return strconv.Quote(word)
	default:
		return "'" + word + "'"
	}
}
