package gateway

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"testing"

	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/internal/realengine"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func sglangEngine() *realEngine {
	return &realEngine{
		Engine: realengine.SGLang, scheduler: "sglang::scheduler",
		receivedLine: `"POST ` + chatPath, crashLine: "Scheduler hit an exception",
		nameThePod: func(c *corev1.Container) {
			c.Env = append(c.Env, corev1.EnvVar{Name: "PLAINCPU_SERVED_BY", Value: "1"})
		},
		computedByDecode: func(d *disaggregated, t *testing.T) int {
			return strings.Count(d.logs(t, "*-decode-*"), "Prefill batch")
		},
		heldCache:      (*disaggregated).heldSGLangTokens,
		watchTransfers: (*onePair).watchMooncake,
	}
}

// sglangSample returns the ModelServing in a folder of config/samples.
func sglangSample(t *testing.T, folder string) *model {
	t.Helper()
	return sglangEngine().modelOf(t, readRepositoryFile(t, "config/samples/"+folder+"/modelserving.yaml"))
}

// All events happen to the two servers of the sample, because each start of one takes many seconds of CPU time.
func TestSGLangKeepsServing(t *testing.T) {
	f := sglangSample(t, "sglang").fleet()
	f.deploy(t)
	t.Run("answers equal direct ones", f.answersAsItsServers)
	t.Run("a frozen engine is replaced", f.replacesAnUnreadySGLang)
	t.Run("a drain cuts no answer", f.drainsALongAnswer)
}

// replacesAnUnreadySGLang uses the policy of the sample. SGLang's /health generates a token, so a frozen server fails the
// sample's probe within 70 seconds. As with the sample's five minutes, that is before replaceAfter.
func (f *fleet) replacesAnUnreadySGLang(t *testing.T) {
	policy := &gangwayv1alpha1.BackendLBPolicy{}
	if err := yaml.UnmarshalStrict(readRepositoryFile(t, "config/samples/sglang/backendlbpolicy.yaml"), policy); err != nil {
		t.Fatal(err)
	}
	policy.Namespace, policy.Spec.TargetRefs[0].Name = f.GetNamespace(), "llm"
	check := policy.Spec.HealthCheck
	check.Interval, check.Timeout, check.ReplaceAfter = "1s", "10s", "90s"
	create(t, policy)

	before := f.pods(t)
	victim := &before[0]
	f.waitChecked(t, victim, "working")
	f.avoidsAFrozenEngine(t, victim)
	gangwaytesting.Eventually(t, "the frozen server fails its probe", func(ctx context.Context) error {
		now := &corev1.Pod{}
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(victim), now); err != nil {
			return err
		}
		if now.UID != victim.UID || now.DeletionTimestamp != nil {
			t.Fatal("the Pod is replaced while it is Ready, so the test shows nothing")
		}
		if isReady(*now) {
			return errors.New("it is Ready")
		}
		return nil
	})
	f.waitOnlyReplaced(t, victim, before, workloadv1alpha1.EventRoleRecreating)
}

func TestSGLangPrefillAndDecode(t *testing.T) {
	// Neither role answers alone, so a third server gives the answers to compare with.
	plain := sglangSample(t, "sglang").fleet()
	*plain.replicas = new(int32(1))
	create(t, plain.gateway, plain.copy())
	m := sglangSample(t, "sglang/prefill-decode")
	d := &disaggregated{m.fleet(), m}
	d.deploy(t)
	plain.waitSettled(t)
	p := d.onePair(t)
	p.plain = &plain.pods(t)[0]

	t.Run("answers equal those of a plain server", p.answersAsAPlainServer)
	t.Run("also in the other APIs", func(t *testing.T) { p.answersAs(t, p.plain) })
	t.Run("a rollout", func(t *testing.T) {
		d.keepsServing(t, []string{prefillRole, decodeRole}, func() {
			d.edit(t, func() {
				m.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{RollingUpdateConfiguration: &workloadv1alpha1.RollingUpdateConfiguration{
					MaxSurge: new(intstr.FromInt32(1)), MaxUnavailable: new(intstr.FromInt32(0)),
				}}
				*d.imageOf(prefillRole) += "-2"
				*d.imageOf(decodeRole) += "-2"
			})
			d.waitFirstGroupRecreated(t)
		})
	})
}

// SGLang gives Mooncake one entry for each layer, for keys and for values, and for each run of neighbors in the cache.
func TestSGLangPrefillAndDecodeOfADeepModel(t *testing.T) {
	p := deployDeep(t, sglangSample(t, "sglang/prefill-decode"), corev1.EnvVar{Name: "PLAINCPU_FLUSH_SCATTERS", Value: "1"})
	t.Run("long chats", p.holdsLongChats)
	t.Run("a long prompt in a scattered cache", p.transfersAScatteredPrompt)
}

// transfersAScatteredPrompt has 72,800 entries, more than any queue that Mooncake can be given.
func (p *onePair) transfersAScatteredPrompt(t *testing.T) {
	request := completionRequest(words("scattered", 1300)).String()
	want := answerOf(p.send(t, nil, http.MethodPost, completionsPath, request))
	if want.Texts[0] == "" {
		t.Fatalf("before the cache is scattered, the answer is %+v", want)
	}
	gangwaytesting.Eventually(t, "prefill is idle, and flushes its cache", func(context.Context) error {
		return gangwaytesting.Equal(http.StatusOK, p.send(t, p.prefill, http.MethodPost, "/flush_cache", "").Code)
	})
	r := p.send(t, nil, http.MethodPost, completionsPath, request)
	if err := gangwaytesting.Equal(want, answerOf(r)); err != nil {
		t.Errorf("%v\n%s", err, r.Body)
	}
}

func (d *disaggregated) heldSGLangTokens(t *testing.T, pod *corev1.Pod) float64 {
	t.Helper()
	r := d.send(t, pod, http.MethodGet, "/v1/loads", "")
	used := gjson.GetBytes(r.Body, "loads.0.num_used_tokens")
	if !used.Exists() {
		t.Fatalf("the loads of %s are %d %s", pod.Name, r.Code, r.Body)
	}
	return used.Float()
}

// watchMooncake checks that prefill has sent the cache of all prompt tokens, and that decode has computed none.
func (p *onePair) watchMooncake(t *testing.T) (check func([]answer)) {
	// The random model has keys and values in two layers, each of two heads with 16 numbers of four bytes.
	const bytesOfAToken = 2 * 2 * 2 * 16 * 4
	sentTokens := func() float64 {
		mebibytes, _ := p.findMetric(t, p.prefill, "kv_transfer_total_mb_sum") // It appears with the first transfer.
		return mebibytes * (1 << 20) / bytesOfAToken
	}
	before := sentTokens()
	return func(answers []answer) {
		var want float64
		for _, a := range answers {
			want += float64(a.PromptTokens)
		}
		gangwaytesting.Eventually(t, "the tokens that prefill has sent", func(context.Context) error {
			return gangwaytesting.Equal(want, sentTokens()-before)
		})
		if n := p.engine().computedByDecode(p.disaggregated, t); n > 0 {
			t.Errorf("decode has computed %d batches of prompts", n)
		}
	}
}
