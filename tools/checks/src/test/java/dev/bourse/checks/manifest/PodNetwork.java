package dev.bourse.checks.manifest;

import dev.bourse.platform.process.Program;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import java.util.ArrayList;
import java.util.List;

/** A network namespace for each pod, on one bridge, and addresses that stand for Services. Needs root. */
final class PodNetwork implements AutoCloseable {
    private static final String BRIDGE = "bourse-pods";
    private static final String NETWORK = "10.213.79.";
    private static final int MAX_PODS = 99;

    private final Vertx vertx = Vertx.vertx();
    private final NetClient client = vertx.createNetClient();
    private final List<String> addresses = new ArrayList<>();
    private int services;

    PodNetwork() {
        removeAll();
        ip("link add " + BRIDGE + " type bridge");
        ip("addr add " + NETWORK + "254/24 dev " + BRIDGE);
        ip("link set " + BRIDGE + " up");
    }

    static boolean isPossible() {
        return Program.run("sh", "-c", "ip netns add bourse-pod-try && ip netns del bourse-pod-try")
                        .code()
                == 0;
    }

    /** Returns the address of a new pod. */
    String addPod() {
        String address = NETWORK + (addresses.size() + 1);
        String name = namespaceOf(address);
        addresses.add(address);
        ip("netns add " + name);
        ip("link add " + name + " type veth peer name eth0 netns " + name);
        ip("link set " + name + " master " + BRIDGE + " up");
        ip("-n " + name + " addr add " + address + "/24 dev eth0");
        ip("-n " + name + " link set eth0 up");
        ip("-n " + name + " link set lo up");
        return address;
    }

    /** Returns the address of a new Service. */
    String addService() {
        String address = NETWORK + (MAX_PODS + ++services);
        ip("addr add " + address + "/24 dev " + BRIDGE);
        return address;
    }

    /** Passes the connections of a Service's port on. */
    void forward(String service, int port, String target, int targetPort) {
        vertx.createNetServer()
                .connectHandler(caller -> {
                    caller.pause();
                    client.connect(targetPort, target)
                            .onSuccess(pod -> {
                                caller.pipeTo(pod);
                                pod.pipeTo(caller);
                            })
                            .onFailure(refused -> caller.close());
                })
                .listen(port, service)
                .await();
    }

    /** The words before a command that is to run at a pod's address. */
    static List<String> enter(String address) {
        return List.of("nsenter", "--net=/run/netns/" + namespaceOf(address));
    }

    @Override
    public void close() {
        vertx.close().await();
        removeAll();
    }

    /** Also removes what a test that was killed has left. */
    private static void removeAll() {
        Program.run(
                "sh",
                "-c",
                "for name in $(ls /run/netns | grep ^bourse-pod-); do ip link del $name; ip netns del $name; done;"
                        + " ip link del " + BRIDGE);
    }

    private static String namespaceOf(String address) {
        return "bourse-pod-" + address.substring(NETWORK.length());
    }

    private static void ip(String arguments) {
        Program.runOrThrow(("ip " + arguments).split(" "));
    }
}
