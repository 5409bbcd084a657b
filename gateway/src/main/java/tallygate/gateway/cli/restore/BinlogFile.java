package tallygate.gateway.cli.restore;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** Reads the events of one binary log and verifies their checksums. */
final class BinlogFile implements Closeable {
    private static final byte[] MAGIC = {(byte) 0xfe, 'b', 'i', 'n'};

    private final String name;
    private final long size;
    private final InputStream in;
    private long offset;
    private boolean hasChecksums;

    BinlogFile(Path file) throws IOException {
        this.name = String.valueOf(file.getFileName());
        this.size = Files.size(file);
        this.in = new BufferedInputStream(Files.newInputStream(file), 1 << 16);
    }

    /** Empty after the last whole event. */
    Optional<BinlogEvent> next() throws IOException {
        if (offset == 0) {
            if (!Arrays.equals(in.readNBytes(MAGIC.length), MAGIC)) {
                throw new RestoreException("log.unreadable", position());
            }
            offset = MAGIC.length;
        }
        byte[] header = in.readNBytes(BinlogEvent.HEADER_BYTES);
        if (header.length < BinlogEvent.HEADER_BYTES) {
            return Optional.empty();
        }
        int length = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN).getInt(BinlogEvent.LENGTH_AT);
        if (length < header.length) {
            throw new RestoreException("log.damaged", position());
        }
        if (offset + length > size) {
            return Optional.empty();
        }
        byte[] bytes = Arrays.copyOf(header, length);
        in.readNBytes(bytes, header.length, length - header.length);
        var event = new BinlogEvent(bytes, hasChecksums);
        if (!event.isIntact()) {
            throw new RestoreException("log.damaged", position());
        }
        hasChecksums = event.hasChecksum();
        offset += length;
        return Optional.of(event);
    }

    /** Where the next event begins. */
    LogPosition position() {
        return new LogPosition(name, offset);
    }

    /** Whether bytes follow the last whole event. */
    boolean isCutShort() {
        return offset < size;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
