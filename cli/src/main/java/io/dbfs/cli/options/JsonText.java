package io.dbfs.cli.options;

import com.google.gson.FieldNamingPolicy;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import io.dbfs.common.text.ByteText;
import io.dbfs.common.text.Quoting;

/** The JSON of commands, made of records: the names of their components are its members. */
public final class JsonText {
    private static final Gson COMPACT = new GsonBuilder()
            .setFieldNamingPolicy(FieldNamingPolicy.LOWER_CASE_WITH_UNDERSCORES)
            .serializeNulls()
            .registerTypeAdapter(String.class, (JsonSerializer<String>)
                    (text, type, context) -> new JsonPrimitive(ByteText.toUnicode(text)))
            .create();

    private JsonText() {}

    /** The same to put into something larger. */
    public static JsonElement tree(Object view) {
        return COMPACT.toJsonTree(view);
    }

    /** A record, or a list of them. */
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
