apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- bases/workload.serving.volcano.sh_modelservings.yaml
- bases/aiinfra.example.com_vllmservices.yaml
- bases/gangway.dev_aiservices.yaml
- bases/gangway.dev_backendlbpolicies.yaml
- bases/gangway.dev_modelautoscalers.yaml
- bases/gangway.dev_rolescalingadapters.yaml
- bases/gangway.dev_tokenpolicies.yaml
- bases/gangway.dev_wasmplugins.yaml
