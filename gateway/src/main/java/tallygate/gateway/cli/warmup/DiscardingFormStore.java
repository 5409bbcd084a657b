package tallygate.gateway.cli.warmup;

import java.util.List;
import tallygate.gateway.response.FormStore;
import tallygate.gateway.response.StoredForm;

/** Stores nothing, so the forms of the warm-up's own receiver stay in its memory. */
final class DiscardingFormStore implements FormStore {
    @Override
    public Snapshot read() {
        return new Snapshot(List.of(), List.of());
    }

    @Override
    public boolean add(StoredForm form) {
        return true;
    }

    @Override
    public boolean addDoubt(StoredForm form, Doubt doubt) {
        return true;
    }

    @Override
    public void doubt(StoredForm form) {}

    @Override
    public void report(StoredForm form) {}
}
