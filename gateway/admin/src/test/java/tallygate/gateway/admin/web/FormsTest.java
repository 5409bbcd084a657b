package tallygate.gateway.admin.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class FormsTest {
    private static final String TYPE = "multipart/form-data; boundary=xXxXxXxX";
    private static final String END = "\r\n--xXxXxXxX--\r\n";
    private static final String FILE =
            "--xXxXxXxX\r\nContent-Disposition: form-data; name=\"file\"; filename=\"账单 1%.csv\"\r\n\r\n";

    @TempDir
    private Path folder;

    private List<String> contents(Upload upload) throws IOException {
        List<String> texts = new ArrayList<>();
        for (Path file : upload.content().saveIn(folder).keySet()) {
            texts.add(Files.readString(file));
        }
        return texts;
    }

    private static String field(String name, String value) {
        return "--xXxXxXxX\r\nContent-Disposition: form-data; name=\"" + name + "\"\r\n\r\n" + value + "\r\n";
    }

    private static Upload read(String form) throws IOException {
        return MultipartForm.read(TYPE, new ByteArrayInputStream(form.getBytes(UTF_8)));
    }

    @Test
    void readsFieldsAndTheFileName() throws IOException {
        Upload upload = read(field("account", "微信") + field("sha1", "") + FILE + END);

        assertThat(upload.fields()).isEqualTo(Map.of("account", "微信", "sha1", ""));
        assertThat(upload.content().saveIn(folder))
                .containsValue("账单 1%.csv")
                .allSatisfy((file, _) -> assertThat(file).isEmptyFile());
    }

    @Test
    void keepsTheFileIntactWhereverItsBoundaryFalls() throws IOException {
        for (int overhang = 0; overhang <= END.length(); overhang++) {
            String content = "a".repeat(6 * MultipartForm.CHUNK - FILE.getBytes(UTF_8).length - overhang);

            assertThat(contents(read(FILE + content + END)).getFirst().length()).isEqualTo(content.length());
        }
    }

    @Test
    void doesNotReadAheadOfTheConsumer() throws IOException {
        var body = new ByteArrayInputStream((FILE + "a".repeat(8 << 20) + END).getBytes(UTF_8));

        try (Upload upload = MultipartForm.read(TYPE, body)) {
            assertThat(body.available()).isGreaterThan(5 << 20);
            assertThat(contents(upload).getFirst().length()).isEqualTo(8 << 20);
        }
    }

    @Test
    void separatesFilesWhereverAChunkEnds() throws IOException {
        String second = "b".repeat(2 * MultipartForm.CHUNK);
        for (int before = -300; before < 120; before++) {
            String first = "a".repeat(MultipartForm.CHUNK - FILE.getBytes(UTF_8).length - before);
            assertThat(contents(read(FILE + first + "\r\n" + FILE + second + END)))
                    .as("%d", before)
                    .map(String::length)
                    .containsExactly(first.length(), second.length());
        }
    }

    @Test
    void readsManyFilesWithinItsLimits() throws IOException {
        var random = new Random(1);
        List<String> files = Stream.generate(() -> "a,b\r\n".repeat(random.nextInt(1 << random.nextInt(18))))
                .limit(400)
                .toList();
        String form = FILE + String.join("\r\n" + FILE, files);

        assertThat(contents(read(form + END)).equals(files)).isTrue();
        assertThatIOException()
                .isThrownBy(() -> contents(read(form + "\r\n" + FILE + END)))
                .withMessageContaining("400 files");
        assertThatIOException()
                .isThrownBy(() -> contents(read(FILE + "a\r\n" + field("a".repeat(4 << 20), "b") + FILE + END)));
        assertThatIOException().isThrownBy(() -> contents(read(FILE + "a\r\n" + FILE + "cut off")));
    }

    @Test
    void aTruncatedFileIsAnError() {
        for (int size : List.of(0, 100, 1 << 20)) {
            assertThatIOException().isThrownBy(() -> contents(read(FILE + "a".repeat(size))));
        }
    }

    @Test
    void rejectsMalformedAndOversizedForms() {
        for (String form : List.of(
                "",
                "text",
                field("a", "b"),
                field("a", "b") + END,
                field("a", "b").repeat(20) + FILE + END,
                field("a", "b".repeat(4097)) + FILE + END,
                field("a", "b".repeat(1 << 20)) + FILE + END,
                field("a".repeat(1 << 20), "b") + FILE + END)) {
            assertThatIOException().isThrownBy(() -> read(form));
        }
        assertThatIOException()
                .isThrownBy(() -> MultipartForm.read("multipart/form-data", new ByteArrayInputStream(new byte[0])));
    }

    @Test
    void decodesQueriesWithinTheLimit() {
        assertThat(FormFields.read("a=1;2&a=%E5%8D%95+%2B&b&c=x=y#z&d=单%F0%9F%98%80"))
                .isEqualTo(Map.of(
                        "a", List.of("1;2", "单 +"), "b", List.of(""), "c", List.of("x=y#z"), "d", List.of("单😀")));
        assertThat(FormFields.read("a=1&".repeat(1999) + "a=1").get("a")).hasSize(2000);
        for (String query : List.of("a=%zz", "a=%1", "a=1&".repeat(2000) + "a=1")) {
            assertThatThrownBy(() -> FormFields.read(query)).isInstanceOf(ProblemException.class);
        }
    }
}
