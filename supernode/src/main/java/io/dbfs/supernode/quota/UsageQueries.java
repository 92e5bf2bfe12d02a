package io.dbfs.supernode.quota;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.QuotaTable;
import io.dbfs.proto.GetHeadroomReply;
import io.dbfs.proto.GetHeadroomRequest;
import io.dbfs.proto.GetTreeUsageReply;
import io.dbfs.proto.GetTreeUsageRequest;
import io.dbfs.proto.ListOwnerUsageReply;
import io.dbfs.proto.ListOwnerUsageRequest;
import io.dbfs.proto.ListQuotasReply;
import io.dbfs.proto.ListQuotasRequest;
import io.dbfs.proto.Quota;
import io.dbfs.proto.QuotaSubject;
import io.dbfs.proto.QuotaUsage;
import io.dbfs.search.UsageReader;
import io.dbfs.supernode.export.ExportScope;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Answers requests on quotas and usage from one state of the namespace and one of the usage index. */
record UsageQueries(NamesReader names, Optional<UsageReader> usage) {
    private static final int ITEMS_MAX = 1000;
    private static final int TREES_MAX = 4000;
    private static final int OWNERS_MAX = 10_000;

    /** Paths may be long. */
    private static final int LISTED_MAX = 250;

    /** Keeps error messages, and a reply with {@link #ITEMS_MAX} paths, within their size limits. */
    private static final int MESSAGE_PATH_BYTES_MAX = 512;

    ListQuotasReply list(ListQuotasRequest request) {
        ListQuotasReply.Builder reply = ListQuotasReply.newBuilder();
        if (request.hasSubject()) {
            Quota quota = names.quotas().of(request.getSubject());
            // After an upgrade, a directory has no path until its name is indexed.
            return reply.addQuotas(described(quota).orElseGet(() -> {
                        if (names.inode(InodeId.of(quota.getSubject().getId()))
                                .filter(directory -> directory.getLinkCount() > 0)
                                .isEmpty()) {
                            throw new FsException(Errno.ENOENT);
                        }
                        return Usage.of(quota, usage);
                    }))
                    .build();
        }
        names.quotas().after(request.getAfter(), quota -> {
            described(quota).ifPresent(reply::addQuotas);
            if (reply.getQuotasCount() == LISTED_MAX) {
                reply.setNext(quota.getSubject());
            }
            return !reply.hasNext();
        });
        return reply.build();
    }

    /** Returns a quota with its usage and path; empty if its directory has been removed. */
    Optional<QuotaUsage> described(Quota quota) {
        QuotaUsage joined = Usage.of(quota, usage);
        return quota.getSubject().getKind() == QuotaSubject.Kind.DIRECTORY
                ? names.index()
                        .path(InodeId.of(quota.getSubject().getId()))
                        .map(path -> joined.toBuilder().setPath(path).build())
                : Optional.of(joined);
    }

    /** @param limited the caller, if it is limited to an export; it learns only about the quotas that apply inside that export */
    GetHeadroomReply.Builder headroom(GetHeadroomRequest request, Optional<ExportScope.Holder> limited) {
        requireFew(request.getSubjectsCount());
        Predicate<Long> visible =
                limited.map(holder -> visibleIn(holder.in(names))).orElse(directory -> true);
        GetHeadroomReply.Builder reply = GetHeadroomReply.newBuilder();
        // A fresh request precedes each refusal. A path would reveal the names above an export.
        boolean withPaths = request.getFresh() && limited.isEmpty();
        for (QuotaSubject subject : request.getSubjectsList()) {
            Quota quota = names.quotas().of(subject);
            boolean shown = QuotaTable.hasLimits(quota)
                    && (subject.getKind() != QuotaSubject.Kind.DIRECTORY || visible.test(subject.getId()));
            reply.addQuotas(
                    shown
                            ? standing(quota, withPaths)
                            : Usage.of(Quota.newBuilder().setSubject(subject).build(), Optional.empty()));
        }
        if (request.getDirectory() != 0) {
            if (!visible.test(request.getDirectory())) {
                throw new FsException(Errno.ENOENT);
            }
            names.quotas().above(new InodeId(request.getDirectory())).stream()
                    .limit(ITEMS_MAX - 2)
                    .forEach(quota -> reply.addAbove(quota.getSubject().getId()).addQuotas(Usage.of(quota, usage)));
        }
        if (request.getMoved() != 0 && visible.test(request.getMoved())) {
            usage.ifPresent(reader -> reply.setMoved(reader.of(QuotaTable.directory(request.getMoved()))));
        }
        return reply;
    }

