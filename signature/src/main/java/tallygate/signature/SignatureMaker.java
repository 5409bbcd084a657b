package tallygate.signature;

/** Signs messages with one private key. */
@FunctionalInterface
public interface SignatureMaker {
    byte[] sign(byte[] message);
}
