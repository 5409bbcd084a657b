package tallygate.config;

/** How strict the gateway is with settings that can lose data. */
public enum Mode {
    /** Unsafe database settings and missing booking settings prevent startup, and endpoints are live by default. */
    PRODUCTION,
    /** Both only cause a warning. */
    DEVELOPMENT
}
