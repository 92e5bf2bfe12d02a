package io.dbfs.commands;

import io.dbfs.common.CommandFailure;

/**
 * Says how files are copied in either direction.
 *
 * @param keepsExisting whether files that already exist are skipped
 * @param preserves whether modes, modification times and owners are copied
 */
public record CopyRules(boolean recursive, boolean keepsExisting, boolean preserves) {
    /** @throws CommandFailure unless directories are to be copied */
    void requireRecursive(Object directory) {
        if (!recursive) {
            throw CommandFailure.usage(directory + " is a directory: copy it with -r");
        }
    }
}
