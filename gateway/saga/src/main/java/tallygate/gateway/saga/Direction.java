package tallygate.gateway.saga;

/** Whether a request runs a step or compensates it. */
public enum Direction {
    FORWARD,
    COMPENSATION
}
