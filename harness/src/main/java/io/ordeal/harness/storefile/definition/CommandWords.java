package io.ordeal.harness.storefile.definition;

import io.ordeal.harness.storefile.definition.YamlFields.YamlValue;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Splits a command into words, with the quotes of a shell, but without its operators. */
final class CommandWords {

    private static final List<String> OPERATORS = List.of("&&", "||", "|", ";", "&", ">", "<", ">>", "2>&1");

    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"|'([^']*)'");

    /** A word, or else a quote that is not closed. */
    private static final Pattern WORD = Pattern.compile("(?:[^\\s\"']++|" + QUOTED + ")++|(?<open>\\S)");

    private CommandWords() {}

    /** A text is split into words as a shell does it; a list has them already. */
    static List<Template> parse(YamlValue command, List<String> names) {
        if (!command.isText()) {
            return command.elements().stream()
                    .map(word -> Template.parse(word, names))
                    .toList();
        }
        return WORD.matcher(command.text())
                .results()
                .map(word -> Template.parse(command, unquoted(command, word), names))
                .toList();
    }

    /** Returns the words of a command that has to name a program. */
    static List<Template> parseCommand(YamlValue command, List<String> names) {
        List<Template> words = parse(command, names);
        if (words.isEmpty() || words.getFirst().text().isEmpty()) {
            throw command.problem("the command is empty; write a program and its arguments");
        }
        return words;
    }

    private static String unquoted(YamlValue command, MatchResult found) {
        if (found.group("open") != null) {
            throw command.problem("a quote " + found.group() + " is not closed");
        }
        String word = QUOTED.matcher(found.group()).replaceAll("$1$2");
        if (OPERATORS.contains(word)) {
            throw command.problem("%s needs a shell, but none runs this command; write it as a list: [sh, -c, '...']"
                    .formatted(word));
        }
        return word;
    }
}
