# Survives the loss of any one of three zones. Each zone has one pod of data, state, classification and the exchange, so
# two zones are a majority. All cluster data has a backup in another zone.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: bourse-production
resources:
  - ../../base
components:
  - ../../components/marketdata
  - ../../components/reporting
  - ../../components/fix
  - ../../components/backup
  - ../../components/zones
  - ../../components/market
replicas:
  - name: bourse-data
    count: 3
  - name: bourse-state
    count: 3
  - name: bourse-classification
    count: 3
# Set the tag that was tested in staging. If the image is in your own registry, add newName.
images:
  - name: bourse
    newTag: 0.4.0
configMapGenerator:
  - name: bourse-settings
    behavior: merge
    literals:
      # Number of members with data: see docs/operate/operations.md, network partitions.
      - BOURSE_CLUSTER_SIZE=9
      - BOURSE_CLUSTER_MINIMUM=5
      - BOURSE_LOG_FOLDERS=9
patches:
  - path: web-pods.yaml
  - path: sizing.yaml
  # A pod stays pending rather than share a zone with another pod of its group, because its volume would keep it there.
  - target:
      kind: StatefulSet
    patch: |-
      - op: replace
        path: /spec/template/spec/topologySpreadConstraints/0/whenUnsatisfiable
        value: DoNotSchedule
      - op: add
        path: /spec/template/spec/topologySpreadConstraints/0/minDomains
        value: 3
  - target:
      kind: Deployment
    patch: |-
      - op: replace
        path: /spec/template/spec/topologySpreadConstraints/0/whenUnsatisfiable
        value: DoNotSchedule
      - op: add
        path: /spec/template/spec/topologySpreadConstraints/0/minDomains
        value: 2
      # Ignore unreachable nodes. Otherwise a lost zone counts as empty, which limits the other zones to one pod each.
      - op: add
        path: /spec/template/spec/topologySpreadConstraints/0/nodeTaintsPolicy
        value: Honor
      # Spread each revision separately, so that a rollout ends balanced.
      - op: add
        path: /spec/template/spec/topologySpreadConstraints/0/matchLabelKeys
        value: [pod-template-hash]
      # Scaling down ignores zones, so one zone can have most pods. Replace them sooner than the default of 5 minutes.
      - op: add
        path: /spec/template/spec/tolerations
        value:
          - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 20}
