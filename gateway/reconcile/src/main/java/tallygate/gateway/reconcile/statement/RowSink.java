package tallygate.gateway.reconcile.statement;

import java.io.IOException;

/** Receives rows as they are read. */
public interface RowSink {
    /** @throws IOException to stop reading */
    void row(StatementRow row) throws IOException;

    /**
     * Announces the file or sheet that the following rows come from.
     *
     * @param name within the archive or workbook; otherwise empty
     * @param report the recognised report; empty if the file cannot be read
     */
    default void startFile(String name, String report) {}

    default void payout(PayoutRecord payout) {}

    default void balance(StatedBalance balance) {}

    default void order(OrderRow order) {}

    /** An order whose status is unknown, such as a draft. */
    default void skipOrder() {}

    /** Reports the upload's days after its last row. */
    default void finish(FileDays days) {}
}
