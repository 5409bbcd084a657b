package tallygate.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufAllocator;
import io.netty.util.ResourceLeakDetector;
import io.netty.util.ResourceLeakDetector.Level;
import java.lang.ref.PhantomReference;
import java.lang.ref.ReferenceQueue;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Tracks every buffer that is allocated during a test class, and fails the class if one is never released. */
public final class NoBufferLeaks implements BeforeAllCallback, AfterAllCallback {
    @Override
    public void beforeAll(ExtensionContext context) {
        assertThat(System.getProperty("io.netty.customResourceLeakDetector"))
                .as("set by the module's surefire")
                .isEqualTo(RecordedLeaks.class.getName());
        RecordedLeaks.FOUND.clear();
        ResourceLeakDetector.setLevel(Level.PARANOID);
    }

    @Override
    public void afterAll(ExtensionContext context) throws InterruptedException {
        try {
            collectGarbage();
            // Netty reports collected buffers when it allocates the next one.
            ByteBufAllocator.DEFAULT.buffer(16).release();
            assertThat(RecordedLeaks.FOUND).isEmpty();
        } finally {
            ResourceLeakDetector.setLevel(Level.DISABLED);
        }
    }

    private static void collectGarbage() throws InterruptedException {
        var queue = new ReferenceQueue<Object>();
        var marker = new PhantomReference<>(new Object(), queue);
        System.gc();
        assertThat(queue.remove()).isSameAs(marker);
    }
}
