package tallygate.gateway.cli.reconcile;

import java.time.LocalDate;
import picocli.CommandLine.Option;
import tallygate.gateway.admin.web.LocalUrls;

/** The account and day options of the {@code reconcile} subcommands. */
final class AccountDay {
    @Option(names = "--account", paramLabel = "ACCOUNT", required = true)
    private String account;

    @Option(names = "--day", paramLabel = "DAY", required = true)
    private LocalDate day;

    String account() {
        return account;
    }

    LocalDate day() {
        return day;
    }

    /** The statement's path in the management API. */
    String path(String rest) {
        return "/api/v1/statements/" + LocalUrls.encode(account) + "/" + day + rest;
    }

    @Override
    public String toString() {
        return account + " " + day;
    }
}
