package io.ordeal.histories.audit;

import io.ordeal.histories.op.Literal;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads numbers in all forms that clients record: 41, 41.0, 41M and "41". */
public final class Numbers {

    private static final Pattern DECIMAL = Pattern.compile("-?[0-9]{1,100}(?:\\.[0-9]{1,100})?(?:E[+-]?[0-9]{1,2})?");

    private Numbers() {}

    /** Returns the number that a value stands for, or null if it is none. Equal numbers give equal results. */
    public static @Nullable BigDecimal of(@Nullable Object value) {
        return switch (value) {
            case Long number -> BigDecimal.valueOf(number);
            case BigInteger number -> new BigDecimal(number);
            case Double number when Double.isFinite(number) -> normal(BigDecimal.valueOf(number));
            case Literal(String edn) when edn.endsWith("M") -> of(edn.substring(0, edn.length() - 1));
            case String text when DECIMAL.matcher(text).matches() -> normal(new BigDecimal(text));
            case null, default -> null;
        };
    }

    /** Returns the same number without zeros at the end of its fraction, so that {@code equals} compares values. */
    public static BigDecimal normal(BigDecimal number) {
        if (number.scale() == 0) {
            return number;
        }
        BigDecimal stripped = number.stripTrailingZeros();
        return stripped.scale() < 0 ? stripped.setScale(0) : stripped;
    }
}
