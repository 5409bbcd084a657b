package tallygate.gateway.cli.verify;

import static tallygate.gateway.cli.support.Terminal.message;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.offline.SampleLifecycle;
import tallygate.config.Credential;
import tallygate.config.EndpointConfig;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.ConfigFiles;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.privacy.DisplayText;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/**
 * Signs sample webhooks as the endpoint's provider would, and prints or sends them. A sample must never count as live
 * money, so it carries a header, signed with the endpoint's secret, that marks it as a test. Where the endpoint has no
 * secret for that, its ids get the test prefix instead.
 */
@Command(name = "sign", mixinStandardHelpOptions = true)
public final class SignCommand extends BaseCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String CONFIGURED_LISTENER = "local";

    @Option(names = "--config", paramLabel = "FILE")
    private Path config = ConfigFiles.standard();

    @Option(names = "--endpoint", required = true, paramLabel = "ENDPOINT")
    private String endpoint;

    @Option(names = "--event", defaultValue = "", paramLabel = "TYPE")
    private String type;

    @Option(names = "--event-id", paramLabel = "ID")
    private Optional<String> eventId = Optional.empty();

    @Option(names = "--delivery", defaultValue = "1", paramLabel = "N")
    private int delivery;

    @Option(names = "--order", paramLabel = "ORDER")
    private Optional<String> order = Optional.empty();

    @Option(names = "--amount-minor", defaultValue = "1099", paramLabel = "N")
    private long amountMinor;

    @Option(names = "--currency", defaultValue = "", paramLabel = "CURRENCY")
    private String currency;

    @Option(names = "--spoil", paramLabel = "MODE")
    private Optional<CallbackMaker.Spoil> spoil = Optional.empty();

    @Option(names = "--at", paramLabel = "TIME")
    private Optional<Instant> at = Optional.empty();

    @Option(names = "--send", arity = "0..1", fallbackValue = CONFIGURED_LISTENER, paramLabel = "URL")
    private Optional<URI> send = Optional.empty();

    @Option(names = "--curl")
    private boolean asCurl;

    @Option(
            names = "--lifecycle",
            arity = "0..1",
            split = ",",
            fallbackValue = "checkout,refund,dispute",
            paramLabel = "STEP")
    private List<SampleLifecycle.Step> lifecycle = new ArrayList<>();

    @Option(names = "--refund-minor", paramLabel = "N")
    private Optional<Long> refundMinor = Optional.empty();

    @Option(names = "--set", paramLabel = "NAME=VALUE")
    private Map<String, String> fields = new LinkedHashMap<>();

    @Override
    public Integer call() throws InterruptedException {
        if (!Files.exists(config)) {
            return fail(Exit.CONFIG, message("config.missing", config));
        }
        OfflineVerifier verifier = OfflineVerifier.of(config);
        Optional<BoundProvider> provider = verifier.provider(endpoint);
        if (provider.isEmpty()) {
            return fail(Exit.CONFIG, "endpoint " + endpoint + ": " + verifier.whyBroken(endpoint));
        }
        Instant when = at.orElseGet(Instant::now);
        CallbackMaker maker =
                provider.get().makerAt(when).orElseThrow(() -> usageError(message("sign.no-private-key", endpoint)));
        String url = url();
        EndpointConfig settings = verifier.settings(endpoint);
        SampleEvent event = sample(settings.provider().equals("stripe"));
        if (!provider.get().canMarkSamples()) {
            event = asTrial(event);
            requireTrial(provider.get(), maker.genuine(event, url, when));
        }
        if (send.isPresent() && spoil.isEmpty() && provider.get().environment() == EndpointOptions.Environment.LIVE) {
            err().println(message("sign.live", endpoint));
            err().flush();
        }
        if (!lifecycle.isEmpty()) {
            return withOutcome(playLifecycle(provider.get(), settings, event.orderId(), url, when), event);
        }
        if (refundMinor.isPresent()) {
            throw usage("sign.refund-alone");
        }
        event = withFields(provider.get(), event, url, when);
        RawRequest signed = spoil.isEmpty()
                ? maker.genuine(event, url, when)
                : maker.spoiled(event, url, when, spoil.get())
                        .orElseThrow(() ->
                                usage("sign.cannot-spoil", spoil.get().name().toLowerCase(Locale.ROOT)));
        // A spoiled sample is marked too, since a node with a wider tolerance would accept its timestamp.
        RawRequest request = provider.get().asSample(signed);
        return send.isPresent() ? withOutcome(send(request, ""), event) : print(request);
    }

    /** Prints what became of a sample sent to the configured listener. Another URL may lead to an unknown gateway. */
    private int withOutcome(int exit, SampleEvent event) throws InterruptedException {
        if (exit == Exit.OK
                && send.filter(url -> url.toString().equals(CONFIGURED_LISTENER))
                        .isPresent()) {
            SampleOutcome.await(config, event.orderId()).ifPresent(out()::println);
            out().flush();
        }
        return exit;
    }

    private SampleEvent withFields(BoundProvider provider, SampleEvent event, String url, Instant when) {
        return new SampleFields(provider, url, when, fields)
                .addTo(event)
                .orElseThrow(() -> usage("sign.cannot-set", String.join(", ", fields.keySet()), endpoint));
    }

    /**
     * Payfast without a passphrase can sign but has no secret for a mark, so it gets the ids of the console's tests.
     */
    private static SampleEvent asTrial(SampleEvent event) {
        return new SampleEvent(
                event.type(),
                EventRouting.TRIAL_PREFIX + event.eventId(),
                event.delivery(),
                event.orderId(),
                EventRouting.TRIAL_PREFIX + event.transactionId(),
                event.amountMinor(),
                event.currency());
    }

    /** Refuses an unmarked sample that would count as live money, or that a live endpoint would deliver. */
    private void requireTrial(BoundProvider provider, RawRequest sample) {
        boolean isTrial = provider.judge(sample, Optional.empty()) instanceof VerificationResult.Genuine genuine
                && genuine.events().stream().allMatch(EventRouting::isTrial);
        if (!isTrial
                || !lifecycle.isEmpty()
                || (send.isPresent() && provider.environment().holdsTestEvents())) {
            throw usage("sign.no-secret", endpoint);
        }
    }

    /** Prints or sends the webhooks of one payment's {@code --lifecycle}: its checkout, refund and dispute. */
    private int playLifecycle(BoundProvider provider, EndpointConfig settings, String orderId, String url, Instant when)
            throws InterruptedException {
        SortedMap<String, SampleLifecycle> known = SampleLifecycle.all();
        SampleLifecycle samples = known.get(settings.provider());
        if (samples == null) {
            throw usage("sign.lifecycle-provider", String.join(", ", known.keySet()));
        }
        SampleLifecycle.Payment payment = payment(orderId, settings);
        List<Map.Entry<String, RawRequest>> webhooks = new ArrayList<>();
        for (SampleLifecycle.Step step : lifecycle) {
            List<SampleEvent> events = samples.events(step, payment, when);
            if (events.isEmpty()) {
                err().println(message(
                        "sign.lifecycle-step", settings.provider(), step.name().toLowerCase(Locale.ROOT)));
            }
            for (SampleEvent event : events) {
                // A refund or dispute often lacks the merchant's own fields.
                SampleEvent sample =
                        step == SampleLifecycle.Step.CHECKOUT ? withFields(provider, event, url, when) : event;
                RawRequest request =
                        provider.asSample(provider.makerAt(when).orElseThrow().genuine(sample, url, when));
                webhooks.add(Map.entry(eventType(provider, request, payment, samples.currency(payment)), request));
            }
        }
        for (Map.Entry<String, RawRequest> webhook : webhooks) {
            int exit = send.isPresent() ? send(webhook.getValue(), webhook.getKey()) : print(webhook.getValue());
            if (exit != Exit.OK) {
                return exit;
            }
        }
        return webhooks.isEmpty() ? Exit.USAGE : Exit.OK;
    }

    private SampleLifecycle.Payment payment(String orderId, EndpointConfig settings) {
        if (spoil.isPresent() || eventId.isPresent() || !type.isEmpty()) {
            throw usage("sign.lifecycle-options");
        }
        boolean refunds = lifecycle.contains(SampleLifecycle.Step.REFUND);
        long refund = refundMinor.orElse(refunds ? amountMinor / 4 : 0);
        if (amountMinor < 1
                || refund < (refunds ? 1 : 0)
                || amountMinor - refund < (lifecycle.contains(SampleLifecycle.Step.DISPUTE) ? 1 : 0)) {
            throw usage("sign.lifecycle-amounts");
        }
        Map<String, String> identity = new HashMap<>();
        for (String key : List.of("merchant-id", "app-id")) {
            switch (settings.credentials().values().get(key)) {
                case Credential.Text one -> identity.put(key, one.secret().reveal());
                case Credential.Texts several ->
                    identity.put(key, several.texts().getFirst().secret().reveal());
                case null, default -> {}
            }
        }
        return new SampleLifecycle.Payment(orderId, amountMinor, refund, currency, identity);
    }

    /** Reads the webhook back, which also shows whether the provider's format could hold the amounts. */
    private String eventType(BoundProvider provider, RawRequest request, SampleLifecycle.Payment payment, String code) {
        if (!(provider.judge(request, Optional.empty()) instanceof VerificationResult.Genuine genuine)
                || genuine.events().isEmpty()) {
            return "";
        }
        PaymentEvent event = genuine.events().getFirst();
        List<Long> amounts =
                List.of(payment.amountMinor(), payment.refundMinor(), payment.amountMinor() - payment.refundMinor());
        if (event.amountMinor().isPresent()
                && !(amounts.contains(event.amountMinor().getAsLong())
                        && event.currency().equals(code))) {
            throw usage("sign.lifecycle-currency", code);
        }
        return event.eventType();
    }

    /** Ids are numeric by default, because some providers write them as JSON numbers. */
    private SampleEvent sample(boolean usesPrefixes) {
        String id = eventId.orElseGet(() -> (usesPrefixes ? "evt_" : "") + digits(UUID.randomUUID()));
        if (id.isEmpty() || delivery < 1) {
            throw usage("sign.invalid-event");
        }
        String unique = usesPrefixes
                ? id.substring(Math.max(0, id.length() - 16))
                : digits(UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8)));
        return new SampleEvent(
                type,
                id,
                delivery,
                order.orElse(usesPrefixes ? "order-" + unique : unique),
                usesPrefixes ? "txn-" + unique : unique,
                OptionalLong.of(amountMinor),
                currency);
    }

    private static String digits(UUID source) {
        return Long.toUnsignedString(source.getLeastSignificantBits()).substring(0, 16);
    }

    private String url() {
        if (send.isPresent() && !send.get().toString().equals(CONFIGURED_LISTENER)) {
            if (!ApiAccess.isHttp(send.get())) {
                throw usage("option.not-http", "--send");
            }
            return send.get().toString();
        }
        try {
            return ConfigFiles.locate(config).callbacks() + "/callbacks/" + endpoint;
        } catch (ApiAccess.Unreachable e) {
            if (send.isPresent()) {
                throw new ParameterException(spec.commandLine(), e.getMessage(), e);
            }
            return "http://127.0.0.1:8080/callbacks/" + endpoint;
        }
    }

    private ParameterException usage(String key, Object... arguments) {
        return usageError(message(key, arguments));
    }

    private int print(RawRequest request) {
        Optional<String> curl = asCurl ? RequestRecord.curl(request) : Optional.empty();
        out().println(curl.orElseGet(() -> RequestRecord.of(request).toString()));
        out().flush();
        return Exit.OK;
    }

    private int send(RawRequest webhook, String label) throws InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(webhook.url()))
                .timeout(TIMEOUT)
                .method(webhook.method(), HttpRequest.BodyPublishers.ofByteArray(webhook.body()));
        for (Header header : webhook.headers()) {
            if (!header.isNamed("Content-Length") && !header.isNamed("Host")) {
                request.header(header.name(), header.value());
            }
        }
        try (HttpClient client = HttpClient.newBuilder().connectTimeout(TIMEOUT).build()) {
            HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            out().println(response.statusCode() + " " + label
                    + (label.isEmpty() || response.body().isEmpty() ? "" : " ")
                    + DisplayText.text(response.body()));
            out().flush();
            return response.statusCode() / 100 == 2 ? Exit.OK : Exit.REFUSED;
        } catch (IOException e) {
            return fail(Exit.UNAVAILABLE, ApiAccess.noResponse(URI.create(webhook.url()), e));
        }
    }
}
