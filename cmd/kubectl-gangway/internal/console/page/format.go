package page

import (
	"fmt"
	"html/template"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/modellist"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/metricformat"
	"github.com/gangway-serving/gangway/internal/words"
)

// functions are those of the templates.
var functions = template.FuncMap{
	"grouped":  grouped,
	"countOf":  countOf,
	"sentence": sentence,
	"prose":    prose,
	"tokens":   token.FindAllStringSubmatch,
	"clock":    clock,
	"words":    func(reason any) string { return modellist.HumanizeReason(fmt.Sprint(reason)) },
}

// none stands where nothing was measured.
const none = "–"

// short returns a number with about three digits, such as 12.4k.
func short(n float64) string {
	for _, unit := range []string{"", "k", "M", "B"} {
		if n < 999.5 {
			if n < 0.1 {
				n = math.Round(100*n) / 100
			}
			return strconv.FormatFloat(n, 'g', 3, 64) + unit
		}
		n /= 1000
	}
	return fmt.Sprintf("%.0fT", n)
}

// whole is short for what has no fractions worth reading.
func whole(n float64) string { return short(math.Round(n)) }

// grouped returns a number with a comma after each third digit of its whole part.
func grouped(number any) string {
	text := fmt.Sprint(number)
	digits, _, _ := strings.Cut(text, ".")
	for i := len(digits) - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}

// countOf is words.Count with a grouped number.
func countOf(n int, noun string) string {
	return grouped(n) + " " + words.Plural(n, noun, noun+"s")
}

// percentOf returns a length for an SVG.
func percentOf(part, whole float64) string {
	if whole == 0 {
		return "0%"
	}
	return fmt.Sprintf("%.2f%%", 100*min(part/whole, 1))
}

// roughPercent has no decimals, which would change with each update.
func roughPercent(part, whole float64) string {
	if whole == 0 {
		return none
	}
	return metricformat.Percent(math.Round(100*part/whole), 100)
}

func clock(t time.Time) string { return t.Local().Format(time.TimeOnly) }

// sentence gives a message a capital and a full stop.
func sentence(message string) string {
	letters := []rune(strings.TrimSuffix(message, "."))
	if len(letters) == 0 {
		return ""
	}
	letters[0] = unicode.ToUpper(letters[0])
	return string(letters) + "."
}

// token matches a word of a command, and the space before it. A line should not break at the hyphen of a flag.
var token = regexp.MustCompile(`(\s*)(\S+)`)

// span is a part of a message.
type span struct {
	Text      string
	IsCommand bool
}

// command ends at the next punctuation that a space follows.
var command = regexp.MustCompile(`(kubectl .*?)(?:[,;.] |\.?$)`)

// prose finds the commands in a message, so that they can stand out.
func prose(message string) (spans []span) {
	end := 0
	for _, match := range command.FindAllStringSubmatchIndex(message, -1) {
		spans = append(spans, span{Text: message[end:match[2]]}, span{message[match[2]:match[3]], true})
		end = match[3]
	}
	return append(spans, span{Text: message[end:]})
}
