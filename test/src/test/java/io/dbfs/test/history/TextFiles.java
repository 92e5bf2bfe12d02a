package io.dbfs.test.history;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.Caller;
import io.dbfs.common.FsException;
import io.dbfs.common.fs.FileSystem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes a program's calls on contents, most of them from open to close. Used by one thread. */
final class TextFiles {
    private static final int READ_ONLY = 0;
    private static final int WRITE_ONLY = 01;
    private static final int READ_WRITE = 02;
    private static final int APPEND = 02000;

    private final FileSystem fileSystem;
    private final boolean syncs;
    private final Map<String, OpenText> journals = new HashMap<>();
    private Optional<OpenText> locked = Optional.empty();
    private Optional<OpenText> kept = Optional.empty();

    /** @param syncs whether everything but journals is synced before it is closed */
    TextFiles(FileSystem fileSystem, boolean syncs) {
        this.fileSystem = fileSystem;
        this.syncs = syncs;
    }

    /** Returns the result as {@link CallKind} has it, or fails as the filesystem does. */
    String run(CallKind kind, List<String> arguments) {
        String file = arguments.get(0);
        switch (kind) {
            case READ, JOURNAL_READ -> {
                try (OpenText text = new OpenText(fileSystem, file, READ_ONLY)) {
                    return text.read();
                }
            }
            case READ_OPEN -> {
                return kept.orElseThrow().read();
            }
            case OPEN -> keepOpen(file);
            case WRITE -> writeAndClose(file, WRITE_ONLY, Long.parseLong(arguments.get(1)), arguments.get(2));
            case WRITE_OPEN -> write(kept.orElseThrow(), Long.parseLong(arguments.get(1)), arguments.get(2));
            case APPEND -> writeAndClose(file, WRITE_ONLY | APPEND, 0, arguments.get(1));
            case TRUNCATE -> truncate(file, Long.parseLong(arguments.get(1)));
            case CLONE -> {
                return cloneCharacter(arguments) ? ModelState.OK : ModelState.NOTHING;
            }
            case LOCK -> lock(file);
            case WRITE_LOCKED -> write(locked.orElseThrow(), 0, arguments.get(2));
            case UNLOCK -> unlock();
            case JOURNAL_WRITE -> journal(file).write(Long.parseLong(arguments.get(1)), arguments.get(2));
            case JOURNAL_FLUSH, JOURNAL_FSYNC -> journal(file).commit(kind == CallKind.JOURNAL_FSYNC);
            default -> throw new IllegalArgumentException("call: " + kind + " (expected: one on contents)");
        }
        return ModelState.OK;
    }

    private OpenText journal(String file) {
        return journals.computeIfAbsent(file, first -> new OpenText(fileSystem, file, WRITE_ONLY));
    }

    private void keepOpen(String file) {
        OpenText next = new OpenText(fileSystem, file, READ_WRITE);
        kept.ifPresent(OpenText::close);
        kept = Optional.of(next);
    }

    private void writeAndClose(String file, int flags, long offset, String written) {
        try (OpenText text = new OpenText(fileSystem, file, flags)) {
            write(text, offset, written);
        }
    }

    private void write(OpenText text, long offset, String written) {
        text.write(offset, written);
        text.commit(syncs);
    }

    private void truncate(String file, long size) {
        fileSystem.setAttributes(
                Caller.ROOT,
                SharedNames.inode(file),
                Optional.empty(),
                AttributeChange.NONE.withSizeBytes(size * OpenText.unitBytes(file)));
    }

    private boolean cloneCharacter(List<String> arguments) {
        try (OpenText source = new OpenText(fileSystem, arguments.get(0), READ_ONLY);
                OpenText target = new OpenText(fileSystem, arguments.get(1), WRITE_ONLY)) {
            boolean isCloned =
                    target.cloneFrom(source, Long.parseLong(arguments.get(2)), Long.parseLong(arguments.get(3)));
            target.commit(syncs);
            return isCloned;
        }
    }

    private void lock(String file) {
        OpenText text = new OpenText(fileSystem, file, READ_WRITE);
        try {
            text.lock();
        } catch (FsException refused) {
            text.close();
            throw refused;
        }
        locked = Optional.of(text);
    }

    private void unlock() {
        try (OpenText text = locked.orElseThrow()) {
            locked = Optional.empty();
            text.unlock();
        }
    }
}
