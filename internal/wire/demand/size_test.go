package demand

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func sized(slots int, origin Origin) Size { return Size{Slots: slots, Origin: origin} }

func TestMeanSize(t *testing.T) {
	for name, tc := range map[string]struct {
		servers []Size
		want    Size
	}{
		"no server":             {nil, Size{}},
		"only a guess":          {[]Size{{}, Guess}, Guess},
		"a guess beside a flag": {[]Size{Guess, sized(8, VLLMFlag), {}}, sized(8, VLLMFlag)},
		"two revisions":         {[]Size{sized(8, VLLMFlag), sized(32, VLLMFlag)}, Size{Slots: 20, Origin: VLLMFlag, IsMean: true}},
		"one full server":       {[]Size{sized(8, VLLMFlag), sized(4, Measured)}, Size{Slots: 6, Origin: Measured, IsMean: true}},
	} {
		if got := MeanSize(tc.servers); got != tc.want {
			t.Errorf("%s: got %+v, want %+v", name, got, tc.want)
		}
	}
}

func TestTheSumOfLoadsHasTheBestInformedSize(t *testing.T) {
	var loads []Load
	for _, size := range []Size{{}, sized(6, Measured), sized(5, Measured), sized(2048, Reported), sized(1, "any text")} {
		loads = append(loads, Load{Sizes: [Roles]Size{Main: size}})
	}
	if got := Add(loads).Sizes[Main]; got != sized(5, Measured) {
		t.Errorf("got %+v, want the 5 that were measured", got)
	}
}

func TestTheAdviceHasAMeasuredSizeWithItsTraffic(t *testing.T) {
	want := Size{Slots: 4, Origin: Measured, Traffic: Traffic{Pace: 2, Prompt: 2000}}
	var a BackendAdvice
	for _, size := range []Size{sized(64, Reported), want, sized(3, Measured)} {
		a.SetMeasured([]Plane{{Report: Report{"llm": {Sizes: [Roles]Size{Prefill: size}}}}}, "llm")
	}
	if got := a.MeasuredSize(Prefill); got != want || a.MeasuredSize(Main).IsKnown() {
		t.Errorf("got %+v, want %+v only for prefill", a, want)
	}
}

func TestOnlyLargeOrLastingChangesOfAMeasuredSizeAreReported(t *testing.T) {
	var s SizeSmoother
	expect := func(sample, want int) {
		t.Helper()
		if got := s.Add(sized(sample, Measured)).Slots; got != want {
			t.Fatalf("the sample %d is reported as %d, want %d", sample, got, want)
		}
	}
	for second := range 600 {
		expect(4+second/10%3, 4)
	}
	expect(40, 40)
	for range sizeCorrectionSamples - 1 {
		expect(32, 40)
	}
	expect(32, 32)
}

func TestSharesFollowTheSizeOfEachServer(t *testing.T) {
	c := capacity(2, 32, 25)
	c.Sizes = []int{8, 32}
	flood := []Claim{{Priority: 1, Slots: 100}}
	for name, tc := range map[string]struct {
		advice BackendAdvice
		want   []ServerShare
	}{
		"alone":                       {BackendAdvice{}, []ServerShare{{8, 6}, {32, 24}}},
		"beside a flood":              {BackendAdvice{SlotClaims: [][]Claim{flood, flood}}, []ServerShare{{4, 6}, {16, 24}}},
		"beside a Pod without claims": {BackendAdvice{Others: []int{100}}, []ServerShare{{4, 3}, {16, 12}}},
	} {
		if diff := cmp.Diff(tc.want, tc.advice.Share(c, 1, 0).Servers); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
