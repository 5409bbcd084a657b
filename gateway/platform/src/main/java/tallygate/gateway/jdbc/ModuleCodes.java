package tallygate.gateway.jdbc;

/** The {@link Codes} of a module, which lists its implementation in {@code META-INF/services}. */
public interface ModuleCodes {
    void addTo(Codes codes);
}
