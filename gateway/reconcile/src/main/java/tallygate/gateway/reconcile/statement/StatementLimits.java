package tallygate.gateway.reconcile.statement;

/**
 * Size limits of one upload.
 *
 * @param ratioMax of unpacked to packed size, beyond the first MiB
 * @param problemsMax reading stops after this many
 */
public record StatementLimits(long unpackedBytesMax, int ratioMax, int membersMax, int lineCharsMax, int problemsMax) {
    /** 8 GiB, 400 to 1 (fixed-width files are mostly blanks), 1,000 members, 64 Ki characters, 20 problems. */
    public static StatementLimits standard() {
        return new StatementLimits(8L << 30, 400, 1000, 1 << 16, 20);
    }
}
