package tallygate.gateway.selection;

/** Whether a route gets a payment. The names are stored. */
enum Decision {
    SELECTED,
    /** No event had the fields in time, and the expression is true without them. */
    SELECTED_BY_DEFAULT,
    /** A later event or a changed expression can still select it. */
    NOT_SELECTED;

    public boolean isSelected() {
        return this != NOT_SELECTED;
    }
}
