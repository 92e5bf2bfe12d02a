package io.dbfs.console;

import io.dbfs.admin.AdminClient;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.services.client.ClientAccess;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An administrator at the console, who accesses files as root. Thread-safe. */
final class AdministratorAccount implements ConsoleAccount {
    private static final Logger LOG = LoggerFactory.getLogger(AdministratorAccount.class);
    /** Gateways identify the caller by the certificate. */
    private static final String ROOT = "0:0";

    private final String name;
    private final AdminClient admin;
    private final Supplier<AdminClient> snapshotClients;
    private final SystemPages pages;
    private final SystemActions actions;
    private final QuotaActions quotas;
    private final FilesAccount files;
    private final BooleanSupplier isRevoked;
    private final Kind kind;

    /** How the session began. */
    enum Kind {
        /** With a token. The session has its own certificate. */
        TOKEN,
        /** With a link. The session uses the credentials of this process. */
        LINK,
        READ_ONLY_LINK
    }

    /** @param supernodes "host:port" of the processes that are asked first */
    AdministratorAccount(
            String name,
            Kind kind,
            TransportSecurity security,
            BooleanSupplier isRevoked,
            List<String> supernodes,
            SharedSources shared) {
        this.name = name;
        this.kind = kind;
        this.isRevoked = isRevoked;
        ConsoleTimeouts timeouts = shared.timeouts();
        admin = new AdminClient(supernodes, timeouts.administration(), security);
        snapshotClients = () -> new AdminClient(supernodes, timeouts.snapshot(), security);
        pages = new SystemPages(admin, shared);
        actions = new SystemActions(admin);
        quotas = new QuotaActions(admin.quotas(), shared.owners());
        files = new FilesAccount(
                name,
                ClientAccess.of(ROOT, security),
                admin::gateways,
                shared.owners(),
                shared.snapshots(),
                timeouts.files());
    }

    @Override
    public boolean isReadOnly() {
        return kind == Kind.READ_ONLY_LINK;
    }

    private void requireWritable() {
        if (isReadOnly()) {
            throw new ConsoleRefusal(
                    Refused.FORBIDDEN, "this session is read-only; for full access, run: dbfs console");
        }
    }

    /** The servers accept this process's credentials, so they cannot notice that the link's creator was revoked. */
    private void requireNotRevoked() {
        if (kind != Kind.TOKEN && isRevoked()) {
            throw new ConsoleRefusal(
                    Refused.FORBIDDEN, "the certificate that created this session's link has been revoked");
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean isRevoked() {
        return isRevoked.getAsBoolean();
    }

    @Override
    public boolean administers() {
        return true;
    }

    @Override
    public String read(PageQuery query) {
        requireNotRevoked();
        return switch (query.page()) {
            case FILES, FILE, SEARCH, CHANGES, TRANSFERS, FILE_SNAPSHOTS, VERSIONS, RESTORES -> files.read(query);
            default -> Refused.from(() -> pages.read(query));
        };
    }

    @Override
    public String execute(PageAction pageAction) {
        requireWritable();
        requireNotRevoked();
        return switch (pageAction.page()) {
            case FILES -> files.execute(pageAction);
            case SNAPSHOTS -> Refused.from(() -> executeOnSnapshots(pageAction));
            case QUOTAS -> Refused.from(() -> quotas.execute(pageAction));
            default -> Refused.from(() -> actions.execute(pageAction));
        };
    }

    private String executeOnSnapshots(PageAction pageAction) {
        try (AdminClient client = snapshotClients.get()) {
            return new SnapshotActions(client.snapshots(), System::nanoTime).execute(pageAction);
        }
    }

    @Override
    public FilePart readFile(String path, long offset, int length) {
        requireNotRevoked();
        return files.readFile(path, offset, length);
    }

    @Override
    public void writeFile(String transfer, long offset, byte[] bytes, boolean last) {
        requireWritable();
        requireNotRevoked();
        files.writeFile(transfer, offset, bytes, last);
    }

    /** Revokes the session's own certificate, if it has one. */
    @Override
    public void close() {
        files.close();
        try (admin) {
            if (kind == Kind.TOKEN) {
                admin.certificates().leave();
            }
        } catch (RuntimeException e) {
            LOG.warn(
                    "the certificate of admin/{} was not revoked, but its key has been discarded: {}",
                    name,
                    e.getMessage());
        }
    }
}
