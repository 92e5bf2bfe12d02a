package io.dbfs.test.aging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.HostNetwork;
import io.dbfs.test.harness.NetworkHost;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A system that nobody maintains keeps serving files and can be administered. */
@Timeout(3600)
final class AgingIT {
    private static final Duration WAIT = Duration.ofMinutes(1);

    private AgingSystem system;

    @BeforeEach
    void create(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        system = new AgingSystem(directory);
        system.create();
        system.verify("the system is new");
    }

    @AfterEach
    void remove() {
        system.close();
    }

    @Test
    void sixYearsOffAndTheLossOfTheFirstHost() throws IOException {
        system.powerOff(system.a, system.b, system.c);
        system.passDays(6 * 365);
        system.boot(system.c);
        system.boot(system.b);
        system.verify("two hosts have booted, one after the other");
        useLaptop();
    }

    @Test
    @Tag("aging")
    void twelveYears() throws IOException {
        renewOnSchedule();
        switchEverythingOff();
        bootWithAWrongClock();
        replaceFirstHost();

        // Host b and the laptop miss the first replacement of the CA, and the laptop also the second.
        system.powerOff(system.b);
        passYears(3);
        system.boot(system.b);
        system.verify("b is back after three years");
        while (system.age().toDays() < 12 * 366) {
            passYears(1);
        }
        Await.until(
                "the CA has been replaced twice",
                WAIT,
                () -> system.b
                        .run("grep -c BEGIN /etc/dbfs/security/node/identity.crt")
                        .strip()
                        .equals("4"));
        useLaptop();
        system.awaitHealth();
    }

    private void passYears(int years) throws IOException {
        for (int year = 0; year < years; year++) {
            system.passDays(365);
            system.verify("a year has passed");
        }
    }

    private void renewOnSchedule() throws IOException {
        system.passDays(80);
        system.verify("renewals are due");
        Await.until(
                "health warns of the laptop's certificates",
                WAIT,
                () -> system.b.tryDbfs("health").out().contains("client/laptop"));
        system.runTimer(system.laptop);
        system.awaitHealth();

        system.powerOff(system.c);
        for (int step = 0; step < 3; step++) {
            system.passDays(65);
            system.verify("c is off");
        }
        system.boot(system.c);
        system.verify("c is back after six months");
    }

    private void switchEverythingOff() throws IOException {
        system.powerOff(system.a, system.b, system.c);
        system.passDays(730);
        system.boot(system.c);
        system.boot(system.a);
        system.verify("two hosts have booted after two years");
        system.boot(system.b);
        system.verify("the third host has booted");
        useLaptop();
        system.awaitHealth();
    }

    private void bootWithAWrongClock() throws IOException {
        for (int days : List.of(365, -365)) {
            system.powerOff(system.a, system.b, system.c);
            system.passDays(days);
            system.boot(system.a, system.b, system.c);
            system.verify(days > 0 ? "the clocks are a year ahead" : "the clocks have been corrected");
        }
        system.awaitHealth();
    }

    private void replaceFirstHost() {
        system.powerOff(system.a);
        system.verify("the first host is lost");
        NetworkHost b = system.b;
        system.join(system.d, b);
        Await.until(
                "the new supernode process has joined",
                WAIT,
                () -> b.tryDbfs("supernode", "remove", "10.77.0.1:7400").status() == 0);
        Await.until(
                "the lost node is declared dead and can be removed",
                WAIT,
                () -> b.tryDbfs("node", "remove", "a").status() == 0);
        for (String role : List.of("supernode", "node", "gateway", "mount", "admin")) {
            b.dbfs("cert", "revoke", role + "/a");
        }
        b.dbfs("health", "forget", "a");
        HostNetwork.awaitNodes(b, 3);
        system.verify("the first host is replaced");
        system.runTimer(system.laptop);
        system.awaitHealth();
    }

    /** The laptop's certificates have expired. Each use renews the one that it needs. */
    private void useLaptop() {
        NetworkHost laptop = system.laptop;
        assertTrue(laptop.dbfs("token", "create", "--role", "mount").contains("DBFS1-"));
        laptop.dbfs("mount", laptop.mount().toString(), "--daemon");
        system.assertFiles(laptop);
        laptop.dbfs("umount", laptop.mount().toString());

        laptop.run("chown -R nobody /etc/dbfs/security/client");
        system.runTimer(laptop);
        system.assertFresh(laptop, "client");
        assertEquals(
                "nobody",
                laptop.run("stat -c %U /etc/dbfs/security/client/* | sort -u").strip());
    }
}
