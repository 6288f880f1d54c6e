package io.ordeal.docker.compose;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads YAML scalars without quotes as Compose does: {@code 0755} is 493, while {@code no} and {@code 22:22} are texts. */
final class PlainScalars {

    private static final Pattern INTEGER =
            Pattern.compile("([-+]?)(?:0[xX](\\p{XDigit}+)|0[oO]?([0-7]+)|0[bB]([01]+)|([1-9][0-9]*))");
    private static final Pattern FLOAT = Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]+)?");
    private static final int[] RADIX_OF_GROUP = {0, 0, 16, 8, 2, 10};
    private static final int LONGEST_NUMBER = 400;

    private PlainScalars() {}

    static boolean isNull(String text) {
        return text.matches("|~|null|Null|NULL");
    }

    /** Returns the text that a container gets for this scalar. */
    static String evaluate(String text) {
        if (text.matches("True|TRUE|False|FALSE")) {
            return text.toLowerCase(Locale.ROOT);
        }
        if (text.length() > LONGEST_NUMBER || !text.matches("[-+.0-9].*")) {
            return text;
        }
        String digits = text.replace("_", "");
        return integer(digits).or(() -> decimal(digits)).orElse(text);
    }

    private static Optional<String> integer(String digits) {
        Matcher matcher = INTEGER.matcher(digits);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        int group = 2;
        while (matcher.group(group) == null) {
            group++;
        }
        var number = new BigInteger(matcher.group(1) + matcher.group(group), RADIX_OF_GROUP[group]);
        return number.bitLength() <= (number.signum() < 0 ? Long.SIZE - 1 : Long.SIZE)
                ? Optional.of(number.toString())
                : Optional.empty();
    }

    /** Compose prints the shortest digits, with an exponent below 0.0001 and from a million on. */
    private static Optional<String> decimal(String digits) {
        if (!FLOAT.matcher(digits).matches() || Double.isInfinite(Double.parseDouble(digits))) {
            return Optional.empty();
        }
        BigDecimal number = BigDecimal.valueOf(Double.parseDouble(digits)).stripTrailingZeros();
        if (number.signum() == 0) {
            return Optional.of(digits.startsWith("-") ? "-0" : "0");
        }
        int exponent = number.precision() - number.scale() - 1;
        return Optional.of(
                exponent >= -4 && exponent < 6
                        ? number.toPlainString()
                        : String.format(
                                Locale.ROOT,
                                "%se%+03d",
                                number.scaleByPowerOfTen(-exponent).toPlainString(),
                                exponent));
    }
}
