package dev.bourse.sandbox.seal;

import static dev.bourse.platform.process.CLibrary.call;
import static dev.bourse.platform.process.CLibrary.systemCall;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;

/**
 * The network, mount and IPC namespaces of one thread, see namespaces(7). The other threads of its process stay
 * outside, and can use the sockets that it opens. Only that thread may call the methods of an instance.
 */
final class Namespaces {
    private static final long CLONE_NEWNS = 0x2_0000;
    private static final long CLONE_NEWIPC = 0x800_0000;
    private static final long CLONE_NEWNET = 0x4000_0000;
    private static final long MS_BIND = 0x1000;
    private static final long MS_MOVE = 0x2000;
    private static final long MS_REC = 0x4000;
    private static final long MS_SLAVE = 0x8_0000;
    private static final long MS_SHARED = 0x10_0000;
    private static final int MOUNT_SETATTR = 442;
    private static final long MOUNT_ATTR_RDONLY = 1;
    private static final long AT_FDCWD = -100;
    private static final long AT_RECURSIVE = 0x8000;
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
    private final long sharedMounts;
    private int aliases;

    /** Moves this thread into new namespaces, with loopback as the only device. It needs a user namespace. */
    Namespaces() throws IOException {
        call("unshare", CLONE_NEWNS | CLONE_NEWNET | CLONE_NEWIPC);
        setPropagation(MS_SHARED);
        sharedMounts = openMounts();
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
            bind(with, file);
        }
    }

    /** Moves this thread into an empty IPC namespace, and into a copy of its mounts until {@link #leaveCopy}. */
    void enterCopy() throws IOException {
        call("unshare", CLONE_NEWNS | CLONE_NEWIPC);
        setPropagation(MS_SLAVE);
    }

    /** Each program has its own mount namespace for /proc, which receives later mounts only if these are shared. */
    private static void setPropagation(long type) throws IOException {
        mount("", Path.of("/"), "", type | MS_REC, "");
    }

    /** Returns to the first mounts. Linux frees the copy when no process is in it any more. */
    void leaveCopy() throws IOException {
        call("setns", sharedMounts, CLONE_NEWNS);
    }

    /** Makes a mount the root of this thread, and of each process that joins it. */
    void switchRoot(Path root) throws IOException {
        long mounts = openMounts();
        try {
            mount(root.toString(), Path.of("/"), "", MS_MOVE, "");
            call("setns", mounts, CLONE_NEWNS);
            setPropagation(MS_SHARED);
        } finally {
            call("close", mounts);
        }
    }

    private static long openMounts() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            return call("open", arena.allocateFrom("/proc/thread-self/ns/mnt").address());
        }
    }

    /** Shows a file or a folder in a second place, with the mounts below it. */
    static void bind(Path source, Path place) throws IOException {
        mount(source.toString(), place, "", MS_BIND | MS_REC, "");
    }

    static void mountNew(String type, Path place, String options) throws IOException {
        mount(type, place, type, 0, options);
    }

    private static void mount(String source, Path place, String type, long flags, String options) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            call(
                    "mount",
                    arena.allocateFrom(source).address(),
                    arena.allocateFrom(place.toString()).address(),
                    arena.allocateFrom(type).address(),
                    flags,
                    arena.allocateFrom(options).address());
        }
    }

    /** All but {@code /proc}, through which a process sets up its user namespace. Devices can still be written. */
    static void makeMountsReadOnly() throws IOException {
        changeMount("/", AT_RECURSIVE, MOUNT_ATTR_RDONLY, 0);
        makeWritable(Path.of("/proc"));
    }

    static void makeWritable(Path mountPoint) throws IOException {
        changeMount(mountPoint.toString(), 0, 0, MOUNT_ATTR_RDONLY);
    }

    private static void changeMount(String place, long flags, long set, long clear) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment change = arena.allocateFrom(JAVA_LONG, set, clear, 0, 0);
            long path = arena.allocateFrom(place).address();
            systemCall("mount_setattr", MOUNT_SETATTR, AT_FDCWD, path, flags, change.address(), change.byteSize());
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
}
