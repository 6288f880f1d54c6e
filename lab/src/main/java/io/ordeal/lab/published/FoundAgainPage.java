package io.ordeal.lab.published;

import io.ordeal.harness.plan.PlainText;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** The published bugs that were found again, as a page of the manual, in Markdown. */
public final class FoundAgainPage {

    private FoundAgainPage() {}

    /** @param results one for each bug that was measured */
    public static String of(List<BugResult> results) {
        List<BugResult> sorted = results.stream()
                .sorted(Comparator.comparing(result -> result.bug().name()))
                .toList();
        return PlainText.resource(FoundAgainPage.class, "head.md")
                + sorted.stream().map(FoundAgainPage::line).collect(Collectors.joining())
                + PlainText.resource(FoundAgainPage.class, "limits.md")
                + sorted.stream().map(FoundAgainPage::section).collect(Collectors.joining());
    }

    private static String line(BugResult result) {
        PublishedBug bug = result.bug();
        return "| [`%s`](#%s) | %s | %s | %s | %s | %s | %s |%n"
                .formatted(
                        bug.name(),
                        bug.name(),
                        bug.system(),
                        BugResult.count(result.found()),
                        result.runs(),
                        result.time(),
                        bug.valid(),
                        BugResult.count(result.valid()));
    }

    private static String section(BugResult result) {
        PublishedBug bug = result.bug();
        String file = bug.test().replace('.', '/') + ".java";
        String explanation = result.found().stream()
                .filter(TestResult::passed)
                .findFirst()
                .map(found -> "%n```%n%s%n```%n".formatted(found.explanation()))
                .orElse("");
        return """

                ## %s

                %s: %s ([%s](%s))

                Fault: %s. The test is [`%s`](../junit/src/test/java/%s).
                %s""".formatted(
                        bug.name(),
                        bug.system(),
                        bug.published(),
                        bug.source(),
                        bug.link(),
                        bug.fault(),
                        file.substring(file.lastIndexOf('/') + 1),
                        file,
                        explanation);
    }
}
