package tallygate.gateway.payment.store;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tallygate.callback.Announcement;
import tallygate.callback.PaymentFacts;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.ledger.OrderReference;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.payment.Baseline;
import tallygate.gateway.payment.DeliveryDecision;
import tallygate.gateway.payment.LogRecord;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.task.TaskId;

/**
 * The stored form of {@code payment.state} and of a log record. Field names never change, and a field with its default value is left out.
 */
final class PaymentCodec {

    private final JsonGenerator out;

    private PaymentCodec(JsonGenerator out) {
        this.out = out;
    }

    static byte[] encode(Payment payment) {
        return encode(new LogRecord(Optional.empty(), payment, List.of()));
    }

    static byte[] encode(LogRecord record) {
        var bytes = new ByteArrayOutputStream(512);
        try (JsonGenerator generator = PlainJson.MAPPER.getFactory().createGenerator(bytes)) {
            new PaymentCodec(generator).write(record);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private void write(LogRecord record) throws IOException {
        out.writeStartObject();
        write(record.changes());
        if (record.merged().isPresent()) {
            text("merged", record.merged().get().payment());
            number("mergedLength", record.merged().get().length());
        }
        if (!record.dropped().isEmpty()) {
            write("dropped", record.dropped());
        }
        out.writeEndObject();
    }

    private void write(Payment payment) throws IOException {
        out.writeArrayFieldStart("facts");
        for (Fact fact : payment.facts()) {
            write(fact);
        }
        out.writeEndArray();
        out.writeArrayFieldStart("entries");
        for (Entry entry : payment.entries()) {
            write(entry);
        }
        out.writeEndArray();
        out.writeArrayFieldStart("tasks");
        for (Payment.Member member : payment.members()) {
            out.writeStartObject();
            out.writeNumberField("id", member.task().value());
            text("scope", member.scope());
            text("route", member.route());
            text("event", member.eventId());
            text("account", member.account());
            word("decision", member.decision(), DeliveryDecision.NONE);
            out.writeEndObject();
        }
        out.writeEndArray();
        write("carriers", payment.carriers());
        if (!payment.baselines().isEmpty()) {
            out.writeArrayFieldStart("baselines");
            for (Baseline baseline : payment.baselines()) {
                write(baseline);
            }
            out.writeEndArray();
        }
        number("log", payment.logLength());
    }

    private void write(Baseline baseline) throws IOException {
        out.writeStartObject();
        text("scope", baseline.scope());
        text("effect", baseline.effect().toString());
        number("entries", baseline.entries());
        text("order", baseline.order());
        out.writeFieldName("forwarded");
        out.writeArray(
                baseline.forwarded().toArray(String[]::new),
                0,
                baseline.forwarded().size());
        if (baseline.report().isPresent()) {
            text("account", baseline.report().get().account());
            text("report", baseline.report().get().reference());
            flag("missed", baseline.report().get().wasMissed());
        }
        out.writeEndObject();
    }

    private void write(String name, List<Payment.Carrier> carriers) throws IOException {
        out.writeArrayFieldStart(name);
        for (Payment.Carrier carrier : carriers) {
            out.writeStartObject();
            text("scope", carrier.scope());
            text("key", carrier.key().toString());
            number("task", carrier.task().map(TaskId::value).orElse(0L));
            flag("byHand", carrier.isLeftToOperator());
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    private void write(Fact fact) throws IOException {
        out.writeStartObject();
        text("event", fact.eventId());
        text("account", fact.account());
        out.writeFieldName("ids");
        out.writeArray(fact.ids().toArray(String[]::new), 0, fact.ids().size());
        if (fact.report().isPresent()) {
            Report report = fact.report().get();
            text("effect", report.effect().toString());
            if (report.amount().isPresent()) {
                write(report.amount().get());
            }
            word("basis", report.basis(), Report.Basis.INCREMENT);
            text("reverses", report.reverses().map(EffectKey::toString).orElse(""));
            number("uncaptured", report.uncapturedMinor());
            flag("final", report.isFinal());
            text("deliveredOrder", report.deliveredOrder());
        }
        text("order", fact.reference().order());
        word("tier", fact.reference().tier(), OrderReference.Tier.PAYMENT);
        number("rank", fact.reference().rank());
        number("time", fact.time().toEpochMilli());
        word("mode", fact.mode(), PaymentFacts.Mode.LIVE);
        // An opening fact is stored as a recovered one with a flag.
        boolean isOpening = fact.source() == Fact.Source.OPENING;
        word("source", isOpening ? Fact.Source.RECOVERED : fact.source(), Fact.Source.WEBHOOK);
        flag("opening", isOpening);
        text(
                "announces",
                fact.announcement().equals(Announcement.NOTHING)
                        ? ""
                        : fact.announcement().encoded());
        word("state", fact.admission().state(), Fact.Admission.State.ADMITTED);
        text("follows", fact.admission().carrierEvent());
        flag("movement", fact.admission().coversMovement());
        out.writeEndObject();
    }

    private void write(Entry entry) throws IOException {
        out.writeStartObject();
        text("account", entry.account());
        text("key", entry.key().toString());
        text("corrects", entry.isCorrection() ? entry.effect().toString() : "");
        write(entry.amount());
        text("order", entry.order());
        text("payment", entry.paymentId());
        number("time", entry.time().toEpochMilli());
        text("reverses", entry.reverses());
        flag("test", entry.isTest());
        flag("unverified", entry.isUnverified());
        out.writeEndObject();
    }

    private void write(Money amount) throws IOException {
        out.writeNumberField("minor", amount.minor());
        text("currency", amount.currency());
    }

    private void text(String name, String value) throws IOException {
        if (!value.isEmpty()) {
            out.writeStringField(name, value);
        }
    }

    private void number(String name, long value) throws IOException {
        if (value != 0) {
            out.writeNumberField(name, value);
        }
    }

    private void flag(String name, boolean value) throws IOException {
        if (value) {
            out.writeBooleanField(name, true);
        }
    }

    private <E extends Enum<E>> void word(String name, E value, E standard) throws IOException {
        text(name, value == standard ? "" : value.name());
    }

    /** @throws IllegalArgumentException if the state is damaged */
    static Payment decode(byte[] state) {
        return payment(parse(state));
    }

    /** @throws IllegalArgumentException if the record is damaged */
    static LogRecord decodeRecord(byte[] record) {
        JsonNode json = parse(record);
        return new LogRecord(
                Optional.ofNullable(json.get("merged"))
                        .map(key -> new LogRecord.Link(
                                key.asText(), json.path("mergedLength").asInt())),
                payment(json),
                json.has("dropped") ? list(json, "dropped", PaymentCodec::carrier) : List.of());
    }

    private static JsonNode parse(byte[] stored) {
        try {
            return PlainJson.MAPPER.readTree(stored);
        } catch (IOException e) {
            throw new IllegalArgumentException("the stored payment is not JSON", e);
        }
    }

    private static Payment payment(JsonNode json) {
        return new Payment(
                list(json, "facts", PaymentCodec::fact),
                list(json, "entries", PaymentCodec::entry),
                list(
                        json,
                        "tasks",
                        node -> new Payment.Member(
                                new TaskId(node.required("id").asLong()),
                                text(node, "scope"),
                                text(node, "route"),
                                text(node, "event"),
                                text(node, "account"),
                                word(node, "decision", DeliveryDecision.NONE))),
                list(json, "carriers", PaymentCodec::carrier),
                json.has("baselines") ? list(json, "baselines", PaymentCodec::baseline) : List.of(),
                json.path("log").asInt());
    }

    private static Payment.Carrier carrier(JsonNode node) {
        return new Payment.Carrier(
                text(node, "scope"),
                key(node, "key").orElseThrow(() -> damaged("key")),
                Optional.ofNullable(node.get("task")).map(task -> new TaskId(task.asLong())),
                node.path("byHand").asBoolean());
    }

    private static Baseline baseline(JsonNode node) {
        return new Baseline(
                text(node, "scope"),
                key(node, "effect").orElseThrow(() -> damaged("effect")),
                node.path("entries").asInt(),
                text(node, "order"),
                list(node, "forwarded", JsonNode::asText),
                Optional.ofNullable(node.get("report"))
                        .map(report -> new Baseline.Report(
                                text(node, "account"),
                                report.asText(),
                                node.path("missed").asBoolean())));
    }

    private static Fact fact(JsonNode node) {
        return new Fact(
                node.required("event").asText(),
                text(node, "account"),
                list(node, "ids", JsonNode::asText),
                key(node, "effect")
                        .map(effect -> new Report(
                                effect,
                                node.has("minor") ? Optional.of(money(node)) : Optional.empty(),
                                word(node, "basis", Report.Basis.INCREMENT),
                                key(node, "reverses"),
                                node.path("uncaptured").asLong(),
                                node.path("final").asBoolean(),
                                text(node, "deliveredOrder"))),
                new OrderReference(
                        text(node, "order"),
                        word(node, "tier", OrderReference.Tier.PAYMENT),
                        node.path("rank").asInt()),
                Instant.ofEpochMilli(node.path("time").asLong()),
                word(node, "mode", PaymentFacts.Mode.LIVE),
                node.has("opening") ? Fact.Source.OPENING : word(node, "source", Fact.Source.WEBHOOK),
                new Fact.Admission(
                        word(node, "state", Fact.Admission.State.ADMITTED),
                        text(node, "follows"),
                        node.path("movement").asBoolean()),
                node.has("announces") ? Announcement.decode(text(node, "announces")) : Announcement.NOTHING);
    }

    private static Entry entry(JsonNode node) {
        EffectKey key = key(node, "key").orElseThrow(() -> damaged("key"));
        return new Entry(
                text(node, "account"),
                key,
                key(node, "corrects").orElse(key),
                money(node),
                text(node, "order"),
                text(node, "payment"),
                Instant.ofEpochMilli(node.path("time").asLong()),
                text(node, "reverses"),
                node.path("test").asBoolean(),
                node.path("unverified").asBoolean());
    }

    private static Money money(JsonNode node) {
        if (!node.required("minor").canConvertToLong()) {
            throw damaged("minor");
        }
        return new Money(node.required("minor").asLong(), text(node, "currency"));
    }

    private static <T> List<T> list(JsonNode node, String name, Function<JsonNode, T> reader) {
        if (!node.path(name).isArray()) {
            throw damaged(name);
        }
        return node.path(name).valueStream().map(reader).toList();
    }

    private static Optional<EffectKey> key(JsonNode node, String name) {
        return Optional.ofNullable(node.get(name)).map(key -> EffectKey.parse(key.asText()));
    }

    private static String text(JsonNode node, String name) {
        return node.path(name).asText("");
    }

    private static <E extends Enum<E>> E word(JsonNode node, String name, E standard) {
        return node.has(name) ? Enum.valueOf(standard.getDeclaringClass(), text(node, name)) : standard;
    }

    private static IllegalArgumentException damaged(String field) {
        return new IllegalArgumentException("the stored payment has no valid field '" + field + "'");
    }
}
