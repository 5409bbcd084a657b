package tallygate.gateway.local;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tallygate.callback.receiver.CallbackHandler;

/** The class that a route names. Examining it runs none of its code. */
record HandlerClass(String name) {
    /** The JVM keeps running the classes that it has loaded, so a jar's digest is taken once. */
    private static final Map<String, String> LOADED_DIGESTS = new ConcurrentHashMap<>();

    /** @throws HandlerSetupException if the class cannot serve as a handler */
    Constructor<? extends CallbackHandler> constructor() {
        try {
            Class<?> type = Class.forName(name, false, HandlerClass.class.getClassLoader());
            if (!CallbackHandler.class.isAssignableFrom(type)) {
                throw unusable("must implement " + CallbackHandler.class.getName(), null);
            }
            if (!Modifier.isPublic(type.getModifiers()) || Modifier.isAbstract(type.getModifiers())) {
                throw unusable("must be public, and not abstract", null);
            }
            return type.asSubclass(CallbackHandler.class).getConstructor();
        } catch (ClassNotFoundException e) {
            throw unusable(
                    "was not found; check its name, put its jar into lib/ext (a plain, readable jar, not a Spring Boot"
                            + " executable), and restart",
                    e);
        } catch (NoSuchMethodException e) {
            throw unusable("needs a public constructor without arguments", e);
        } catch (UnsupportedClassVersionError e) {
            int java = Runtime.version().feature();
            throw unusable(
                    "needs a newer Java than " + java + "; compile it with --release " + java
                            + " or lower, or point JAVA_HOME at a newer Java",
                    e);
        } catch (NoClassDefFoundError e) {
            throw unusable(
                    "needs the class " + e.getMessage() + "; put that library's jar into lib/ext too, and restart", e);
        } catch (LinkageError | SecurityException e) {
            throw unusable("cannot be loaded (" + e + "); build its jar again, and restart", e);
        }
    }

    private HandlerSetupException unusable(String why, @Nullable Throwable cause) {
        return new HandlerSetupException("class " + name + " " + why, cause);
    }

    /** A digest of the jar that this process runs; empty if the class comes from none. */
    String jarDigest() {
        return LOADED_DIGESTS.computeIfAbsent(name, _ -> digestOnDisk());
    }

    boolean isJarReplaced() {
        return !jarDigest().equals(digestOnDisk());
    }

    private String digestOnDisk() {
        try {
            CodeSource source =
                    constructor().getDeclaringClass().getProtectionDomain().getCodeSource();
            if (source == null || source.getLocation() == null) {
                return "";
            }
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            try (var jar = new DigestInputStream(
                    Files.newInputStream(Path.of(source.getLocation().toURI())), digest)) {
                jar.transferTo(OutputStream.nullOutputStream());
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (HandlerSetupException | IOException | URISyntaxException _) {
            return "";
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The innermost frame in the handler's package or below it, which is the line that its author looks for. */
    Optional<StackTraceElement> ownFrame(StackTraceElement[] frames) {
        return ownFrames(frames).findFirst();
    }

    Stream<StackTraceElement> ownFrames(StackTraceElement[] frames) {
        String prefix = name.contains(".") ? name.substring(0, name.lastIndexOf('.') + 1) : name;
        return Stream.of(frames).filter(frame -> frame.getClassName().startsWith(prefix));
    }
}
