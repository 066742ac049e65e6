package dev.bourse.admin.identity;

import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Set;

/** Immutable account numbers in ascending order. Each order looks its account up here, so lookups do not allocate. */
public final class AccountSet extends AbstractSet<Integer> {
    private final int[] sorted;

    AccountSet(Set<Integer> accounts) {
        sorted = accounts.stream().mapToInt(Integer::intValue).sorted().toArray();
    }

    /** The lowest account number. The set must not be empty. */
    public int first() {
        return sorted[0];
    }

    boolean has(int account) {
        return Arrays.binarySearch(sorted, account) >= 0;
    }

    @Override
    public int size() {
        return sorted.length;
    }

    @Override
    public Iterator<Integer> iterator() {
        return Arrays.stream(sorted).iterator();
    }
}
