package dev.bourse.chaos;

import com.hazelcast.spi.partitiongroup.PartitionGroupMetaData;
import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.launch.Application;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The analysis as the Kubernetes overlay {@code production} runs it. Each of three zones is a network namespace with
 * one process of each group, and each process has its own folder. The quorum settings are read from the overlay. Web
 * processes and the observer are lite members, so they neither hold backups nor count for the quorum.
 */
final class ProductionZones implements TestEnvironment {
    private static final int ZONES = 3;
    private static final String OVERLAY = "k8s/overlays/production/kustomization.yaml";
    private static final String LITE_XML = "cluster-lite.xml";

    private final Map<String, String> overlaySettings = new LinkedHashMap<>();
    private final Path folder;
    private final ThreeMachines network;

    ProductionZones(Path folder, Path clusterXml) throws IOException {
        this.folder = folder;
        String overlay = Files.readString(Application.root().resolve(OVERLAY));
        for (String key : List.of("cluster.size", "cluster.minimum", "log.folders")) {
            Matcher value =
                    Pattern.compile(SettingSources.variable(key) + "=(\\S+)").matcher(overlay);
            if (!value.find()) {
                throw new IOException(OVERLAY + " does not set " + key);
            }
            overlaySettings.put(key, value.group(1));
        }
        extend(clusterXml, "<lite-member enabled='true'/>", folder.resolve(LITE_XML));
        for (int zone = 0; zone < ZONES; zone++) {
            // On Kubernetes, discovery sets this attribute from the node's zone label.
            String attribute = "<member-attributes><attribute name='%s'>zone-%d</attribute></member-attributes>"
                    .formatted(PartitionGroupMetaData.PARTITION_GROUP_ZONE, zone);
            extend(clusterXml, attribute, zoneXml(zone));
        }
        network = new ThreeMachines();
    }

    /** The zone of a process, from 0. */
    static int zoneOf(String name) {
        return Integer.parseInt(name.substring(name.lastIndexOf('-') + 1)) - 1;
    }

    /** Disconnects the zone of a process from the other zones and the observer. */
    void disconnect(String name) {
        network.disconnect(zoneOf(name));
    }

    void reconnect(String name) {
        network.reconnect(zoneOf(name));
    }

    @Override
    public int replicas() {
        return ZONES;
    }

    @Override
    public Map<String, String> clusterSettings(String name) {
        boolean lite = name.equals(ScenarioRun.OBSERVER) || name.startsWith("web-");
        Map<String, String> settings = new LinkedHashMap<>(overlaySettings);
        settings.put("cluster.config", (lite ? folder.resolve(LITE_XML) : zoneXml(zoneOf(name))).toString());
        settings.put("log.folder", folder.resolve("analysis").resolve(name).toString());
        return settings;
    }

    @Override
    public boolean observerIsOldest() {
        return false;
    }

    @Override
    public List<String> hosts() {
        return network.hosts();
    }

    @Override
    public ProcessLocation observer() {
        return network.observer();
    }

    @Override
    public ProcessLocation locationOf(String name) {
        return network.location(zoneOf(name));
    }

    @Override
    public void close() {
        network.close();
    }

    private Path zoneXml(int zone) {
        return folder.resolve("cluster-zone-" + zone + ".xml");
    }

    private static void extend(Path clusterXml, String element, Path copy) throws IOException {
        Files.writeString(copy, Files.readString(clusterXml).replace("</hazelcast>", element + "</hazelcast>"));
    }
}
