package io.dbfs.test.compatibility;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.dbfs.files.FileInfo;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Set;

/** Describes all messages, enums and services of the proto files, including those that are only stored on disk. */
final class ProtoFacts {
    /**
     * Calls that earlier releases declared with an empty request and reply, and refused. Type names are not transmitted, and an empty
     * message can be exchanged with any other, so a caller with the earlier declaration is still understood.
     */
    private static final Set<String> FORMER_PLACEHOLDERS = Set.of(
            "csi.v1.Controller.ControllerExpandVolume",
            "csi.v1.Controller.CreateSnapshot",
            "csi.v1.Controller.DeleteSnapshot",
            "csi.v1.Controller.ListSnapshots");

    private final Facts facts = new Facts();

    private ProtoFacts() {}

    static Facts collect() throws IOException, URISyntaxException, ReflectiveOperationException {
        ProtoFacts protos = new ProtoFacts();
        for (Class<?> generated : PackageClasses.below("io.dbfs", FileInfo.class)) {
            // Only the outer class of each proto file extends Object directly and returns the file's descriptor.
            if (generated.getSuperclass() == Object.class) {
                for (Method method : generated.getDeclaredMethods()) {
                    if (method.getName().equals("getDescriptor") && method.getReturnType() == FileDescriptor.class) {
                        protos.addFile((FileDescriptor) method.invoke(null));
                    }
                }
            }
        }
        return protos.facts;
    }

    private void addFile(FileDescriptor file) {
        file.getMessageTypes().forEach(this::addMessage);
        file.getEnumTypes().forEach(this::addEnum);
        file.getServices().forEach(this::addService);
    }

    private void addMessage(Descriptor message) {
        facts.add(message.getFullName(), "message");
        for (FieldDescriptor field : message.getFields()) {
            facts.add(field.getFullName(), "field " + field.getNumber() + ", " + label(field) + type(field));
        }
        message.getNestedTypes().forEach(this::addMessage);
        message.getEnumTypes().forEach(this::addEnum);
    }

    private static String label(FieldDescriptor field) {
        OneofDescriptor oneof = field.getRealContainingOneof();
        if (oneof != null) {
            return "oneof " + oneof.getName() + ", ";
        }
        if (field.isRepeated()) {
            return "repeated ";
        }
        return field.toProto().getProto3Optional() ? "optional " : "";
    }

    private static String type(FieldDescriptor field) {
        if (field.getType() == FieldDescriptor.Type.MESSAGE) {
            return field.getMessageType().getFullName();
        }
        return field.getType() == FieldDescriptor.Type.ENUM
                ? field.getEnumType().getFullName()
                : field.getType().name().toLowerCase(Locale.ROOT);
    }

    private void addEnum(EnumDescriptor type) {
        facts.add(type.getFullName(), "enum");
        type.getValues().forEach(value -> facts.add(value.getFullName(), "value " + value.getNumber()));
    }

    private void addService(ServiceDescriptor service) {
        facts.add(service.getFullName(), "service");
        for (MethodDescriptor method : service.getMethods()) {
            if (FORMER_PLACEHOLDERS.contains(method.getFullName())) {
                facts.add(method.getFullName(), "rpc (csi.v1.NoFields) returns (csi.v1.NoFields)");
            }
            facts.add(
                    method.getFullName(),
                    "rpc (%s%s) returns (%s%s)"
                            .formatted(
                                    method.isClientStreaming() ? "stream " : "",
                                    method.getInputType().getFullName(),
                                    method.isServerStreaming() ? "stream " : "",
                                    method.getOutputType().getFullName()));
        }
    }
}
