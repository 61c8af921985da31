package v1alpha1

// PrefillDecode names the two roles that share the work of a request, and how their engines hand it over.
type PrefillDecode struct {
	// Protocol is that of the engine: vLLM or SGLang. Required.
	// +optional
	// +kubebuilder:example=vLLM
	Protocol PrefillDecodeProtocol `json:"protocol,omitempty"`

	// PrefillRole computes the prompt. It is called on the port of the decode role if its entry template has that port or
	// none, and otherwise on its first one.
	// Default: prefill.
	// +optional
	// +kubebuilder:example=prefill
	// +kubebuilder:validation:MaxLength=12
	PrefillRole string `json:"prefillRole,omitempty"`

	// DecodeRole generates the response.
	// Default: decode.
	// +optional
	// +kubebuilder:example=decode
	// +kubebuilder:validation:MaxLength=12
	DecodeRole string `json:"decodeRole,omitempty"`

	// MinPromptBytes sends shorter prompts to the decode role alone. Only for vLLM.
	// Default: 0.
	// +optional
	// +kubebuilder:example=1024
	// +kubebuilder:validation:Minimum=0
	MinPromptBytes int32 `json:"minPromptBytes,omitempty"`
}

// PrefillDecodeProtocol says how a prefill server hands a request over to a decode server.
// +kubebuilder:validation:Enum=vLLM;SGLang
type PrefillDecodeProtocol string

const (
	// ProtocolVLLM calls prefill, and then decode with the kv_transfer_params of its answer.
	ProtocolVLLM PrefillDecodeProtocol = "vLLM"
	// ProtocolSGLang calls both at once, with a bootstrap room in which they meet.
	ProtocolSGLang PrefillDecodeProtocol = "SGLang"
)
