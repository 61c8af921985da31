package main

import (
	"regexp"
	"strings"
	"testing"
)

func TestEachRouterGetsABarForItsFirstToken(t *testing.T) {
	const output = `9 requests of the trace             Gangway   smg    Gangway ÷ best other
one replica: mean first token, s    1.00      2.00   0.50
one replica: 95th percentile, s     8.00      9.00   0.89
two replicas: mean first token, s   3.00      4.00   0.75
`
	d, err := drawFirstTokens(output)
	if err != nil {
		t.Fatal(err)
	}
	var bars []string
	for _, bar := range regexp.MustCompile(`>(\w+)</text>\n<rect .* width="([\d.]+)"`).FindAllStringSubmatch(d.body.String(), -1) {
		bars = append(bars, bar[1]+" "+bar[2])
	}
	if got, want := strings.Join(bars, ", "), "Gangway 92.5, smg 185.0, Gangway 277.5, smg 370.0"; got != want {
		t.Errorf("the bars are %s, want %s", got, want)
	}
	if _, err := drawFirstTokens(strings.Replace(output, "the trace", "generated chats", 1)); err == nil {
		t.Error("generated traffic is drawn as a trace")
	}
}
