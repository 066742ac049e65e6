package dev.bourse.exchange.journal;

/**
 * The format of a journal file, little-endian. The file begins with {@link #MAGIC} (8 bytes) and the version of this
 * layout (4). Each command then has a record: length of the message (4), CRC-32C of all following bytes of the record
 * (4), the command's number (8), its time in microseconds (8), CRC-32C of its outputs (4), the SBE message. Numbers
 * increase by one. The file ends after a complete record.
 */
final class JournalFormat {
    /** The bytes {@code BOURSEJ1}. */
    static final long MAGIC = 0x31_4A_45_53_52_55_4F_42L;

    static final int FILE_HEADER = Long.BYTES + Integer.BYTES;
    static final int LENGTH = 0;
    static final int CHECKSUM = Integer.BYTES;
    static final int NUMBER = 2 * Integer.BYTES;
    static final int TIME = NUMBER + Long.BYTES;
    static final int OUTPUTS = TIME + Long.BYTES;
    static final int RECORD_HEADER = OUTPUTS + Integer.BYTES;
    /** Maximum length of a message in bytes. */
    static final int MAX_MESSAGE_LENGTH = 1 << 16;

    private JournalFormat() {}
}
