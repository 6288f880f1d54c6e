package io.ordeal.harness.report;

import static io.ordeal.harness.report.Markup.head;
import static io.ordeal.harness.report.Markup.row;
import static io.ordeal.harness.report.Markup.text;
import static java.util.stream.Collectors.joining;

import io.ordeal.harness.run.CrashPointCoverage;
import io.ordeal.nemesis.fault.Fault.Attack;

/** Lists the crash points of a run, with the attacks on each. */
final class CrashPointTable {

    private CrashPointTable() {}

    static String html(CrashPointCoverage coverage) {
        if (coverage.points().isEmpty()) {
            return "";
        }
        String rows = coverage.points().stream()
                .map(point -> row(
                        text(point.name()),
                        coverage.cell(Attack.BEFORE, point),
                        coverage.cell(Attack.AFTER, point),
                        coverage.cell(Attack.FAIL, point),
                        coverage.cell(Attack.ERROR, point)))
                .collect(joining());
        return """
                <h2>Crash points</h2>
                <p class="note">%s. The columns count the power failures before and after a call, the failed calls with a power failure, and the failed calls with a clean restart.</p>
                <div class="card scroll"><table>%s<tbody>
                %s</tbody></table></div>
                """.formatted(text(coverage.summary()), head("point", ">before", ">after", ">fail", ">error"), rows);
    }
}
