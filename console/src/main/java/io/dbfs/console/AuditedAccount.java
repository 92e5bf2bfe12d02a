package io.dbfs.console;

import io.dbfs.common.security.PeerIdentity;
import io.dbfs.support.audit.AuditLog;
import java.util.List;
import java.util.stream.Collectors;

/** Records every action of a login. Gateways do not audit changes of files, and other servers audit on their own hosts. Thread-safe. */
record AuditedAccount(ConsoleAccount account, PeerIdentity identity, AuditLog log) implements ConsoleAccount {

    /** The arguments that identify what an action applies to. */
    private static final List<String> SUBJECTS = List.of(
            "path",
            "to",
            "transfer",
            "cluster",
            "node",
            "role",
            "roles",
            "name",
            "id",
            "code",
            "subject",
            "names",
            "rules",
            "existing",
            "user",
            "group",
            "bytes",
            "inodes");

    @Override
    public String execute(PageAction pageAction) {
        try {
            String result = account.execute(pageAction);
            add(pageAction, AuditLog.DONE);
            return result;
        } catch (RuntimeException e) {
            add(pageAction, String.valueOf(e.getMessage()));
            throw e;
        }
    }

    private void add(PageAction pageAction, String outcome) {
        String subject = SUBJECTS.stream()
                .flatMap(name -> pageAction.arguments().find(name).stream())
                .collect(Collectors.joining(" "));
        log.add(
                new AuditLog.Source(identity, null),
                pageAction.page().text() + ": " + pageAction.action(),
                subject,
                outcome);
    }

    @Override
    public String name() {
        return account.name();
    }

    @Override
    public boolean isRevoked() {
        return account.isRevoked();
    }

    @Override
    public boolean isReadOnly() {
        return account.isReadOnly();
    }

    @Override
    public boolean administers() {
        return account.administers();
    }

    @Override
    public String read(PageQuery query) {
        return account.read(query);
    }

    @Override
    public FilePart readFile(String path, long offset, int length) {
        return account.readFile(path, offset, length);
    }

    @Override
    public void writeFile(String transfer, long offset, byte[] bytes, boolean last) {
        account.writeFile(transfer, offset, bytes, last);
    }

    @Override
    public void close() {
        account.close();
    }
}
