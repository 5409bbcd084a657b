package tallygate.gateway.reconcile.statement;

/** How to read values such as 03/04/2026 and 1,234. */
public record Notation(DateOrder dateOrder, Decimal decimal) {
    public static final Notation AUTO = new Notation(DateOrder.AUTO, Decimal.AUTO);

    public enum DateOrder {
        AUTO,
        DAY_FIRST,
        MONTH_FIRST
    }

    public enum Decimal {
        AUTO,
        POINT,
        COMMA
    }
}
