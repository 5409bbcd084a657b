package tallygate.gateway.ingest.cost;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.catalog.ProviderSample;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/** At every provider, the cost of each {@link Step} is linear in a request's bytes, whichever part of it grows. */
class RequestCostTest {
    private static final int SMALL = 4_000;
    private static final int LARGE = 64_000;
    private static final long SEED = Long.getLong("cost.seed", 1);
    private static final int DRAWS = 3;
    private static final List<Step> ON_ARRIVAL = List.of(Step.VERIFY, Step.REDACT);
    private static final List<Step> ALL_STEPS = List.of(Step.values());
    private static final List<ProviderSample> SAMPLES = ProviderSample.all();

    static List<ProviderSample> samples() {
        String wanted = System.getProperty("cost.providers", ".*");
        return SAMPLES.stream().filter(sample -> sample.name().matches(wanted)).toList();
    }

    @ParameterizedTest
    @MethodSource("samples")
    void costIsLinearInSomeParts(ProviderSample sample) {
        List<RequestGrowth> drawn = shuffled(sample).subList(0, DRAWS);
        // The seed also picks the third of the samples that take the costly steps.
        List<Step> steps = (SAMPLES.indexOf(sample) + SEED) % 3 == 0 ? ALL_STEPS : ON_ARRIVAL;

        assertThat(faults(sample, drawn.getFirst(), steps)).isEmpty();
        assertThat(drawn.subList(1, DRAWS))
                .flatMap(growth -> faults(sample, growth, ON_ARRIVAL))
                .isEmpty();
    }

    /** A diagnosis repeats the verification many times, so it and the masking get one place per part and filler. */
    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("samples")
    void costIsLinearInEveryPart(ProviderSample sample) {
        Set<String> diagnosed = new HashSet<>();

        assertThat(shuffled(sample))
                .flatMap(growth ->
                        faults(sample, growth, diagnosed.add(growth.part() + growth.how()) ? ALL_STEPS : ON_ARRIVAL))
                .isEmpty();
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        payu-latam    | value=«            | EXPONENT              | VERIFY
        payu-latam    | value=«            | NEGATIVE_EXPONENT     | VERIFY
        payu-latam    | value=«            | DIGITS                | VERIFY
        trustpay      | {«                 | OVERFLOWING_EXPONENTS | VERIFY
        paypal-ipn    | mc_currency=«      | LONGER_IN_UPPER_CASE  | VERIFY
        zen           | status":"«         | LONGER_IN_UPPER_CASE  | VERIFY
        ecpay         | «RtnMsg            | LONGER_IN_LOWER_CASE  | VERIFY
        redsys        | «Ds_               | SIGMA                 | VERIFY
        lakala        | «LKLAPI            | LETTERS               | VERIFY
        lakala        | «signature         | COMBINING_MARKS       | VERIFY
        toss          | v1:«               | COMMA_LIST            | VERIFY
        braintree     | bt_signature=«     | AMPERSAND_LIST        | VERIFY
        unionpay      | signPubKeyCert=«   | REPEATED_START        | VERIFY
        mollie-legacy | note=«             | CARD_FIELDS           | REDACT
        mollie-legacy | note=«             | UNCLOSED_ELEMENTS     | MASK
        mollie-legacy | note=«             | COMBINING_MARKS       | MASK
        mollie-legacy | note=«             | NESTED_ENCODING       | MASK
        google-play   | {"«alg             | COMMA_LIST            | DIAGNOSE
        stripe        | {«                 | NESTING               | DIAGNOSE
        stripe        | X-Forwarded-Host   | REPEATED              | DIAGNOSE
        """)
    void costIsLinearWhereTheObviousCodeIsNot(String provider, String place, String how, Step step) {
        ProviderSample sample = SAMPLES.stream()
                .filter(each -> each.name().equals(provider))
                .findFirst()
                .orElseThrow();
        RequestGrowth growth = RequestGrowth.of(sample).stream()
                .filter(each -> each.how().equals(how) && each.place().contains(place))
                .findFirst()
                .orElseThrow();

        assertThat(faults(sample, growth, List.of(step))).isEmpty();
    }

    /** Otherwise the code behind the signature check would go unmeasured. */
    @Tag("slow")
    @Test
    void everyProviderAcceptsSomeGrownRequest() {
        assertThat(SAMPLES)
                .allMatch(sample -> RequestGrowth.of(sample).reversed().stream()
                        .filter(growth -> growth.how().equals("DIGITS"))
                        .flatMap(growth -> growth.request().apply(SMALL).stream())
                        .filter(request -> size(request) >= size(sample.request()) + SMALL / 2)
                        .anyMatch(request -> rejection(sample, request).isEmpty()));
    }

    private static List<RequestGrowth> shuffled(ProviderSample sample) {
        List<RequestGrowth> growths = RequestGrowth.of(sample);
        Collections.shuffle(growths, new Random(SEED * 1_000 + SAMPLES.indexOf(sample)));
        return growths;
    }

    private static List<String> faults(ProviderSample sample, RequestGrowth growth, List<Step> steps) {
        List<String> faults = new ArrayList<>();
        growth.request().apply(LARGE).ifPresent(large -> {
            for (Step step : steps) {
                fault(sample, growth, step, large)
                        .ifPresent(fault -> faults.add(sample + ", " + growth + ", " + step + ": " + fault));
            }
        });
        return faults;
    }

    private static Optional<String> fault(ProviderSample sample, RequestGrowth growth, Step step, RawRequest large) {
        try {
            if (Cost.of(() -> step.run(sample.provider(), large)).isNegligible()) {
                return Optional.empty();
            }
            Optional<RawRequest> small = growth.request().apply(SMALL);
            Optional<String> excess = small.flatMap(request -> excess(sample, step, request, large));
            if (step == Step.DIAGNOSE
                    && excess.isPresent()
                    && !rejection(sample, small.orElseThrow()).equals(rejection(sample, large))) {
                // A limit lies between the sizes, and only some reasons for a rejection are diagnosed.
                return growth.request()
                        .apply(LARGE / SMALL * LARGE)
                        .flatMap(larger -> excess(sample, step, large, larger));
            }
            return excess;
        } catch (RuntimeException | StackOverflowError e) {
            return Optional.of(e.getClass().getName() + " at "
                    + Stream.of(e.getStackTrace()).limit(6).toList());
        }
    }

    private static Optional<String> excess(ProviderSample sample, Step step, RawRequest small, RawRequest large) {
        return Cost.excess(
                () -> step.run(sample.provider(), small),
                () -> step.run(sample.provider(), large),
                (double) size(large) / size(small));
    }

    private static Optional<Reason> rejection(ProviderSample sample, RawRequest request) {
        return sample.provider().judge(request, ProviderSample.NOW) instanceof VerificationResult.Refused refused
                ? Optional.of(refused.reason())
                : Optional.empty();
    }

    private static int size(RawRequest request) {
        return request.body().length
                + request.target().length()
                + request.headers().stream()
                        .mapToInt(header -> header.value().length())
                        .sum();
    }
}
