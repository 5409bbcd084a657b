package tallygate.callback.handler;

/** Creates the handler for each kind of configuration. */
public final class Handlers {
    private Handlers() {}

    /** Creates a route's handler. The caller closes it when the route is removed. */
    public static Handler of(HandlerConfig config, HandlerTools tools) {
        return switch (config) {
            case AmqpConfig amqp -> new AmqpHandler(amqp, tools);
            case HttpConfig http -> new HttpHandler(http, tools);
            case KafkaConfig kafka -> new KafkaHandler(kafka, tools);
            case LogConfig _ -> new LogHandler();
            case RedisConfig redis -> new RedisHandler(redis, tools);
        };
    }
}
