package io.dbfs.backup.restic;

import com.google.protobuf.ByteString;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.security.SecretBox;
import io.dbfs.common.text.Quoting;
import io.dbfs.proto.RepositorySecrets;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The location and the secrets of a repository. They come from the supernode and are passed to a program that runs as root, so
 * only backends and variables that cannot name a command are accepted.
 */
public record RepositoryAccess(String location, RepositorySecrets secrets) {
    private static final Pattern REMOTE = Pattern.compile("(sftp|s3|rest|b2|azure|gs):\\S.*");
    private static final Pattern SCHEME = Pattern.compile("[a-z0-9]+:.*", Pattern.DOTALL);
    private static final Pattern URL_WITH_PASSWORD = Pattern.compile("//[^/@]*:[^/]*@");
    private static final Pattern SSH_OPTION = Pattern.compile("^sftp:(//)?([^/]*@)?\\[?(-|%2[dD])");
    private static final Pattern ASSIGNMENT = Pattern.compile("(?:export\\s+)?([A-Z][A-Z0-9_]*)=(['\"]?)(.*)\\2");
    private static final String REST_USER = "RESTIC_REST_USERNAME";
    private static final String REST_PASSWORD = "RESTIC_REST_PASSWORD";
    private static final int FILE_BYTES_MAX = 8192;
    private static final int PASSWORD_BYTES = 20;

    private static final List<String> VARIABLES = List.of(
            "AWS_ACCESS_KEY_ID",
            "AWS_SECRET_ACCESS_KEY",
            "AWS_SESSION_TOKEN",
            "AWS_DEFAULT_REGION",
            "B2_ACCOUNT_ID",
            "B2_ACCOUNT_KEY",
            "AZURE_ACCOUNT_NAME",
            "AZURE_ACCOUNT_KEY",
            "AZURE_ACCOUNT_SAS",
            "GOOGLE_PROJECT_ID",
            "GOOGLE_APPLICATION_CREDENTIALS",
            REST_USER,
            REST_PASSWORD,
            "RESTIC_COMPRESSION",
            "RESTIC_PACK_SIZE",
            "SSL_CERT_FILE",
            "HTTP_PROXY",
            "HTTPS_PROXY",
            "NO_PROXY");

    public RepositoryAccess {
        if (URL_WITH_PASSWORD.matcher(location).find()) {
            throw CommandFailure.usage(
                    "the repository's URL contains a password; put the credentials into a file, and give it with --env-file");
        }
        if (!(location.startsWith("/") || REMOTE.matcher(location).matches())
                || SSH_OPTION.matcher(location).find()) {
            throw CommandFailure.usage(
                    "repository: " + Quoting.name(location)
                            + " (expected: a directory, sftp:USER@HOST:/PATH, s3:https://HOST/BUCKET, or a location of restic that begins with rest:, b2:, azure: or gs:)");
        }
        for (String name : secrets.getEnvironmentMap().keySet()) {
            if (!VARIABLES.contains(name)) {
                throw CommandFailure.usage(
                        "--env-file: " + name + " is not supported (expected: " + String.join(", ", VARIABLES) + ")");
            }
        }
        if (location.startsWith("s3:") && secrets.getEnvironmentCount() == 0) {
            throw CommandFailure.usage(
                    "an S3 repository needs --env-file, with the lines AWS_ACCESS_KEY_ID=... and AWS_SECRET_ACCESS_KEY=...");
        }
    }

    /** Makes the path of a directory absolute, and returns any other location unchanged. */
    public static String locate(String text) {
        return text.isEmpty() || SCHEME.matcher(text).matches()
                ? text
                : Path.of(text).toAbsolutePath().normalize().toString();
    }

    public static String newPassword() {
        return HexFormat.of().formatHex(SecretBox.random(PASSWORD_BYTES));
    }

    /** Reads a password as restic does, without the white space around it. */
    public static String readPassword(Path file) throws IOException {
        String password = read(file).strip();
        if (password.isEmpty()) {
            throw CommandFailure.usage(file + " is empty (expected: the password of the repository)");
        }
        return password;
    }

    /** Reads lines of the form NAME=VALUE. An error does not repeat the line, which may contain a secret. */
    public static Map<String, String> readVariables(Path file) throws IOException {
        Map<String, String> variables = new TreeMap<>();
        List<String> lines = read(file).lines().map(String::strip).toList();
        for (int at = 0; at < lines.size(); at++) {
            Matcher assignment = ASSIGNMENT.matcher(lines.get(at));
            if (assignment.matches()) {
                variables.put(assignment.group(1), assignment.group(3));
            } else if (!lines.get(at).isEmpty() && !lines.get(at).startsWith("#")) {
                throw CommandFailure.usage(file + ", line " + (at + 1) + ": invalid (expected: NAME=VALUE)");
            }
        }
        return variables;
    }

    private static String read(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw CommandFailure.usage(file + " is a directory (expected: a text file)");
        }
        try (InputStream in = Files.newInputStream(file)) {
            ByteString bytes = ByteString.copyFrom(in.readNBytes(FILE_BYTES_MAX + 1));
            if (bytes.size() > FILE_BYTES_MAX
                    || !bytes.isValidUtf8()
                    || bytes.toStringUtf8().contains("\0")) {
                throw CommandFailure.usage(
                        file + ": invalid (expected: UTF-8 text of at most " + FILE_BYTES_MAX + " bytes)");
            }
            return bytes.toStringUtf8().replaceFirst("^\\x{FEFF}", "");
        }
    }

    /** Replaces the caller's own settings and credentials, so that a command behaves as a scheduled run will. */
    void applyTo(Map<String, String> environment) {
        environment
                .keySet()
                .removeIf(name -> VARIABLES.contains(name.toUpperCase(Locale.ROOT))
                        || name.matches("AWS_.*|RESTIC_(?!CACHE_DIR).*|SSH_AUTH_SOCK"));
        environment.putAll(secrets.getEnvironmentMap());
        environment.put("RESTIC_PASSWORD", secrets.getPassword());
        // Before 0.16.1, restic takes the credentials of a REST server only from the URL.
        boolean hasLogin = location.startsWith("rest:") && secrets.containsEnvironment(REST_USER);
        environment.put(
                "RESTIC_REPOSITORY",
                hasLogin
                        ? location.replaceFirst("//", "//" + encoded(REST_USER) + ":" + encoded(REST_PASSWORD) + "@")
                        : location);
    }

    private String encoded(String variable) {
        return URLEncoder.encode(secrets.getEnvironmentOrDefault(variable, ""), StandardCharsets.UTF_8)
                .replace("+", "%20");
    }

    /** Removes the credentials from a message of restic. */
    String redact(String message) {
        String text = URL_WITH_PASSWORD.matcher(message).replaceAll("//");
        for (Map.Entry<String, String> variable : secrets.getEnvironmentMap().entrySet()) {
            if (variable.getKey().matches(".*_(KEY|TOKEN|SAS|PASSWORD)")
                    && !variable.getValue().isEmpty()) {
                text = text.replace(variable.getValue(), "***");
            }
        }
        return text;
    }

    @Override
    public String toString() {
        return location;
    }
}
