package serve

import (
	"context"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/manifest"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

// chooseOrRepeat sizes the model for the current cluster. If that would change an existing model but repeating the model's earlier
// sizing would not, it returns the earlier sizing instead. With --overwrite or --dry-run, it always uses the current cluster.
func (r *runner) chooseOrRepeat(ctx context.Context, m *model.Model, cluster manifest.Cluster) (decision, error) {
	desired, err := r.withAccess(m)
	if err != nil {
		return decision{}, err
	}
	d, err := r.choose(m, cluster)
	existing, exists := manifest.FindExisting(m, cluster, desired)
	if !exists || r.overwrite || r.dryRun || err == nil && r.isUnchanged(ctx, d) {
		return d, err
	}
	existing.Selector = r.readSelector(ctx, existing)
	for choices := range manifest.Repeat(m, cluster, desired, existing) {
		if earlier, err := r.render(choices, cluster); err == nil && r.isUnchanged(ctx, earlier) {
			return earlier, nil
		}
	}
	return d, err
}

// isUnchanged reports whether applying a decision would leave the existing model unchanged. It returns false after an error, because
// apply reports the errors for the final decision.
func (r *runner) isUnchanged(ctx context.Context, d decision) bool {
	choices := *d.Choices // Use a copy, to discard the notes that tryModel adds.
	d.Choices = &choices
	before, after, err := r.tryModel(ctx, &d)
	return err == nil && before != nil && len(compare(before, after)) == 0
}

// readSelector returns the CEL expression in an existing model's ResourceClaimTemplate, or "" if it cannot be read.
func (r *runner) readSelector(ctx context.Context, e manifest.Existing) string {
	var template resourcev1.ResourceClaimTemplate
	if e.TemplateName() == "" || r.client.Get(ctx, client.ObjectKey{Namespace: e.Namespace, Name: e.TemplateName()}, &template) != nil {
		return ""
	}
	for _, request := range template.Spec.Spec.Devices.Requests {
		if exact := request.Exactly; exact != nil && len(exact.Selectors) > 0 && exact.Selectors[0].CEL != nil {
			return exact.Selectors[0].CEL.Expression
		}
	}
	return ""
}

// keepEarlierChoices leaves a model unchanged when a user repeats the command that created it with an earlier release.
// Unless --overwrite is set, it copies the settings that the serve command would choose differently today from the
// existing model (before) to the new one (after), and adds a note. The fields in kubectl's last-applied-configuration
// annotation show which release wrote the model.
func (r *runner) keepEarlierChoices(d *decision, before, after *workloadv1alpha1.ModelServing) {
	record := before.Annotations[corev1.LastAppliedConfigAnnotation]
	if r.overwrite || record == "" || strings.Contains(record, `"leaveFailingNodes"`) || len(before.Spec.Template.Roles) != 1 {
		return
	}
	earlier, pod := &before.Spec.Template.Roles[0].EntryTemplate.Spec, &after.Spec.Template.Roles[0].EntryTemplate.Spec
	after.Spec.MinReadySeconds, after.Spec.Template.LeaveFailingNodes = before.Spec.MinReadySeconds, before.Spec.Template.LeaveFailingNodes
	if !strings.Contains(record, `"recoveryPolicy"`) { // Gangway 0.5.0 also selected nodes by fewer labels.
		after.Spec.RecoveryPolicy, pod.Affinity, pod.NodeSelector = before.Spec.RecoveryPolicy, earlier.Affinity, map[string]string{}
		maps.Copy(pod.NodeSelector, earlier.NodeSelector)
		maps.Copy(pod.NodeSelector, r.desired.Hardware.NodeSelector)
	}
	if d.HasObstacles { // Earlier releases did not exclude nodes for their drivers or disks.
		pod.Affinity = earlier.Affinity
	}
	if len(additionalOf(after)) > 0 && len(additionalOf(before)) == 0 {
		after.Spec.Weights.Additional = nil // The engine's flags name the same repositories, and are still compared.
		keepEngineDownloads(&earlier.Containers[0], &pod.Containers[0])
		keepAdapterDownload(d.Model.Adapter, earlier, pod)
	}
	d.Notes = append(d.Notes, "the model keeps the settings that an earlier version of serve chose, such as its recovery policy; to choose them again, add --overwrite")
}

func additionalOf(ms *workloadv1alpha1.ModelServing) []workloadv1alpha1.AdditionalWeights {
	if ms.Spec.Weights == nil {
		return nil
	}
	return ms.Spec.Weights.Additional
}

// keepEngineDownloads preserves the environment variables with which Gangway 0.6.0 let the engine download the
// repositories that its flags name.
func keepEngineDownloads(earlier, engine *corev1.Container) {
	online := corev1.EnvVar{Name: "HF_HUB_OFFLINE", Value: "0"}
	if i := slices.Index(earlier.Env, online); i >= 0 && !slices.Contains(engine.Env, online) {
		engine.Env = slices.Insert(engine.Env, min(i, len(engine.Env)), online)
	}
	// In that release, the engine also read the proxy URL from the Secret, which includes the password.
	isProxy := func(v corev1.EnvVar) bool { return v.Name == manifest.ProxyVariable }
	was, is := slices.IndexFunc(earlier.Env, isProxy), slices.IndexFunc(engine.Env, isProxy)
	if was >= 0 && is >= 0 && earlier.Env[was].ValueFrom != nil {
		engine.Env[is] = earlier.Env[was]
	}
}

// keepAdapterDownload preserves the init container with which Gangway 0.6.0 downloaded a LoRA adapter, provided that it
// downloads the same commit.
func keepAdapterDownload(a *model.Adapter, earlier, pod *corev1.PodSpec) {
	if a == nil || len(earlier.InitContainers) != 1 || !slices.Contains(earlier.InitContainers[0].Command, a.Commit) {
		return
	}
	const volume, folder = "adapter", "/mnt/adapter"
	engine := &pod.Containers[0]
	pod.InitContainers = earlier.InitContainers
	pod.Volumes = slices.Insert(pod.Volumes, 0, corev1.Volume{Name: volume, VolumeSource: corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}}})
	engine.VolumeMounts = slices.Insert(engine.VolumeMounts, 0, corev1.VolumeMount{Name: volume, MountPath: folder, ReadOnly: true})
	for i, arg := range engine.Args {
		if strings.HasPrefix(arg, "--lora-modules=") {
			arg = strings.TrimSuffix(arg, a.Model) + folder
		}
		engine.Args[i] = strings.Replace(arg, initcontainer.AdditionalFolder(a.Model, a.Commit), folder, 1)
	}
}
