package tallygate.callback.handler;

/**
 * Settings of handler kind {@code log}, which only logs each task. For trials, and for events that only need storing.
 */
public record LogConfig() implements HandlerConfig {}
