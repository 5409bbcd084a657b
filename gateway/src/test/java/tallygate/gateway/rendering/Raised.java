package tallygate.gateway.rendering;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyStore;

/**
 * What the product raises during a test of {@link KindTable}. Logged alerts and stored discrepancies are found without
 * help; a test double that takes the place of {@link Alerts} or {@link DiscrepancyStore} passes on what it is given.
 */
public final class Raised {
    private static final Set<Alert> ALERTS = new CopyOnWriteArraySet<>();
    private static final Set<DiscrepancyFinding> FINDINGS = new CopyOnWriteArraySet<>();
    private static volatile boolean isRecording;

    private Raised() {}

    public static void alert(Alert alert) {
        if (isRecording && isCalledByProduct()) {
            ALERTS.add(alert);
        }
    }

    public static void finding(DiscrepancyFinding finding) {
        if (isRecording) {
            FINDINGS.add(finding);
        }
    }

    static void start() {
        ALERTS.clear();
        FINDINGS.clear();
        isRecording = true;
    }

    static void stop() {
        isRecording = false;
    }

    static List<Alert> alerts() {
        return List.copyOf(ALERTS);
    }

    static List<DiscrepancyFinding> findings() {
        return List.copyOf(FINDINGS);
    }

    /** False if a test has called {@code raise} itself, with facts of its own. */
    private static boolean isCalledByProduct() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.map(StackWalker.StackFrame::getDeclaringClass)
                        .filter(type -> type.getName().startsWith("tallygate.")
                                && type != Raised.class
                                && type != LogListener.class
                                && !Alerts.class.isAssignableFrom(type))
                        .findFirst())
                .filter(caller -> caller.getProtectionDomain().equals(Alert.class.getProtectionDomain()))
                .isPresent();
    }
}
