package io.dbfs.console.backend;

import io.dbfs.admin.AdminClient;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.console.ConsoleAccount;
import io.dbfs.console.FilePart;
import io.dbfs.console.PageOrder;
import io.dbfs.console.PageQuery;
import io.dbfs.services.client.ClientAccess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An administrator at the console, with a certificate of his own, which is root's for files. Thread-safe. */
final class AdministratorAccount implements ConsoleAccount {
    private static final Logger LOG = LoggerFactory.getLogger(AdministratorAccount.class);
    /** Waiting twice as long is within the time that a reply may take. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /** Gateways go by the certificate. */
    private static final String ROOT = "0:0";

    private final String name;
    private final AdminClient admin;
    private final SystemPages pages;
    private final SystemOrders orders;
    private final FilesAccount files;
    private final BooleanSupplier isRevoked;

    /**
     * @param supernodes "host:port" of those that are asked first
     * @param audit of this process
     * @param own the security of this process, which has the revocation list
     */
    AdministratorAccount(
            Credentials credentials,
            List<String> supernodes,
            AuditTail audit,
            StatusCache statuses,
            TransportSecurity own)
            throws IOException {
        isRevoked = () -> own.isRevoked(credentials.chain().get(0));
        name = credentials.identity().name();
        TransportSecurity security = TransportSecurity.on(() -> credentials);
        admin = new AdminClient(supernodes, TIMEOUT, security);
        pages = new SystemPages(admin, audit, statuses);
        orders = new SystemOrders(admin);
        files = new FilesAccount(name, ClientAccess.of(ROOT, security), admin::gateways);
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
        return switch (query.page()) {
            case FILES, FILE, SEARCH, CHANGES, TRANSFERS -> files.read(query);
            default -> Refused.from(() -> pages.read(query));
        };
    }

    @Override
    public String execute(PageOrder order) {
        return switch (order.page()) {
            case FILES -> files.execute(order);
            default -> Refused.from(() -> orders.execute(order));
        };
    }

    @Override
    public FilePart readFile(String path, long offset, int length) {
        return files.readFile(path, offset, length);
    }

    @Override
    public void writeFile(String transfer, long offset, byte[] bytes, boolean last) {
        files.writeFile(transfer, offset, bytes, last);
    }

    /** Has the certificate revoked. */
    @Override
    public void close() {
        files.close();
        try (admin) {
            admin.certificates().leave();
        } catch (RuntimeException e) {
            LOG.warn(
                    "the certificate of admin/{} was not revoked, but its key has been discarded: {}",
                    name,
                    e.getMessage());
        }
    }
}
