package io.dbfs.cluster.mirror;

import io.dbfs.cluster.contents.MirrorFile;
import io.dbfs.common.MirrorVersions;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.RollbackStatus;

/** Relates a file in the cluster that copies ({@code here}) to the same file in its source. */
final class VersionRules {
    private VersionRules() {}

    /** Whether nothing has to be copied. Versions alone do not prove that, because they repeat after a failover or a restore. */
    static boolean isCurrent(FileAttributes here, FileAttributes source) {
        return MirrorFile.isCopyOf(here, source)
                && hasSameStamp(here, source)
                && here.getFlags() == source.getFlags()
                && (!source.hasStorageClass() || here.getStorageClass().equals(source.getStorageClass()));
    }

    /** Whether the file here certainly has changes that the source's version does not include. Both must exist. */
    static boolean isAhead(FileAttributes here, FileAttributes source) {
        if (isEitherCopy(here, source)) {
            return here.getSize() != source.getSize();
        }
        if (MirrorVersions.changes(source.getVersion()) < MirrorVersions.changes(here.getVersion())) {
            return true;
        }
        if (isUnchangedCopy(here)) {
            return source.getVersion() < here.getMirroredVersion();
        }
        // Clients wrote this version here, so the source has it only if it has copied it.
        long copied = source.hasOriginVersion() ? source.getOriginVersion() : source.getVersion() - MirrorVersions.STEP;
        return copied < here.getVersion();
    }

    /** Whether a file that is not {@linkplain #isAhead certainly ahead} may be so, given that the change log was not followed. */
    static boolean mayBeAhead(FileAttributes here, FileAttributes source) {
        // A corrected clock also moves ctime back.
        boolean isLater = here.getCtimeNanos() > source.getCtimeNanos();
        if (isEitherCopy(here, source)) {
            // Either only the times were set, or a restored cluster has issued the same version again.
            return here.getMtimeNanos() != source.getMtimeNanos() && (isLater || MirrorFile.isCopyOf(here, source));
        }
        // A copy that was made below feature level 3 forgets its origin when it is written.
        return isLater || (!isUnchangedCopy(here) && !source.hasOriginVersion());
    }

    /** Whether the file here is from a period that the source has lost. Later writes there can have given it any version number. */
    static boolean isFromLostPeriod(FileAttributes here, FileAttributes source, RollbackStatus lost) {
        return lost.getLostFromNanos() <= here.getCtimeNanos()
                && here.getCtimeNanos() < lost.getLostUntilNanos()
                && !hasSameStamp(here, source);
    }

    /**
     * Returns the version of the source up to which both have the same data, or 0 if that is unknown.
     *
     * @param followed whether the source's change log has been followed since the file here was copied or compared
     */
    static long sameUpTo(FileAttributes here, FileAttributes source, boolean followed) {
        if (isEitherCopy(here, source) && hasSameStamp(here, source)) {
            return source.getVersion();
        }
        return followed && isUnchangedCopy(here) && !isAhead(here, source) ? here.getMirroredVersion() : 0;
    }

    private static boolean isUnchangedCopy(FileAttributes file) {
        return file.getVersion() == file.getMirroredVersion() + MirrorVersions.STEP;
    }

    private static boolean isEitherCopy(FileAttributes one, FileAttributes other) {
        return MirrorFile.isCopyOf(one, other) || MirrorFile.isCopyOf(other, one);
    }

    private static boolean hasSameStamp(FileAttributes one, FileAttributes other) {
        return one.getSize() == other.getSize()
                && one.getMtimeNanos() == other.getMtimeNanos()
                && one.getCtimeNanos() == other.getCtimeNanos();
    }
}
