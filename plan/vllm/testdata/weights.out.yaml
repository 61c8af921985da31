---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    gangway.dev/weights: 495601f678817726/b968826d9c46dd6066d109eabc6255188de91218
    gangway.dev/weights-format: Auto/
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: qwen
  name: qwen
  namespace: team
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: qwen
    uid: qwen-uid
spec:
  progressDeadlineSeconds: 2400
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      gangway.dev/vllmservice: qwen
  strategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
    type: RollingUpdate
  template:
    metadata:
      labels:
        gangway.dev/vllmservice: qwen
    spec:
      containers:
      - args:
        - /gangway/volume/weights/Qwen--Qwen3-8B/b968826d9c46dd6066d109eabc6255188de91218
        - --served-model-name
        - qwen
        - --port
        - "8000"
        - --enable-prompt-tokens-details
        - --dtype
        - auto
        - --max-model-len
        - "4096"
        - --max-num-seqs
        - "8"
        - --shutdown-timeout
        - "120"
        env:
        - name: GANGWAY_NODE_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: spec.nodeName
        - name: MODEL_PATH
          value: /gangway/volume/weights/Qwen--Qwen3-8B/b968826d9c46dd6066d109eabc6255188de91218
        - name: HF_HUB_OFFLINE
          value: "1"
        - name: HF_MODULES_CACHE
          value: /gangway/scratch/modules
        - name: VLLM_CACHE_ROOT
          value: /gangway/caches/Qwen--Qwen3-8B--1000/nodes/$(GANGWAY_NODE_NAME)/vllm
        - name: SGLANG_DG_CACHE_DIR
          value: /gangway/caches/Qwen--Qwen3-8B--1000/nodes/$(GANGWAY_NODE_NAME)/deep_gemm
        - name: TORCHINDUCTOR_CACHE_DIR
          value: /gangway/caches/Qwen--Qwen3-8B--1000/nodes/$(GANGWAY_NODE_NAME)/inductor
        - name: TRITON_CACHE_DIR
          value: /gangway/caches/Qwen--Qwen3-8B--1000/nodes/$(GANGWAY_NODE_NAME)/triton
        - name: USER
          value: vllm
        - name: XDG_CACHE_HOME
          value: /var/cache/vllm
        - name: HOME
          value: /var/cache/vllm
        - name: FLASHINFER_WORKSPACE_BASE
          value: /gangway/caches/Qwen--Qwen3-8B--1000/nodes/$(GANGWAY_NODE_NAME)/flashinfer/9c2c676be323
        image: vllm/vllm-openai:v0.36.0
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        name: vllm
        ports:
        - containerPort: 8000
          name: http
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: http
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          limits:
            nvidia.com/gpu: "1"
        securityContext:
          readOnlyRootFilesystem: true
          runAsUser: 1000
        startupProbe:
          failureThreshold: 1800
          httpGet:
            path: /health
            port: http
            scheme: HTTP
          periodSeconds: 1
          successThreshold: 1
          timeoutSeconds: 5
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /gangway/volume
          name: gangway-weights
          readOnly: true
        - mountPath: /gangway/caches
          name: gangway-weights
          subPath: caches
        - mountPath: /gangway/scratch
          name: gangway-scratch
        - mountPath: /dev/shm
          name: dshm
        - mountPath: /tmp
          name: vllm-tmp
        - mountPath: /var/cache/vllm
          name: vllm-cache
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      initContainers:
      - command:
        - python3
        - -c
        - |-
          import sys, traceback
          try:
              exec(sys.argv.pop(1), {"__name__": "__main__"})
          except Exception:
              traceback.print_exc()
        - |
          """Fills the compile cache of a node with what other nodes have compiled. It only reads their folders.

          The arguments are the folder of the model's caches and the name of the node. The kubelet expands variables in this
          text, so it has no dollar sign.
          """

          import os
          import shutil
          import sys
          import tempfile
          from contextlib import suppress
          from fnmatch import fnmatch
          from pathlib import Path

          # Each node has taken what those before it had, so the latest few have nearly everything.
          SOURCES = 4
          # Larger files are binaries, which are never changed in place. Hard links keep them from filling the volume.
          LARGE_BYTES = 1 << 20
          NOT_COPIED = ("nodes", ".*", "tmp", "tmp.*", "*.tmp", "lock", "locks", "*.lock")


          def entries(folder: Path) -> list[Path]:
              return [path for path in folder.iterdir() if not any(fnmatch(path.name, pattern) for pattern in NOT_COPIED)]


          def state(path: Path) -> object:
              if path.is_dir():
                  return {entry.name: state(entry) for entry in entries(path)}
              status = path.stat()
              return status.st_size, status.st_mtime_ns


          class Seed:
              def __init__(self, source: Path, own: Path) -> None:
                  self.old_prefix, self.new_prefix = bytes(source) + b"/", bytes(own) + b"/"
                  self.own = own

              def add_missing(self, source: Path, target: Path) -> None:
                  for entry in entries(source):
                      # Its node may remove an entry meanwhile, and another Pod of this node may add it.
                      with suppress(OSError):
                          if not (target / entry.name).exists():
                              self.add(entry, target / entry.name)
                          elif entry.is_dir():
                              self.add_missing(entry, target / entry.name)

              def add(self, source: Path, target: Path) -> None:
                  """An engine must see all of a kernel or nothing, so this leaves out what changes while it is copied."""
                  with tempfile.TemporaryDirectory(prefix=".", dir=self.own) as scratch:
                      before = state(source)
                      self.copy(source, Path(scratch, "copy"))
                      if state(source) == before:
                          Path(scratch, "copy").rename(target)

              def copy(self, source: Path, target: Path) -> None:
                  if source.is_dir():
                      target.mkdir()
                      for entry in entries(source):
                          self.copy(entry, target / entry.name)
                  elif source.suffix in (".json", ".py"):
                      # Triton and vLLM list their files with whole paths.
                      target.write_bytes(source.read_bytes().replace(self.old_prefix, self.new_prefix))
                  elif source.stat().st_size < LARGE_BYTES:
                      shutil.copy(source, target)
                  else:
                      try:
                          os.link(source, target)
                      except OSError:
                          shutil.copy(source, target)


          def seeded_at(node: Path) -> float:
              try:
                  return (node / ".seeded").stat().st_mtime
              except OSError:
                  return 0


          def main() -> None:
              caches = Path(sys.argv[1])
              own = caches / "nodes" / sys.argv[2]
              own.mkdir(parents=True, exist_ok=True)
              others = sorted((node for node in own.parent.iterdir() if node != own), key=seeded_at, reverse=True)
              # Pods of Gangway 0.4.0 compile to the folder of the model itself.
              for source in [*others[:SOURCES], caches]:
                  with suppress(OSError):
                      Seed(source, own).add_missing(source, own)
              (own / ".seeded").touch()


          if __name__ == "__main__":
              main()
        - /gangway/caches/Qwen--Qwen3-8B--1000
        - $(GANGWAY_NODE_NAME)
        env:
        - name: GANGWAY_NODE_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: spec.nodeName
        image: vllm/vllm-openai:v0.36.0
        imagePullPolicy: IfNotPresent
        name: gangway-caches
        resources: {}
        securityContext:
          readOnlyRootFilesystem: true
          runAsUser: 1000
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /gangway/caches
          name: gangway-weights
          subPath: caches
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 135
      volumes:
      - name: gangway-weights
        persistentVolumeClaim:
          claimName: models
      - emptyDir: {}
        name: gangway-scratch
      - emptyDir:
          medium: Memory
        name: dshm
      - emptyDir: {}
        name: vllm-tmp
      - emptyDir: {}
        name: vllm-cache
status: {}
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: qwen
  name: qwen
  namespace: team
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: qwen
    uid: qwen-uid
spec:
  internalTrafficPolicy: Cluster
  ports:
  - name: http
    port: 8000
    protocol: TCP
    targetPort: 8000
  selector:
    gangway.dev/vllmservice: qwen
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
