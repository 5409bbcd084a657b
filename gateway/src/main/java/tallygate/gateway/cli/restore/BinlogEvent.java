package tallygate.gateway.cli.restore;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Set;
import java.util.zip.CRC32;

/**
 * One event of a version 4 binary log, which MySQL and MariaDB share. Only headers are read; the server decodes the
 * rows. The servers' own tools cannot select a set of tables, which is why this exists.
 */
final class BinlogEvent {
    static final int HEADER_BYTES = 19;
    static final int LENGTH_AT = 9;

    static final int QUERY = 2;
    static final int STOP = 3;
    static final int ROTATE = 4;
    static final int FORMAT_DESCRIPTION = 15;
    static final int COMMIT = 16;
    static final int TABLE_MAP = 19;
    static final int XA_PREPARE = 38;

    /** Writes, updates and deletes in both row formats, and MySQL's partial update. */
    private static final Set<Integer> ROWS = Set.of(23, 24, 25, 30, 31, 32, 39);

    /**
     * An incident (the server could not log a change), MySQL's compression, and MariaDB's encryption, compression and
     * fragments.
     */
    private static final Set<Integer> OPAQUE = Set.of(26, 40, 164, 165, 166, 167, 168, 169, 170, 171, 172);

    private static final int START_ENCRYPTION = 164;
    private static final int TYPE_AT = 4;
    private static final int FLAGS_AT = 17;
    private static final int FILE_IN_USE = 1;
    private static final int TABLE_ID_BYTES = 6;
    private static final int STATEMENT_END = 1;
    private static final int QUERY_DATABASE_LENGTH_AT = HEADER_BYTES + 8;
    private static final int QUERY_STATUS_LENGTH_AT = HEADER_BYTES + 11;
    private static final int CHECKSUM_BYTES = 4;

    private final ByteBuffer bytes;
    private final boolean hasChecksum;

    /** A table, or the default database of a statement and its text. */
    record Qualified(String database, String text) {}

    /** @param hasChecksum as the file's format description says; ignored for that event itself */
    BinlogEvent(byte[] event, boolean hasChecksum) {
        this.bytes = ByteBuffer.wrap(event).order(ByteOrder.LITTLE_ENDIAN);
        boolean isFormat = Byte.toUnsignedInt(event[TYPE_AT]) == FORMAT_DESCRIPTION;
        this.hasChecksum = isFormat ? event[event.length - CHECKSUM_BYTES - 1] == 1 : hasChecksum;
        if (isFormat) {
            event[FLAGS_AT] &= ~FILE_IN_USE; // the checksum is that of a closed file
        }
    }

    int type() {
        return Byte.toUnsignedInt(bytes.get(TYPE_AT));
    }

    boolean isRows() {
        return ROWS.contains(type());
    }

    boolean isOpaque() {
        return OPAQUE.contains(type());
    }

    boolean startsEncryption() {
        return type() == START_ENCRYPTION;
    }

    Instant time() {
        return Instant.ofEpochSecond(Integer.toUnsignedLong(bytes.getInt(0)));
    }

    boolean hasChecksum() {
        return hasChecksum;
    }

    boolean isIntact() {
        return !hasChecksum || bytes.getInt(end()) == checksum();
    }

    /** Of a table map or of rows. */
    long tableId() {
        return bytes.getLong(HEADER_BYTES) & ((1L << (TABLE_ID_BYTES * Byte.SIZE)) - 1);
    }

    /** Of a table map. */
    Qualified table() {
        int databaseAt = HEADER_BYTES + TABLE_ID_BYTES + Short.BYTES;
        int tableAt = databaseAt + length(databaseAt) + 2;
        return new Qualified(text(databaseAt + 1, length(databaseAt)), text(tableAt + 1, length(tableAt)));
    }

    /** Of a query. */
    Qualified statement() {
        int databaseAt =
                QUERY_STATUS_LENGTH_AT + Short.BYTES + Short.toUnsignedInt(bytes.getShort(QUERY_STATUS_LENGTH_AT));
        int textAt = databaseAt + length(QUERY_DATABASE_LENGTH_AT) + 1;
        return new Qualified(text(databaseAt, length(QUERY_DATABASE_LENGTH_AT)), text(textAt, end() - textAt));
    }

    /** Makes these rows a statement of their own, since the rest of theirs may be left out. */
    void endStatement() {
        bytes.array()[HEADER_BYTES + TABLE_ID_BYTES] |= STATEMENT_END;
        if (hasChecksum) {
            bytes.putInt(end(), checksum());
        }
    }

    /** As the {@code BINLOG} statement takes it. */
    String base64() {
        return Base64.getEncoder().encodeToString(bytes.array());
    }

    private int end() {
        return bytes.capacity() - (hasChecksum ? CHECKSUM_BYTES : 0);
    }

    private int checksum() {
        var crc = new CRC32();
        crc.update(bytes.array(), 0, end());
        return (int) crc.getValue();
    }

    private int length(int at) {
        return Byte.toUnsignedInt(bytes.get(at));
    }

    private String text(int at, int length) {
        return new String(bytes.array(), at, length, StandardCharsets.ISO_8859_1);
    }
}
