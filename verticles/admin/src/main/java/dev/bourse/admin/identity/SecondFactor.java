package dev.bourse.admin.identity;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The second factor of a user, as it is stored. No code can be derived from it without the gateways' secret.
 *
 * @param secret the secret of the authenticator app, encrypted
 * @param recoveryCodes keyed hashes of the recovery codes
 * @param spent the hashes of the recovery codes that were used
 * @param lastStep the newest step whose code was used. Its code and those of earlier steps are refused
 * @param guesses the wrong codes of each session, key and kind of sign-in
 * @param repeatable keyed hashes of requests that may come again with their code, and until when in milliseconds
 */
public record SecondFactor(
        String secret,
        List<String> recoveryCodes,
        Set<String> spent,
        long lastStep,
        Map<String, FailedAttempts> guesses,
        Map<String, Long> repeatable) {
    /** Higher than a user's maximum number of sessions and keys, so that no source of wrong codes is forgotten. */
    private static final int MAX_GUESSERS = 50;

    /**
     * The wrong codes from one source.
     *
     * @param wrong their number since the last right one
     * @param lastMillis time of the last code
     */
    public record FailedAttempts(int wrong, long lastMillis) {
        static final FailedAttempts NONE = new FailedAttempts(0, 0);
    }

    public SecondFactor {
        recoveryCodes = List.copyOf(recoveryCodes);
        spent = Set.copyOf(spent);
        guesses = Map.copyOf(guesses);
        repeatable = Map.copyOf(repeatable);
    }

    /** The number of recovery codes that still work. */
    public int recoveryCodesLeft() {
        return recoveryCodes.size() - spent.size();
    }

    /** Replaces all recovery codes. */
    public SecondFactor withRecoveryCodes(List<String> hashes) {
        return new SecondFactor(secret, hashes, Set.of(), lastStep, guesses, repeatable);
    }

    /** Adds the codes that were used or guessed with another copy of this factor, while it could not be stored. */
    public SecondFactor merge(SecondFactor unstored) {
        if (!secret.equals(unstored.secret)) {
            return this;
        }
        Set<String> allSpent = Stream.concat(spent.stream(), unstored.spent.stream())
                .filter(recoveryCodes::contains)
                .collect(Collectors.toSet());
        Map<String, FailedAttempts> newest = new HashMap<>(guesses);
        unstored.guesses.forEach((source, other) ->
                newest.merge(source, other, (own, added) -> own.lastMillis() > added.lastMillis() ? own : added));
        return new SecondFactor(
                secret, recoveryCodes, allSpent, Math.max(lastStep, unstored.lastStep), bounded(newest), repeatable);
    }

    SecondFactor withStep(long step) {
        return new SecondFactor(secret, recoveryCodes, spent, step, guesses, repeatable);
    }

    SecondFactor withSpent(String hash) {
        Set<String> more = Stream.concat(spent.stream(), Stream.of(hash)).collect(Collectors.toSet());
        return new SecondFactor(secret, recoveryCodes, more, lastStep, guesses, repeatable);
    }

    SecondFactor withGuesses(String source, FailedAttempts ofSource) {
        Map<String, FailedAttempts> changed = new HashMap<>(guesses);
        changed.put(source, ofSource);
        return new SecondFactor(secret, recoveryCodes, spent, lastStep, bounded(changed), repeatable);
    }

    SecondFactor withoutGuesses() {
        return new SecondFactor(secret, recoveryCodes, spent, lastStep, Map.of(), repeatable);
    }

    /** Adding an entry requires a valid code, which bounds the number of unexpired entries. */
    SecondFactor withRepeatable(String hash, long untilMillis, long nowMillis) {
        Map<String, Long> current = new HashMap<>(repeatable);
        current.values().removeIf(until -> until <= nowMillis);
        current.put(hash, untilMillis);
        return new SecondFactor(secret, recoveryCodes, spent, lastStep, guesses, current);
    }

    /** Forgets the sources without a wrong code first, and then the oldest ones. */
    private static Map<String, FailedAttempts> bounded(Map<String, FailedAttempts> all) {
        Comparator<FailedAttempts> kept = Comparator.<FailedAttempts, Boolean>comparing(each -> each.wrong() > 0)
                .thenComparingLong(FailedAttempts::lastMillis)
                .reversed();
        return all.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(kept))
                .limit(MAX_GUESSERS)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
