package tallygate.callback.provider.recipe;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.provider.read.UnreadableException;

/**
 * One signing scheme in a provider's YAML definition. A provider may have several, by product, version or event type.
 *
 * @param name for messages
 * @param when the requests it applies to
 * @param headers required headers
 * @param uniqueHeaders signed headers that must not be duplicated
 * @param form where the signature is, and its syntax
 * @param text the signature's encoding
 * @param contents alternatives for the signed content, all of which are tried
 * @param canonical how fields are sorted and joined, if the signed content has such a string
 * @param perItem the list in the body whose items each have their own signature, as with Adyen
 * @param agreements unsigned values that must equal signed ones, ignoring case
 */
record Mode(
        String name,
        Condition when,
        KeyRule keys,
        List<String> headers,
        Set<String> uniqueHeaders,
        SignatureForm form,
        SignatureText text,
        Optional<TimeRule> time,
        List<Template> contents,
        Optional<Canonical> canonical,
        AlgorithmRule algorithm,
        Optional<Batch> perItem,
        List<Agreement> agreements) {
    Mode {
        headers = List.copyOf(headers);
        uniqueHeaders = Set.copyOf(uniqueHeaders);
        contents = List.copyOf(contents);
        agreements = List.copyOf(agreements);
    }

    /** An unsigned and a signed value that must be equal if both are present. */
    record Agreement(Template unsigned, Template signed) {}

    /** Whether verification is too slow for an event loop. */
    boolean isSlow() {
        return algorithm.byDefault().isSlow();
    }

    /** Whether the signature covers the whole body, so that even an unparsable body is authentic. */
    boolean signsBody() {
        return contents.stream().allMatch(content -> content.uses("body"));
    }

    /** Whether an unsigned value contradicts a signed one, which means that the request was altered. */
    boolean isContradicted(Scope scope) throws UnreadableException {
        for (Agreement agreement : agreements) {
            String unsigned = agreement.unsigned().text(scope);
            String signed = agreement.signed().text(scope);
            if (!unsigned.isEmpty() && !signed.isEmpty() && !unsigned.equalsIgnoreCase(signed)) {
                return true;
            }
        }
        return false;
    }
}
