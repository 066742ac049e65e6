package dev.bourse.crashtest.report;

import dev.bourse.crashtest.report.RunTimeline.Lane;
import dev.bourse.crashtest.report.RunTimeline.Line;
import dev.bourse.crashtest.verdict.ProgramOutput.PrintedLine;
import dev.bourse.crashtest.verdict.SeedResult;
import dev.bourse.crashtest.verdict.ShrunkFailure;
import java.math.BigDecimal;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;

/** Writes a report as one HTML page, which has no script and loads nothing. */
final class CrashPage {
    /** The folded timeline has this many rows on both sides of each fault and finding. */
    private static final int CONTEXT = 60;

    private static final String HEAD = """
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
            <style>
            :root { color-scheme: light dark; --dim: #78818f; --rule: #8883; --good: #13996b; --bad: #e0484d }
            body { font: 15px/1.45 system-ui, sans-serif; max-width: 1000px; margin: 1rem auto; padding: 0 1rem;
              overflow-wrap: anywhere }
            h1 { font-size: .9rem; font-weight: normal; color: var(--dim); margin: 0 } p { margin: .4rem 0 }
            h2 { font-size: 1.2rem; margin: .6rem 0; border-left: 4px solid var(--good); padding-left: .7rem }
            .failure h2 { border-color: var(--bad) } .suspicion h2 { border-color: #d99a1c }
            section { margin-bottom: 2rem }
            .fold { margin: .3rem 0 } .fold > summary { display: list-item; color: var(--dim) } a { color: inherit }
            .log div { font: .8rem/1.4 ui-monospace, monospace; white-space: pre-wrap }
            .log :target { background: #d99a1c50 }
            .log span { color: var(--dim) } .cover td:first-child { width: 11rem } .cover ul { margin: 0 }
            small, th, .time, .gap { color: var(--dim); font-size: .8rem; font-weight: normal }
            code, pre, .printed td { font: .82rem/1.5 ui-monospace, monospace }
            pre { background: #8882; padding: .7rem; border-radius: 6px; white-space: pre-wrap; user-select: all }
            ul { display: flex; flex-wrap: wrap; gap: 4px; padding: 0; list-style: none; font-size: .8rem }
            li { padding: .15rem .5rem; border-radius: 4px; background: #8882; color: var(--dim) }
            li.passed { background: #13996b26; color: inherit } li.failed { background: var(--bad); color: white }
            table { width: 100%; border-collapse: collapse; table-layout: fixed; font-size: .9rem }
            td, th { text-align: left; vertical-align: baseline; padding: .1rem .6rem; white-space: pre-wrap }
            th { border-bottom: 1px solid var(--rule); position: sticky; top: 0; background: Canvas }
            .time { width: 3.6rem; text-align: right; font-variant-numeric: tabular-nums }
            td:nth-child(3) { border-left: 1px solid var(--rule) } td[colspan] { text-align: center }
            .printed td[colspan] { text-align: left }
            summary { display: block; cursor: pointer; white-space: nowrap; overflow: hidden; text-overflow: ellipsis }
            details[open] summary { white-space: normal } .exchange small { display: block }
            .sent summary::before { content: "→ " } :is(.heard, .trouble) summary::before { content: "← " }
            .sent summary, .fault, .finding { font-weight: 600 } .trouble { color: var(--bad) }
            .exchange td:last-child { background: #3878e014 } .printed td:nth-child(2) { background: #8881 }
            .fault { background: #d99a1c30 } .finding { background: #e0484d28 }
            td[colspan]::first-letter { text-transform: uppercase }
            </style>
            """;

    private static final String TABLE =
            "<table><tr><th class=\"time\">seconds<th>What your bot sent and received<th>What"
                    + " really happened</tr>";

    private final StringBuilder html = new StringBuilder(HEAD);

    // Of the finding that is being written.
    private int section;
    private long startMicros;
    private List<PrintedLine> printed = List.of();

    private CrashPage() {}

    static String of(CrashReport report) {
        CrashPage page = new CrashPage();
        page.add("<title>Crash test of {}</title>", report.program());
        page.add("<h1>Crash test of <code>{}</code></h1>", report.program());
        if (report.failures().isEmpty()) {
            page.add(
                    "<section class=\"{}\"><h2>{}</h2></section>",
                    report.exitCode() == 0 ? "" : "suspicion",
                    report.summary());
        }
        report.findings()
                .forEach(finding -> page.addFinding(
                        finding, report.repeat().apply(finding.run().trial())));
        report.agenda()
                .earlier()
                .findings()
                .forEach(text -> page.add("<p><b>Found before resuming</b></p><pre>{}</pre>", text));
        page.addCoverage(report);
        return page.html.append("</html>\n").toString();
    }

