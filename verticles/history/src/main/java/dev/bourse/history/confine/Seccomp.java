package dev.bourse.history.confine;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.stream.LongStream;

/**
 * A filter of system calls for all threads of this process, see seccomp(2). It names the calls that are allowed, so it
 * also refuses those that a later kernel adds. It cannot be removed.
 */
final class Seccomp {
    private static final int PR_SET_NO_NEW_PRIVS = 38;
    private static final int PR_SET_NAME = 15;
    private static final int SET_MODE_FILTER = 1;
    private static final int ALL_THREADS = 1;

    // Instructions of classic BPF.
    private static final int LOAD = 0x20;
    private static final int IF_EQUAL = 0x15;
    private static final int IF_ANY_BIT = 0x45;
    private static final int IF_ABOVE = 0x25;
    private static final int RETURN = 0x06;

    // Offsets in the description of a call.
    private static final int NUMBER = 0;
    private static final int ARCHITECTURE = 4;
    private static final int FIRST_ARGUMENT = 16;

    private static final int X86_64 = 0xC000_003E;
    private static final int AARCH64 = 0xC000_00B7;

    private static final int ALLOW = 0x7FFF_0000;
    private static final int NOT_PERMITTED = 0x0005_0001;
    /**
     * On this error the C library falls back to an older call. That is needed for {@code clone3}, whose flags a filter
     * cannot see.
     */
    private static final int NOT_IMPLEMENTED = 0x0005_0026;

    /** {@code O_WRONLY}, {@code O_RDWR}, {@code O_CREAT}, {@code O_TRUNC} and {@code O_TMPFILE}. */
    private static final int WRITING = 0x1 | 0x2 | 0x40 | 0x200 | 0x40_0000;

    private static final int FIONREAD = 0x541B;
    private static final int CLONE_THREAD = 0x1_0000;
    /** The highest allowed command of fcntl. Higher ones lock files, or have signals sent to other processes. */
    private static final int F_GETFL = 3;

    private final LongStream.Builder program = LongStream.builder();

    private Seccomp() {}

    /** From now on, no thread can change a file, open a socket, start a program, or reach another process. */
    static void apply() throws IOException {
        long[] filter = new Seccomp().filter();
        dropPrivileges();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment instructions = arena.allocateFrom(JAVA_LONG, filter);
            MemorySegment header = arena.allocateFrom(JAVA_LONG, filter.length, instructions.address());
            long thread = SystemCall.SECCOMP.call(SET_MODE_FILTER, ALL_THREADS, header.address());
            if (thread != 0) {
                throw new IOException("seccomp failed for thread " + thread);
            }
        }
    }

    /** Linux lets a thread confine itself only if no program that it starts can gain privileges. */
    static void dropPrivileges() throws IOException {
        SystemCall.PRCTL.call(PR_SET_NO_NEW_PRIVS, 1);
    }

    private long[] filter() {
        add(LOAD, 0, 0, ARCHITECTURE);
        add(IF_EQUAL, 1, 0, SystemCall.isX86() ? X86_64 : AARCH64);
        add(RETURN, 0, 0, NOT_IMPLEMENTED);
        add(LOAD, 0, 0, NUMBER);
        SystemCall.HARMLESS.stream().filter(call -> call.number() >= 0).sorted().forEach(call -> {
            add(IF_EQUAL, 0, 1, call.number());
            add(RETURN, 0, 0, ALLOW);
        });
        decide(SystemCall.OPEN, 1, IF_ANY_BIT, WRITING, NOT_PERMITTED);
        decide(SystemCall.OPENAT, 2, IF_ANY_BIT, WRITING, NOT_PERMITTED);
        decide(SystemCall.FCNTL, 1, IF_ABOVE, F_GETFL, NOT_PERMITTED);
        decide(SystemCall.IOCTL, 1, IF_EQUAL, FIONREAD, ALLOW);
        decide(SystemCall.CLONE, 0, IF_ANY_BIT, CLONE_THREAD, ALLOW);
        decide(SystemCall.TGKILL, 0, IF_EQUAL, (int) ProcessHandle.current().pid(), ALLOW);
        decide(SystemCall.PRCTL, 0, IF_EQUAL, PR_SET_NAME, ALLOW);
        add(RETURN, 0, 0, NOT_IMPLEMENTED);
        return program.build().toArray();
    }

    /** The call gets the verdict if an argument passes a test, and the opposite one if not. */
    private void decide(SystemCall call, int argument, int test, int value, int verdict) {
        if (call.number() >= 0) {
            add(IF_EQUAL, 0, 4, call.number());
            add(LOAD, 0, 0, FIRST_ARGUMENT + argument * Long.BYTES);
            add(test, 0, 1, value);
            add(RETURN, 0, 0, verdict);
            add(RETURN, 0, 0, verdict == ALLOW ? NOT_PERMITTED : ALLOW);
        }
    }

    /** An instruction, with the number of instructions to skip if its test holds and if not. Little-endian. */
    private void add(int code, int skipIfTrue, int skipIfFalse, int value) {
        program.add(code | (long) skipIfTrue << 16 | (long) skipIfFalse << 24 | (long) value << 32);
    }
}
