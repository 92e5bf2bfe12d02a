package io.dbfs.support.audit;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.dbfs.common.config.Quantities;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Fills the templates of the audit log, whose syntax is described in {@code calls.proto}, with the fields of a request. */
public final class AuditTemplate {
    private static final Pattern CHOICE =
            Pattern.compile("\\{(\\w+)\\?((?:[^{}|]|\\{[\\w.]+})*)(?:\\|((?:[^{}]|\\{[\\w.]+})*))?}");
    private static final Pattern VALUE = Pattern.compile("\\{([\\w.]+)}");

    private AuditTemplate() {}

    /**
     * Returns the text for a request.
     *
     * @throws IllegalArgumentException if the template names a field that the request does not have
     */
    public static String fill(String template, Message request) {
        // Values are inserted last, so that braces in them have no meaning.
        String chosen = CHOICE.matcher(template)
                .replaceAll(choice -> Matcher.quoteReplacement(Objects.requireNonNullElse(
                        choice.group(request.hasField(field(request, choice.group(1))) ? 2 : 3), "")));
        return VALUE.matcher(chosen).replaceAll(value -> Matcher.quoteReplacement(value(request, value.group(1))));
    }

    private static String value(Message message, String path) {
        String[] parts = path.split("\\.", 2);
        FieldDescriptor field = field(message, parts[0]);
        Object value = message.getField(field);
        if (parts.length == 1) {
            return field.getName().endsWith("_millis") ? Quantities.text(Duration.ofMillis((Long) value)) : text(value);
        }
        if (value instanceof List<?> list && parts[1].equals("count")) {
            return Integer.toString(list.size());
        }
        if (value instanceof List<?> list && parts[1].equals("first")) {
            return list.isEmpty() ? "0" : text(list.get(0));
        }
        return value((Message) value, parts[1]);
    }

    private static String text(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(AuditTemplate::text).collect(Collectors.joining("+"));
        }
        if (value instanceof EnumValueDescriptor constant) {
            return constant.getIndex() < 0 ? "UNRECOGNIZED" : constant.getName();
        }
        return value instanceof Long number ? Long.toUnsignedString(number) : value.toString();
    }

    private static FieldDescriptor field(Message message, String name) {
        FieldDescriptor field = message.getDescriptorForType().findFieldByName(name);
        if (field == null) {
            throw new IllegalArgumentException(message.getDescriptorForType().getName() + " has no field " + name);
        }
        return field;
    }
}
