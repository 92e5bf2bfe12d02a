package io.dbfs.client.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.model.EntryName;
import io.dbfs.client.model.NameCommand;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.AttributeChange.TimeChange;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem.RenameMode;
import io.dbfs.common.fs.FileSystem.XattrMode;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOperation.OperationCase;
import io.dbfs.proto.RenameOperation;
import io.dbfs.proto.SetIdentityOperation;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class NameCommandCodecTest {
    private static final Caller CALLER = new Caller(1000, 100, 7).withUmask(022);
    private static final InodeId INODE = new InodeId(42);
    private static final EntryName ENTRY = new EntryName(new InodeId(2), Name.of("entry"));
    private static final EntryName OTHER = new EntryName(new InodeId(3), Name.of("other"));
    private static final byte[] BYTES = {1, 2};

    private static final List<NameCommand> COMMANDS = List.of(
            NameCommand.Create.file(ENTRY, 0644, true),
            new NameCommand.CreateUnnamed(INODE, 0600, true),
            new NameCommand.Link(INODE, ENTRY),
            new NameCommand.Unlink(ENTRY),
            new NameCommand.RemoveDirectory(ENTRY),
            new NameCommand.Rename(ENTRY, OTHER, RenameMode.EXCHANGE),
            NameCommand.SetIdentity.of(INODE, AttributeChange.NONE.withMode(0600), true),
            new NameCommand.SetXattr(INODE, BYTES, BYTES, XattrMode.CREATE),
            new NameCommand.RemoveXattr(INODE, BYTES),
            new NameCommand.TouchInodes(List.of(new NameCommand.TouchInodes.Access(INODE, 5))),
            new NameCommand.ReleaseOrphans(9, List.of(INODE)));

    private static NameOperation encode(NameCommand command) {
        return NameCommandCodec.toProto(CALLER, command).build();
    }

    @Test
    void everyCommandHasAMessageOfItsOwn() {
        Set<Class<?>> commands = new HashSet<>();
        Set<OperationCase> messages = EnumSet.of(OperationCase.OPERATION_NOT_SET);
        for (NameCommand command : COMMANDS) {
            commands.add(command.getClass());
            assertTrue(messages.add(encode(command).getOperationCase()), command::toString);
        }
        assertEquals(EnumSet.allOf(OperationCase.class), messages);
        Set<Class<?>> all = new HashSet<>();
        Stream.of(NameCommand.class.getPermittedSubclasses())
                .flatMap(kind -> Stream.of(kind.getPermittedSubclasses()))
                .forEach(all::add);
        assertEquals(all, commands);
    }

    @Test
    void theCallerIsSentWithItsUmask() {
        NameOperation operation = encode(NameCommand.Create.file(ENTRY, 0100666, false));
        assertEquals(1000, operation.getCaller().getUid());
        assertEquals(100, operation.getCaller().getGid());
        CreateOperation create = operation.getCreate();
        assertEquals(0666, create.getMode());
        assertEquals(022, create.getUmask());
        assertFalse(create.getExclusive());
    }

    @Test
    void aRenameGoesFromItsSourceToItsEntry() {
        RenameOperation rename = encode(new NameCommand.Rename(OTHER, ENTRY, RenameMode.NO_REPLACE_LEAVING_WHITEOUT))
                .getRename();
        assertEquals(3, rename.getParent());
        assertEquals("other", rename.getName().toStringUtf8());
        assertEquals(2, rename.getNewParent());
        assertEquals("entry", rename.getNewName().toStringUtf8());
        assertTrue(rename.getNoReplace() && rename.getWhiteout() && !rename.getExchange());
    }

    @Test
    void whatIsNotChangedIsAbsent() {
        AttributeChange change =
                AttributeChange.NONE.withUid(0).withAtime(TimeChange.to(0)).withMtime(TimeChange.NOW);
        SetIdentityOperation set =
                encode(NameCommand.SetIdentity.of(INODE, change, true)).getSetIdentity();
        assertTrue(set.hasUid() && set.hasAtimeNanos() && set.getMtimeNow(), "0 is a value");
        assertFalse(set.hasMode() || set.hasGid() || set.hasMtimeNanos() || set.getAtimeNow() || set.hasFlags());
        SetIdentityOperation ownerAlone =
                encode(NameCommand.SetIdentity.of(INODE, change, false)).getSetIdentity();
        assertFalse(ownerAlone.hasAtimeNanos() || ownerAlone.getMtimeNow());
    }
}
