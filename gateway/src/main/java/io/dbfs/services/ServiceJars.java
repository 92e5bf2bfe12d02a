package io.dbfs.services;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/** Finds services in the jars of a directory. */
final class ServiceJars {
    private ServiceJars() {}

    /** The services of all jars; none if the directory does not exist. */
    static List<FileService> load(Path directory) {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        // Never closed: its classes serve as long as the process.
        URLClassLoader loader = new URLClassLoader(jars(directory), ServiceJars.class.getClassLoader());
        List<FileService> services = new ArrayList<>();
        ServiceLoader.load(FileService.class, loader).forEach(services::add);
        return services;
    }

    private static URL[] jars(Path directory) {
        List<URL> jars = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, "*.jar")) {
            for (Path jar : found) {
                jars.add(jar.toUri().toURL());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the services in " + directory, e);
        }
        return jars.toArray(new URL[0]);
    }
}
