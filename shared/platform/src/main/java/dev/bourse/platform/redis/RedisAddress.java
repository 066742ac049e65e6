package dev.bourse.platform.redis;

import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.file.PrivateFiles;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.redis.client.RedisClientType;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.RedisRole;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The address of Redis, from the setting {@code redis.url}. It is {@code redis://:password@host:port}, or
 * {@code sentinel://:password@host:port,host:port/master} for a group of servers with Sentinels. There can be a user
 * before the colon. User and password can have characters in the form {@code %2F}. The schemes {@code rediss} and
 * {@code sentinels} use TLS.
 *
 * @param servers the server, or the Sentinels
 * @param master the name of the master at the Sentinels, empty for a single server
 * @param user the user of the servers, empty for the default one
 * @param password the password of the servers, empty for none
 * @param authorities {@code redis.tls-ca}: the certificates to trust instead of the JVM's
 */
public record RedisAddress(
        List<HostPort> servers, String master, String user, String password, boolean tls, Optional<Path> authorities) {
    /** A file with the address, in the folder of a Redis that {@code ./bourse run} has started. */
    public static final String FILE = "url";

    /** Most commands that wait for an answer. Each partition of the analysis can have two. */
    private static final int MAX_COMMANDS = 1 << 14;

    private static final int SENTINEL_CONNECT_MILLIS = 500;

    private static final String KEY = "redis.url";
    private static final String CA_KEY = "redis.tls-ca";
    private static final String SYNTAX =
            "redis://:password@host:port or sentinel://:password@host:port,host:port/master"
                    + ", with rediss:// or sentinels:// for TLS";
    private static final Pattern FORM =
            Pattern.compile("(redis|sentinel)(?<tls>s)?://(?:(?<user>[^:@/]*):(?<password>[^@/]*)@)?(?<servers>[^/@]+)"
                    + "(?:/(?<master>[\\w.-]+))?");

    public RedisAddress {
        servers = List.copyOf(servers);
    }

    /** Reads the setting. It is empty if there is no Redis. An invalid address becomes a fault of the settings. */
    public static Optional<RedisAddress> from(Settings settings) {
        Optional<RedisAddress> address = settings.secret(KEY).flatMap(url -> {
            try {
                return Optional.of(parse(url));
            } catch (IllegalArgumentException notAllowed) {
                settings.fault(KEY, "must have the form " + SYNTAX);
                return Optional.empty();
            }
        });
        Optional<Path> authorities = settings.readableFile(CA_KEY);
        if (authorities.isPresent() && address.filter(RedisAddress::tls).isEmpty()) {
            settings.fault(
                    CA_KEY, "is '" + authorities.get() + "', so " + KEY + " must start with rediss:// or sentinels://");
        }
        return address.map(
                url -> new RedisAddress(url.servers, url.master, url.user, url.password, url.tls, authorities));
    }

    /**
     * For commands: reads the setting, or else the address of the Redis that {@code ./bourse run} has started in the
     * current folder. Blocks.
     */
    public static Optional<RedisAddress> fromCommand(Settings settings) {
        Path file = settings.path("redis.folder", Path.of("data", "redis")).resolve(FILE);
        return from(settings).or(() -> {
            try {
                return Files.exists(file) ? Optional.of(parse(PrivateFiles.secret(file))) : Optional.empty();
            } catch (IOException unreadable) {
                settings.fault(KEY, "is not set, and " + file + " cannot be read: " + unreadable.getMessage());
                return Optional.empty();
            }
        });
    }

    /** @throws IllegalArgumentException if the text is not such an address */
    public static RedisAddress parse(String url) {
        Matcher matcher = FORM.matcher(url);
        if (!matcher.matches() || url.startsWith("sentinel") == (matcher.group("master") == null)) {
            throw new IllegalArgumentException("the address must have the form " + SYNTAX);
        }
        List<HostPort> servers = Arrays.stream(matcher.group("servers").split(","))
                .map(HostPort::parse)
                .toList();
        String master = matcher.group("master");
        return new RedisAddress(
                servers,
                master == null ? "" : master,
                decoded(matcher.group("user")),
                decoded(matcher.group("password")),
                matcher.group("tls") != null,
                Optional.empty());
    }

    private static String decoded(@Nullable String part) {
        return part == null ? "" : URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /**
     * The client asks the Sentinels in order, so an unreachable Sentinel must not use up the time to connect. Each
     * retry starts at the next Sentinel, in case one accepts connections but does not respond.
     */
    RedisOptions options(int failedAttempts) {
        RedisOptions options = new RedisOptions().setPoolRecycleTimeout(-1).setMaxWaitingHandlers(MAX_COMMANDS);
        List<HostPort> ordered = new ArrayList<>(servers);
        if (!master.isEmpty()) {
            Collections.rotate(ordered, -failedAttempts);
            options.getNetClientOptions().setConnectTimeout(SENTINEL_CONNECT_MILLIS);
        }
        if (tls) {
            options.getNetClientOptions().setSsl(true).setHostnameVerificationAlgorithm("HTTPS");
            authorities.ifPresent(file ->
                    options.getNetClientOptions().setTrustOptions(new PemTrustOptions().addCertPath(file.toString())));
        }
        ordered.forEach(server -> options.addConnectionString((tls ? "rediss://" : "redis://") + server));
        if (!password.isEmpty()) {
            options.setPassword(password);
        }
        if (!user.isEmpty()) {
            options.setUser(user);
        }
        return master.isEmpty()
                ? options
                : options.setType(RedisClientType.SENTINEL)
                        .setMasterName(master)
                        .setRole(RedisRole.MASTER);
    }

    /** The servers without the password. */
    @Override
    public String toString() {
        return String.join(",", servers.stream().map(HostPort::toString).toList())
                + (master.isEmpty() ? "" : "/" + master);
    }
}
