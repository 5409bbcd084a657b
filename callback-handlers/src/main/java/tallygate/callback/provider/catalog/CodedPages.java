package tallygate.callback.provider.catalog;

import tallygate.callback.provider.recipe.ProviderNotes;

/** Loads the documentation of providers that are implemented in Java, one file each. */
final class CodedPages {
    private static final String FOLDER = "/tallygate/callback/provider/pages/";

    /** Chinese descriptions of the shared settings. */
    static final ProviderNotes QUERY_KEYS = of("query-keys");

    private CodedPages() {}

    /** @throws IllegalStateException if the file is missing */
    static ProviderNotes of(String provider) {
        String file = provider + ".yaml";
        return ProviderNotes.read(file, BuiltInRecipes.resource(FOLDER + file));
    }
}
