package tallygate.gateway.ingest.cost;

import java.util.function.IntFunction;

/** What replaces a name or a value, at a given size in characters. */
enum Filler {
    LETTERS,
    DIGITS,
    /** The text stays short while the number grows. */
    EXPONENT,
    NEGATIVE_EXPONENT,
    SPACES,
    ESCAPES,
    LONGER_IN_UPPER_CASE,
    LONGER_IN_LOWER_CASE,
    /** Its lower case depends on the rest of the word. */
    SIGMA,
    /** A word boundary depends on the letter before them all. */
    COMBINING_MARKS,
    CARD_FIELDS,
    UNCLOSED_ELEMENTS,
    DISTINCT_UNCLOSED_ELEMENTS,
    NESTED_ENCODING,
    /** Such as the first line of a certificate, without the last. */
    REPEATED_START,
    /** These three multiply signatures. */
    COMMA_LIST,
    SPACE_LIST,
    AMPERSAND_LIST;

    String grow(String original, int size) {
        return switch (this) {
            case LETTERS -> "a".repeat(size);
            case DIGITS -> "1".repeat(size);
            case EXPONENT -> "1e" + 8 * size;
            case NEGATIVE_EXPONENT -> "5E-" + 64 * size;
            case SPACES -> original + " ".repeat(size) + "x";
            case ESCAPES -> "\\\\".repeat(size / 2);
            case LONGER_IN_UPPER_CASE -> "ßﬁ".repeat(size / 5);
            case LONGER_IN_LOWER_CASE -> "İ".repeat(size / 4);
            case SIGMA -> "Σ".repeat(size / 16);
            case COMBINING_MARKS -> "a" + "\u0301".repeat(size / 4);
            case CARD_FIELDS -> fill(size / 2, _ -> "cid:123,");
            case UNCLOSED_ELEMENTS -> fill(size, _ -> "<name></name");
            case DISTINCT_UNCLOSED_ELEMENTS -> fill(size, i -> "<a" + i + "name></a</a</a</a");
            case NESTED_ENCODING -> fill(size, i -> "?a=%" + "25".repeat(i) + "7B", size / 400);
            case REPEATED_START -> fill(size / 4, _ -> original.substring(0, Math.min(27, original.length())));
            case COMMA_LIST -> fill(size, _ -> altered(original) + ",");
            case SPACE_LIST -> fill(size, _ -> altered(original) + " ");
            case AMPERSAND_LIST -> fill(size, _ -> altered(original) + "%26");
        };
    }

    boolean isList() {
        return this == COMMA_LIST || this == SPACE_LIST || this == AMPERSAND_LIST;
    }

    /** A valid signature would end the search at once. */
    private static String altered(String original) {
        int at = original.length() * 3 / 4;
        return original.substring(0, at) + (original.charAt(at) == '0' ? '1' : '0') + original.substring(at + 1);
    }

    static String fill(int size, IntFunction<String> piece) {
        return fill(size, piece, Integer.MAX_VALUE);
    }

    private static String fill(int size, IntFunction<String> piece, int piecesMax) {
        var text = new StringBuilder();
        for (int i = 0; text.length() < size; i++) {
            text.append(i < piecesMax ? piece.apply(i) : "x");
        }
        return text.toString();
    }
}
