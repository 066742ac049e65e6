package dev.bourse.platform.cluster;

import com.hazelcast.config.AdvancedNetworkConfig;
import com.hazelcast.config.ClassFilter;
import com.hazelcast.config.Config;
import com.hazelcast.config.InterfacesConfig;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.config.SplitBrainProtectionConfig;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperties;
import com.hazelcast.splitbrainprotection.SplitBrainProtectionOn;
import dev.bourse.platform.cluster.ClusterOptions.Backups;
import dev.bourse.platform.cluster.ClusterOptions.HazelcastOptions;
import dev.bourse.platform.cluster.member.ClusterNames;
import dev.bourse.platform.cluster.member.PauseDetector;
import dev.bourse.platform.cluster.member.ProcessIdentity;
import dev.bourse.platform.cluster.member.QuorumCheck;
import dev.bourse.platform.cluster.member.WriteQuorum;
import dev.bourse.platform.cluster.replay.LogSerializers;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.time.Clock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates Hazelcast's configuration from {@code cluster.xml} and the options of the cluster. */
final class HazelcastConfiguration {
    private static final Logger LOG = LoggerFactory.getLogger(HazelcastConfiguration.class);

    /** Prefix of Bourse's maps. The other maps belong to Vert.x. */
    private static final String PREFIX = "bourse.";

    /** Raise it when the log processors or the store's requests change. Release 0.4.0 has none. */
    private static final String PROTOCOL = "1";

    /** First port to try for Management Center. */
    private static final int CLIENT_PORT = 5801;

    private HazelcastConfiguration() {}

    static Config of(
            ClusterOptions options, ProcessIdentity identity, QuorumCheck quorumCheck, PauseDetector pauseDetector) {
        HazelcastOptions hazelcast = options.hazelcast();
        Config config = load(hazelcast);
        MultiHostCheck.requireQuorum(options, config.getNetworkConfig());
        config.setInstanceName(identity.node()).setProperty("hazelcast.logging.type", "slf4j");
        hazelcast.name().ifPresent(config::setClusterName);
        LogSerializers.register(config.getSerializationConfig());
        if (!options.join()) {
            standAlone(config, identity, hazelcast.managementCenter().isPresent());
        }
        separateEndpoints(config, hazelcast.managementCenter());
        // Only Management Center reads Hazelcast's metrics.
        config.getMetricsConfig().setEnabled(hazelcast.managementCenter().isPresent());
        filterClasses(config);
        configureBackups(config, options.backups());
        requireQuorum(config, quorumCheck, pauseDetector);
        options.backups()
                .failureDomain()
                .ifPresent(
                        domain -> config.getMemberAttributeConfig().setAttribute(ClusterNames.FAILURE_DOMAIN, domain));
        config.setLiteMember(config.isLiteMember() || identity.groups().contains(ProcessIdentity.BACKUP));
        if (options.join() && !config.isLiteMember()) {
            SharedFolderCheck.announce(config.getMemberAttributeConfig(), options.logs());
        }
        config.getMemberAttributeConfig()
                .setAttribute(ClusterNames.GROUPS, String.join(",", identity.groups()))
                .setAttribute(ClusterNames.NODE, identity.node())
                .setAttribute(ClusterNames.NAME, identity.name())
                .setAttribute(ClusterNames.VERSION, identity.version())
                .setAttribute(ClusterNames.PROTOCOL, PROTOCOL)
                .setAttribute(ClusterNames.DATA_VERSION, String.valueOf(options.maxVersion()))
                .setAttribute(
                        ClusterNames.PROCESS,
                        String.valueOf(ProcessHandle.current().pid()))
                .setAttribute(ClusterNames.STARTED, String.valueOf(Clock.SYSTEM.millis()));
        return config;
    }

    /** Reads {@code cluster.xml}, and applies the settings that override its addresses. */
    static Config load(HazelcastOptions hazelcast) {
        Config config = ClusterXml.load(hazelcast.config());
        NetworkConfig network = config.getNetworkConfig();
        hazelcast
                .host()
                .ifPresent(
                        host -> network.getInterfaces().clear().setEnabled(true).addInterface(host));
        hazelcast.port().ifPresent(network::setPort);
        if (!hazelcast.members().isEmpty()) {
            network.getJoin()
                    .getTcpIpConfig()
                    .setEnabled(true)
                    .setMembers(hazelcast.members())
                    .setRequiredMember(null);
        }
        return config;
    }

