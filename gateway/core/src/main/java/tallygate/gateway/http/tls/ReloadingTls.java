package tallygate.gateway.http.tls;

/** Reloadable TLS key and certificates for the management listener. */
public final class ReloadingTls {
    private final TlsFiles files;
    private volatile ServerTls current;

    private ReloadingTls(TlsFiles files, ServerTls first) {
        this.files = files;
        this.current = first;
    }

    /** @throws TlsFilesException that names the file and what to do */
    public static ReloadingTls read(TlsFiles files) {
        return new ReloadingTls(files, ServerTls.read(files));
    }

    /** The key and certificates for the next handshake. */
    public ServerTls current() {
        return current;
    }

    /**
     * Reloads the files without affecting open connections. Changing client CAs requires a restart.
     *
     * @throws TlsFilesException if a file is unusable; the previous key and certificates remain
     */
    public void reload() {
        current = ServerTls.read(files);
    }
}
