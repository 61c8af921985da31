package teams_test

import (
	"flag"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"
)

var seeds = flag.Uint64("seeds", 24, "the number of random sequences")

var (
	// The first host covers all others.
	specHosts    = []string{"*.test", "*.ai.test", "llm.ai.test", "llm.ai.test", "other.ai.test"}
	requestHosts = []string{"llm.ai.test", "other.ai.test", "third.ai.test", "far.test"}
	modelNames   = []string{"qwen", "llama", "chat", "sql"}
)

// unlisted is a model that only a default gets.
const unlisted = "unlisted"

// sequence has random changes of two teams. A team is its namespace.
type sequence struct {
	*world
	a, b string
	// aOwnsAll: A has been on the widest host from the start, so that it needs no permission of B. Otherwise B withdraws
	// none, since that is its right.
	aOwnsAll bool
	// invited: A has allowed B, or may be its guest. Then B can list a name that a default of A has got.
	invited bool
}

func pick[T any](s *sequence, from ...T) T { return from[s.rng.IntN(len(from))] }

// change deletes, creates or changes one object of a team.
func (s *sequence) change(team string) {
	s.now = s.now.Add(pick(s, 0, 0, time.Second, time.Hour))
	id, host, other := fmt.Sprint(team, "/m", s.rng.IntN(3)), pick(s, specHosts...), s.a
	allows := s.rng.IntN(3) > 0
	if team == s.a {
		other, allows = s.b, s.rng.IntN(2) == 0
		s.invited = s.invited || allows
	}
	m := s.find(id)
	if m != nil && s.rng.IntN(4) == 0 {
		s.delete(id)
		return
	}
	if m != nil {
		in := m.input()
		host = pick(s, host, in.Ref.Host, in.Ref.Host, in.Ref.Host)
		allows = allows || team == s.b && !s.aOwnsAll && len(in.AllowedNamespaces) > 0
	}
	fields := []string{"paths: " + pick(s, "null", "null", "[/v1]", "["+chat+"]")}
	if allows {
		fields = append(fields, "allowedNamespaces: ["+other+"]")
	}
	names := slices.Clone(modelNames)
	s.rng.Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })
	if models := pick(s, 0, 1, 1, 2); models > 0 {
		fields = append(fields, fmt.Sprintf("models: [%s], aliases: [%s]", strings.Join(names[:models], ","), pick(s, "", names[3])))
	}
	s.apply(id, host, strings.Join(fields, ", "))
}

// somePasses plans a few models, and restarts the manager in the middle of some.
func (s *sequence) somePasses() {
	for range min(len(s.models), s.rng.IntN(4)) {
		s.pass(pick(s, s.models...), s.rng.IntN(3) == 0)
	}
}

// served returns where the requests go that an object of the team lists, or gets as a default and keeps from others.
func (s *sequence) served(team string) map[request]answer {
	all := map[request]answer{}
	for _, host := range requestHosts {
		for _, name := range append([]string{unlisted}, modelNames...) {
			for _, path := range []string{chat, "/tokenize"} {
				r := request{host, path, name}
				got := s.send(r)
				if strings.HasPrefix(got.object, team+"/") && (name == unlisted || !s.invited || slices.Contains(s.find(got.object).input().Models, name)) {
					all[r] = got
				}
			}
		}
	}
	return all
}

// keep runs steps, and checks after each pass that the requests stay where they are.
func (s *sequence) keep(before map[request]answer, same func(before, now answer) bool, steps func()) {
	outer := s.afterPass
	s.afterPass = func() {
		outer()
		for r, want := range before {
			if got := s.send(r); !same(want, got) {
				s.failf("%v went to %v, and now goes to %v", r, want, got)
			}
		}
	}
	steps()
	s.settle()
	s.afterPass = outer
}

func unchanged(before, now answer) bool { return before == now }

func sameTeam(before, now answer) bool {
	team, _, _ := strings.Cut(before.object, "/")
	return strings.HasPrefix(now.object, team+"/")
}

