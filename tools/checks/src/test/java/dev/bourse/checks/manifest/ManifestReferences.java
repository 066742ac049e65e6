package dev.bourse.checks.manifest;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the references between manifests. */
final class ManifestReferences {
    private final List<Map<String, Object>> documents;
    private final List<String> faults = new ArrayList<>();

    private ManifestReferences(List<Map<String, Object>> documents) {
        this.documents = documents;
    }

    /** Returns a line for each broken reference. */
    static List<String> faults(List<Map<String, Object>> documents) {
        ManifestReferences references = new ManifestReferences(documents);
        Workloads.of(documents).forEach(references::checkWorkload);
        references.ofKind("Service").forEach(references::checkService);
        references
                .ofKind("PodDisruptionBudget")
                .forEach(budget ->
                        references.checkSelector(budget, YamlValues.map(budget, "spec", "selector", "matchLabels")));
        references
                .ofKind("NetworkPolicy")
                .forEach(policy ->
                        references.checkSelector(policy, YamlValues.map(policy, "spec", "podSelector", "matchLabels")));
        references.ofKind("HorizontalPodAutoscaler").forEach(references::checkScaler);
        references.ofKind("ServiceMonitor").forEach(references::checkMonitor);
        Stream.of("RoleBinding", "ClusterRoleBinding")
                .flatMap(references::ofKind)
                .forEach(references::checkBinding);
        return references.faults;
    }

    private void checkWorkload(Map<String, Object> workload) {
        Map<String, Object> labels = Workloads.podLabels(workload);
        Map<String, Object> selector = YamlValues.map(workload, "spec", "selector", "matchLabels");
        require(
                !selector.isEmpty() && labels.entrySet().containsAll(selector.entrySet()),
                workload,
                "does not select its own pods");
        Map<String, Object> pod = Workloads.pod(workload);
        if (pod.containsKey("serviceAccountName")) {
            requireNamed("ServiceAccount", YamlValues.text(pod, "serviceAccountName"), workload);
        }
        if (YamlValues.text(workload, "kind").equals("StatefulSet")) {
            requireNamed("Service", YamlValues.text(workload, "spec", "serviceName"), workload);
        }
        Set<String> volumes = Stream.concat(
                        YamlValues.maps(pod, "volumes").map(volume -> YamlValues.text(volume, "name")),
                        YamlValues.maps(workload, "spec", "volumeClaimTemplates")
                                .map(claim -> YamlValues.text(claim, "metadata", "name")))
                .collect(Collectors.toSet());
        YamlValues.maps(pod, "volumes")
                .map(volume -> YamlValues.text(volume, "persistentVolumeClaim", "claimName"))
                .filter(name -> !name.isEmpty())
                .forEach(name -> requireNamed("PersistentVolumeClaim", name, workload));
        YamlValues.maps(pod, "volumes")
                .map(volume -> YamlValues.text(volume, "configMap", "name"))
                .filter(name -> !name.isEmpty())
                .forEach(name -> requireNamed("ConfigMap", name, workload));
        YamlValues.maps(pod, "topologySpreadConstraints")
                .map(spread -> YamlValues.map(spread, "labelSelector", "matchLabels"))
                .forEach(spread ->
                        require(labels.entrySet().containsAll(spread.entrySet()), workload, "spreads other pods"));
        for (Map<String, Object> container : Workloads.containers(workload)) {
            checkContainer(workload, container, volumes);
        }
    }