    private void addCoverage(CrashReport report) {
        add("<p><b>{}</b></p>", report.failures().isEmpty() ? "What was tested" : report.summary());
        report.coverageLines().forEach(line -> add("<p>{}</p>", line));
        report.continuation().ifPresent(command -> add("<p>To continue the search:</p><pre>{}</pre>", command));
        add("<details class=\"fold\"><summary>Results by seed, fault and action</summary><ul>");
        for (SeedResult seed : report.seeds()) {
            String fate = seed.failure().isPresent() ? "failed" : "";
            add(
                    "<li class=\"{}\" title=\"{}\">{}</li>",
                    seed.passed() ? "passed" : fate,
                    CrashReport.line(seed),
                    seed.seed());
        }
        add("</ul><table class=\"cover\">");
        report.coverage().matrix().forEach((kind, fates) -> {
            add("<tr><td>{}<td><ul>", kind.wireName());
            fates.forEach(
                    (action, fate) -> add("<li class=\"{}\" title=\"{}\">{}</li>", name(fate), name(fate), action));
            add("</ul></tr>");
        });
        add("</table></details>");
    }

    private void addFinding(ShrunkFailure failure, String repeat) {
        boolean certain = failure.finding().certain();
        List<Line> timeline = RunTimeline.of(failure.run(), failure.finding());
        printed = failure.run().evidence().output().lines();
        startMicros = timeline.getFirst().micros();
        section++;
        add(
                "<section class=\"{}\"><h2>{}{}</h2>",
                certain ? "failure" : "suspicion",
                certain ? "" : "Suspicion. ",
                failure.sentence());
        add(TABLE);
        Proof.of(timeline, failure).forEach(this::addRow);
        add("</table>");
        List<String> remedies = Remedies.of(failure);
        if (!remedies.isEmpty()) {
            add("<p><b>How to fix it.</b> {}</p>", String.join(" ", remedies));
        }
        add(
                "<details class=\"fold\"><summary>How to reproduce" + " it</summary><p>{}</p><pre>{}</pre></details>",
                String.join(" ", CrashReport.notes(failure)),
                repeat);
        addTimeline(timeline);
        addLog();
        add("</section>");
    }

    private void addTimeline(List<Line> lines) {
        add("<details class=\"fold\"><summary>All messages</summary>" + TABLE);
        BitSet shown = new BitSet();
        IntStream.range(0, lines.size())
                .filter(row ->
                        Set.of(Lane.FAULT, Lane.FINDING).contains(lines.get(row).lane()))
                .forEach(row -> shown.set(Math.max(0, row - CONTEXT), row + CONTEXT));
        for (int row = 0; row < lines.size(); row++) {
            if (shown.get(row)) {
                addRow(lines.get(row));
            } else if (row == 0 || shown.get(row - 1)) {
                add("<tr class=\"gap\"><td colspan=\"3\">rows far from any fault or finding are omitted</tr>");
            }
        }
        add("</table></details>");
    }

    /** A browser opens the fold when a link leads into it. */
    private void addLog() {
        if (!printed.isEmpty()) {
            add("<details class=\"fold log\"><summary>Bot log (linked from the timestamps above)</summary>");
            for (int index = 0; index < printed.size(); index++) {
                PrintedLine line = printed.get(index);
                add(
                        "<div id=\"log-{}-{}\"><span>{}</span> {}</div>",
                        section,
                        index,
                        seconds(line.micros()),
                        line.text());
            }
            add("</details>");
        }
    }

    /** The time of a row, as a link to the next line of the program's log. */
    private String time(long micros) {
        long before = printed.stream().filter(line -> line.micros() < micros).count();
        return printed.isEmpty()
                ? seconds(micros)
                : Markup.fill(
                        "<a href=\"#log-{}-{}\">{}</a>",
                        section,
                        Math.min(before, printed.size() - 1),
                        seconds(micros));
    }

    private String seconds(long micros) {
        return BigDecimal.valueOf((micros - startMicros) / 1_000, 3).toPlainString();
    }

    private static String name(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private void addRow(Line line) {
        String cells = switch (line.lane()) {
            case SENT, HEARD, TROUBLE -> "<td><details><summary>{} <small>{}</small></summary></details><td>";
            case PRINTED -> "<td colspan=\"2\"><details><summary>{}{}</summary></details>";
            case EXCHANGE -> "<td><td>{}<small>{}</small>";
            case FAULT, FINDING -> "<td colspan=\"2\">{} <small>{}</small>";
        };
        add(
                "<tr class=\"{}\"><td class=\"time\">" + time(line.micros()) + cells + "</tr>",
                name(line.lane()),
                line.text(),
                line.detail());
    }

    private void add(String template, Object... values) {
        html.append(Markup.fill(template, values)).append('\n');
    }
}
