package tallygate.gateway.reconcile.store;

import tallygate.gateway.jdbc.Codes;
import tallygate.gateway.jdbc.ModuleCodes;
import tallygate.gateway.reconcile.statement.RowKind;

/** Names the numbers in this module's tables. */
public final class ReconcileCodes implements ModuleCodes {
    /** {@code statement_file.status}, stored as the ordinal. */
    public enum StatementFile {
        IMPORTING,
        IMPORTED,
        REPLACED
    }

    /** {@code statement_fetch.status}, stored as the ordinal. */
    public enum Fetch {
        WANTED,
        TAKEN,
        NONE,
        GIVEN_UP
    }

    /** {@code provider_question.status}, stored as the ordinal. */
    public enum Inquiry {
        OPEN,
        ANSWERED,
        GIVEN_UP
    }

    @Override
    public void addTo(Codes codes) {
        codes.add("row", RowKind.values(), RowKind::code);
        codes.add("file", StatementFile.values(), Enum::ordinal);
        codes.add("fetch", Fetch.values(), Enum::ordinal);
        codes.add("inquiry", Inquiry.values(), Enum::ordinal);
    }
}
