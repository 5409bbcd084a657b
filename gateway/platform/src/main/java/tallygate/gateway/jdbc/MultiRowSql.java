package tallygate.gateway.jdbc;

import java.util.Collections;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Multi-row statements in a fixed set of sizes, so that each is prepared once. Id lists are padded to a power of two by
 * repeating an id. Inserts cannot be padded, so they have finer sizes and leave at most a ninth of the rows for the
 * next statement.
 */
public final class MultiRowSql {
    public static final int MAX = 256;

    /** Fine sizes include every count up to twice this, then this many steps per power of two. */
    private static final int FINE = 8;

    private final IntPredicate isSize;
    private final IntFunction<String> make;
    /** By rows. Made on first use, because a quiet node needs few of the sizes. */
    private final AtomicReferenceArray<@Nullable String> texts = new AtomicReferenceArray<>(MAX + 1);

    private MultiRowSql(IntPredicate isSize, IntFunction<String> make) {
        this.isSize = isSize;
        this.make = make;
    }

    /** @param make the statement's text for so many rows: 1, 2, 4 … 256 */
    public MultiRowSql(IntFunction<String> make) {
        this(rows -> Integer.bitCount(rows) == 1, make);
    }

    /** Expands {@code (…)} in the statement to one tuple per row. */
    public static MultiRowSql of(String statement, String part) {
        return of(statement, part, ", ");
    }

    public static MultiRowSql of(String statement, String part, String between) {
        return new MultiRowSql(rows -> text(statement, part, between, rows));
    }

    /** The same in fine sizes. */
    public static MultiRowSql fineGrained(String statement, String part) {
        return fineGrained(statement, part, ", ");
    }

    public static MultiRowSql fineGrained(String statement, String part, String between) {
        return new MultiRowSql(
                rows -> rows % (Math.max(FINE, Integer.highestOneBit(rows)) / FINE) == 0,
                rows -> text(statement, part, between, rows));
    }

    private static String text(String statement, String part, String between, int rows) {
        return statement.replace("(…)", String.join(between, Collections.nCopies(rows, part)));
    }

    public String exactly(int rows) {
        if (rows < 1 || rows > MAX || !isSize.test(rows)) {
            throw new IllegalArgumentException("no statement size has " + rows + " rows");
        }
        String text = texts.get(rows);
        if (text == null) {
            text = make.apply(rows);
            texts.set(rows, text);
        }
        return text;
    }

    /** Rounds down to a size that has a statement. */
    public int fit(int rows) {
        int size = Math.min(rows, MAX);
        while (!isSize.test(size)) {
            size--;
        }
        return size;
    }

    public String atLeast(int rows) {
        return exactly(roundUp(rows));
    }

    /** Rounds up to a power of two. */
    public static int roundUp(int rows) {
        return rows <= 1 ? 1 : Integer.highestOneBit(rows - 1) << 1;
    }

    /** Rounds down to a power of two. */
    public static int roundDown(int rows) {
        return Math.min(MAX, Integer.highestOneBit(rows));
    }
}
