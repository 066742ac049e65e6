package dev.bourse.checks.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds text that no file of the repository may contain. */
final class TreeFindings {
    /** The names are split, so that this file passes its own check. */
    private static final Pattern DOWNLOAD_HOST = Pattern.compile("(?i)\\b(repo1?\\.maven|repo\\.maven\\.ap"
            + "ache|registry\\.npm" + "js|registry\\.yarn" + "pkg|central\\.sona"
            + "type|oss\\.sona" + "type|plugins\\.gra" + "dle|services\\.gra" + "dle|files\\.python"
            + "hosted|pypi\\.org"
            + "|jcenter\\.bin" + "tray|jit" + "pack\\.io|docker\\.io|quay\\.io|ghcr\\.io|gcr\\.io|artif" + "actory)");
    /** Folders that exist only on the machine of an author. */
    private static final Pattern PERSONAL_PATH = Pattern.compile(
            "(^|[\\s\"'(=:`])(/ho" + "me/|/Us" + "ers/|/ro" + "ot/|/wo" + "rk/|[A-Z]:\\\\\\\\?Us" + "ers)");

    /** The inverted word order with which a message can list valid values, which is not English. */
    private static final Pattern INVERTED_PHRASE = Pattern.compile(
            "(?i)(^|[,.;:] |[\"'`] ?)(allowed|expected|known|needed|permitted|required|supported|wanted) (is|are)\\b");

    private TreeFindings() {}

    /** Returns a finding for each line that lists valid values in inverted word order. */
    static List<String> invertedPhrases(String name, String text) {
        List<String> lines = text.lines().toList();
        return IntStream.range(0, lines.size())
                .filter(index ->
                        INVERTED_PHRASE.matcher(lines.get(index).strip()).find())
                .mapToObj(index -> name + ":" + (index + 1) + " should say 'must be' or 'expected'")
                .toList();
    }

    /** Returns a line for each download host and each folder of one machine in a text. */
    static List<String> in(String name, String text) {
        List<String> found = new ArrayList<>();
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            if (DOWNLOAD_HOST.matcher(line).find()) {
                found.add(name + ":" + number + " names a download host");
            }
            if (PERSONAL_PATH.matcher(line).find()) {
                found.add(name + ":" + number + " names a folder of one machine");
            }
        }
        return found;
    }
}
