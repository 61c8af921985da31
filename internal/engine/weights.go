package engine

import (
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

// Weights returns a string that identifies the weights that the server loads, or "" if they are unknown. The string is
// the model's path or ID, followed by the value of --revision. The directory of spec.weights already has the commit in
// its path. Any other path on a volume is prefixed with the volume's source, because new weights are often mounted at
// the same path.
func (s *Server) Weights() string {
	model := s.WrittenModel()
	if model == "" || !IsReadable(model) || s.call.hasBranches() {
		// A wrapper or a config file names the model, so assume that the engine loads spec.weights.
		model = s.call.arguments.Variable(weightsmount.EnvModelPath)
	}
	model = s.onVolume(model)
	if revision, isSet := s.call.arguments.Value("--revision"); isSet && model != "" {
		model += "@" + revision
	}
	if !IsReadable(model) {
		return ""
	}
	return model
}

// onVolume converts a path in the container to its storage location, such as "claim:NAME/PATH". It returns the path
// unchanged if the path is not on a PersistentVolumeClaim, image, hostPath or NFS volume that it can identify.
func (s *Server) onVolume(file string) string {
	if !path.IsAbs(file) || strings.HasPrefix(file, weightsmount.ClaimPath+"/") {
		return file
	}
	var mount corev1.VolumeMount
	for _, m := range s.Container().VolumeMounts {
		m.MountPath = path.Clean(m.MountPath)
		if strings.HasPrefix(path.Clean(file)+"/", m.MountPath+"/") && len(m.MountPath) > len(mount.MountPath) {
			mount = m
		}
	}
	volumes := s.template.Spec.Volumes
	i := slices.IndexFunc(volumes, func(v corev1.Volume) bool { return v.Name == mount.Name })
	if i < 0 {
		return file
	}
	below := path.Join("/", mount.SubPath, strings.TrimPrefix(path.Clean(file), mount.MountPath))
	switch v := &volumes[i]; {
	case mount.SubPathExpr != "":
		return file
	case v.PersistentVolumeClaim != nil:
		return "claim:" + v.PersistentVolumeClaim.ClaimName + below
	case v.Image != nil:
		return "image:" + v.Image.Reference + below
	case v.HostPath != nil:
		return "node:" + path.Join(v.HostPath.Path, below)
	case v.NFS != nil:
		return "nfs:" + v.NFS.Server + path.Join("/", v.NFS.Path, below)
	default:
		return file
	}
}

// WrittenModel returns the model path or ID on the command line, or "" if the command line does not specify a model.
func (s *Server) WrittenModel() string {
	if i := s.PositionalModel(); i >= 0 {
		return s.call.arguments.Words[i]
	}
	if s.call.form == hidden && s.ModelPath != "" && slices.Contains(s.call.arguments.Words, s.ModelPath) {
		return s.ModelPath
	}
	if s.Engine == nil {
		// In an unknown program, a short flag can mean anything. For example, python's -m does not name a model.
		model, _ := s.call.arguments.Value(slices.DeleteFunc(ModelFlags(), isShortFlag)...)
		return model
	}
	model, _ := s.Value(s.Engine.ModelFlag...)
	return model
}

func isShortFlag(name string) bool { return !commandline.IsFlag(name[1:]) }

// PositionalModel returns the index of the positional model argument in the Arguments, or -1 if the model is not given
// as a positional argument.
func (s *Server) PositionalModel() int {
	if s.call.isModule || s.call.form == hidden || s.Engine.subcommand == "" {
		return -1
	}
	words, isLate := s.call.arguments.Words, s.Engine.isLateModel
	for i, word := range words {
		if !commandline.IsFlag(word) && (i == 0 || isLate != nil && isLate(words[:i], word)) {
			return i
		}
	}
	return -1
}
