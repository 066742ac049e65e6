package dev.bourse.crashtest.report;

import dev.bourse.crashtest.report.RunTimeline.Lane;
import dev.bourse.crashtest.report.RunTimeline.Line;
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
    /** A timeline has this many rows on both sides of each fault and finding. */
    private static final int CONTEXT = 60;

    private static final String HEAD = """
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
            <style>
            :root { color-scheme: light dark; --dim: #78818f; --rule: #8883; --good: #13996b; --bad: #e0484d }
            body { font: 15px/1.45 system-ui, sans-serif; max-width: 1000px; margin: 2rem auto; padding: 0 1rem;
              overflow-wrap: anywhere }
            h1 { margin-bottom: 0 } h2 { font-size: 1.15rem; margin: 2rem 0 .4rem } p { margin: .4rem 0 }
            section h2 { border-left: 4px solid var(--bad); padding-left: .7rem }
            small, th, .time, .gap { color: var(--dim); font-size: .8rem; font-weight: normal }
            code, pre, .printed td { font: .82rem/1.5 ui-monospace, monospace }
            pre { background: #8882; padding: .7rem; border-radius: 6px; white-space: pre-wrap; user-select: all }
            ul { display: flex; flex-wrap: wrap; gap: 4px; padding: 0; list-style: none; font-size: .8rem }
            li { padding: .15rem .5rem; border-radius: 4px; background: #8882; color: var(--dim) }
            li.passed, li.met { background: #13996b26; color: inherit } li.failed { background: var(--bad) }
            li a { color: white }
            table { width: 100%; border-collapse: collapse; table-layout: fixed; font-size: .9rem }
            td, th { text-align: left; vertical-align: baseline; padding: .2rem .6rem; white-space: pre-wrap }
            th { border-bottom: 1px solid var(--rule); position: sticky; top: 0; background: Canvas }
            .time { width: 3.6rem; text-align: right; font-variant-numeric: tabular-nums }
            td:nth-child(3) { border-left: 1px solid var(--rule) } td[colspan] { text-align: center }
            summary { display: block; cursor: pointer; white-space: nowrap; overflow: hidden; text-overflow: ellipsis }
            details[open] summary { white-space: normal } .exchange small { display: block }
            .sent summary::before { content: "→ " } :is(.heard, .trouble) summary::before { content: "← " }
            .sent summary, .fault, .finding { font-weight: 600 } .trouble { color: var(--bad) }
            .exchange td:last-child { background: #3878e014 } .printed td:nth-child(2) { background: #8881 }
            .fault { background: #d99a1c30 } .finding { background: #e0484d28 }
            td[colspan]::first-letter { text-transform: uppercase }
            </style>
            """;

    private final StringBuilder html = new StringBuilder(HEAD);

    private CrashPage() {}

    static String of(CrashReport report) {
        CrashPage page = new CrashPage();
        page.add("<title>Crash test of {}</title>", report.program());
        page.add("<h1>Crash test</h1><p><code>{}</code></p><p>{}</p><ul>", report.program(), report.summary());
        report.seeds().forEach(page::addSeed);
        page.add("</ul>");
        report.failures()
                .forEach(failure -> page.addFailure(
                        failure, report.repeat().apply(failure.run().trial())));
        page.add("<h2>Faults that the program has met</h2><ul>");
        report.coverage()
                .forEach((kind, times) ->
                        page.add("<li class=\"{}\">{} <b>{}</b></li>", times > 0 ? "met" : "", kind.wireName(), times));
        page.add("</ul><p><small>The test says nothing about a fault that was never met.</small></p></html>");
        return page.html.toString();
    }

    private void addSeed(SeedResult seed) {
        if (seed.failure().isPresent()) {
            add("<li class=\"failed\"><a href=\"#seed-{}\">{}</a></li>", seed.seed(), seed.seed());
        } else {
            add(
                    "<li class=\"{}\" title=\"{}\">{}</li>",
                    seed.passed() ? "passed" : "",
                    CrashReport.line(seed),
                    seed.seed());
        }
    }

    private void addFailure(ShrunkFailure failure, String repeat) {
        add("<section id=\"seed-{}\"><h2>{}</h2>", failure.run().trial().seed(), failure.sentence());
        add(
                "<p>{} To see it again, with the page open:</p><pre>{}</pre>",
                String.join(" ", CrashReport.notes(failure)),
                repeat);
        add("<table><tr><th class=\"time\">seconds<th>What your program did and heard<th>What really happened</tr>");
        List<Line> lines = RunTimeline.of(failure.run());
        BitSet shown = new BitSet();
        IntStream.range(0, lines.size())
                .filter(row ->
                        Set.of(Lane.FAULT, Lane.FINDING).contains(lines.get(row).lane()))
                .forEach(row -> shown.set(Math.max(0, row - CONTEXT), row + CONTEXT));
        for (int row = 0; row < lines.size(); row++) {
            if (shown.get(row)) {
                addRow(lines.get(row), lines.getFirst().micros());
            } else if (row == 0 || shown.get(row - 1)) {
                add("<tr class=\"gap\"><td colspan=\"3\">rows far from any fault or finding are left out</tr>");
            }
        }
        add("</table></section>");
    }

    private void addRow(Line line, long startMicros) {
        String cells = switch (line.lane()) {
            case SENT, HEARD, TROUBLE -> "<td><details><summary>{} <small>{}</small></summary></details><td>";
            case PRINTED -> "<td>{}{}<td>";
            case EXCHANGE -> "<td><td>{}<small>{}</small>";
            case FAULT, FINDING -> "<td colspan=\"2\">{} <small>{}</small>";
        };
        add(
                "<tr class=\"{}\"><td class=\"time\">{}" + cells + "</tr>",
                line.lane().name().toLowerCase(Locale.ROOT),
                BigDecimal.valueOf((line.micros() - startMicros) / 1_000, 3),
                line.text(),
                line.detail());
    }

    private void add(String template, Object... values) {
        html.append(Markup.fill(template, values)).append('\n');
    }
}
