package dev.bourse.cli.supervise;

import dev.bourse.cli.cluster.GroupName;
import dev.bourse.platform.config.SettingSources;
import dev.bourse.servers.EmbeddedPostgres;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The logins to the servers of a cluster. Each process gets those that its work needs.
 *
 * @param redis gives the address of Redis for a group
 * @param database the settings with the logins to PostgreSQL
 */
record Logins(UnaryOperator<String> redis, Map<String, String> database) {
    /** Changes the environment of the process with a name such as {@code web-2}. */
    void giveTo(String process, Map<String, String> environment) {
        GroupName group = GroupName.of(process);
        boolean trades = group == GroupName.TRADING;
        environment.put(
                SettingSources.variable("redis.url"), redis.apply((trades ? GroupName.GATEWAY : group).toString()));
        EmbeddedPostgres.KEYS.forEach(key -> environment.remove(SettingSources.variable(key)));
        database.forEach((key, url) -> {
            if (trades || key.startsWith(group + ".")) {
                environment.put(SettingSources.variable(key), url);
            }
        });
    }
}