    /**
     * Clients cannot connect to the port of the members. If clients are allowed, they have a separate port. Hazelcast's
     * open edition only checks the cluster name of a client.
     */
    private static void separateEndpoints(Config config, Optional<String> clientHost) {
        NetworkConfig network = config.getNetworkConfig();
        AdvancedNetworkConfig separate = config.getAdvancedNetworkConfig()
                .setEnabled(true)
                .setJoin(network.getJoin())
                .setMemberAddressProviderConfig(network.getMemberAddressProviderConfig())
                .setIcmpFailureDetectorConfig(network.getIcmpFailureDetectorConfig());
        ServerSocketEndpointConfig members = new ServerSocketEndpointConfig()
                .setPort(network.getPort())
                .setPortCount(network.getPortCount())
                .setPortAutoIncrement(network.isPortAutoIncrement())
                .setReuseAddress(network.isReuseAddress())
                .setPublicAddress(network.getPublicAddress())
                .setInterfaces(network.getInterfaces())
                .setOutboundPorts(network.getOutboundPorts())
                .setOutboundPortDefinitions(network.getOutboundPortDefinitions());
        separate.setMemberEndpointConfig(members);
        if (clientHost.isPresent()) {
            separate.setClientEndpointConfig(new ServerSocketEndpointConfig()
                    .setPort(CLIENT_PORT)
                    .setInterfaces(
                            new InterfacesConfig().setEnabled(true).addInterface(clientAddress(clientHost.get()))));
        }
    }

    /** A member advertises this address to clients, so it cannot be a wildcard. */
    private static String clientAddress(String host) {
        String error = "cluster.management-center-host must be one of this machine's addresses, but is '" + host + "'";
        try {
            InetAddress address = InetAddress.getByName(host);
            if (address.isAnyLocalAddress() || NetworkInterface.getByInetAddress(address) == null) {
                throw new StartFailure(error);
            }
            if (!address.isLoopbackAddress()) {
                LOG.warn(
                        "the Management Center port on {} grants full access to the cluster without a password."
                                + " Restrict it with a firewall or network policy",
                        host);
            }
            return address.getHostAddress();
        } catch (IOException unknown) {
            throw new StartFailure(error, unknown);
        }
    }

    /** Limits the classes that Java serialization may create from network data. */
    private static void filterClasses(Config config) {
        ClassFilter allowed = new ClassFilter()
                .addPrefixes(
                        "[", "com.hazelcast.", "dev.bourse.", "io.vertx.", "java.lang.", "java.time.", "java.util.")
                .addClasses(
                        "java.io.EOFException",
                        "java.io.IOException",
                        "java.io.UncheckedIOException",
                        "java.net.ConnectException",
                        "java.net.SocketException",
                        "java.nio.channels.ClosedChannelException");
        // Some classes in these packages call methods by name or load other classes.
        ClassFilter rejected = new ClassFilter()
                .addPrefixes(
                        "com.hazelcast.jet.",
                        "com.hazelcast.org.",
                        "com.hazelcast.shaded.",
                        "com.hazelcast.sql.",
                        "java.lang.invoke.",
                        "java.lang.reflect.");
        config.getSerializationConfig()
                .setJavaSerializationFilterConfig(new JavaSerializationFilterConfig()
                        .setDefaultsDisabled(true)
                        .setWhitelist(allowed)
                        .setBlacklist(rejected));
    }

    private static void configureBackups(Config config, Backups backups) {
        // A lease whose last change is lost is acquired again with a higher epoch, so its copies are asynchronous.
        // After a death, synchronous copies would wait for the dead process.
        config.getMapConfigs()
                .forEach((name, map) -> map.setBackupCount(name.equals(ClusterNames.LEASES) ? 0 : backups.count())
                        .setAsyncBackupCount(name.equals(ClusterNames.LEASES) ? backups.count() : 0));
        // These copies are asynchronous too, because each process restores its own entries if they are lost.
        config.getMultiMapConfigs()
                .values()
                .forEach(map -> map.setBackupCount(0).setAsyncBackupCount(backups.count()));
    }

    /** Rejects changes of Bourse's maps by members without a quorum. */
    private static void requireQuorum(Config config, QuorumCheck quorumCheck, PauseDetector pauseDetector) {
        if (quorumCheck.isRequired()) {
            pauseDetector.heartbeatTimeout(
                    new HazelcastProperties(config).getMillis(ClusterProperty.MAX_NO_HEARTBEAT_SECONDS));
            // Hazelcast requires a number of 2 or more, but ignores it if there is a function.
            config.addSplitBrainProtectionConfig(
                    new SplitBrainProtectionConfig(ClusterNames.QUORUM, true, Math.max(2, quorumCheck.minimum()))
                            .setFunctionImplementation(
                                    new WriteQuorum(quorumCheck, pauseDetector, Clock.SYSTEM::monotonicMillis))
                            .setProtectOn(SplitBrainProtectionOn.WRITE));
            config.getMapConfigs().values().stream()
                    .filter(map -> map.getName().startsWith(PREFIX))
                    .forEach(map -> map.setSplitBrainProtectionName(ClusterNames.QUORUM));
        }
    }

    /**
     * A random cluster name keeps other processes on this machine from joining. Management Center needs a known name,
     * and can change all data anyway.
     */
    private static void standAlone(Config config, ProcessIdentity identity, boolean managementCenter) {
        if (!managementCenter) {
            config.setClusterName("bourse-alone-" + identity.node());
        }
        // Each map is loaded partition by partition, and a single member has nothing to distribute.
        config.setProperty(ClusterProperty.PARTITION_COUNT.getName(), "2");
        JoinConfig join = config.getNetworkConfig().getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(false);
        join.getKubernetesConfig().setEnabled(false);
    }
}
