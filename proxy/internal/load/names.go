package load

import (
	"math"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// names counts sequences by the model or adapter name that they ask for (Weight.RestrictedTo). It is empty while all
// servers serve the same names.
type names struct {
	byName map[string]*nameLoad
	// others smooths the count of the sequences that any server can serve.
	others demand.Smoother
}

type nameLoad struct {
	// present counts the sequences for this name that are open or waiting.
	present  gauge
	unserved int
	smoother demand.Smoother
}

func (n *names) of(name string) *nameLoad {
	if n.byName[name] == nil {
		if n.byName == nil {
			n.byName = map[string]*nameLoad{}
		}
		n.byName[name] = &nameLoad{}
	}
	return n.byName[name]
}

// count adds a Work's sequences to the total for its name, or subtracts them if sign is -1. A prefill call is not
// counted, because its request is also counted on a decode server.
func (n *names) count(w *Work, sign int, now time.Time) {
	if w.weight.RestrictedTo == "" {
		return
	}
	if s := w.location(); w.waiting || w.buffered || s != nil && s.role == demand.Main {
		n.of(w.weight.RestrictedTo).present.add(sign*(w.weight.Sequences+w.weight.LaterSequences), now)
	}
}

func (n *names) countUnserved(r unservedRequest, sign int) {
	if r.restrictedTo != "" {
		n.of(r.restrictedTo).unserved += sign * r.sequences
	}
}

// sample returns the load by model name, for demand.Load.ByName. The whole argument covers all sequences of the period,
// and the reported argument is their smoothed number. The counts argument covers all unserved sequences, only some of
// which are included in the whole argument.
//
// Each name gets a proportional part of the reported number. Numbers that are smoothed separately would not add up, and
// the autoscaler would mistake the difference for requests that any replica can serve.
func (n *names) sample(whole demand.Sample, reported int, counts unservedSum, p period) map[string]int {
	if len(n.byName) == 0 {
		return nil
	}
	countedPart := whole.TurnedAway / float64(max(1, counts.rejected+counts.fellBack))
	others := whole.Open + whole.Waiting + whole.TurnedAway
	levels, sum := map[string]int{}, 0
	for name, l := range n.byName {
		sequences := l.present.mean(p) + countedPart*float64(l.unserved)
		others -= sequences
		level := l.smoother.Add(demand.Sample{Open: sequences}).Open
		if level > 0 {
			levels[name], sum = level, sum+level
		} else if sequences == 0 && l.present.value == 0 && l.unserved == 0 {
			delete(n.byName, name)
		}
	}
	sum += n.others.Add(demand.Sample{Open: max(0, others)}).Open
	if len(n.byName) == 0 {
		*n = names{}
	}
	if len(levels) == 0 || reported == 0 {
		return nil
	}
	for name, level := range levels {
		levels[name] = int(math.Round(float64(reported) * float64(level) / float64(sum)))
	}
	return levels
}
