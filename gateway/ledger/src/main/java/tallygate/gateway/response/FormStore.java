package tallygate.gateway.response;

import java.util.List;

/** Stores the forms of responses, and the deliveries and steps that got a doubted one. */
public interface FormStore {
    /**
     * A delivery or a step that got a doubted response.
     *
     * @param task 0 for a step
     * @param saga empty for a delivery
     * @param sample the start of the body, masked
     */
    record Doubt(long task, int leaseEpoch, String saga, String sample) {
        static final int SAMPLE_MAX = 300;
    }

    /** @param unreported the forms with doubts that their discrepancy does not include yet */
    record Snapshot(List<StoredForm> forms, List<StoredForm> unreported) {}

    /** Reads the forms of all responders, in one statement. */
    Snapshot read();

    /** @return false, with nothing written, if the responder has a form with this number already */
    boolean add(StoredForm form);

    /** Doubts the form, with what has counted as done since it was learnt, if it is still unconfirmed. */
    void doubt(StoredForm form);

    /** @return false, with nothing written, if the form is no longer doubted */
    boolean addDoubt(StoredForm form, Doubt doubt);

    /** Opens, updates or reopens the form's discrepancy if it has unreported doubts. */
    void report(StoredForm form);
}