    private void checkContainer(Map<String, Object> workload, Map<String, Object> container, Set<String> volumes) {
        YamlValues.maps(container, "volumeMounts")
                .map(mount -> YamlValues.text(mount, "name"))
                .forEach(name ->
                        require(volumes.contains(name), workload, "mounts " + name + ", which is not a volume"));
        YamlValues.maps(container, "envFrom")
                .forEach(from -> requireNamed("ConfigMap", YamlValues.text(from, "configMapRef", "name"), workload));
        Set<String> ports = ports(container);
        for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
            String port = YamlValues.text(container, probe, "httpGet", "port");
            require(
                    port.isEmpty() || ports.contains(port),
                    workload,
                    probe + " uses port " + port + ", which the container does not define");
        }
    }

    private void checkService(Map<String, Object> service) {
        Map<String, Object> selector = YamlValues.map(service, "spec", "selector");
        checkSelector(service, selector);
        for (Map<String, Object> port :
                YamlValues.maps(service, "spec", "ports").toList()) {
            String target = YamlValues.text(port, "targetPort");
            selected(selector)
                    .map(workload -> Workloads.containers(workload).getFirst())
                    .forEach(container -> require(
                            ports(container).contains(target),
                            service,
                            "targets port " + target + ", which a pod does not define"));
        }
    }

    private void checkSelector(Map<String, Object> document, Map<String, Object> selector) {
        boolean selectsAJob = ofKind("CronJob")
                .map(job -> Workloads.podLabels(YamlValues.map(job, "spec", "jobTemplate")))
                .anyMatch(labels -> labels.entrySet().containsAll(selector.entrySet()));
        require(selectsAJob || selected(selector).findAny().isPresent(), document, "selects no pod by " + selector);
    }

    private void checkScaler(Map<String, Object> scaler) {
        Map<String, Object> target = YamlValues.map(scaler, "spec", "scaleTargetRef");
        requireNamed(YamlValues.text(target, "kind"), YamlValues.text(target, "name"), scaler);
    }

    private void checkMonitor(Map<String, Object> monitor) {
        Map<String, Object> selector = YamlValues.map(monitor, "spec", "selector", "matchLabels");
        Set<String> ports = ofKind("Service")
                .filter(service ->
                        YamlValues.map(service, "metadata", "labels").entrySet().containsAll(selector.entrySet()))
                .flatMap(service -> YamlValues.maps(service, "spec", "ports"))
                .map(port -> YamlValues.text(port, "name"))
                .collect(Collectors.toSet());
        YamlValues.maps(monitor, "spec", "endpoints")
                .map(endpoint -> YamlValues.text(endpoint, "port"))
                .forEach(port ->
                        require(ports.contains(port), monitor, "scrapes port " + port + ", which no such Service has"));
    }

    private void checkBinding(Map<String, Object> binding) {
        requireNamed(YamlValues.text(binding, "roleRef", "kind"), YamlValues.text(binding, "roleRef", "name"), binding);
        YamlValues.maps(binding, "subjects").forEach(subject -> {
            requireNamed(YamlValues.text(subject, "kind"), YamlValues.text(subject, "name"), binding);
            require(!YamlValues.text(subject, "namespace").isEmpty(), binding, "has a subject without a namespace");
        });
    }

    private Stream<Map<String, Object>> ofKind(String kind) {
        return Manifests.ofKind(documents, kind);
    }

    private Stream<Map<String, Object>> selected(Map<String, Object> selector) {
        return Workloads.of(documents).stream()
                .filter(workload -> Workloads.podLabels(workload).entrySet().containsAll(selector.entrySet()));
    }

    private static Set<String> ports(Map<String, Object> container) {
        return YamlValues.maps(container, "ports")
                .map(port -> YamlValues.text(port, "name"))
                .collect(Collectors.toSet());
    }

    private void requireNamed(String kind, String name, Map<String, Object> referrer) {
        boolean exists = ofKind(kind)
                .anyMatch(document ->
                        YamlValues.text(document, "metadata", "name").equals(name));
        require(exists, referrer, "refers to " + kind + " " + name + ", which does not exist");
    }

    private void require(boolean condition, Map<String, Object> document, String fault) {
        if (!condition) {
            faults.add(YamlValues.text(document, "kind") + " " + YamlValues.text(document, "metadata", "name") + " "
                    + fault);
        }
    }
}
