package io.ordeal.docker.compose;

import java.util.ArrayList;
import java.util.List;

/** Splits a command into words as Compose does: with the quotes of a shell, but without its operators and variables. */
final class ShellWords {

    private static final String USE_SHELL = "for a shell, write [sh, -c, '...']";

    private final ComposeValue command;
    private final String text;
    private final List<String> words = new ArrayList<>();
    private final StringBuilder word = new StringBuilder();
    private boolean isInWord;
    private int at;

    private ShellWords(ComposeValue command) {
        this.command = command;
        this.text = command.text();
    }

    static List<String> split(ComposeValue command, Reading reading) {
        return new ShellWords(command).split(reading);
    }

    private List<String> split(Reading reading) {
        while (at < text.length()) {
            char next = text.charAt(at++);
            if (" \t\r\n".indexOf(next) >= 0) {
                endWord();
            } else if (";&|<>".indexOf(next) >= 0) {
                reading.warn(
                        command.place(),
                        "the command ends before \"%s\", as it does in Compose; %s".formatted(next, USE_SHELL));
                // The 2 of 2>file belongs to the operator.
                isInWord &= next != '>' || !word.toString().matches("[0-9]+");
                break;
            } else {
                add(next);
                isInWord = true;
            }
        }
        endWord();
        return words;
    }

    private void endWord() {
        if (isInWord) {
            words.add(word.toString());
        }
        word.setLength(0);
        isInWord = false;
    }

    private void add(char next) {
        switch (next) {
            case '\\' -> word.append(escaped());
            case '\'' -> word.append(upTo('\''));
            case '`' -> word.append('`').append(upTo('`')).append('`');
            case '"' -> {
                for (char inner = take('"'); inner != '"'; inner = take('"')) {
                    word.append(inner == '\\' ? escaped() : inner);
                }
            }
            case '(', ')' -> {
                if (next == ')' || !word.toString().endsWith("$")) {
                    throw command.problem("\"%s\" needs quotes around it; %s".formatted(next, USE_SHELL));
                }
                word.append('(').append(upTo(')')).append(')');
            }
            default -> word.append(next);
        }
    }

    private char escaped() {
        if (at == text.length()) {
            throw command.problem("the command ends with a backslash");
        }
        char next = text.charAt(at++);
        return switch (next) {
            case 'n' -> '\n';
            case 't' -> '\t';
            default -> next;
        };
    }

    private String upTo(char closing) {
        var inner = new StringBuilder();
        for (char next = take(closing); next != closing; next = take(closing)) {
            inner.append(next);
        }
        return inner.toString();
    }

    private char take(char awaited) {
        if (at == text.length()) {
            throw command.problem("a closing %s is missing".formatted(awaited));
        }
        return text.charAt(at++);
    }
}
