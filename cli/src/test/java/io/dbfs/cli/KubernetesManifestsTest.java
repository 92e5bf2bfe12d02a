package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.dbfs.common.config.Schema;
import io.dbfs.csi.CsiDriver;
import io.dbfs.setup.Roles;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** {@code deploy/kubernetes}: Kubernetes knows every field, and DBFS every command, key and port. */
final class KubernetesManifestsTest {
    private static final Path MANIFESTS = Path.of("../deploy/kubernetes");
    private static final Path SNAPSHOT_OVERLAY = Path.of("../deploy/kubernetes-snapshots");
    /** A command in a script, up to what the shell reads itself. */
    private static final Pattern COMMAND = Pattern.compile("\\bdbfs ([a-z][^<>;&|\\n]*)");

    private static final List<JsonObject> OBJECTS = new ArrayList<>();

    @TempDir
    Path scratch;

    @BeforeAll
    static void readBase() throws IOException {
        OBJECTS.addAll(read(MANIFESTS));
    }

    private static List<JsonObject> read(Path directory) throws IOException {
        List<JsonObject> objects = new ArrayList<>();
        Load yaml = new Load(LoadSettings.builder().build());
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(path -> !path.endsWith("kustomization.yaml"))
                    .sorted()
                    .toList()) {
                for (Object document : yaml.loadAllFromString(Files.readString(file))) {
                    objects.add(new Gson().toJsonTree(document).getAsJsonObject());
                }
            }
        }
        return objects;
    }

    @Test
    void everyFieldIsOneOfKubernetes() throws ReflectiveOperationException, IOException {
        assertFalse(OBJECTS.isEmpty());
        List<JsonObject> builtIn = new ArrayList<>(OBJECTS);
        // Only the overlay may need a custom resource definition.
        read(SNAPSHOT_OVERLAY).stream()
                .filter(object -> !text(object, "kind").equals("VolumeSnapshotClass"))
                .forEach(builtIn::add);
        for (JsonObject object : builtIn) {
            String kind = text(object, "kind");
            assertTrue(text(object, "apiVersion").matches("([a-z0-9.]+/)?v1"), object::toString);
            try {
                Class.forName("io.kubernetes.client.openapi.models.V1" + kind)
                        .getMethod("validateJsonElement", JsonElement.class)
                        .invoke(null, object);
            } catch (InvocationTargetException e) {
                throw new AssertionError(kind + ": " + e.getCause(), e);
            }
        }
    }

    @Test
    void everyCommandIsOneOfDbfs() {
        List<String> commands = new ArrayList<>();
        ofKind("ConfigMap")
                .flatMap(map -> map.getAsJsonObject("data").entrySet().stream())
                .filter(entry -> entry.getKey().endsWith(".sh"))
                .forEach(entry -> addCommands(entry.getValue().getAsString(), commands));
        containers()
                .filter(container -> text(container, "image").equals("dbfs"))
                .forEach(container -> {
                    if (container.has("args")) {
                        commands.add(String.join(" ", texts(container, "args")));
                    } else {
                        addCommands(String.join(" ", texts(container, "command")), commands);
                    }
                });
        assertTrue(commands.size() > 8, commands::toString);
        for (String command : commands) {
            Dbfs.commandLine()
                    .parseArgs(command.replace("\"$@\"", "")
                            .replace("\"", "")
                            .strip()
                            .split(" +"));
        }
    }

    private static void addCommands(String script, List<String> commands) {
        Matcher found = COMMAND.matcher(script);
        while (found.find()) {
            commands.add(found.group(1));
        }
    }

    @Test
    void theStorageNodesFileIsValidAndListensWhereOthersCall() throws IOException {
        String template = ofKind("ConfigMap")
                .findFirst()
                .orElseThrow()
                .getAsJsonObject("data")
                .get("node.yaml")
                .getAsString();
        Path file = Files.writeString(
                scratch.resolve("disk1.yaml"),
                template.replace("POD", "dbfs-node-0").replace("HOST", "worker-1"));
        Schema schema = Roles.check(file);
        assertEquals("node", schema.role());
        assertTrue(template.contains("listen: 0.0.0.0:" + port("dbfs-node")), template);
        assertTrue(template.contains("s3: 0.0.0.0:" + port("dbfs-s3")), template);
        assertTrue(template.contains("svc:" + port("dbfs-supernode")), template);
        String help = CommandRun.of("init", "--help").out();
        assertTrue(help.contains("(default: " + port("dbfs-supernode") + ")"), help);
    }

    private static String port(String service) {
        return ofKind("Service")
                .filter(object ->
                        text(object.getAsJsonObject("metadata"), "name").equals(service))
                .map(object ->
                        object.getAsJsonObject("spec").getAsJsonArray("ports").get(0))
                .map(port -> text(port.getAsJsonObject(), "port"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void whatContainersMountIsThere() {
        pods().forEach(workload -> {
            JsonObject pod = podOf(workload);
            Set<String> volumes = Stream.concat(
                            objects(pod, "volumes"),
                            objects(workload.getAsJsonObject("spec"), "volumeClaimTemplates")
                                    .map(claim -> claim.getAsJsonObject("metadata")))
                    .map(volume -> text(volume, "name"))
                    .collect(Collectors.toSet());
            Set<String> mounted = containersOf(pod)
                    .flatMap(container -> objects(container, "volumeMounts"))
                    .map(mount -> text(mount, "name"))
                    .collect(Collectors.toSet());
            assertEquals(volumes, mounted, () -> text(workload.getAsJsonObject("metadata"), "name"));
        });
    }

    @Test
    void theDriversNameIsTheSameEverywhere() {
        assertEquals(CsiDriver.NAME, text(ofKind("StorageClass").findFirst().orElseThrow(), "provisioner"));
        assertEquals(
                CsiDriver.NAME,
                text(ofKind("CSIDriver").findFirst().orElseThrow().getAsJsonObject("metadata"), "name"));
    }

    @Test
    void theSnapshotOverlayFitsTheController() throws IOException {
        Map<String, JsonObject> overlay = read(SNAPSHOT_OVERLAY).stream()
                .collect(Collectors.toMap(object -> text(object, "kind"), object -> object));
        Function<String, JsonObject> added = kind -> Objects.requireNonNull(overlay.get(kind), kind);
        JsonObject controller = ofKind("Deployment").findFirst().orElseThrow();
        assertEquals(CsiDriver.NAME, text(added.apply("VolumeSnapshotClass"), "driver"));
        assertEquals(controller.get("metadata"), added.apply("Deployment").get("metadata"));

        JsonObject sidecar =
                containersOf(podOf(added.apply("Deployment"))).findFirst().orElseThrow();
        JsonObject provisioner = containersOf(podOf(controller))
                .filter(container -> text(container, "name").equals("provisioner"))
                .findFirst()
                .orElseThrow();
        assertEquals(provisioner.get("volumeMounts"), sidecar.get("volumeMounts"));
        assertEquals(texts(provisioner, "args").get(0), texts(sidecar, "args").get(0));

        JsonObject binding = added.apply("ClusterRoleBinding");
        assertEquals(ofKind("ClusterRoleBinding").findFirst().orElseThrow().get("subjects"), binding.get("subjects"));
        assertEquals(
                text(added.apply("ClusterRole").getAsJsonObject("metadata"), "name"),
                text(binding.getAsJsonObject("roleRef"), "name"));
    }

    private static Stream<JsonObject> ofKind(String kind) {
        return OBJECTS.stream().filter(object -> text(object, "kind").equals(kind));
    }

    private static Stream<JsonObject> pods() {
        return OBJECTS.stream()
                .filter(object ->
                        Set.of("StatefulSet", "DaemonSet", "Deployment").contains(text(object, "kind")));
    }

    private static JsonObject podOf(JsonObject workload) {
        return workload.getAsJsonObject("spec").getAsJsonObject("template").getAsJsonObject("spec");
    }

    private static Stream<JsonObject> containers() {
        return pods().map(KubernetesManifestsTest::podOf).flatMap(KubernetesManifestsTest::containersOf);
    }

    private static Stream<JsonObject> containersOf(JsonObject pod) {
        return Stream.concat(objects(pod, "initContainers"), objects(pod, "containers"));
    }

    private static Stream<JsonObject> objects(JsonObject parent, String list) {
        JsonArray elements = parent.has(list) ? parent.getAsJsonArray(list) : new JsonArray();
        return StreamSupport.stream(elements.spliterator(), false).map(JsonElement::getAsJsonObject);
    }

    private static List<String> texts(JsonObject parent, String list) {
        return parent.getAsJsonArray(list).asList().stream()
                .map(JsonElement::getAsString)
                .toList();
    }

    private static String text(JsonObject object, String field) {
        return object.get(field).getAsString();
    }
}
