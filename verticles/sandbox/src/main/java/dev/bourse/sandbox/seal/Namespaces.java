package dev.bourse.sandbox.seal;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * The network and mount namespaces of one thread, see namespaces(7). The other threads of its process stay outside, and
 * can use the sockets that it opens. Only that thread may call the methods of an instance.
 */
final class Namespaces {
    private static final long CLONE_NEWNS = 0x2_0000;
    private static final long CLONE_NEWNET = 0x4000_0000;
    private static final long MS_BIND = 0x1000;
    private static final long SIOCSIFFLAGS = 0x8914;
    private static final long SIOCSIFADDR = 0x8916;
    private static final long SIOCSIFNETMASK = 0x891C;
    private static final short AF_INET = 2;
    private static final long SOCK_DGRAM = 2;
    private static final short IFF_UP = 1;

    // The layout of struct ifreq: a name, and then flags or a struct sockaddr_in.
    private static final int REQUEST_BYTES = 40;
    private static final int VALUE = 16;
    private static final int ADDRESS = 20;

    private final long socket;
    private int aliases;

    /** Moves this thread into new namespaces, with loopback as the only device. It needs a user namespace. */
    Namespaces() throws IOException {
        call("unshare", CLONE_NEWNS | CLONE_NEWNET);
        socket = call("socket", AF_INET, SOCK_DGRAM);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment request = request(arena, "lo");
            request.set(JAVA_SHORT, VALUE, IFF_UP);
            call("ioctl", socket, SIOCSIFFLAGS, request.address());
        }
    }

    /** The folder by which other processes can join them. */
    Path folder() throws IOException {
        return Path.of("/proc/thread-self/ns").toRealPath();
    }

    /** Gives loopback one more IPv4 address, without its neighbours. */
    void addAddress(InetAddress address) throws IOException {
        String alias = "lo:" + aliases++;
        setAddress(alias, SIOCSIFADDR, address);
        setAddress(alias, SIOCSIFNETMASK, InetAddress.ofLiteral("255.255.255.255"));
    }

    private void setAddress(String device, long setting, InetAddress address) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment request = request(arena, device);
            request.set(JAVA_SHORT, VALUE, AF_INET);
            MemorySegment.copy(address.getAddress(), 0, request, JAVA_BYTE, ADDRESS, Integer.BYTES);
            call("ioctl", socket, setting, request.address());
        }
    }

    private static MemorySegment request(Arena arena, String device) {
        MemorySegment request = arena.allocate(REQUEST_BYTES, Long.BYTES);
        request.setString(0, device);
        return request;
    }

    /** Shows one file in place of another, if that exists. The rest of the machine sees no change. */
    void cover(Path file, Path with) throws IOException {
        if (Files.exists(file) && !Files.isSameFile(file, with)) {
            try (Arena arena = Arena.ofConfined()) {
                long source = arena.allocateFrom(with.toString()).address();
                call("mount", source, arena.allocateFrom(file.toString()).address(), 0, MS_BIND);
            }
        }
    }

    /**
     * Kills all processes in one of the namespaces whose {@link #folder} this is, also those that they start meanwhile.
     */
    static void killMembers(Path folder) throws IOException {
        List<Path> sealed = namesIn(folder);
        List<ProcessHandle> members;
        do {
            members = ProcessHandle.allProcesses()
                    .filter(process -> isIn(sealed, process))
                    .toList();
        } while (members.stream().filter(ProcessHandle::destroyForcibly).count() > 0);
    }

    private static boolean isIn(List<Path> namespaces, ProcessHandle process) {
        try {
            return !Collections.disjoint(namespaces, namesIn(Path.of("/proc/" + process.pid() + "/ns")));
        } catch (IOException endedOrForeign) {
            return false;
        }
    }

    private static List<Path> namesIn(Path folder) throws IOException {
        return List.of(Files.readSymbolicLink(folder.resolve("net")), Files.readSymbolicLink(folder.resolve("mnt")));
    }

    /** Calls a function of the C library that has up to five integers or pointers, and returns an int. */
    @SuppressWarnings("restricted")
    private static long call(String function, long... arguments) throws IOException {
        Linker linker = Linker.nativeLinker();
        MethodHandle handle = linker.downcallHandle(
                linker.defaultLookup().findOrThrow(function),
                FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                Linker.Option.captureCallState("errno"));
        long[] with = Arrays.copyOf(arguments, 5);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment errno = arena.allocate(Linker.Option.captureStateLayout());
            int result = invoke(handle, errno, with);
            if (result < 0) {
                throw new IOException(function + " fails with errno " + errno.get(JAVA_INT, 0));
            }
            return result;
        }
    }

    private static int invoke(MethodHandle function, MemorySegment errno, long[] with) {
        try {
            return (int) function.invokeExact(errno, with[0], with[1], with[2], with[3], with[4]);
        } catch (Throwable impossible) {
            throw new IllegalStateException("a function in C throws nothing", impossible);
        }
    }
}
