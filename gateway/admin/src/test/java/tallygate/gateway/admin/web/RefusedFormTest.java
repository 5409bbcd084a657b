package tallygate.gateway.admin.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.identity.Caller;
import tallygate.project.Repository;
import tallygate.signature.RawRequest;

class RefusedFormTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        <input name="a" value="1 > 0" required>         | <input name="a" required value="x">
        <input title="a value" type="date" name="a">    | <input title="a value" type="date" name="a" value="x">
        <input name="cleared" value="1">                | <input name="cleared" value="">
        <input type="checkbox" name="a" value="x">      | <input type="checkbox" name="a" value="x" checked>
        <input type="radio" name="a" value="y" checked> | <input type="radio" name="a" value="y">
        <input type="password" name="a">                | <input type="password" name="a">
        <input type="file" name="a">                    | <input type="file" name="a">
        <input type="hidden" name="version" value="2">  | <input type="hidden" name="version" value="2">
        <select name="a"><option value="x"></select>    | <select name="a"><option value="x" selected></select>
        <select name="a"><option selected></select>     | <select name="a"><option></select>
        """)
    void refillsEachKindOfControl(String rendered, String refilled) {
        assertThat(submit("a=x&cleared=&version=1").refill(form(rendered))).isEqualTo(form(refilled));
    }

    @Test
    void inputCannotLeaveItsControl() {
        String page = submit("a=" + LocalUrls.encode("</textarea>\"&$1\\"))
                .refill(form("<textarea name=\"a\"></textarea><input name=\"a\">"));

        String text = "&lt;/textarea>&#34;&amp;$1\\";
        assertThat(page)
                .isEqualTo(form(
                        "<textarea name=\"a\">\n" + text + "</textarea><input name=\"a\" value=\"" + text + "\">"));
    }

    @Test
    void refillsAndUnfoldsOnlyTheSubmittedForm() {
        String fields = "<input type=\"hidden\" name=\"currency\" value=\"%s\"><input name=\"a\"%s>";
        String euro = form(fields.formatted("EUR", ""));
        String others = euro.replace("/save", "/other") + euro.replace("post", "get") + form("<input name=\"a\">")
                + "<details>" + form(fields.formatted("USD", "")) + "</details>";

        assertThat(submit("currency=EUR&a=x").refill(others + "<details>" + euro + "</details>"))
                .isEqualTo(others + "<details open>" + form(fields.formatted("EUR", " value=\"x\"")) + "</details>");
    }

    @Test
    void ticksTheBoxesThatNameTheForm() {
        String box = "<input type=\"checkbox\" form=\"picked\" name=\"task\" value=\"%d\">";

        assertThat(submit("task=1&task=3").refill(box.formatted(1) + box.formatted(2) + box.formatted(3) + form("")))
                .contains("\"1\" checked>", "\"2\">", "\"3\" checked>");
    }

    @Test
    void keepsTheFieldsOfAnUpload() {
        var upload = new Upload(Map.of("account", "shop", "form", "token"), _ -> Map.of(), () -> {});

        assertThat(submit("", upload).fields()).isEqualTo(Map.of("account", List.of("shop")));
    }

    @Test
    void keepsNoPasswordOfAnyTemplate() {
        assertThat(Repository.files(".jte"))
                .flatMap(file -> List.of(Repository.text(file).split("<", -1)))
                .filteredOn(tag -> tag.contains("type=\"password\""))
                .map(tag -> tag.replaceFirst("(?s).* name=\"(.*?)\".*", "$1"))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(submit(name + "=x").fields()).isEmpty());
    }

    private static String form(String controls) {
        return "<form id=\"picked\" method=\"post\" action=\"/save?order=1\">" + controls + "</form>";
    }

    private static RefusedForm submit(String body) {
        return submit(body, Upload.NONE);
    }

    private static RefusedForm submit(String body, Upload upload) {
        var request = new RawRequest(
                "POST", "http", "localhost", "/save?order=1", List.of(), body.getBytes(StandardCharsets.UTF_8), "");
        return RefusedForm.of(new AdminRequest(request, new Caller.Anonymous(), Map.of(), "", upload));
    }
}
