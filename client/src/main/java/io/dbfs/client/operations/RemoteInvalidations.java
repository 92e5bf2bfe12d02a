package io.dbfs.client.operations;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.client.coherence.ChangeListener;
import io.dbfs.client.coherence.KernelNotices;
import io.dbfs.client.coherence.NameNotices;
import io.dbfs.client.inode.EofPageGuard;
import io.dbfs.client.inode.OpenFile;
import io.dbfs.client.inode.OpenFiles;
import io.dbfs.client.model.Invalidations;
import io.dbfs.common.ClusterId;
import io.dbfs.common.InodeId;
import io.dbfs.common.access.ExportedTree;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Forwards invalidations of remote changes to open files and the kernel, which do not check cache validity themselves. */
public final class RemoteInvalidations {
    private final OpenFiles open;
    private final KernelNotices kernel;
    private final NameNotices nameNotices;
    private final EofPageGuard eofPages;
    private final NameCaches names;
    private final boolean squashes;

    public RemoteInvalidations(
            OpenFiles open,
            KernelNotices kernel,
            NameNotices nameNotices,
            EofPageGuard eofPages,
            NameCaches names,
            ExportedTree tree) {
        this.open = open;
        this.kernel = kernel;
        this.nameNotices = nameNotices;
        this.eofPages = eofPages;
        this.names = names;
        this.squashes = tree.squash() != ExportedTree.Squash.NONE;
    }

    /** The listener for changes of names and identities. */
    public ChangeListener ofNames() {
        return new ChangeListener() {
            @Override
            public CompletableFuture<Void> changed(Invalidations invalidations) {
                return names(invalidations);
            }

            @Override
            public List<InodeId> unusedDirectories() {
                return nameNotices.unusedDirectories();
            }
        };
    }

    private CompletableFuture<Void> names(Invalidations invalidations) {
        if (invalidations.everything()) {
            allNames();
        }
        invalidations.inodes().stream()
                .filter(inode -> !invalidations.permissions().contains(inode))
                .forEach(this::identityChanged);
        List<CompletableFuture<Void>> notices = new ArrayList<>();
        invalidations.permissions().forEach(inode -> notices.add(permissionsChanged(inode)));
        invalidations.entries().forEach(entry -> notices.add(nameNotices.entry(entry.parent(), entry.name())));
        invalidations.directories().forEach(directory -> notices.add(nameNotices.directory(directory)));
        return CompletableFuture.allOf(notices.toArray(CompletableFuture[]::new));
    }

    /** Any name and identity may have changed. The kernel's names, and its attributes of closed files, expire within a second. */
    public void allNames() {
        open.forEach(file -> {
            var _ = permissionsChanged(file.inode());
        });
    }

    /** The listener for changes of a cluster's files. */
    public ChangeListener contentsOf(ClusterId cluster) {
        return invalidations -> {
            if (invalidations.everything()) {
                open.forEach(file -> {
                    if (cluster.equals(file.identity().homeCluster())) {
                        contentsChanged(file.inode());
                    }
                });
            }
            return CompletableFuture.allOf(
                    invalidations.inodes().stream().map(this::contentsChanged).toArray(CompletableFuture[]::new));
        };
    }

    private void identityChanged(InodeId inode) {
        outdateOpenFile(inode);
        kernel.identity(inode);
        names.namesOf(inode).forEach(name -> nameNotices.expire(name.parent(), name.name()));
    }

    /** As {@link #identityChanged}. Completes when the kernel no longer uses the earlier permissions. */
    private CompletableFuture<Void> permissionsChanged(InodeId inode) {
        outdateOpenFile(inode);
        List<CompletableFuture<Void>> notices = new ArrayList<>();
        notices.add(kernel.permissions(inode));
        names.namesOf(inode).forEach(name -> notices.add(nameNotices.expired(name.parent(), name.name())));
        if (squashes) {
            // The anonymous user's permission to search a directory is checked only when a name is looked up.
            notices.add(nameNotices.directory(inode));
        }
        return CompletableFuture.allOf(notices.toArray(CompletableFuture[]::new));
    }

    private void outdateOpenFile(InodeId inode) {
        OpenFile file = open.get(inode);
        if (file != null) {
            file.identityChangedElsewhere();
        }
    }

    @CanIgnoreReturnValue
    private CompletableFuture<Void> contentsChanged(InodeId inode) {
        OpenFile file = open.get(inode);
        return file != null ? eofPages.changedElsewhere(file) : eofPages.changedElsewhere(inode);
    }
}
