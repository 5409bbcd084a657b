package tallygate.callback.participant.sample;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import tallygate.callback.participant.Guard;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.UnreadableException;

/**
 * A sample RabbitMQ participant. It does the work under the guard, commits, publishes the result and only then
 * acknowledges. A redelivery returns the same result; temporary failures go through the retry queue.
 */
public final class SampleConsumer extends DefaultConsumer {
    private static final AMQP.BasicProperties PERSISTENT = new AMQP.BasicProperties.Builder()
            .contentType("application/json")
            .deliveryMode(2)
            .build();

    private final GuardedWork work;
    private final SampleDatabase database;

    private SampleConsumer(Channel channel, GuardedWork work, SampleDatabase database) {
        super(channel);
        this.work = work;
        this.database = database;
    }

    /**
     * Creates the schema if needed and starts consuming.
     *
     * @param channel dedicated to this consumer; closing it stops the consumer
     * @param name order, stock, coupon or payment
     */
    public static void listen(Channel channel, String queue, String name, SampleDatabase database) throws IOException {
        OrderFlow flow = OrderFlow.named(name);
        database.prepare(flow);
        channel.basicQos(1);
        channel.basicConsume(
                queue, false, new SampleConsumer(channel, new GuardedWork(flow, new Guard(), true), database));
    }

    @Override
    public void handleDelivery(String tag, Envelope envelope, AMQP.BasicProperties properties, byte[] body)
            throws IOException {
        try (Connection connection = database.open()) {
            JsonValue task = JsonReader.read(new String(body, StandardCharsets.UTF_8));
            String request = task.scalarAt("/requestId");
            String compensates = task.scalarAt("/compensates");
            SampleResponse result = compensates.isEmpty()
                    ? work.run(connection, request, task)
                    : work.undo(connection, compensates, request, task);
            publishResult(properties.getReplyTo(), task, result);
            getChannel().basicAck(envelope.getDeliveryTag(), false);
        } catch (SQLException | UnreadableException _) {
            getChannel().basicReject(envelope.getDeliveryTag(), false);
        }
    }

    private void publishResult(String queue, JsonValue task, SampleResponse result)
            throws IOException, UnreadableException {
        SequencedMap<String, JsonValue> fields = new LinkedHashMap<>();
        JsonValue response = JsonReader.read(result.body());
        fields.put("requestId", new JsonValue.Text(task.scalarAt("/requestId")));
        fields.put("resultToken", new JsonValue.Text(task.scalarAt("/resultToken")));
        fields.put("result", new JsonValue.Text(result.status() == 200 ? "done" : "failed"));
        fields.put("reason", new JsonValue.Text(response.scalarAt("/reason")));
        fields.put("response", response);
        String message = JsonWriter.write(new JsonValue.Fields(fields));
        getChannel().basicPublish("", queue, PERSISTENT, message.getBytes(StandardCharsets.UTF_8));
    }
}
