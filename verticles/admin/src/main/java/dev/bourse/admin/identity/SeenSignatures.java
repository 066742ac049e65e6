package dev.bourse.admin.identity;

/**
 * The signatures of requests that other gateways have accepted, or earlier runs of this one. So a request cannot be
 * replayed elsewhere. Two longs of each signature are enough, because nobody can choose a signature.
 */
public interface SeenSignatures {
    /** For a single gateway. */
    SeenSignatures NONE = new SeenSignatures() {
        @Override
        public boolean contains(long high, long low) {
            return false;
        }

        @Override
        public void add(long high, long low, long untilMillis) {}
    };

    /** Returns true if another gateway or an earlier run has accepted the signature. */
    boolean contains(long high, long low);

    /**
     * Shares a signature that was accepted here.
     *
     * @param untilMillis time after which the request's timestamp is too old
     */
    void add(long high, long low, long untilMillis);
}
