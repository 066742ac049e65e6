package dev.bourse.platform.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Hands out ports for servers that cannot bind port 0 and report the result, such as PostgreSQL, Redis and Aeron.
 *
 * <p>A port that is merely free now can be taken before its server binds it. So a process reserves a block of ports for
 * as long as it lives, by binding the block's first TCP port, and other processes that use this class pass that block
 * over. The blocks lie below the ports that the system gives to clients and to servers that bind port 0.
 */
public final class FreePorts {
    private static final int FIRST = 12_000;
    private static final int BLOCKS = 625;
    private static final int BLOCK = 32;

    private static final List<Socket> RESERVATIONS = new ArrayList<>();

    /**
     * The last port that {@link #tcp} returned. It starts at the end of a block, so the first call reserves a new one.
     */
    private static int lastTcp = FIRST - 1;

    private FreePorts() {}

    /**
     * Reserves a TCP port on the loopback address. It stays reserved while its server is down.
     *
     * @throws IllegalStateException if all blocks are in use
     */
    public static synchronized int tcp() {
        boolean isBlockUsedUp = (lastTcp + 1 - FIRST) % BLOCK == 0;
        lastTcp = (isBlockUsedUp ? firstOf(BLOCK) : lastTcp) + 1;
        return lastTcp;
    }

    /**
     * Reserves {@code count} consecutive UDP ports and returns the first. The 31 TCP ports after that number are
     * reserved too.
     *
     * @param count 1 to 32
     * @throws IllegalStateException if all blocks are in use
     */
    public static synchronized int firstOf(int count) {
        if (count < 1 || count > BLOCK) {
            throw new IllegalArgumentException("count must be 1 to " + BLOCK + ", but is " + count);
        }
        // A random start, so that a new process does not get the ports of one that has just ended.
        int start = ThreadLocalRandom.current().nextInt(BLOCKS);
        for (int i = 0; i < BLOCKS; i++) {
            int first = FIRST + (start + i) % BLOCKS * BLOCK;
            if (reserve(first, count)) {
                return first;
            }
        }
        throw new IllegalStateException(
                "no block of " + BLOCK + " ports is free between " + FIRST + " and " + (FIRST + BLOCKS * BLOCK));
    }

    /** The socket does not listen, so that nobody can connect to it and wait in vain. */
    private static boolean reserve(int first, int count) {
        Socket reservation = new Socket();
        try {
            reservation.setReuseAddress(false);
            reservation.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), first));
            if (areFree(first, count)) {
                return RESERVATIONS.add(reservation);
            }
        } catch (IOException ignored) {
            // Another process has the block.
        }
        try {
            reservation.close();
            return false;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /**
     * Checks every port, because other programs, or servers that outlived their reservation, may use any port of a
     * block.
     */
    private static boolean areFree(int first, int count) {
        try {
            for (int port = first + 1; port < first + BLOCK; port++) {
                new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
            }
            for (int port = first; port < first + count; port++) {
                try (DatagramSocket socket = new DatagramSocket(null)) {
                    socket.setReuseAddress(false);
                    socket.bind(new InetSocketAddress(port));
                }
            }
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
