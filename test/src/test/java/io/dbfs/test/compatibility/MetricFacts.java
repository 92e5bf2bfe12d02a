package io.dbfs.test.compatibility;

import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.test.harness.MetricsClient;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.regex.Pattern;

/** Describes the name, type and labels of each metric that the processes of a system export. */
final class MetricFacts {
    private static final String TYPE = "# TYPE ";
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"(?:[^\"\\\\]|\\\\.)*+\"");

    private MetricFacts() {}

    static Facts collect(SampleSystem system) throws IOException, GeneralSecurityException {
        MetricsClient client =
                new MetricsClient(Credentials.load(system.security().of(Role.ADMIN)));
        Facts facts = new Facts();
        for (String address : system.metricsAddresses()) {
            String family = "";
            for (String line : client.fetch(address).lines().toList()) {
                if (line.startsWith(TYPE)) {
                    family = line.substring(TYPE.length(), line.lastIndexOf(' '));
                    facts.add(family, line.substring(line.lastIndexOf(' ') + 1));
                } else if (family.startsWith("dbfs_") && !line.startsWith("#")) {
                    // The labels of other metrics depend on the JVM.
                    for (String label : LABEL.matcher(line)
                            .results()
                            .map(match -> match.group(1))
                            .toList()) {
                        facts.add(family, "label " + label);
                    }
                }
            }
        }
        return facts;
    }
}
