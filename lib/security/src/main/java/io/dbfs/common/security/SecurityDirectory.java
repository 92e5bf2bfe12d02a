package io.dbfs.common.security;

import io.dbfs.common.config.Setting;
import io.dbfs.common.config.SettingType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A host's certificates: one directory for each role, with the files of {@link Credentials}.
 *
 * @param path absolute
 */
public record SecurityDirectory(Path path) {
    /** The directory that {@code dbfs init} and {@code dbfs join} use. */
    public static final Path DEFAULT = Path.of("/etc/dbfs/security");

    private static final String BROWSERS = "console";

    private static final String VARIABLE = "DBFS_SECURITY";

    /** The setting, which all roles share. */
    public static final Setting<Optional<Path>> SETTING = Setting.of(
            "security",
            SettingType.optional(SettingType.absolutePath()),
            "",
            "The certificate directory, such as `" + DEFAULT
                    + "`, with one subdirectory for each role. If set, connections use TLS and only members of the"
                    + " system are accepted. If empty, there is no encryption or authentication.");

    /**
     * Returns this host's directory: {@link #DEFAULT}, unless the environment names another. Programs that run commands
     * in their own JVM can set the system property {@code dbfs.security} instead.
     */
    public static SecurityDirectory ofHost() {
        String other = System.getProperty("dbfs.security", System.getenv(VARIABLE));
        return new SecurityDirectory(other == null ? DEFAULT : Path.of(other));
    }

    /** The credentials of a role. */
    public Path of(Role role) {
        return path.resolve(role.text());
    }

    /** Whether this host has credentials of this role that this user may read. */
    public boolean has(Role role) {
        return Files.isReadable(of(role).resolve(Credentials.KEY_FILE));
    }

    /** Whether this host has credentials of this role that this user may not read. */
    public boolean hides(Role role) {
        return Files.exists(of(role)) && !Files.isExecutable(of(role));
    }

    /**
     * TLS with this host's certificate of a role, which is read again when it has changed.
     *
     * @throws IOException if there is none; the message is one line for the user
     */
    public TransportSecurity open(Role role) throws IOException {
        try {
            return TransportSecurity.on(new CredentialFiles(of(role), Credentials::load, System::nanoTime));
        } catch (NoSuchFileException e) {
            throw new IOException(
                    "no certificate of a " + role.text() + ": " + e.getFile() + " is missing (see: dbfs join --help)",
                    e);
        }
    }

    /**
     * TLS for browsers: with the certificate in the folder {@code console}, which a CA that browsers trust has issued,
     * or with that of a role if there is none.
     *
     * @throws IOException if a certificate cannot be read; the message is one line for the user
     */
    public TransportSecurity openForBrowsers(Role role) throws IOException {
        Optional<Supplier<Credentials>> own = foreign(BROWSERS);
        return own.isPresent() ? TransportSecurity.on(own.get()) : open(role);
    }

    /**
     * Returns the certificate of another CA in a folder, which is reloaded when it changes; empty if the folder has none.
     *
     * @throws IOException if it cannot be read; the message is one line for the user
     */
    public Optional<Supplier<Credentials>> foreign(String folder) throws IOException {
        return Files.exists(path.resolve(folder).resolve(Credentials.CHAIN_FILE))
                ? Optional.of(new CredentialFiles(path.resolve(folder), Credentials::loadForeign, System::nanoTime))
                : Optional.empty();
    }

    /** As {@link #open}, without encryption if the setting is empty. */
    public static TransportSecurity open(Optional<Path> setting, Role role) throws IOException {
        return setting.isPresent() ? new SecurityDirectory(setting.get()).open(role) : TransportSecurity.off();
    }
}
