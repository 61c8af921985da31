package v1alpha1

// PrefillDecode configures the roles and protocol for disaggregated prefill and decode.
type PrefillDecode struct {
	// Protocol is the KV cache transfer protocol, which must match the engine. Required.
	// +optional
	// +kubebuilder:example=vLLM
	Protocol PrefillDecodeProtocol `json:"protocol,omitempty"`

	// PrefillRole is the name of the role that processes the prompt. The Gateway connects to this role on the same port
	// as the decode role. If the prefill role's entry template declares ports but omits that port, the Gateway uses the
	// first declared port.
	// Default: prefill.
	// +optional
	// +kubebuilder:example=prefill
	// +kubebuilder:validation:MaxLength=12
	PrefillRole string `json:"prefillRole,omitempty"`

	// DecodeRole is the name of the role that generates the response.
	// Default: decode.
	// +optional
	// +kubebuilder:example=decode
	// +kubebuilder:validation:MaxLength=12
	DecodeRole string `json:"decodeRole,omitempty"`

	// MinPromptBytes is the prompt size, in bytes, below which a request goes directly to the decode role. This field
	// is supported only with vLLM.
	// Default: 0.
	// +optional
	// +kubebuilder:example=1024
	// +kubebuilder:validation:Minimum=0
	MinPromptBytes int32 `json:"minPromptBytes,omitempty"`
}

// PrefillDecodeProtocol determines how a prefill server transfers a request to a decode server.
// +kubebuilder:validation:Enum=vLLM;SGLang
type PrefillDecodeProtocol string

const (
	// ProtocolVLLM calls the prefill server, and then calls the decode server with the `kv_transfer_params` from the
	// prefill response.
	ProtocolVLLM PrefillDecodeProtocol = "vLLM"
	// ProtocolSGLang calls the prefill and decode servers concurrently. Both requests carry the same `bootstrap_room`,
	// the ID by which SGLang pairs them.
	ProtocolSGLang PrefillDecodeProtocol = "SGLang"
)
