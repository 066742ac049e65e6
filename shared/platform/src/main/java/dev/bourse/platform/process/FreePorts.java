package dev.bourse.platform.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;

/** Finds free ports. Another program may take them at any moment. */
public final class FreePorts {
    /** Below the ports that the system gives to clients. */
    private static final int FIRST = 20_000;

    private static final int BLOCKS = 375;
    private static final int BLOCK = 32;
    private static final int TRIES = 1_000;

    /** The TCP port of a block's first number is held, so that no other process that calls this takes the block. */
    private static final List<ServerSocket> HELD = new CopyOnWriteArrayList<>();

    private FreePorts() {}

    /** A free TCP port of the loopback address. */
    public static int tcp() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException none) {
            throw new UncheckedIOException("cannot find a free TCP port", none);
        }
    }

    /**
     * The first of {@code count} consecutive free UDP ports, which this process has to itself.
     *
     * @param count 1 to 32
     */
    public static int firstOf(int count) {
        if (count < 1 || count > BLOCK) {
            throw new IllegalArgumentException("count: " + count + " is not allowed, allowed is 1 to " + BLOCK);
        }
        for (int i = 0; i < TRIES; i++) {
            int first = FIRST + ThreadLocalRandom.current().nextInt(BLOCKS) * BLOCK;
            if (hold(first, count)) {
                return first;
            }
        }
        throw new IllegalStateException("cannot find " + count + " consecutive free UDP ports");
    }

    private static boolean hold(int first, int count) {
        try {
            ServerSocket held = new ServerSocket(first, 1, InetAddress.getLoopbackAddress());
            if (areFree(first, count)) {
                return HELD.add(held);
            }
            held.close();
            return false;
        } catch (IOException taken) {
            return false;
        }
    }

    private static boolean areFree(int first, int count) {
        for (int port = first; port < first + count; port++) {
            try (DatagramSocket socket = new DatagramSocket(null)) {
                socket.setReuseAddress(false);
                socket.bind(new InetSocketAddress(port));
            } catch (SocketException taken) {
                return false;
            }
        }
        return true;
    }
}
