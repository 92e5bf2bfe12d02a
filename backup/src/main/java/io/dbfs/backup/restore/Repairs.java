package io.dbfs.backup.restore;

import io.dbfs.backup.FileClient;
import io.dbfs.backup.Manifest;
import io.dbfs.backup.restic.Selection;
import io.dbfs.client.snapshot.DirectoryWalk;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.text.ByteText;
import java.util.List;
import java.util.Optional;

/** Adds to the files that restic has restored what only the manifest has: exact special files, and some extended attributes. */
final class Repairs {
    private final Inodes inodes;
    private final FileSystem files;
    private final InodeId tree;

    private final StagedTable linked;

    Repairs(Inodes inodes, InodeId tree, StagedTable linked) {
        this.linked = linked;
        this.inodes = inodes;
        this.files = inodes.files();
        this.tree = tree;
    }

    void apply(Manifest.Entry entry) {
        List<String> names = Selection.names(entry.path());
        Manifest.Node node = entry.node();
        if (node != null) {
            recreate(
                    inodes.stat(inodes.makeDirectories(tree, names.subList(0, names.size() - 1))),
                    FileClient.name(names.get(names.size() - 1)),
                    node);
        }
        List<Manifest.Xattr> xattrs = entry.xattrs();
        if (xattrs != null) {
            // A file that is missing has an entry that names it as unreadable.
            inodes.find(tree, names).ifPresent(file -> xattrs.forEach(xattr -> xattr.write(files, file.inode())));
        }
    }

    private void recreate(Attributes parent, Name name, Manifest.Node node) {
        if (DirectoryWalk.lookup(files, parent.inode(), name).isPresent()) {
            files.unlink(Caller.ROOT, parent.inode(), name);
        }
        Optional<String> first = node.links() > 1 ? linked.get(node.inode()) : Optional.empty();
        if (first.isPresent()) {
            InodeId inode = InodeId.of(Long.parseLong(first.get()));
            var _ = files.link(Caller.ROOT, inode, parent.inode(), name);
            files.forget(inode, 1);
        } else {
            InodeId created = create(parent.inode(), name, node);
            if (node.links() > 1) {
                linked.put(node.inode(), String.valueOf(created.value()));
            }
        }
        inodes.setTimes(parent.inode(), parent.mtimeNanos());
    }

    private InodeId create(InodeId parent, Name name, Manifest.Node node) {
        String target = node.target();
        FileSystem.Entry created = target == null
                ? files.makeNode(Caller.ROOT, parent, name, node.mode(), node.device())
                : files.makeSymlink(
                        Caller.ROOT, parent, name, ByteText.encode(target).toByteArray());
        InodeId inode = created.attributes().inode();
        inodes.removeAcls(inode);
        AttributeChange owner = AttributeChange.NONE.withUid((int) node.uid()).withGid((int) node.gid());
        inodes.change(inode, target == null ? owner.withMode(node.mode()) : owner);
        inodes.setTimes(inode, node.mtimeNanos());
        files.forget(inode, 1);
        return inode;
    }
}
