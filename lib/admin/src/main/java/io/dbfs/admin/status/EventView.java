package io.dbfs.admin.status;

import io.dbfs.proto.SystemEvent;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A change of the system's state. The component names are those of its JSON: they may be added, but not changed or removed.
 *
 * @param severity "info", "warning" or "error"
 * @param code the finding that has appeared or was resolved; null for other events
 */
public record EventView(
        String time,
        String severity,
        String subject,
        String text,
        @Nullable String code) {
    static EventView of(SystemEvent event) {
        String severity = switch (event.getSeverity()) {
            case SEVERITY_ERROR -> "error";
            case SEVERITY_WARNING -> "warning";
            case SEVERITY_UNSPECIFIED, UNRECOGNIZED -> "info";
        };
        return new EventView(
                Instant.ofEpochMilli(event.getTimeMillis()).toString(),
                severity,
                event.getSubject(),
                event.getText(),
                event.getCode().isEmpty() ? null : event.getCode());
    }
}
