package tallygate.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MentionTest {

    private static String channel(String kind, String mention) {
        String rest = kind.equals("email") ? "url: \"smtp://h\", from: a@b.c, to: [d@e.f]" : "url: \"https://h/x\"";
        return "alerts: {channels: [{name: a, kind: %s, %s, mention: %s}]}".formatted(kind, rest, mention);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        slack    | all                                            | ALL all
        slack    | [U012AB3CD, W012AB3CD, SAZ94GDB8, U012AB3CD]   | USER U012AB3CD, USER W012AB3CD, GROUP SAZ94GDB8
        feishu   | [ou_7d8a6e6df7621556, ALL]                     | USER ou_7d8a6e6df7621556, ALL all
        dingtalk | [13800000000, "+852-51234567", 014728255240768] | MOBILE 13800000000, MOBILE +852-51234567, USER 014728255240768
        wecom    | [13800000000, zhang.san]                       | MOBILE 13800000000, USER zhang.san
        """)
    void readsEachServicesIds(String kind, String mention, String expected) {
        assertThat(Yaml.config(channel(kind, mention))
                        .alerts()
                        .channels()
                        .getFirst()
                        .mention())
                .map(each -> each.type() + " " + each.id())
                .containsExactly(expected.split(", "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        webhook  | all                      | only a chat bot can mention people
        email    | all                      | only a chat bot can mention people
        slack    | [U012AB3CD, alice]       | Slack cannot mention "alice"; give a member id
        slack    | "<!channel>"             | Slack cannot mention
        feishu   | 13800000000              | give an open id
        feishu   | "ou_1><at>"              | give an open id
        dingtalk | "@13800000000"           | without a leading @
        dingtalk | "13800000000,13900000000" | give a mobile number, a user id or all
        wecom    | 张三                     | give a mobile number, a user id or all
        """)
    void refusesWhatWouldNotifyNobody(String kind, String mention, String cause) {
        assertThat(Yaml.problems(channel(kind, mention)))
                .singleElement()
                .asString()
                .contains("mention", cause);
    }
}
