package tallygate.gateway.admin.console.view;

import tallygate.gateway.discrepancy.DiscrepancyKind;

/** Labels for the kinds of discrepancy. */
public final class DiscrepancyKinds {
    private DiscrepancyKinds() {}

    /** The label followed by the code that filters and scripts use. */
    public static String named(PageContext context, String kind) {
        String words = of(context, kind);
        return words.equals(kind) ? kind : context.text("discrepancy.kind-with-code", words, kind);
    }

    /** The translated label, or the code of an unknown kind. */
    public static String of(PageContext context, String kind) {
        return context.label("discrepancy-kind", DiscrepancyKind.shownAs(kind));
    }
}
