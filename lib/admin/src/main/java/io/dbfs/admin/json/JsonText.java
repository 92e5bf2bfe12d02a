package io.dbfs.admin.json;

import com.google.gson.FieldNamingPolicy;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import com.google.protobuf.ByteString;
import io.dbfs.common.text.ByteText;
import io.dbfs.common.text.Quoting;
import java.time.Instant;
import java.util.Locale;

/** Serializes the results of commands. The component names of records become JSON field names. */
public final class JsonText {
    private static final Gson COMPACT = new GsonBuilder()
            .setFieldNamingPolicy(FieldNamingPolicy.LOWER_CASE_WITH_UNDERSCORES)
            .serializeNulls()
            .registerTypeAdapter(String.class, (JsonSerializer<String>)
                    (text, type, context) -> new JsonPrimitive(ByteText.toUnicode(text)))
            .create();

    private JsonText() {}

    /** Returns a JSON tree that can be embedded in a larger document. */
    public static JsonElement tree(Object view) {
        return COMPACT.toJsonTree(view);
    }

    /** Returns a path as text; bytes that are not UTF-8 are shown as {@code \xff}. */
    public static String path(ByteString path) {
        return ByteText.toUnicode(ByteText.decode(path));
    }

    /** Returns a timestamp in the form of ISO 8601, in UTC. */
    public static String time(long epochNanos) {
        return Instant.EPOCH.plusNanos(epochNanos).toString();
    }

    /** Returns permission bits as four octal digits. */
    public static String mode(int mode) {
        return String.format(Locale.ROOT, "%04o", mode);
    }

    /** Serializes a record or a list of records. */
    public static String of(Object view) {
        return Quoting.json(new GsonBuilder()
                .setFieldNamingPolicy(FieldNamingPolicy.LOWER_CASE_WITH_UNDERSCORES)
                .disableHtmlEscaping()
                .serializeNulls()
                .setPrettyPrinting()
                .create()
                .toJson(view));
    }
}
