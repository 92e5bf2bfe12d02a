package io.dbfs.s3.protocol;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;

/** Builds the XML document of a reply. Not thread-safe. */
public final class XmlWriter {
    private static final String NAMESPACE = " xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\"";
    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    private final StringBuilder text = new StringBuilder();
    private final Deque<String> open = new ArrayDeque<>();

    public XmlWriter(String root) {
        this(root, NAMESPACE);
    }

    private XmlWriter(String root, String attributes) {
        text.append('<').append(root).append(attributes).append('>');
        open.push(root);
    }

    /** Starts an error document, which clients recognize only without a namespace. */
    public static XmlWriter error(S3Error error, String message) {
        return new XmlWriter("Error", "").add("Code", error.code()).add("Message", message);
    }

    @CanIgnoreReturnValue
    public XmlWriter open(String name) {
        text.append('<').append(name).append('>');
        open.push(name);
        return this;
    }

    /** Opens an element with an {@code xsi:type}, which must need no escaping. */
    @CanIgnoreReturnValue
    public XmlWriter openTyped(String name, String type) {
        text.append(
                "<%s xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\" xsi:type=\"%s\">".formatted(name, type));
        open.push(name);
        return this;
    }

    @CanIgnoreReturnValue
    public XmlWriter close() {
        text.append("</").append(open.pop()).append('>');
        return this;
    }

    /** Adds an element with text, a number or a boolean. */
    @CanIgnoreReturnValue
    public XmlWriter add(String name, Object value) {
        open(name);
        escape(value.toString());
        return close();
    }

    @CanIgnoreReturnValue
    public XmlWriter addTime(String name, Instant time) {
        open(name);
        TIME.formatTo(time, text);
        return close();
    }

    /** Adds an owner or initiator. Files have numeric owners, which need not be users of the endpoint. */
    @CanIgnoreReturnValue
    public XmlWriter addUser(String name, int uid) {
        String id = Integer.toUnsignedString(uid);
        return open(name).add("ID", id).add("DisplayName", id).close();
    }

    private void escape(String value) {
        for (int at = 0; at < value.length(); at++) {
            char next = value.charAt(at);
            switch (next) {
                case '&' -> text.append("&amp;");
                case '<' -> text.append("&lt;");
                case '>' -> text.append("&gt;");
                default -> {
                    // As Amazon does. XML 1.0 allows few of these, which is why clients ask for URL-encoded keys.
                    if (next < ' ') {
                        text.append("&#").append((int) next).append(';');
                    } else {
                        text.append(next);
                    }
                }
            }
        }
    }

    /** Closes the open elements, and returns the document without the XML declaration. */
    public String finish() {
        while (!open.isEmpty()) {
            close();
        }
        return text.toString();
    }
}
