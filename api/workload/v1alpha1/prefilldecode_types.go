package v1alpha1

// PrefillDecode configures the roles and protocol for disaggregated prefill and decode.
type PrefillDecode struct {
	// Protocol is the transfer protocol, which must match the engine. Required.
	// +optional
	// +kubebuilder:example=vLLM
	Protocol PrefillDecodeProtocol `json:"protocol,omitempty"`

	// PrefillRole processes the prompt. The Gateway calls it on the decode role's port, unless its entry template lists only
	// other ports. In that case, the Gateway uses the first listed port.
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

	// MinPromptBytes is the size below which a prompt skips the prefill role. Only vLLM supports it.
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
	// ProtocolVLLM calls prefill, and then calls decode with the kv_transfer_params from the prefill response.
	ProtocolVLLM PrefillDecodeProtocol = "vLLM"
	// ProtocolSGLang calls both servers concurrently, with the same bootstrap room.
	ProtocolSGLang PrefillDecodeProtocol = "SGLang"
)
