package tallygate.gateway.encryption;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdException;
import com.github.luben.zstd.util.Native;
import com.github.luben.zstd.util.ZstdVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;

/** Compresses stored requests and payment records. A row's column {@code compression} says whether it is compressed. */
public final class Compression {
    public static final int NONE = 0;
    public static final int ZSTD = 1;

    /** Below this, zstd saves too little for its time. */
    private static final int BYTES_MIN = 1024;

    /** More than the largest request with its content. It keeps a damaged length from exhausting the heap. */
    private static final int BYTES_MAX = 64 << 20;

    private static final int LEVEL = 1;

    /** Idle contexts. Making one takes a quarter as long as compressing a webhook. */
    private static final Queue<ZstdCompressCtx> CONTEXTS = new ArrayBlockingQueue<>(4);

    /** @param code the value of the column {@code compression} */
    public record Stored(int code, byte[] bytes) {}

    private Compression() {}

    /**
     * Loads zstd, from the installation if that has it for this platform. Otherwise the library unpacks itself into
     * the temporary folder, which fails where that is mounted with {@code noexec}.
     */
    public static void load() {
        if (Native.isLoaded()) {
            return;
        }
        Path shipped = Path.of(
                System.getProperty("tallygate.home", ""),
                "lib/native",
                System.getProperty("os.name").toLowerCase(Locale.ROOT),
                System.getProperty("os.arch"),
                System.mapLibraryName("zstd-jni-" + ZstdVersion.VERSION));
        if (shipped.isAbsolute() && Files.exists(shipped)) {
            System.setProperty("ZstdNativePath", shipped.toString());
        }
        Native.load();
    }

    /** Leaves bytes as they are if they are few, or if compression would not make them fewer. */
    public static Stored compress(byte[] plain) {
        if (plain.length < BYTES_MIN || plain.length > BYTES_MAX) {
            return new Stored(NONE, plain);
        }
        byte[] compressed = zstd(plain);
        return compressed.length < plain.length ? new Stored(ZSTD, compressed) : new Stored(NONE, plain);
    }

    public static byte[] zstd(byte[] plain) {
        load();
        ZstdCompressCtx idle = CONTEXTS.poll();
        ZstdCompressCtx context = idle == null ? new ZstdCompressCtx().setLevel(LEVEL) : idle;
        byte[] compressed = context.compress(plain);
        if (!CONTEXTS.offer(context)) {
            context.close();
        }
        return compressed;
    }

    /** @throws IllegalArgumentException if the bytes are damaged, or the code is unknown */
    public static byte[] decompress(int code, byte[] stored) {
        if (code == NONE) {
            return stored;
        }
        load();
        long length = code == ZSTD && stored.length > 0 ? Zstd.getFrameContentSize(stored) : -1;
        if (length < 0 || length > BYTES_MAX) {
            throw new IllegalArgumentException("it is not compressed as its column compression = " + code + " says");
        }
        try {
            return Zstd.decompress(stored, (int) length);
        } catch (ZstdException e) {
            throw new IllegalArgumentException("it cannot be decompressed: " + e.getMessage(), e);
        }
    }
}
