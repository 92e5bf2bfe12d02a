package io.dbfs.client.contents;

import io.dbfs.client.model.ContentsCommand;
import io.dbfs.client.model.Identity;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.AttributeChange.TimeChange;
import io.dbfs.common.InodeFlags;
import java.util.Optional;
import java.util.OptionalLong;

/** A change of a file's size, times or flags at its cluster. */
public record ContentsChange(
        Identity identity, OptionalLong sizeBytes, TimeChange atime, TimeChange mtime, Optional<InodeFlags> flags) {
    public static ContentsChange of(Identity identity, AttributeChange change) {
        return new ContentsChange(identity, change.sizeBytes(), change.atime(), change.mtime(), Optional.empty());
    }

    public static ContentsChange size(Identity identity, long sizeBytes) {
        return new ContentsChange(
                identity, OptionalLong.of(sizeBytes), TimeChange.KEEP, TimeChange.KEEP, Optional.empty());
    }

    public static ContentsChange flags(Identity identity, InodeFlags flags) {
        return new ContentsChange(identity, OptionalLong.empty(), TimeChange.KEEP, TimeChange.KEEP, Optional.of(flags));
    }

    ContentsCommand toCommand(long nowNanos) {
        return new ContentsCommand.SetAttributes(identity, sizeBytes, atime, mtime, flags, nowNanos);
    }
}
