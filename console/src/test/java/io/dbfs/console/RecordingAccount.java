package io.dbfs.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** An account in memory: every page says its own name, followed by a filling. */
final class RecordingAccount implements ConsoleAccount {
    volatile boolean revoked;
    final List<PageAction> actions = new CopyOnWriteArrayList<>();
    final AtomicInteger closes = new AtomicInteger();
    final AtomicInteger reads = new AtomicInteger();
    private final String filling;
    private final String name;
    private final boolean administers;
    private volatile String content = "";

    RecordingAccount(String filling) {
        this(filling, "alice", true);
    }

    RecordingAccount(String filling, String name, boolean administers) {
        this.filling = filling;
        this.name = name;
        this.administers = administers;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean isRevoked() {
        return revoked;
    }

    @Override
    public boolean administers() {
        return administers;
    }

    @Override
    public String read(PageQuery query) {
        reads.incrementAndGet();
        return "{\n\"page\":\"" + query.page() + "\",\"filling\":\"" + filling + "\"}";
    }

    @Override
    public String execute(PageAction pageAction) {
        if (pageAction.arguments().text("node").equals("last")) {
            throw new ConsoleRefusal(409, "the others cannot hold its chunks");
        }
        actions.add(pageAction);
        return "{}";
    }

    @Override
    public FilePart readFile(String path, long offset, int length) {
        return new FilePart(
                content.substring((int) offset, (int) offset + length).getBytes(UTF_8), path, content.length());
    }

    @Override
    public void writeFile(String transfer, long offset, byte[] bytes, boolean last) {
        content = content.substring(0, (int) offset) + new String(bytes, UTF_8) + (last ? "." : "");
    }

    @Override
    public void close() {
        closes.incrementAndGet();
    }
}
