package dev.bourse.history.confine;

import dev.bourse.platform.process.CLibrary;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** System calls of Linux, with their numbers on x86-64 and on AArch64. The number is -1 where a call does not exist. */
enum SystemCall {
    // These calls read, or affect only the process's own memory and threads. To write, they need an open descriptor.
    READ(0, 63),
    WRITE(1, 64),
    READV(19, 65),
    WRITEV(20, 66),
    PREAD64(17, 67),
    CLOSE(3, 57),
    FSTAT(5, 80),
    NEWFSTATAT(262, 79),
    STAT(4, -1),
    LSTAT(6, -1),
    STATX(332, 291),
    STATFS(137, 43),
    FSTATFS(138, 44),
    LSEEK(8, 62),
    GETDENTS64(217, 61),
    READLINK(89, -1),
    READLINKAT(267, 78),
    ACCESS(21, -1),
    FACCESSAT(269, 48),
    FACCESSAT2(439, 439),
    GETCWD(79, 17),
    DUP(32, 23),
    MMAP(9, 222),
    MPROTECT(10, 226),
    MUNMAP(11, 215),
    MREMAP(25, 216),
    MADVISE(28, 233),
    BRK(12, 214),
    MEMBARRIER(324, 283),
    RT_SIGACTION(13, 134),
    RT_SIGPROCMASK(14, 135),
    RT_SIGRETURN(15, 139),
    SIGALTSTACK(131, 132),
    RESTART_SYSCALL(219, 128),
    FUTEX(202, 98),
    SCHED_YIELD(24, 124),
    SCHED_GETAFFINITY(204, 123),
    GETCPU(309, 168),
    SET_ROBUST_LIST(273, 99),
    RSEQ(334, 293),
    EXIT(60, 93),
    EXIT_GROUP(231, 94),
    NANOSLEEP(35, 101),
    CLOCK_NANOSLEEP(230, 115),
    CLOCK_GETTIME(228, 113),
    CLOCK_GETRES(229, 114),
    GETTIMEOFDAY(96, 169),
    TIMES(100, 153),
    GETRUSAGE(98, 165),
    GETPID(39, 172),
    GETPPID(110, 173),
    GETTID(186, 178),
    GETUID(102, 174),
    GETEUID(107, 175),
    GETGID(104, 176),
    GETEGID(108, 177),
    GETRANDOM(318, 278),
    SYSINFO(99, 179),
    UNAME(63, 160),

    // Whether they are harmless depends on their arguments.
    OPEN(2, -1),
    OPENAT(257, 56),
    FCNTL(72, 25),
    IOCTL(16, 29),
    CLONE(56, 220),
    TGKILL(234, 131),
    PRCTL(157, 167),

    // These calls confine the process, or test the confinement.
    EXECVE(59, 221),
    KILL(62, 129),
    SOCKET(41, 198),
    PRLIMIT64(302, 261),
    SETPRIORITY(141, 140),
    SECCOMP(317, 277),
    LANDLOCK_CREATE_RULESET(444, 444),
    LANDLOCK_ADD_RULE(445, 445),
    LANDLOCK_RESTRICT_SELF(446, 446);

    /** The calls that a confined process may make with any arguments. */
    static final Set<SystemCall> HARMLESS = Set.copyOf(EnumSet.range(READ, UNAME));

    private final int onX86;
    private final int onArm;

    SystemCall(int onX86, int onArm) {
        this.onX86 = onX86;
        this.onArm = onArm;
    }

    /** Whether the numbers are those of this system. */
    static boolean areKnown() {
        return "Linux".equals(System.getProperty("os.name"))
                && (isX86() || "aarch64".equals(System.getProperty("os.arch")));
    }

    static boolean isX86() {
        return "amd64".equals(System.getProperty("os.arch"));
    }

    int number() {
        return isX86() ? onX86 : onArm;
    }

    /**
     * Makes the call with up to five arguments, and returns its result.
     *
     * @throws IOException with the call's name and the number of the error
     */
    long call(long... arguments) throws IOException {
        if (!areKnown()) {
            throw new IOException("this system is not Linux on x86-64 or AArch64");
        }
        return CLibrary.systemCall(name().toLowerCase(Locale.ROOT), number(), arguments);
    }
}