    private QuotaUsage standing(Quota quota, boolean withPath) {
        Optional<QuotaUsage> named = withPath ? described(quota) : Optional.empty();
        return named.filter(found -> found.getPath().size() <= MESSAGE_PATH_BYTES_MAX)
                .orElseGet(() -> Usage.of(quota, usage));
    }

    private Predicate<Long> visibleIn(ExportScope scope) {
        Set<Long> above = names.quotas().above(new InodeId(scope.view().getRoot())).stream()
                .map(quota -> quota.getSubject().getId())
                .collect(Collectors.toSet());
        return directory -> above.contains(directory) || (directory != 0 && scope.contains(new InodeId(directory)));
    }

    GetTreeUsageReply trees(GetTreeUsageRequest request) {
        requireFew(request.getDirectoriesCount());
        UsageReader reader = counted();
        GetTreeUsageReply.Builder reply = GetTreeUsageReply.newBuilder();
        for (int at = 0; at < request.getDirectoriesCount() && !reply.getMore(); at++) {
            long directory = request.getDirectories(at);
            if (!request.getChildren()) {
                reply.addTreesBuilder().setDirectory(directory).setTotals(reader.of(QuotaTable.directory(directory)));
                continue;
            }
            reader.subdirectories(directory, at == 0 ? request.getAfter() : 0, child -> {
                // The index may still have a directory that was just moved or removed.
                names.inode(new InodeId(child))
                        .filter(inode -> inode.getParent() == directory && inode.getLinkCount() > 0)
                        .flatMap(names.index()::name)
                        .ifPresent(name -> reply.addTreesBuilder()
                                .setDirectory(child)
                                .setParent(directory)
                                .setName(name)
                                .setTotals(reader.of(QuotaTable.directory(child))));
                return !reply.setMore(reply.getTreesCount() == TREES_MAX).getMore();
            });
        }
        return reply.build();
    }

    ListOwnerUsageReply owners(ListOwnerUsageRequest request) {
        if (request.getKind() != QuotaSubject.Kind.USER && request.getKind() != QuotaSubject.Kind.GROUP) {
            throw new FsException(Errno.EINVAL, "owners are users or groups");
        }
        int limit = request.getLimit() <= 0 ? OWNERS_MAX : Math.min(request.getLimit(), OWNERS_MAX);
        Comparator<QuotaUsage> bySpace = Comparator.<QuotaUsage>comparingLong(
                        owner -> QuotaTable.usedBytes(owner.getUsed()))
                .thenComparingLong(owner -> QuotaTable.usedInodes(owner.getUsed()));
        PriorityQueue<QuotaUsage> largest = new PriorityQueue<>(bySpace);
        ListOwnerUsageReply.Builder reply = ListOwnerUsageReply.newBuilder();
        counted().owners(request.getKind(), (subject, totals) -> {
            reply.setCount(reply.getCount() + 1);
            largest.add(QuotaUsage.newBuilder()
                    .setQuota(names.quotas().of(subject))
                    .setUsed(totals)
                    .build());
            if (largest.size() > limit) {
                largest.remove();
            }
        });
        return reply.addAllOwners(largest.stream().sorted(bySpace.reversed()).toList())
                .build();
    }

    private UsageReader counted() {
        return usage.orElseThrow(
                () -> new FsException(Errno.EBUSY, "the usage is still being counted; try again later"));
    }

    private static void requireFew(int items) {
        if (items > ITEMS_MAX) {
            throw new FsException(Errno.EINVAL, "items: " + items + " (expected: at most " + ITEMS_MAX + ")");
        }
    }
}
