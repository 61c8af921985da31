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

// functions are the helper functions that the HTML templates can call.
var functions = template.FuncMap{
	"grouped":  grouped,
	"countOf":  countOf,
	"sentence": sentence,
	"prose":    prose,
	"tokens":   token.FindAllStringSubmatch,
	"clock":    clock,
	"words":    func(reason any) string { return modellist.HumanizeReason(fmt.Sprint(reason)) },
}

// none is the placeholder that is shown for a value that was not measured.
const none = "–"

// short formats a number with about three significant digits and a suffix, such as 12.4k.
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

// whole rounds n to an integer and formats it like short. It suits values whose fractions are not worth showing.
func whole(n float64) string { return short(math.Round(n)) }

// grouped formats a number with commas as thousands separators.
func grouped(number any) string {
	text := fmt.Sprint(number)
	digits, _, _ := strings.Cut(text, ".")
	for i := len(digits) - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}

// countOf formats a count with thousands separators, followed by the noun in singular or plural, such as "1,200 GPUs".
func countOf(n int, noun string) string {
	return grouped(n) + " " + words.Plural(n, noun, noun+"s")
}

// percentOf formats part/whole as a percentage of at most 100%, for use as an SVG length.
func percentOf(part, whole float64) string {
	if whole == 0 {
		return "0%"
	}
	return fmt.Sprintf("%.2f%%", 100*min(part/whole, 1))
}

// roughPercent formats part/whole as a percentage. It omits decimals, because they would change with every refresh.
func roughPercent(part, whole float64) string {
	if whole == 0 {
		return none
	}
	return metricformat.Percent(math.Round(100*part/whole), 100)
}

func clock(t time.Time) string { return t.Local().Format(time.TimeOnly) }

// sentence capitalizes a message and ends it with a full stop.
func sentence(message string) string {
	letters := []rune(strings.TrimSuffix(message, "."))
	if len(letters) == 0 {
		return ""
	}
	letters[0] = unicode.ToUpper(letters[0])
	return string(letters) + "."
}

// token matches one word of a command, and the whitespace before it. The templates use it to keep each word together,
// so that a line does not break at a flag's hyphen.
var token = regexp.MustCompile(`(\s*)(\S+)`)

// span is a part of a message: either plain text or a kubectl command.
type span struct {
	Text      string
	IsCommand bool
}

// command matches a kubectl command inside a message. The command ends at the next punctuation mark that is followed by
// a space, or at the end of the message.
var command = regexp.MustCompile(`(kubectl .*?)(?:[,;.] |\.?$)`)

// prose splits a message into plain text and kubectl commands, so that the page can highlight the commands.
func prose(message string) (spans []span) {
	end := 0
	for _, match := range command.FindAllStringSubmatchIndex(message, -1) {
		spans = append(spans, span{Text: message[end:match[2]]}, span{message[match[2]:match[3]], true})
		end = match[3]
	}
	return append(spans, span{Text: message[end:]})
}
