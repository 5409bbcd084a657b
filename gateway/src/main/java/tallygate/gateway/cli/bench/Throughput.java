package tallygate.gateway.cli.bench;

/**
 * A component's throughput and CPU time per row or task.
 *
 * @param databaseMicros 0 when the database server runs elsewhere
 */
record Throughput(
        long count, long perSecond, double gatewayMicros, double databaseMicros, double seconds, double othersCores) {

    static Throughput of(long count, CpuMeter.Use use) {
        return new Throughput(
                count,
                Math.round(count / use.seconds()),
                perItem(use.self(), count),
                perItem(use.database(), count),
                Math.round(use.seconds() * 100) / 100.0,
                use.othersCores());
    }

    private static double perItem(long micros, long count) {
        return count == 0 ? 0 : round1((double) micros / count);
    }

    /** Rounded to two decimals; 0 if the baseline is 0. */
    static double ratio(double value, double baseline) {
        return baseline == 0 ? 0 : Math.round(100 * value / baseline) / 100.0;
    }

    /** Rounds to one decimal. */
    static double round1(double value) {
        return Math.round(value * 10) / 10.0;
    }
}
