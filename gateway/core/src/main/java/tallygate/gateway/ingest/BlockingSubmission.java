package tallygate.gateway.ingest;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tallygate.gateway.ingest.ConfirmedEventWriter.WriteResult;
import tallygate.gateway.ingest.commit.Receipt;
import tallygate.gateway.ingest.commit.ShedReason;
import tallygate.gateway.ingest.commit.Submission;

/** A submission whose sender waits for the commit. Not for an event loop. */
final class BlockingSubmission extends Submission {
    private final CompletableFuture<WriteResult> end = new CompletableFuture<>();

    BlockingSubmission(int events) {
        super(events);
    }

    @Override
    protected void stored(List<Receipt> all) {
        end.complete(new WriteResult.Stored(all.stream().map(Receipt::task).toList()));
    }

    @Override
    protected void unavailable(ShedReason why) {
        end.complete(new WriteResult.RetryLater(why.code()));
    }

    /** @param whenLate the reason to give if the timeout passes first */
    WriteResult await(Duration timeout, String whenLate) throws InterruptedException {
        try {
            return end.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return new WriteResult.RetryLater(whenLate);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a submission completed exceptionally", e);
        }
    }
}
