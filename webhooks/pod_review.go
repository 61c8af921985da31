package webhooks

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"slices"

	"github.com/tidwall/gjson"
	admissionv1 "k8s.io/api/admission/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"
)

// podReviews is a fast HTTP handler for the Pod webhook. The API server calls that webhook for every Pod of every
// model, and controller-runtime parses each request eight times, which takes about as long as creating the Pod.
// podReviews therefore decodes only the fields that podHandler uses. It passes unusual requests to controller-runtime,
// which also reports their errors.
type podReviews struct{ *admission.Webhook }

// maxUsualReview is the largest request body, in bytes, that the fast path handles. The fast path allocates its buffer
// before the body has arrived.
const maxUsualReview = 256 << 10

var reviewType = metav1.TypeMeta{Kind: "AdmissionReview", APIVersion: admissionv1.SchemeGroupVersion.String()}

func (p podReviews) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.ContentLength <= 0 || r.ContentLength > maxUsualReview || r.Header.Get("Content-Type") != "application/json" {
		p.Webhook.ServeHTTP(w, r)
		return
	}
	body := make([]byte, r.ContentLength)
	n, err := io.ReadFull(r.Body, body)
	req, ok := readPodRequest(body)
	if err != nil || !ok {
		r.Body = io.NopCloser(io.MultiReader(bytes.NewReader(body[:n]), r.Body))
		p.Webhook.ServeHTTP(w, r)
		return
	}
	response := p.Handle(r.Context(), req)
	// If nothing could be written, withSafeResponse sends an error response.
	_ = json.NewEncoder(w).Encode(admissionv1.AdmissionReview{TypeMeta: reviewType, Response: &response.AdmissionResponse})
}

// readPodRequest decodes the fields of an admission request that podHandler uses. It returns false unless body is an
// AdmissionReview with a request for a Pod.
func readPodRequest(body []byte) (req admission.Request, ok bool) {
	var kind metav1.TypeMeta
	var request gjson.Result
	for key, value := range gjson.ParseBytes(body).ForEach {
		switch key.Str {
		case "kind":
			kind.Kind = value.Str
		case "apiVersion":
			kind.APIVersion = value.Str
		case "request":
			request = value
		}
	}
	for key, value := range request.ForEach {
		switch key.Str {
		case "uid":
			req.UID = types.UID(value.Str)
		case "operation":
			req.Operation = admissionv1.Operation(value.Str)
		case "subResource":
			req.SubResource = value.Str
		case "namespace":
			req.Namespace = value.Str
		case "object":
			req.Object.Object, ok = readPod(value)
		}
	}
	return req, ok && kind == reviewType && req.UID != ""
}

// readPod decodes a Pod without its status and without the large fields that are irrelevant to gang scheduling.
func readPod(object gjson.Result) (pod *corev1.Pod, ok bool) {
	pod, ok = &corev1.Pod{}, true
	for key, value := range object.ForEach {
		switch key.Str {
		case "kind":
			pod.Kind = value.Str
		case "metadata":
			ok = ok && decodeWithout(value, &pod.ObjectMeta, "managedFields")
		case "spec":
			ok = ok && decodeWithout(value, &pod.Spec, "containers", "initContainers", "volumes", "tolerations", "affinity")
		}
	}
	return pod, ok && pod.Kind == "Pod"
}

func decodeWithout(object gjson.Result, into any, skipped ...string) (ok bool) {
	kept := bytes.NewBuffer(append(make([]byte, 0, 1024), '{'))
	for key, value := range object.ForEach {
		if !slices.Contains(skipped, key.Str) {
			kept.WriteString(key.Raw)
			kept.WriteByte(':')
			kept.WriteString(value.Raw)
			kept.WriteByte(',')
		}
	}
	return object.IsObject() && utiljson.Unmarshal(append(bytes.TrimSuffix(kept.Bytes(), []byte(",")), '}'), into) == nil
}
