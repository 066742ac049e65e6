apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: bourse-web
spec:
  minReplicas: 3
  maxReplicas: 10
