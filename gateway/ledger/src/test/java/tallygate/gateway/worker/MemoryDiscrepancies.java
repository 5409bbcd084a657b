package tallygate.gateway.worker;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStore;

/** Remembers what was opened. */
final class MemoryDiscrepancies implements DiscrepancyStore {
    private final List<DiscrepancyFinding> opened = new ArrayList<>();

    synchronized List<DiscrepancyFinding> opened() {
        return List.copyOf(opened);
    }

    @Override
    public synchronized Opened open(DiscrepancyFinding finding) {
        opened.add(finding);
        return new Opened.Fresh(opened.size());
    }

    @Override
    public Moved move(long id, int seenVersion, DiscrepancyMove move, Actor actor) {
        return new Moved.Missing();
    }

    @Override
    public boolean explain(String source, String reference, String kind, Sentence how) {
        return false;
    }

    @Override
    public Optional<DiscrepancyRow> findAccepted(String source, String reference, String kind) {
        return Optional.empty();
    }

    @Override
    public Optional<DiscrepancyRow> find(long id) {
        return Optional.empty();
    }

    @Override
    public List<DiscrepancyRow> list(DiscrepancyQuery query) {
        return List.of();
    }

    @Override
    public long countUnfetchedEvents() {
        return 0;
    }

    @Override
    public ToIntFunction<String> openOfOrders(Collection<String> orders) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<Count> counts() {
        return List.of();
    }
}
