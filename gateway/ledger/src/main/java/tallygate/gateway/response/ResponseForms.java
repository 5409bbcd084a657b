package tallygate.gateway.response;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.handler.ResponseForm;
import tallygate.gateway.privacy.DisplayText;
import tallygate.gateway.privacy.Masking;
import tallygate.gateway.response.FormStore.Doubt;
import tallygate.gateway.response.StoredForm.Verdict;
import tallygate.gateway.runtime.JobScheduler;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.runtime.StoreException;

/**
 * Notices a 2xx response that may not mean success. Some shops respond with 200 and an error page, or with
 * {@code {"code":500}}.
 *
 * <p>A response's <em>form</em> is its shape without the values that vary; see {@link ResponseForm}. A
 * <em>responder</em> is a route or a saga's step. Its first form normally becomes its success. Any other form is
 * <em>doubted</em>: each such response is recorded, and a discrepancy asks an operator what the form means. Once a
 * responder has too many forms, one stored row stands for all <em>others</em>.
 *
 * <p>A node judges from its copy of the stored forms, so that a known success costs no query. A job refreshes that copy
 * and opens the discrepancies.
 */
public final class ResponseForms {
    private static final Logger log = LoggerFactory.getLogger(ResponseForms.class);
    private static final Duration REFRESH = Duration.ofSeconds(10);

    /** While a form is doubted, an operator may at any moment call the first one a failure. */
    private static final Duration REFRESH_IN_DOUBT = Duration.ofSeconds(1);

    /**
     * A 2xx response that would count as done.
     *
     * @param isUnknown only an operator can make this form the success
     * @param suggestsError such a form does not count as the first
     * @param source see {@link StoredForm#source}
     * @param doubt is called only if the response is recorded
     */
    record Response(
            Responder responder,
            ResponseForm form,
            boolean isUnknown,
            boolean suggestsError,
            String source,
            Supplier<Doubt> doubt) {}

    private final FormStore store;

    /** Makes the deliveries that start together wait for one insert. */
    private final ReentrantLock learning = new ReentrantLock();

    private volatile Map<Responder, List<StoredForm>> known = new ConcurrentHashMap<>();
    private volatile Runnable wakeJob = () -> {};

    public ResponseForms(FormStore store) {
        this.store = store;
    }

    public void start(JobScheduler jobs) {
        var job = jobs.definePaced("response-forms", REFRESH_IN_DOUBT, this::refreshAndReport);
        wakeJob = job::wake;
        job.start();
    }

    private NextRun refreshAndReport() {
        FormStore.Snapshot stored = refresh();
        stored.unreported().forEach(store::report);
        boolean isInDoubt = stored.forms().stream().anyMatch(form -> form.verdict() == Verdict.DOUBTED);
        // A wake-up for each of many doubted responses would read them all again each time.
        return stored.unreported().isEmpty()
                ? NextRun.after(isInDoubt ? REFRESH_IN_DOUBT : REFRESH)
                : NextRun.notBefore(REFRESH_IN_DOUBT);
    }

    /** Reads the stored forms. Call it before the first delivery. */
    public FormStore.Snapshot refresh() {
        FormStore.Snapshot stored = store.read();
        known = new ConcurrentHashMap<>(stored.forms().stream().collect(Collectors.groupingBy(StoredForm::responder)));
        return stored;
    }

    /** Whether the form is a success of this responder, or its first form that awaits an answer. */
    public boolean mayBeSuccess(Responder responder, ResponseForm form) {
        return known.getOrDefault(responder, List.of()).stream()
                .anyMatch(stored -> stored.mayBeSuccess() && stored.form().equals(form.text()));
    }

    /** True if {@link #judge} would say success without the database. */
    boolean isKnownSuccess(Response response) {
        List<StoredForm> forms = formsOf(response);
        return verdict(forms, response).orElse(Verdict.DOUBTED) == Verdict.SUCCESS
                && unconfirmed(forms, response).isEmpty();
    }

    /** The response's form, if it counts as the success only because it came first, although it needs an operator's word. */
    private static Optional<StoredForm> unconfirmed(List<StoredForm> forms, Response response) {
        return find(forms, response)
                .filter(form -> response.isUnknown() && form.isUnconfirmed() && !acceptsOthers(forms));
    }

