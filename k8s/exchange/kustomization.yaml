# The base of exchange overlays. Kustomize applies an overlay's components after its configMapGenerator, so an overlay
# that listed the component itself could not change the exchange's settings.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../base
components:
  - ../components/exchange
