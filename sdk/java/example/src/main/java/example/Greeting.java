package example;

import com.google.protobuf.ByteString;
import io.dbfs.files.Destination;
import io.dbfs.services.client.ClientAccess;
import io.dbfs.services.client.FilesClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Uploads a small file and prints it. The arguments are HOST:PORT and PATH; DBFS_TOKEN contains the user's token. */
public final class Greeting {
    private Greeting() {}

    public static void main(String[] arguments) throws IOException {
        String token = System.getenv("DBFS_TOKEN");
        if (arguments.length != 2 || token == null) {
            System.err.println("usage: DBFS_TOKEN=TOKEN java example.Greeting HOST:PORT PATH");
            System.exit(2);
        }
        ByteString path = ByteString.copyFromUtf8(arguments[1]);
        byte[] text = "Hello from Java\n".getBytes(StandardCharsets.UTF_8);
        ClientAccess access = ClientAccess.withToken(token);
        try (FilesClient files = new FilesClient(List.of(arguments[0]), access, Duration.ofSeconds(30))) {
            files.upload(
                    offset -> new ByteArrayInputStream(text, (int) offset, text.length - (int) offset),
                    Destination.newBuilder().setPath(path).setMakeDirectories(true).build(),
                    sent -> {});
            files.download(path, 0, System.out, received -> {});
            System.out.flush();
        }
    }
}
