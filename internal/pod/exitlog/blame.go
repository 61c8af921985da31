package exitlog

import (
	"regexp"
	"strings"
)

var (
	// ofNode matches errors from a node's GPUs, drivers and disks. It takes precedence over ofOtherCause, because such
	// an error can mention a file from a bucket.
	ofNode = regexp.MustCompile(`(?i)CUDA (error|driver|out of memory|init)|\b(nccl|nvml|cublas|cudnn|HIP error|Xid|ECC)|NVIDIA driver|` +
		`No space left|Input/output error|Read-only file system|Stale file handle|UnexpectedAdmissionError`)

	// ofOtherCause matches the errors that an engine would get on any node.
	ofOtherCause = regexp.MustCompile(`(?i)` + strings.Join([]string{
		// A model hub or a bucket is unavailable, or rejects the request.
		`hugging ?face|\bhf\.co\b|HfHub|modelscope|\b(s3|gs|az|oss)://|\bS3\b|bucket|botocore|amazonaws\.com|runai_|model_streamer`,
		`google\.(api_core|auth|cloud)|googleapis\.com|azure\.core|blob\.core\.windows\.net|NoSuchKey|AccessDenied`,
		`\b[45]\d\d (Client|Server) Error|HTTP (Error |status )?[45]\d\d\b|Service ?Unavailable|Too Many Requests|Bad Gateway|Gateway Time-?out`,
		// Credentials are missing or wrong.
		`credentials|\bUnauthorized\b|gated repo|HF_TOKEN|invalid (user )?token|CreateContainerConfigError|\b(secret|configmap) \S+ not found`,
		// The scheduler has not allocated a DRA claim.
		`is not allowed to use ResourceClaim`,
		// The command line or the image is wrong.
		`unrecognized arguments|error: argument|arguments are required|invalid choice|while handling argument|(invalid|unknown) argument: -`,
		`ValidationError|greater than the derived max_model_len|ModuleNotFoundError|trust_remote_code`,
	}, "|"))
)

// IsUnrelatedToNode reports whether an error was clearly not caused by the node on which it occurred. It is false for an
// unknown error.
func IsUnrelatedToNode(text string) bool {
	// A missing directory can be a problem of the node, although the Hugging Face client reports it as an invalid
	// repository.
	lacksDirectory := strings.Contains(text, "no such directory")
	return ofOtherCause.MatchString(text) && !ofNode.MatchString(text) && !lacksDirectory
}
