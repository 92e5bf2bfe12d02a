package io.dbfs.test.operations;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Evaluates the alert rule for content backups with the test tool of Prometheus, whose clock starts at 0. */
final class BackupAlertTest {
    private static final String SCENARIO = """
        rule_files: [dbfs.rules.yml]
        tests:
          - interval: 1m
            input_series:
              - {series: 'dbfs_content_backup_interval_seconds{target="failing"}', values: 3600+0x240}
              - {series: 'dbfs_content_backup_interval_seconds{target="working"}', values: 3600+0x240}
              - {series: 'dbfs_content_backup_interval_seconds{target="manual"}', values: 0+0x240}
              - {series: 'dbfs_content_backup_last_success_timestamp_seconds{target="failing"}', values: 0+0x240}
              - {series: 'dbfs_content_backup_last_success_timestamp_seconds{target="working"}', values: 0+60x240}
              - {series: 'dbfs_content_backup_last_success_timestamp_seconds{target="manual"}', values: 0+0x240}
            promql_expr_test:
              - expr: &firing count by (target) (ALERTS{alertname="DbfsContentBackupOverdue", alertstate="firing"})
                eval_time: 170m
                exp_samples: []
              - expr: *firing
                eval_time: 190m
                exp_samples: [{labels: '{target="failing"}', value: 1}]
        """;

    @Test
    void onlyAScheduledTargetWithoutARecentBackupIsReported(@TempDir Path directory) throws IOException {
        Files.copy(PrometheusServer.DEPLOY.resolve("prometheus/dbfs.rules.yml"), directory.resolve("dbfs.rules.yml"));
        Files.writeString(directory.resolve("scenario.yml"), SCENARIO);
        String output = Shell.run(directory, "promtool test rules scenario.yml");
        assertTrue(output.contains("SUCCESS"), output);
    }
}