func (s *sequence) changesOfB() {
	for range 1 + s.rng.IntN(3) {
		s.change(s.b)
		s.somePasses()
	}
}

// listed leaves out what defaults get only because nobody lists it.
func (s *sequence) listed(all map[request]answer) map[request]answer {
	maps.DeleteFunc(all, func(r request, got answer) bool {
		return r.model != unlisted && len(s.find(got.object).input().Models) == 0
	})
	return all
}

func (s *sequence) step() {
	switch s.rng.IntN(10) {
	case 0, 1, 2:
		s.change(s.a)
		s.settle()
	case 3:
		// The manager stops between the route and the status of a new model of A.
		id := fmt.Sprint(s.a, "/new", len(s.log))
		s.apply(id, pick(s, specHosts...), "models: ["+pick(s, modelNames...)+"]")
		s.pass(s.find(id), true)
		s.keep(s.served(s.a), sameTeam, s.changesOfB)
		s.delete(id)
		s.settle()
	case 4:
		// When A deletes an object, all others keep what they serve.
		id := fmt.Sprint(s.a, "/m", s.rng.IntN(3))
		before := s.listed(s.served(pick(s, s.a, s.b)))
		maps.DeleteFunc(before, func(_ request, got answer) bool { return got.object == id })
		s.keep(before, sameTeam, func() { s.delete(id) })
	case 5:
		s.keep(s.served(pick(s, s.a, s.b)), unchanged, s.forgetRecords)
		s.aOwnsAll, s.invited = false, true // An earlier release did not say who owns a narrower host.
	default:
		// What A waits for can come free, and go to it instead of its default.
		s.keep(s.listed(s.served(s.a)), unchanged, func() { s.keep(s.served(s.a), sameTeam, s.changesOfB) })
	}
}

func TestNoChangeOfOneTeamTakesRequestsOfAnother(t *testing.T) {
	for seed := range *seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			s := &sequence{world: newWorld(t, seed, []string{"", "", "*.ai.test", "llm.ai.test"}[seed%4]), a: "a", b: "b", invited: true}
			if s.rng.IntN(2) == 0 {
				s.a = "z" // With equal timestamps, the namespace decides the order.
			}
			if s.aOwnsAll = s.rng.IntN(2) == 0; s.aOwnsAll {
				s.invited = s.rng.IntN(2) == 0
				s.add(s.a+"/first", specHosts[0], "models: [first]"+map[bool]string{true: ", allowedNamespaces: [b]"}[s.invited])
			}
			for range 25 {
				s.step()
			}
		})
	}
}

func TestAnAliasMovesWithoutAFailedRequest(t *testing.T) {
	const host = "llm.ai.test"
	for seed := range *seeds * 2 {
		s := &sequence{world: newWorld(t, seed, "")}
		from, to := pick(s, "a/m1", "a/m2"), pick(s, "a/m3", "a/m4")
		s.add("a/first", host, "models: [first], allowedNamespaces: [b]")
		s.add("b/m1", host, "models: [own]")
		s.add(to, host, "models: [new]")
		s.add(from, host, "models: [old], aliases: [chat]")
		s.add("b/m1", host, "models: [own, chat]")
		r := request{host, chat, "chat"}
		oldOrNew := func(_, now answer) bool { return now == answer{from, "old"} || now == answer{to, "new"} }
		s.keep(map[request]answer{r: {}}, oldOrNew, func() {
			s.apply(to, host, "models: [new], aliases: [chat]")
			s.pass(s.find(to), false)
			s.wantRoute(to, "HostConflict", "remove the name from that object to move it to this one")
			s.apply(from, host, "models: [old]")
			for range 4 {
				s.somePasses()
			}
		})
		s.wantServed(host, "chat", to)
		s.wantServed(host, "old", from)
		s.wantRoute(from, "RouteAccepted", "")
		s.wantRoute(to, "RouteAccepted", "")
	}
}
