package tallygate.gateway.http.codec;

/** The result of scanning for the end of a request head. */
public sealed interface Scan permits Scan.Found, Scan.More, HttpRejection {
    /**
     * @param length of the head, its empty line included, counted from the reader index
     * @param headers the number of header lines
     */
    record Found(int length, int headers) implements Scan {}

    /** The end has not come yet. */
    enum More implements Scan {
        MORE
    }
}
