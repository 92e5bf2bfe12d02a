package io.dbfs.bench;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A workload that runs in several processes. Each writes a byte when it is ready, and starts when it receives one. */
enum LoadClient {
    UPLOAD,
    SMALL_FILES;

    /** Returns the seconds until the last client has written its bytes or files, without the startup of the JVMs. */
    double seconds(int count, Path parent, long amount) throws IOException {
        List<Process> clients = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                clients.add(start(Files.createTempDirectory(parent, "client"), amount));
            }
            for (Process client : clients) {
                if (client.getInputStream().read() < 0) {
                    throw new IOException("a load generator did not start");
                }
            }
            return BenchSteps.inParallel(count, i -> {
                try (OutputStream signal = clients.get(i).getOutputStream()) {
                    signal.write('\n');
                }
                BenchHost.awaitSuccess("a load generator", clients.get(i));
            });
        } finally {
            clients.forEach(Process::destroyForcibly);
        }
    }

    private Process start(Path directory, long amount) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(BenchHost.JAVA, "-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), LoadClient.class.getName()));
        command.addAll(List.of(name(), directory.toString(), Long.toString(amount)));
        return new ProcessBuilder(command).redirectError(Redirect.INHERIT).start();
    }

    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[1]);
        long amount = Long.parseLong(arguments[2]);
        System.out.println();
        if (System.in.read() < 0) {
            return;
        }
        switch (valueOf(arguments[0])) {
            case UPLOAD -> Transfer.upload(directory.resolve("file"), amount);
            case SMALL_FILES -> SmallFiles.write(directory, Math.toIntExact(amount));
        }
    }
}
