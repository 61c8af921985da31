package cli

import (
	"os"

	"github.com/fatih/color"
	"golang.org/x/term"
)

// Styles colors text for a terminal. The zero value returns all text unchanged. Color codes add to a string's length,
// so align the cells of a table before you color them.
type Styles struct{ enabled bool }

// Style returns the styles for o.Out. Colors are enabled if o.Out is a terminal that supports them and NO_COLOR is not
// set.
func (o *Options) Style() Styles {
	return Styles{enabled: IsTerminal(o.Out) && os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb"}
}

// IsTerminal reports whether a stream is a terminal.
func IsTerminal(stream any) bool {
	file, ok := stream.(interface{ Fd() uintptr })
	return ok && term.IsTerminal(int(file.Fd()))
}

// Good colors text green, to show that something is in the desired state.
func (s Styles) Good(text string) string { return s.paint(text, color.FgGreen) }

// Bad colors text red, to show that something requires action.
func (s Styles) Bad(text string) string { return s.paint(text, color.FgRed) }

// Warn colors text yellow, to show that something is temporary or may require action.
func (s Styles) Warn(text string) string { return s.paint(text, color.FgYellow) }

// Dim renders text faintly, which suits secondary details.
func (s Styles) Dim(text string) string { return s.paint(text, color.Faint) }

// Bold renders text in bold, which suits headings and names.
func (s Styles) Bold(text string) string { return s.paint(text, color.Bold) }

func (s Styles) paint(text string, attribute color.Attribute) string {
	if !s.enabled || text == "" {
		return text
	}
	c := color.New(attribute)
	c.EnableColor() // Otherwise the color package decides based on os.Stdout.
	return c.Sprint(text)
}
