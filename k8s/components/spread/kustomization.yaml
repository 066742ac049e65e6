# Requires each group to spread over three zones. List it after the components that add pods.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  # A pod stays pending rather than share a zone with another pod of its group, because its volume would keep it there.
  - target:
      kind: StatefulSet
      name: bourse-(data|state|classification|history|admin|exchange|gateway|fix|marketdata|reporting)
    patch: |-
      - op: replace
        path: /spec/template/spec/topologySpreadConstraints/0/whenUnsatisfiable
        value: DoNotSchedule
      - op: add
        path: /spec/template/spec/topologySpreadConstraints/0/minDomains
        value: 3
  - target:
      kind: Deployment
      name: bourse-web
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
