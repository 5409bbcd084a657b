package tallygate.gateway.admin.manual;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Searches the sections of the manual. Each language is read into memory when it is first searched. */
public final class ManualSearch {
    public static final int QUERY_CHARS_MAX = 100;

    private static final int RESULTS_MAX = 20;
    private static final int RESULTS_PER_PAGE_MAX = 3;

    /** A section of this length gets half a point for naming a term once; a longer one must name it more often. */
    private static final double USUAL_CHARS = 1_000;

    private final Map<String, List<ManualSection>> sectionsByLanguage = new ConcurrentHashMap<>();

    /**
     * A section that was found.
     *
     * @param excerpt plain text; the parts at an odd index match the query
     */
    public record Result(String url, String title, String heading, List<String> excerpt) {}

    private record Scored(ManualSection section, double score) {}

    /**
     * The best sections first.
     *
     * @param language {@code en} or {@code zh}
     */
    List<Result> find(String language, String query) {
        List<ManualSection> sections = sectionsByLanguage.computeIfAbsent(language, ManualSearch::read);
        List<String> all = ManualText.terms(query);
        List<String> terms = withoutJoints(all, sections);
        // A section must contain about half of the terms.
        int needed = Math.min((all.size() + 1) / 2, terms.size() / 2 + 1);
        Map<String, Double> rarity =
                terms.stream().collect(Collectors.toMap(term -> term, term -> rarity(term, sections)));
        Map<String, Integer> shown = new HashMap<>();
        return sections.stream()
                .map(section -> new Scored(section, score(section, rarity, needed)))
                .filter(scored -> scored.score() > 0)
                .sorted(Comparator.comparingDouble(Scored::score).reversed())
                .map(Scored::section)
                .filter(section -> shown.merge(section.page(), 1, Integer::sum) <= RESULTS_PER_PAGE_MAX)
                .limit(RESULTS_MAX)
                .map(section -> new Result(
                        section.url(),
                        section.title().text(),
                        section.heading().text(),
                        section.body().excerpt(terms)))
                .toList();
    }

    private static List<ManualSection> read(String language) {
        return ManualFiles.pages(language).stream()
                .flatMap(name -> ManualPage.read(name).stream().flatMap(page -> ManualSection.of(name, page).stream()))
                .toList();
    }

    /**
     * Drops each pair of Chinese characters that only joins two words, such as 复备 in 恢复备份. It is much rarer than
     * both of them, and would outweigh them.
     */
    private static List<String> withoutJoints(List<String> terms, List<ManualSection> sections) {
        List<String> kept = new ArrayList<>(terms);
        for (int i = 1; i < terms.size() - 1; i++) {
            String before = terms.get(i - 1);
            String after = terms.get(i + 1);
            if (terms.get(i).equals(before.substring(before.length() - 1) + after.charAt(0))
                    && 4 * count(terms.get(i), sections) <= Math.min(count(before, sections), count(after, sections))) {
                kept.remove(terms.get(i));
            }
        }
        return kept;
    }

    private static long count(String term, List<ManualSection> sections) {
        return sections.stream().filter(section -> section.body().has(term)).count();
    }

    private static double rarity(String term, List<ManualSection> sections) {
        return Math.log(1 + sections.size() / (count(term, sections) + 1.0));
    }

    /**
     * The section's relevance; 0 leaves it out. A term gets up to one point in the text, and more in a heading or
     * title. Rare terms weigh more, and the sum is reduced by the square of the weighted share of terms that were
     * found. One provider's page counts little unless the query names the provider.
     *
     * @param needed so many of the terms must be found
     */
    private static double score(ManualSection section, Map<String, Double> rarity, int needed) {
        double score = 0;
        int found = 0;
        double foundWeight = 0;
        for (var entry : rarity.entrySet()) {
            String term = entry.getKey();
            long count = section.body().starts(term).count();
            double points = count / (count + 0.5 + 0.5 * section.body().text().length() / USUAL_CHARS);
            if (section.heading().has(term)) {
                points += 1.5;
            }
            if (section.title().has(term)) {
                points += section.heading().text().isEmpty() ? 2.5 : 0.5;
            }
            score += points * entry.getValue();
            if (points > 0) {
                found++;
                foundWeight += entry.getValue();
            }
        }
        double share = foundWeight / rarity.values().stream().reduce(0.0, Double::sum);
        boolean isOtherProvider =
                section.isOfProvider() && rarity.keySet().stream().noneMatch(section.title()::has);
        return found == 0 || found < needed ? 0 : score * share * share * (isOtherProvider ? 0.15 : 1);
    }
}
