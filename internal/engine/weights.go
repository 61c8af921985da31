package engine

import (
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

// Weights identifies the model that the server loads, or returns "" if that is unknown. It is the path or the ID of the model, with
// the value of --revision. The folder of spec.weights has their commit in its path, and any other path on a volume begins with what
// is mounted, because new weights often come under the same path.
func (s *Server) Weights() string {
	model := s.WrittenModel()
	if model == "" || !IsReadable(model) || s.call.hasBranches() {
		// A wrapper or a file names the model, and spec.weights are there to be used.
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

// onVolume returns where a path of the container is stored, or the path itself if no volume with a name of its own has it.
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

// WrittenModel returns the model of the command line, or "" if that has none.
func (s *Server) WrittenModel() string {
	if i := s.PositionalModel(); i >= 0 {
		return s.call.arguments.Words[i]
	}
	if s.call.form == hidden && s.ModelPath != "" && slices.Contains(s.call.arguments.Words, s.ModelPath) {
		return s.ModelPath
	}
	if s.Engine == nil {
		// For an unknown program, a short flag can mean anything, as python's -m does.
		model, _ := s.call.arguments.Value(slices.DeleteFunc(ModelFlags(), isShortFlag)...)
		return model
	}
	model, _ := s.Value(s.Engine.ModelFlag...)
	return model
}

func isShortFlag(name string) bool { return !commandline.IsFlag(name[1:]) }

// PositionalModel returns the index of the model among the Arguments, or -1 if it is not one of its own.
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
