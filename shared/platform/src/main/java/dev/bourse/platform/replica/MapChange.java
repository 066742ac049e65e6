package dev.bourse.platform.replica;

/** A compare-and-set of one metadata entry. Either value can be {@link #ABSENT}. */
public record MapChange(String map, String key, String expected, String value) {
    /** The value of a key that does not exist. */
    public static final String ABSENT = "";

    /** False if it only checks the current value. */
    public boolean writes() {
        return !expected.equals(value);
    }
}
