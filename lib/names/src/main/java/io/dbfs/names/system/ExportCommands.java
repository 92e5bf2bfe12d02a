package io.dbfs.names.system;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.Transaction;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.SecurityTables;
import io.dbfs.proto.AddExportCommand;

/** Commands on exports, which are the parts of the tree that mounts can be limited to. */
final class ExportCommands {
    private static final int EXPORTS_MAX = 1000;

    private ExportCommands() {}

    static void add(Transaction state, AddExportCommand command) {
        Authorities.require(state);
        NamesReader names = new NamesReader(state);
        int exports = names.security().exports().size();
        if (exports >= EXPORTS_MAX) {
            throw new FsException(
                    Errno.EUSERS, exports + " exports (expected: fewer than " + EXPORTS_MAX + "; remove some)");
        }
        ByteString name = command.getNameBytes();
        if (SecurityTables.EXPORTS.contains(state, name)) {
            throw new FsException(
                    Errno.EEXIST,
                    "export " + command.getName()
                            + " already exists (expected: another name, or first run: dbfs export remove "
                            + command.getName() + ")");
        }
        names.directory(InodeId.of(command.getExport().getRoot()));
        SecurityTables.EXPORTS.put(state, name, command.getExport());
    }

    static void remove(Transaction state, String export) {
        require(state, export);
        SecurityTables.EXPORTS.delete(state, ByteString.copyFromUtf8(export));
    }

    /** Fails with ENOENT if there is no such export. */
    static void require(Transaction state, String export) {
        if (!SecurityTables.EXPORTS.contains(state, ByteString.copyFromUtf8(export))) {
            throw new FsException(Errno.ENOENT, "there is no export " + export + " (see: dbfs export list)");
        }
    }
}
