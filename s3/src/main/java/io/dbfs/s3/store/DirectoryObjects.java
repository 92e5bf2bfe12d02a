package io.dbfs.s3.store;

import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import io.dbfs.common.Attributes;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.proto.S3ObjectRecord;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Keys that end with a slash, with which clients represent folders. They are directories. */
public final class DirectoryObjects {
    /** Lists the tags that were set through a marker's key. Each name is followed by NUL. Other tags outlive the marker. */
    private static final String TAGS_XATTR = "trusted.dbfs.s3.tags";

    private DirectoryObjects() {}

    /**
     * Whether a directory is shown as an object. One that was put as such always is. One that a mount has created is while it is empty,
     * because no other key would reveal it then.
     */
    static boolean isObject(S3ObjectRecord stored, boolean isEmpty) {
        return stored.equals(ObjectRecords.MARKER) || (isEmpty && !stored.getImplicit());
    }

    /**
     * Creates the directory if necessary, and marks it as an object.
     *
     * @param source the object that it is a copy of
     */
    public static S3ObjectRecord put(ObjectTarget target, ObjectMetadata metadata, Optional<StoredObject> source) {
        UserTree tree = target.bucket().tree();
        CopyLimits limits = new CopyLimits(tree);
        source.ifPresent(copied -> copied.addTo(limits));
        Races.retry(() -> {
            KeyPlace place = target.requirePlace();
            if (target.ownerOnly()) {
                place.object().ifPresent(existing -> ObjectPermissions.makePrivate(tree, existing));
            }
            InodeId directory = place.object()
                    .orElseGet(() -> create(target, place, limits))
                    .inode();
            replaceMetadata(tree, directory, metadata);
            tree.setXattr(directory, ObjectRecords.XATTR, ObjectRecords.MARKER.toByteArray());
            // A removed directory still accepts attributes for some time.
            if (!target.bucket()
                    .locate(target.key())
                    .object()
                    .map(Attributes::inode)
                    .equals(Optional.of(directory))) {
                throw new FsException(Errno.ESTALE, "the directory was removed with its last key");
            }
        });
        return ObjectRecords.MARKER;
    }

    /** Turns a marker into an implicit directory. */
    static void unmark(UserTree tree, InodeId directory) {
        replaceMetadata(tree, directory, new ObjectMetadata(Map.of(), Map.of()));
        tree.setXattr(directory, ObjectRecords.XATTR, ObjectRecords.IMPLICIT.toByteArray());
    }

    /** Must be called before all tags of a directory are replaced with these. */
    static void recordTags(UserTree tree, InodeId directory, Set<String> tags) {
        Map<String, byte[]> xattrs = tree.xattrs(directory);
        if (isMarker(xattrs)) {
            tree.replaceXattrs(directory, TAGS_XATTR::equals, tagList(xattrs, tags));
        }
    }

    private static void replaceMetadata(UserTree tree, InodeId directory, ObjectMetadata metadata) {
        Map<String, byte[]> xattrs = tree.xattrs(directory);
        ObjectMetadata before = ObjectMetadata.of(xattrs);
        Set<String> replaced = new ObjectMetadata(
                        isMarker(xattrs) ? before.headers() : Map.of(),
                        Maps.filterKeys(before.tags(), ownTags(xattrs)::contains))
                .toXattrs()
                .keySet();
        Map<String, byte[]> wanted =
                new LinkedHashMap<>(tagList(xattrs, metadata.tags().keySet()));
        wanted.putAll(metadata.toXattrs());
        tree.replaceXattrs(directory, name -> replaced.contains(name) || name.equals(TAGS_XATTR), wanted);
    }

    private static boolean isMarker(Map<String, byte[]> xattrs) {
        return ObjectRecords.parse(xattrs.get(ObjectRecords.XATTR)).equals(ObjectRecords.MARKER);
    }

    private static List<String> ownTags(Map<String, byte[]> xattrs) {
        return Splitter.on('\0')
                .omitEmptyStrings()
                .splitToList(new String(xattrs.getOrDefault(TAGS_XATTR, new byte[0]), StandardCharsets.UTF_8));
    }

    /** Returns the attribute that lists some tags, except those that the directory has from elsewhere. */
    private static Map<String, byte[]> tagList(Map<String, byte[]> xattrs, Set<String> tags) {
        Map<String, String> existing = ObjectMetadata.of(xattrs).tags();
        List<String> own = ownTags(xattrs);
        String list = tags.stream()
                .filter(tag -> own.contains(tag) || !existing.containsKey(tag))
                .map(tag -> tag + '\0')
                .collect(Collectors.joining());
        return list.isEmpty() ? Map.of() : Map.of(TAGS_XATTR, list.getBytes(StandardCharsets.UTF_8));
    }

    private static Attributes create(ObjectTarget target, KeyPlace place, CopyLimits limits) {
        UserTree tree = target.bucket().tree();
        Attributes parent = place.makeParents(tree, limits);
        return target.ownerOnly()
                ? tree.makePrivateDirectory(parent, target.key().last())
                : new LimitedDirectories(tree).create(parent, target.key().last(), limits.forObject(place));
    }
}
