package tallygate.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A key that cannot take effect is reported, never silently ignored. */
class IneffectiveKeysTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        alerts: {channels: [{name: a, kind: slack, url: "https://h/x", secret: s}]}     | unless kind is webhook
        alerts: {channels: [{name: a, kind: wecom, url: "https://h/x", to: [a@b.c]}]}   | unless kind is email
        alerts: {channels: [{name: a, kind: webhook, url: "https://h/x", secret: "!"}]} | should be whsec_
        statements: {shop: {format: stripe, fee-fixed: 30}}                             | without fee-percent
        statements: {shop: {format: stripe, fetch: off, fetch-days: 3}}                             | unless fetch is on
        statements: {shpo: {format: stripe}}                                            | not an account of any endpoint
        database: {url: "jdbc:mysql://h/d?useServerPrepStmts=false", username: u}       | useserverprepstmts are ignored
        """)
    void warns(String yaml, String warning) {
        assertThat(Yaml.warnings(yaml)).anyMatch(line -> line.contains(warning));
    }
}
