package io.dbfs.test.compatibility;

import io.dbfs.files.FileInfo;
import io.dbfs.services.CallerIdentity;
import io.dbfs.services.Failures;
import io.dbfs.services.FileService;
import io.dbfs.services.client.FilesClient;
import io.dbfs.services.file.FileStore;
import io.dbfs.services.path.PathWalker;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.net.URISyntaxException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the public API of the Java client and of the extension point for gateway services. */
final class JavaClientFacts {
    /** {@link FileService} and the classes that its documentation refers to. */
    private static final List<Class<?>> EXTENSION_POINT =
            List.of(FileService.class, FileStore.class, PathWalker.class, CallerIdentity.class, Failures.class);

    private final Facts facts = new Facts();

    private JavaClientFacts() {}

    static Facts collect() throws IOException, URISyntaxException, ClassNotFoundException {
        JavaClientFacts api = new JavaClientFacts();
        PackageClasses.below("io.dbfs.services.client", FilesClient.class).forEach(api::addClass);
        EXTENSION_POINT.forEach(api::addClass);
        // The members of generated classes follow from the proto file, which ProtoFacts describes.
        PackageClasses.below("io.dbfs.files", FileInfo.class)
                .forEach(type -> api.facts.add(type.getName(), "generated"));
        return api.facts;
    }

    private void addClass(Class<?> type) {
        if (!Modifier.isPublic(type.getModifiers())) {
            return;
        }
        String name = type.getName();
        facts.add(name, type.isInterface() ? "interface" : "class");
        for (Type parent : type.getGenericInterfaces()) {
            facts.add(name, "implements " + parent.getTypeName());
        }
        for (Constructor<?> constructor : type.getConstructors()) {
            addExecutable(name, constructor, "constructor");
        }
        for (Method method : type.getMethods()) {
            if (method.getDeclaringClass() != Object.class && !method.isSynthetic()) {
                addMethod(name, method);
            }
        }
        for (Field field : type.getFields()) {
            facts.add(
                    name + "." + field.getName(),
                    staticPrefix(field.getModifiers()) + "field of type "
                            + field.getGenericType().getTypeName());
        }
        Stream.of(type.getDeclaredClasses()).forEach(this::addClass);
    }

    private void addMethod(String owner, Method method) {
        addExecutable(
                owner + "." + method.getName(),
                method,
                staticPrefix(method.getModifiers()) + "method returning "
                        + method.getGenericReturnType().getTypeName());
        if (Modifier.isAbstract(method.getModifiers())) {
            facts.require(owner, "an implementation of " + method.getName() + parameters(method));
        }
    }

    /** Both adding and removing a checked exception can break the compilation of a caller, so exceptions are part of the fact. */
    private void addExecutable(String name, Executable executable, String kind) {
        Type[] exceptions = executable.getGenericExceptionTypes();
        facts.add(
                name + parameters(executable), kind + (exceptions.length == 0 ? "" : ", throws " + names(exceptions)));
    }

    private static String staticPrefix(int modifiers) {
        return Modifier.isStatic(modifiers) ? "static " : "";
    }

    private static String parameters(Executable executable) {
        return "(" + names(executable.getGenericParameterTypes()) + ")";
    }

    private static String names(Type[] types) {
        return Stream.of(types).map(Type::getTypeName).collect(Collectors.joining(", "));
    }
}
