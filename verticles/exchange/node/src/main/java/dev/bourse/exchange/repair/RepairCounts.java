package dev.bourse.exchange.repair;

import java.util.concurrent.atomic.AtomicLong;

/** What a node has checked and repaired since its start. Any thread can read it. */
public final class RepairCounts {
    final AtomicLong repairs = new AtomicLong();
    final AtomicLong copies = new AtomicLong();
    final AtomicLong fetchedBytes = new AtomicLong();
    final AtomicLong scrubbedBytes = new AtomicLong();
    final AtomicLong passes = new AtomicLong();
    final AtomicLong damagedFiles = new AtomicLong();

    /** Returns how often a file was repaired or made again. */
    public long repairs() {
        return repairs.get();
    }

    /** Returns how often all files were replaced by those of another node. */
    public long copies() {
        return copies.get();
    }

    /** Returns how many bytes such copies have fetched. */
    public long fetchedBytes() {
        return fetchedBytes.get();
    }

    /** Returns how many bytes the background check has read. */
    public long scrubbedBytes() {
        return scrubbedBytes.get();
    }

    /** Returns how often the background check has read all files. */
    public long passes() {
        return passes.get();
    }

    /** Returns how many files are known to be damaged now. */
    public long damagedFiles() {
        return damagedFiles.get();
    }
}
