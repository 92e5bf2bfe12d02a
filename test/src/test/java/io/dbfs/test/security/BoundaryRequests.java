package io.dbfs.test.security;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.dbfs.common.FileSize;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Builds the requests of any type in which one field has a boundary value. The other fields have plausible values, so that the request
 * passes the first checks. No value is a network address, because servers connect to the addresses in some requests.
 */
final class BoundaryRequests {
    private static final int DEPTH_MAX = 4;
    private static final int LONG_LIST = 1001;
    private static final List<Long> LONGS =
            List.of(0L, -1L, Long.MIN_VALUE, Long.MAX_VALUE, FileSize.BYTES_MAX, 1L << 31);
    private static final List<Integer> INTS = List.of(0, -1, Integer.MIN_VALUE, Integer.MAX_VALUE);
    private static final List<Double> DOUBLES = List.of(-1.0, Double.NaN, Double.POSITIVE_INFINITY);
    private static final List<String> TEXTS =
            List.of("", "\0", "/", "/" + "n".repeat(256), "/d".repeat(2048), "n".repeat(70_000));

    private final SplittableRandom random;
    private final Function<FieldDescriptor, Optional<Object>> known;

    /** A request, and the field that it tests. */
    record Case(String field, Message request) {}

    /** @param known returns a value with which a field refers to something that exists */
    BoundaryRequests(SplittableRandom random, Function<FieldDescriptor, Optional<Object>> known) {
        this.random = random;
        this.known = known;
    }

    List<Case> of(Descriptor type) {
        List<Case> cases = new ArrayList<>(of(type, 0));
        cases.add(new Case("no field", DynamicMessage.getDefaultInstance(type)));
        Collections.shuffle(cases, new Random(random.nextLong()));
        return cases;
    }

    private List<Case> of(Descriptor type, int depth) {
        List<Case> cases = new ArrayList<>();
        for (FieldDescriptor field : type.getFields()) {
            if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
                for (Object value : boundaries(field)) {
                    cases.add(new Case(field.getName() + " = " + describe(value), with(type, field, value, depth)));
                }
            } else if (depth < DEPTH_MAX) {
                for (Case inner : of(field.getMessageType(), depth + 1)) {
                    cases.add(
                            new Case(field.getName() + "." + inner.field(), with(type, field, inner.request(), depth)));
                }
            }
            if (field.isRepeated()) {
                Message request = plausible(type, depth)
                        .setField(field, Collections.nCopies(LONG_LIST, plausible(field, depth)))
                        .build();
                cases.add(new Case(field.getName() + " = a long list", request));
            }
        }
        return cases;
    }

    private Message with(Descriptor type, FieldDescriptor field, Object value, int depth) {
        return plausible(type, depth)
                .setField(field, field.isRepeated() ? List.of(value) : value)
                .build();
    }

    private static List<?> boundaries(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT -> INTS;
            case LONG -> LONGS;
            case DOUBLE -> DOUBLES;
            case FLOAT -> DOUBLES.stream().map(Double::floatValue).toList();
            case BOOLEAN -> List.of(false, true);
            case STRING -> TEXTS;
            case BYTE_STRING -> TEXTS.stream().map(ByteString::copyFromUtf8).toList();
            case ENUM ->
                IntStream.of(-1, 0, Integer.MAX_VALUE)
                        .mapToObj(field.getEnumType()::findValueByNumberCreatingIfUnknown)
                        .toList();
            case MESSAGE -> throw new IllegalArgumentException(field + " is a message");
        };
    }

    private static String describe(Object value) {
        String text = value instanceof ByteString bytes ? bytes.toStringUtf8() : value.toString();
        return text.length() > 24 ? text.length() + " bytes" : "'" + text.replace("\0", "NUL") + "'";
    }

    /** Returns a message with the fields that refer to something. */
    DynamicMessage.Builder plausible(Descriptor type, int depth) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        for (FieldDescriptor field : type.getFields()) {
            boolean isNested = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && depth < DEPTH_MAX;
            boolean isChosen = field.getRealContainingOneof() == null
                    || random.nextInt(field.getRealContainingOneof().getFieldCount()) == 0;
            if (isChosen
                    && !field.isRepeated()
                    && (isNested || known.apply(field).isPresent())) {
                message.setField(field, plausible(field, depth));
            }
        }
        return message;
    }

    private Object plausible(FieldDescriptor field, int depth) {
        if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            return plausible(field.getMessageType(), depth + 1).build();
        }
        return known.apply(field)
                .orElseGet(() ->
                        boundaries(field).get(random.nextInt(boundaries(field).size())));
    }
}