    /**
     * Stores the form if it is new, and the response if it is doubted.
     *
     * @throws StoreException if a doubt may not be stored, so that the response must not count as done
     */
    Verdict judge(Response response) {
        // A round either decides, or changes the stored forms and reads them again. Other nodes change them too.
        while (true) {
            List<StoredForm> forms = formsOf(response);
            Optional<Verdict> verdict = verdict(forms, response);
            Optional<StoredForm> unconfirmed = unconfirmed(forms, response);
            if (unconfirmed.isPresent()) {
                if (!doubt(unconfirmed.get())) {
                    return Verdict.SUCCESS;
                }
            } else if (verdict.isEmpty()) {
                if (!learn(response)) {
                    return Verdict.SUCCESS;
                }
            } else if (verdict.get() != Verdict.DOUBTED) {
                return verdict.get();
            } else if (store.addDoubt(
                    find(forms, response).orElseThrow(), response.doubt().get())) {
                wakeJob.run();
                return Verdict.DOUBTED;
            } else {
                refresh();
            }
        }
    }

    /** @return false if nothing is stored; the next such response tries again, and then lists this one too */
    private boolean doubt(StoredForm form) {
        try {
            store.doubt(form);
        } catch (StoreException e) {
            log.warn("kind={} the response form {} is not doubted yet", e.kind(), form.reference());
            return false;
        }
        refresh();
        return true;
    }

    private List<StoredForm> formsOf(Response response) {
        return known.getOrDefault(response.responder(), List.of());
    }

    /** Empty if the form must be stored first. */
    private static Optional<Verdict> verdict(List<StoredForm> forms, Response response) {
        Optional<StoredForm> stored = find(forms, response);
        if (response.form().saysSuccess()
                && stored.filter(form -> !form.isOthers()).isEmpty()) {
            return stored.isPresent() || hasSuccess(forms) ? Optional.of(Verdict.SUCCESS) : Optional.empty();
        }
        return stored.map(
                form -> form.verdict() == Verdict.DOUBTED && acceptsOthers(forms) ? Verdict.SUCCESS : form.verdict());
    }

    private static Optional<StoredForm> find(List<StoredForm> forms, Response response) {
        // The row for the other forms is the last.
        for (StoredForm form : forms) {
            if (form.isOthers() || form.form().equals(response.form().text())) {
                return Optional.of(form);
            }
        }
        return Optional.empty();
    }

    private static boolean hasSuccess(List<StoredForm> forms) {
        return forms.stream().anyMatch(StoredForm::mayBeSuccess);
    }

    private static boolean acceptsOthers(List<StoredForm> forms) {
        return forms.getLast().isOthers() && forms.getLast().verdict() == Verdict.SUCCESS;
    }

    /**
     * Stores a new form, or reads what another node has stored meanwhile.
     *
     * @return false if the form is a success that could not be stored; the next such response tries again
     */
    private boolean learn(Response response) {
        learning.lock();
        try {
            // An operator may just have called the first form a failure, which makes this one the first.
            if (formsOf(response).stream().anyMatch(form -> form.isFirst() && form.verdict() == Verdict.DOUBTED)) {
                refresh();
            }
            List<StoredForm> forms = formsOf(response);
            if (verdict(forms, response).isPresent()) {
                return true;
            }
            StoredForm form = next(forms, response);
            try {
                if (store.add(form)) {
                    known.put(
                            form.responder(),
                            Stream.concat(forms.stream(), Stream.of(form)).toList());
                } else {
                    refresh();
                }
                return true;
            } catch (StoreException e) {
                if (!response.form().saysSuccess() && form.verdict() != Verdict.SUCCESS) {
                    throw e;
                }
                log.warn("kind={} the first response form of {} is not stored yet", e.kind(), form.reference());
                return false;
            }
        } finally {
            learning.unlock();
        }
    }

    private static StoredForm next(List<StoredForm> forms, Response response) {
        boolean isOthers = forms.size() >= StoredForm.FORMS_MAX;
        boolean isFirst = !isOthers && !response.suggestsError() && !hasSuccess(forms);
        return new StoredForm(
                response.responder(),
                forms.isEmpty() ? 1 : forms.getLast().number() + 1,
                isOthers ? StoredForm.OTHERS : response.form().text(),
                isFirst && !response.isUnknown() ? Verdict.SUCCESS : Verdict.DOUBTED,
                isFirst,
                response.source());
    }

    /** Masks before it cuts, which could otherwise leave the start of a card number. */
    static String sample(String body) {
        String masked = DisplayText.text(Masking.text(body.strip()).replaceAll("\\s+", " "));
        return masked.codePointCount(0, masked.length()) <= Doubt.SAMPLE_MAX
                ? masked
                : masked.substring(0, masked.offsetByCodePoints(0, Doubt.SAMPLE_MAX - 1)) + "…";
    }
}
