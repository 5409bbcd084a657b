package tallygate.callback;

/** An exception whose message is a {@link Sentence}, so that it can be stored and translated. */
public interface Explained {
    Sentence sentence();
}
