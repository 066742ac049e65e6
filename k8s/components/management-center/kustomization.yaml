# WARNING: opens Hazelcast's client port, which has no authentication or TLS. Whoever reaches it can read and change
# all cluster data. Only the NetworkPolicy protects it, so check that your network plugin enforces policies.
# List this component after the components that add pods.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - clients.yaml
patches:
  - target:
      kind: StatefulSet|Deployment
      name: bourse-(data|state|classification|web|history|admin|marketdata)
    patch: |-
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: BOURSE_CLUSTER_MANAGEMENT_CENTER, value: "true"}
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: BOURSE_CLUSTER_MANAGEMENT_CENTER_HOST, value: $(POD_IP)}
      - op: add
        path: /spec/template/spec/containers/0/ports/-
        value: {name: cluster-client, containerPort: 5801}
