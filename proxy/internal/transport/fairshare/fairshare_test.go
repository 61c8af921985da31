package fairshare

import (
	"math/rand/v2"
	"slices"
	"testing"
)

type holder struct {
	Reservation
	evictions int
}

func (h *holder) Evict(*Pool) { h.evictions++ }

func newHolder(p *Pool, owner Owner) *holder {
	h := &holder{}
	h.Reservation = p.NewReservation(owner, h)
	return h
}

func newPool() *Pool { return New(16, func(int64) int64 { return 2 }) }

// fill takes claims of size 1 until one is refused.
func fill(p *Pool, owner Owner) (holders []*holder) {
	for h := newHolder(p, owner); h.Grow(1); h = newHolder(p, owner) {
		holders = append(holders, h)
	}
	return holders
}

func expectEvicted(t *testing.T, holders []*holder, want ...int) {
	t.Helper()
	var got []int
	for i, h := range holders {
		got = append(got, slices.Repeat([]int{i}, h.evictions)...)
	}
	if !slices.Equal(got, want) {
		t.Errorf("the claims %v were evicted, want %v", got, want)
	}
}

func TestTwoTeamsThatFloodGetOneHalfEach(t *testing.T) {
	p := newPool()
	first, second := fill(p, vision), fill(p, chat)
	if len(first) != 14 || len(second) != 8 {
		t.Errorf("they got %d and %d, want 14 and 8", len(first), len(second))
	}
	expectEvicted(t, first, 8, 9, 10, 11, 12, 13)

	// A second model of a team gets its part from that team.
	fill(p, coder)
	expectEvicted(t, first, 8, 9, 10, 11, 12, 13)
	expectEvicted(t, second, 4, 5, 6, 7)
}

func TestNobodyIsEvictedWithoutNeed(t *testing.T) {
	p := newPool()
	first, h := fill(p, vision), newHolder(p, chat)
	got := []bool{h.Grow(12), h.TryGrow(3), h.CanGrow(3), h.Grow(2)}
	if want := []bool{false, false, true, true}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	expectEvicted(t, first)
}

func TestIdleClaimsAreEvictedFirstAndProtectedOnesNever(t *testing.T) {
	p := newPool()
	first := fill(p, vision)
	first[3].SetState(Idle)
	first[13].SetState(Protected)
	newHolder(p, chat).Grow(4)
	expectEvicted(t, first, 3, 12)
}

func TestAClaimIsJudgedWhenItsOwnerIsKnown(t *testing.T) {
	p := newPool()
	first := fill(p, vision)
	for owner, want := range map[Owner]bool{vision: false, chat: true} {
		h := newHolder(p, Owner{})
		grown, moved := h.Grow(2), h.MoveTo(owner)
		if !grown || moved != want {
			t.Errorf("%v: grown: %t, moved: %t", owner, grown, moved)
		}
		h.Shrink(2)
	}
	expectEvicted(t, first)
}

func TestRandomClaimsAddUp(t *testing.T) {
	random, owners := rand.New(rand.NewPCG(1, 2)), []Owner{{}, chat, coder, vision, speech}
	p := New(100, func(int64) int64 { return 10 })
	holders, sizes := make([]*holder, 30), make([]int64, 30)
	for step := range 20_000 {
		i, owner, n := random.IntN(len(holders)), owners[random.IntN(len(owners))], random.Int64N(10)
		switch action := random.IntN(5); {
		case holders[i] == nil:
			holders[i] = newHolder(p, owner)
		case action == 0:
			holders[i].Shrink(sizes[i])
			holders[i], sizes[i] = nil, 0
		case action == 1:
			holders[i].MoveTo(owner)
		default:
			grown := holders[i].Grow(n)
			if grown {
				sizes[i] += n
			}
		}
		var sum int64
		holding := map[Owner]bool{}
		for i, h := range holders {
			if sizes[i] > 0 && h.evictions == 0 {
				sum += sizes[i]
				holding[h.owner] = true
			}
		}
		if p.Used() != sum || sum > 100 || len(p.accounts) != len(holding) {
			t.Fatalf("step %d: the pool counts %d for %d owners, want %d for %d", step, p.Used(), len(p.accounts), sum, len(holding))
		}
	}
}
