package tallygate.gateway.cli.verify;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tallygate.callback.provider.offline.RecordedRequest;
import tallygate.callback.provider.offline.VerificationReport;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.ConfigFiles;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.Terminal;
import tallygate.gateway.json.PlainJson;

/** Verifies recorded requests without a database or network. */
@Command(name = "verify", mixinStandardHelpOptions = true)
public final class VerifyCommand extends BaseCommand implements Callable<Integer> {
    @Option(names = "--config", paramLabel = "FILE")
    private Path config = ConfigFiles.standard();

    @Option(names = "--endpoint", paramLabel = "ENDPOINT")
    private Optional<String> endpoint = Optional.empty();

    @Option(names = "--at", paramLabel = "TIME")
    private Optional<Instant> at = Optional.empty();

    @Option(names = "--batch", paramLabel = "FILE")
    private Optional<Path> batch = Optional.empty();

    @Option(names = "--json")
    private boolean asJson;

    @Parameters(paramLabel = "REQUEST.json", descriptionKey = "REQUEST.json")
    private List<Path> files = List.of();

    @Override
    public Integer call() {
        if (batch.isEmpty() == files.isEmpty()) {
            throw usageError("name request files, or one --batch FILE");
        }
        OfflineVerifier verifier = OfflineVerifier.of(config);
        if (!verifier.hasUsableEndpoint()) {
            verifier.problems().forEach(err()::println);
            return Exit.CONFIG;
        }
        try {
            return batch.isPresent() ? verifyBatch(verifier, batch.get()) : verifyFiles(verifier);
        } catch (IOException e) {
            return Terminal.failToRead(err(), e);
        }
    }

    private int verifyBatch(OfflineVerifier verifier, Path file) throws IOException {
        PrintWriter out = out();
        boolean verifiedAll = true;
        try (BufferedReader lines = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
            int number = 0;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                number++;
                if (!line.isBlank()) {
                    verifiedAll &= verifyLine(verifier, out, file + " line " + number, line);
                }
            }
        }
        out.flush();
        return verifiedAll ? Exit.OK : Exit.DATA;
    }

    private boolean verifyLine(OfflineVerifier verifier, PrintWriter out, String place, String line) {
        try {
            RecordedRequest record = record(line.getBytes(StandardCharsets.UTF_8));
            out.println(verifier.verify(record.endpoint(), record));
            return true;
        } catch (UnreadableException e) {
            printError(place, e);
            out.println(
                    VerificationReport.unjudged(endpoint.orElse(""), "the record cannot be read: " + e.getMessage()));
            return false;
        }
    }

    private void printError(String place, UnreadableException problem) {
        err().println("tallygate: " + place + ": " + problem.getMessage());
    }

    private int verifyFiles(OfflineVerifier verifier) throws IOException {
        PrintWriter out = out();
        int exit = Exit.OK;
        for (Path file : files) {
            try {
                RecordedRequest record = record(Files.readAllBytes(file));
                String verdict = verifier.verifyWithDiagnosis(record.endpoint(), record);
                boolean genuine =
                        PlainJson.MAPPER.readTree(verdict).path("valid").asBoolean(false);
                exit = genuine ? exit : Exit.REFUSED;
                out.println(asJson ? verdict : VerdictText.of(file.toString(), PlainJson.MAPPER.readTree(verdict)));
            } catch (UnreadableException e) {
                printError(file.toString(), e);
                return Exit.DATA;
            }
        }
        out.flush();
        return exit;
    }

    /** Options override the recorded values. */
    private RecordedRequest record(byte[] text) throws UnreadableException {
        RecordedRequest read = RecordedRequest.read(text);
        String name = endpoint.orElse(read.endpoint());
        return new RecordedRequest(name, at.isPresent() ? at : read.at(), read.request());
    }
}
