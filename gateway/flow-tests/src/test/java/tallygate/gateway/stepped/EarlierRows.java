package tallygate.gateway.stepped;

/** Statements that leave a row as an earlier version did. */
public final class EarlierRows {
    /** Up to 0.12.0, resolving any held task rejected it. The task's id follows. */
    public static final String REJECT_HELD = """
        UPDATE async_task
           SET status = 4, end_reason = 3, end_epoch = lease_epoch, wait_reason = 0, link_due = UTC_TIMESTAMP(3)
         WHERE id =
        """;

    private EarlierRows() {}
}
