package tallygate.gateway.operations;

/** Imports tasks from a table of the merchant's previous system. */
public interface TaskImport {
    /**
     * The source table and how to map it.
     *
     * @param table {@code name} or {@code database.name}, readable by the gateway's database user
     * @param source the account under which event ids are remembered
     * @param route where the tasks go; empty: each goes to the route named like its biz_type
     * @param zone the offset of the table's times, as {@code +08:00}
     * @param runsProcessing whether rows that were processing run again; otherwise they are held, since their outcome
     *     is unknown
     */
    record Origin(String table, String source, String route, String zone, boolean runsProcessing) {
        public Origin {
            if (!table.matches("[A-Za-z0-9_]{1,64}(\\.[A-Za-z0-9_]{1,64})?")) {
                throw new IllegalArgumentException("a table is NAME or DATABASE.NAME, got " + table);
            }
            if (!zone.matches("[+-](0\\d|1[0-4]):[0-5]\\d")) {
                throw new IllegalArgumentException("a zone is an offset as +08:00, got " + zone);
            }
        }
    }

    /**
     * The committed result of one chunk.
     *
     * @param lastId the source id after which the next chunk starts
     * @param seen rows of the table
     * @param added rows that are new here
     */
    record Chunk(long lastId, int seen, int added) {}

    /**
     * Imports the rows after an id. Existing event ids are left unchanged.
     *
     * @return a chunk with no rows seen at the end of the table
     */
    Chunk take(Origin origin, long afterId, int rowsMax);

    /** How many rows the table has and how many of them are not here yet. */
    Chunk look(Origin origin);
}
